// Where each part of a JSON tree stood in the text it was read from, so that what is found wrong
// with a field later can still be told with its line and column.
//
// Built once by a reader, immutable for those who use it, cheap to copy; safe to hand to another
// thread. Finding an item of a long list takes no longer than finding one of a short one.
#pragma once

#include "base/utf8.h"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::base {

class Places {
public:
    class Builder;

    // A table that knows nothing.
    Places() = default;

    // The place of what the JSON pointer (RFC 6901) names: of a value, or of the key of a map or
    // list. A part that stands nowhere itself (a missing field, what an alias brought in) has the
    // place of the nearest part around it. Of a key that stands twice it is the last one.
    TextPlace find(std::string_view pointer) const;

    // The table of a part, whose own pointer is then "".
    Places under(std::string_view pointer) const;

    bool empty() const { return !data_; }

private:
    // In the order of the text. The parts of a node follow it, up to end.
    struct Node {
        TextPlace place;
        std::uint32_t end = 0;
        std::uint32_t keyAt = 0;
        std::uint32_t keySize = 0;
        std::uint32_t itemsAt = 0;   // of a list: where its items stand in Data::items
        std::uint32_t itemCount = 0; // and how many there are
        bool inList = false;
    };
    struct Data {
        std::vector<Node> nodes;
        std::vector<std::uint32_t> items; // the nodes of each list, one list behind the other
        std::string keys;
    };
    struct Found {
        std::uint32_t node;
        std::string_view rest; // of the pointer, from the first part that is not there
    };
    Found locate(std::string_view pointer) const;

    std::shared_ptr<const Data> data_;
    std::uint32_t root_ = 0;
};

// Told of every node when it begins and when it ends, keys of maps with it.
class Places::Builder {
public:
    std::uint32_t beginRoot(TextPlace place) { return add({}, place, false); }
    std::uint32_t beginMember(std::string_view key, TextPlace place) {
        return add(key, place, false);
    }
    std::uint32_t beginItem(TextPlace place) { return add({}, place, true); }
    void end(std::uint32_t node);
    Places finish() &&;

private:
    std::uint32_t add(std::string_view key, TextPlace place, bool inList);
    Data data_;
};

} // namespace maqueta::base
