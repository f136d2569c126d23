// Defaults of what pods and pod templates are made of, as JSON.
#pragma once

#include "api/kind.h"
#include "base/json.h"
#include "base/strings.h"

#include <span>

namespace maqueta::api::defaulting {

using base::Json;

// Returns null when a part of the way is absent.
template <class J, class Names = std::initializer_list<const char*>>
J* descend(J& tree, const Names& way) {
    J* place = &tree;
    for (const std::string_view name : way) {
        const auto found = place->find(name);
        if (found == place->end()) return nullptr;
        place = &*found;
    }
    return place;
}

template <class J>
J* podSpecOf(Kind kind, J& tree) {
    if (kind == Kind::PodTemplate) return descend(tree, {"template", "spec"});
    if (!info(kind).hasPods()) return nullptr;
    return descend(tree, base::split(info(kind).podPath("spec"), '.'));
}

// Puts the value there when the field is absent.
void setDefault(Json& tree, const char* field, Json value);
// Empty when the list is absent.
std::span<Json> itemsAt(Json& tree, std::string_view list);
void defaultPodSpec(Json& spec);
// What pods have and templates have not.
void defaultPod(Json& spec);
// Fills in a pod or a kind that holds a template, and leaves an object of another kind alone.
void defaultWorkload(Kind kind, Json& tree);

} // namespace maqueta::api::defaulting
