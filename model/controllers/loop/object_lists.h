// ObjectLists keeps the objects of one kind in a list for each namespace. Each object has a mark,
// such as the bits of its labels. A controller that looks for a few objects reads the marks first.
//
// This only saves time, because a list always equals the table that the caller gives. The class
// updates its lists from the difference between that table and the previous one.
#pragma once

#include "api/object.h"
#include "sim/cow.h"
#include "store/value.h"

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
    // A namespace's list is built on first use.
    sim::PersistentMap<api::Text, sim::Cow<std::vector<Entry>>> lists_;
};

} // namespace maqueta::controllers
