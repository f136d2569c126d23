// Creating and deleting the pods of a workload, with the events that tell of it
// (pkg/controller/controller_utils.go, RealPodControl).
#pragma once

#include "api/kinds/pod.h"
#include "controllers/loop/sync.h"

#include <functional>
#include <vector>

namespace maqueta::controllers {

// Under which key an owner's pods are awaited (loop/expectations.h). Two workloads of one name but
// another kind do not count each other's.
Key awaitedKey(api::Kind kind, const Key& owner);
// Replaces what is expected under that key.
void expectPods(Sync& sync, const Key& awaited, int creations,
                const std::vector<const api::Pod*>& deletions);

struct PodWork {
    bool waiting = false; // for an answer: to be returned as Outcome::Waiting
    bool failed = false;
    int done = 0;
    Text error{};
};

// Creates in batches of 1, 2, 4, ...: a pod that cannot be created fails once, not 500 times.
// `make` gives the pod of a number for the API server to name. What is not created is no longer
// awaited.
using MakePod = std::function<base::Ref<api::Pod>(int)>;
PodWork createPods(Sync& sync, const api::Object& owner, int count, const MakePod& make);
// `why` tells the trace why they go.
PodWork deletePods(Sync& sync, const api::Object& owner, const std::vector<const api::Pod*>& pods,
                   const Text& why);

} // namespace maqueta::controllers
