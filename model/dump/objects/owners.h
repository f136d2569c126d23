// Ownership among the objects of a dump.
#pragma once

#include "dump/objects/objects.h"

#include <algorithm>

namespace maqueta::dump {

// Also accepts the group "extensions" of old clusters.
api::Kind kindOfOwner(const api::OwnerReference& owner);

// A controller is known by its name, because a dump may lack it or its uid.
struct ControllerName {
    api::Kind kind = api::Kind::Other;
    base::Text ns, name;
    friend auto operator<=>(const ControllerName&, const ControllerName&) = default;
};

// Returns the objects of one kind by their controllers, each list with the oldest first.
template <class T>
std::map<ControllerName, std::vector<T*>> byController(const Objects& objects) {
    std::map<ControllerName, std::vector<T*>> groups;
    for (T* object : objects.all<T>())
        if (const api::OwnerReference* owner = object->meta.controller())
            groups[{kindOfOwner(*owner), object->meta.ns, owner->name}].push_back(object);
    for (auto& [name, group] : groups)
        std::ranges::stable_sort(group, {}, [](const T* one) { return one->meta.creationTime; });
    return groups;
}

// Returns the JSON of the template that these pods of one controller were probably made of. The
// last of them gives the spec.
base::Json templateOfPods(api::Kind controller, const std::vector<api::Pod*>& pods);

} // namespace maqueta::dump
