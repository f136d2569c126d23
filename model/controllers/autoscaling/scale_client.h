// The autoscaler and the disruption controller read the subresource `scale` of an object whose kind
// somebody names (client-go/scale).
#pragma once

#include "controllers/loop/requests.h"
#include "controllers/loop/sync.h"

#include <optional>
#include <string>

namespace maqueta::controllers {

struct ScaleKind {
    api::Kind kind = api::Kind::Other;
    std::string resource; // "jobs.batch"
    bool hasScale = false;
    // Only for a custom kind. `version` points into its definition.
    Text apiVersion = {}, kindName = {};
    const base::Json* version = nullptr;
};
// Finds the kind in this version, or in any when `version` is empty.
std::optional<ScaleKind> findScaleKind(const Seen& seen, std::string_view group,
                                       std::string_view version, const Text& kind);
// Splits "apps/v1" and "v1".
std::pair<std::string_view, std::string_view> groupAndVersion(std::string_view apiVersion);

struct Scale {
    Text uid;
    std::int64_t replicas = 0;
    Text selector;
};
RequestDraft getScaleRequest(const ScaleKind& kind, const Text& ns, const Text& name);
RequestDraft setScaleRequest(const ScaleKind& kind, const Text& ns, const Text& name,
                             std::int64_t replicas);
Scale scaleIn(const ScaleKind& kind, const Answer& answer);

// Prints a selector as the messages of both controllers do: "&LabelSelector{MatchLabels:...".
std::string goTextOf(const std::optional<api::LabelSelector>& selector);

} // namespace maqueta::controllers
