// Finds members in order to change them. Values may have any type, because a dump is not validated.
#pragma once

#include "api/codec/parts.h"

#include <initializer_list>

namespace maqueta::dump::reading {

using api::codec::textAt;
using base::Json;
using MemberPath = std::initializer_list<const char*>;

// Returns nullptr if the member is missing or null.
template <class Tree>
Tree* memberAt(Tree& tree, MemberPath path) {
    Tree* at = &tree;
    for (const char* key : path) {
        const auto found = at->find(key);
        if (found == at->end() || found->is_null()) return nullptr;
        at = &*found;
    }
    return at;
}

inline Json* mapAt(Json& tree, MemberPath path) {
    Json* found = memberAt(tree, path);
    return found && found->is_object() ? found : nullptr;
}

// Calls f(map) for each map in the list at `path`.
template <class F>
void forEachMapAt(Json& tree, MemberPath path, const F& f) {
    Json* list = memberAt(tree, path);
    if (!list || !list->is_array()) return;
    for (Json& each : *list)
        if (each.is_object()) f(each);
}

} // namespace maqueta::dump::reading
