// What a single manifest says of itself, and where. It may have any JSON type at any place.
#pragma once

#include "api/kind.h"
#include "api/selectors/selector.h"
#include "api/view/object_id.h"

namespace maqueta::api {

// A part of a manifest with its JSON pointer, so that whoever finds it can also change it. Paths
// have dots between their fields: "spec.selector". The manifest must outlive it.
struct Located {
    const base::Json& value; // Null when the manifest lacks the part.
    std::string pointer = {};

    Located at(std::string_view path) const;
    // Every part that the path leads to, through all items of the lists on the way and at its end.
    std::vector<Located> all(std::string_view path) const;
    std::string text(std::string_view path = {}) const;
};

Kind kindOf(const base::Json& manifest);
// A namespaced object that names no namespace is in "default".
ObjectId idOf(const base::Json& manifest);

// The part with the `metadata` and `spec` of its pods: the template of a workload, or all of a Pod.
// Null for other kinds.
Located templateOf(const base::Json& manifest);
// The containers of that template, and then its init containers.
std::vector<Located> containersOf(const base::Json& manifest);

// What a Service, NetworkPolicy, PodDisruptionBudget or workload selects among the pods of its
// namespace. An empty selector selects all, and an absent one nothing.
std::optional<LabelSelector> selectorOf(const base::Json& manifest);

} // namespace maqueta::api
