// The identity of a StatefulSet's pod: its ordinal, its name, its labels and its volumes
// (pkg/controller/statefulset/stateful_set_utils.go).
#pragma once

#include "api/kinds/workloads/apps.h"

#include <optional>
#include <vector>

namespace maqueta::controllers {

// 2 of "db-2".
std::optional<std::int64_t> ordinalIn(std::string_view name);
// Whether its name is that of the set with an ordinal.
bool isNamedAfter(const api::Object& set, const api::Object& pod);
api::Text podName(const api::Object& set, std::int64_t ordinal);

// The pod with that ordinal, from this revision's template.
base::Ref<api::Pod> statefulPod(const api::Object& set, const api::StatefulSetSpec& spec,
                                const api::PodTemplate& podTemplate, std::int64_t ordinal,
                                std::string_view revision);
// Returns whether the pod has its ordinal's name, and that name as a label.
bool identityMatches(const api::Object& set, const api::Pod& pod, std::int64_t ordinal);
void updateIdentity(const api::Object& set, api::Pod& pod, std::int64_t ordinal);
// Returns whether the pod has a volume for each of its claims.
bool storageMatches(const api::Object& set, const api::StatefulSetSpec& spec, const api::Pod& pod,
                    std::int64_t ordinal);
void updateStorage(const api::Object& set, const api::StatefulSetSpec& spec, api::Pod& pod,
                   std::int64_t ordinal);

} // namespace maqueta::controllers
