// What makes a pod of a StatefulSet this one and no other: its ordinal, its name, its labels and
// its claims (pkg/controller/statefulset/stateful_set_utils.go).
#pragma once

#include "api/kinds/workloads/apps.h"

#include <optional>
#include <vector>

namespace maqueta::controllers {

inline constexpr std::string_view podNameLabel = "statefulset.kubernetes.io/pod-name";
inline constexpr std::string_view podIndexLabel = "apps.kubernetes.io/pod-index";

// 2 of "db-2".
std::optional<std::int64_t> ordinalIn(std::string_view name);
// Whether its name is that of the set with an ordinal.
bool isNamedAfter(const api::Object& set, const api::Object& pod);
api::Text podName(const api::Object& set, std::int64_t ordinal);

// The pod of that place, from this revision's template.
base::Ref<api::Pod> statefulPod(const api::Object& set, const api::StatefulSetSpec& spec,
                                const api::PodTemplate& podTemplate, std::int64_t ordinal,
                                std::string_view revision);
// Name, labels and claims are as the set gives them.
bool hasIdentity(const api::Object& set, const api::StatefulSetSpec& spec, const api::Pod& pod,
                 std::int64_t ordinal);
void giveIdentity(const api::Object& set, const api::StatefulSetSpec& spec, api::Pod& pod,
                  std::int64_t ordinal);

// "data-db-" for each claim template: with an ordinal that is the name of a claim.
std::vector<api::Text> claimPrefixes(const api::Object& set, const api::StatefulSetSpec& spec);
// A claim from the nth template, still without its name; nullptr when the template is no claim.
base::Ref<api::Object> claimFromTemplate(const api::Object& set, const api::StatefulSetSpec& spec,
                                         std::size_t nth);

} // namespace maqueta::controllers
