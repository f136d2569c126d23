// The disruption controller: how many of a PodDisruptionBudget's pods are healthy, and how many may
// be disturbed (pkg/controller/disruption/disruption.go).
//
// As in Kubernetes, a budget does not notice a pod that leaves it by a change of labels.
#pragma once

#include "controllers/loop/pod_rows.h"
#include "controllers/loop/registry.h"
#include "controllers/loop/sync.h"

namespace maqueta::controllers {

// A budget asks this of each pod that it covers.
struct BudgetRow {
    PodRef pod;
    std::optional<std::uint64_t> controller; // It is a digest of that owner's uid.
    bool healthy = false;                    // It is ready, and does not end.
};

// It gives the api::labelBits() that a pod needs to be covered.
std::uint64_t selectorBitsOfBudget(const api::Object& budget);

void onChangeForDisruption(Step& step, api::Kind kind, const api::Versioned& before,
                           const api::Versioned& now);
Outcome reconcileDisruption(Sync& sync);
// The key is a pod. It is told that it is no target any more when nobody came to delete it.
Outcome reconcileStaleDisruption(Sync& sync);

} // namespace maqueta::controllers
