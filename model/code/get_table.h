// What `kubectl get` prints, made from the simulation.
#pragma once

#include "api/view/cluster_view.h"

#include <optional>

namespace maqueta::code {

// Knows one built-in kind, names, -n, -A, -l, -o wide and --show-labels. Returns nothing for any
// other line.
std::optional<std::vector<std::string>> tableOf(std::string_view line,
                                                const api::ClusterView& cluster, sim::Time now);

} // namespace maqueta::code
