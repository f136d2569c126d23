// The objects of one kind as a list for each namespace, each object with a number that tells much
// about it. Whoever looks for a few among thousands reads the numbers instead of the objects.
//
// This only saves time: a list has just what the table that is given has. It is brought there by
// the difference from the table that was given before.
#pragma once

#include "api/object.h"
#include "sim/cow.h"

#include <vector>

namespace maqueta::controllers {

class ObjectLists {
public:
    struct Entry {
        api::ObjectRef object;
        std::uint64_t mark = 0;
    };
    using MarkOf = std::uint64_t (*)(const api::Object&);

    ObjectLists(api::Kind kind, MarkOf markOf) : kind_(kind), markOf_(markOf) {}
    api::Kind kind() const { return kind_; }
    // The entries are in order of name, and valid until the next call of either function.
    const std::vector<Entry>& in(const store::Table& table, const api::Text& ns);
    // Lets go of the table that was given before, which keeps a whole store alive.
    void follow(const store::Table& table);

private:
    void change(const api::Object* before, const api::Object* now);

    api::Kind kind_;
    MarkOf markOf_;
    store::Table table_;
    // A namespace has one from the first question on.
    sim::PersistentMap<api::Text, sim::Cow<std::vector<Entry>>> lists_;
};

} // namespace maqueta::controllers
