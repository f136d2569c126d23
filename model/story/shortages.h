// Which workloads lack pods, as a picture shows it, and why.
#pragma once

#include "story/obstacles.h"

namespace maqueta::story {

// The pods of a workload, as they are and not as the API last heard.
struct Pods {
    const cluster::WorkloadPicture* workload = nullptr; // Null when it has no record.
    std::vector<std::uint32_t> all;                     // Indices into Picture::pods.
    int serving = 0;                                    // They run, and are Ready.
    int old = 0;                                        // Of these, with a replaced template.
    int running = 0;                                    // Also those that the API does not count.
    bool unready = false;                               // Some run, and are not Ready.
    bool unheard = false;                               // Some run on a node that is not Ready.
    const cluster::PodPicture* ending = nullptr;        // The first that is Terminating.

    bool lacks() const { return workload && workload->lasts() && serving < workload->wanted; }
};
Pods podsOf(const cluster::Picture& now, const Named& workload);
// "web runs 3 of 5 pods.", or that the cluster counts fewer than run.
base::Sentence shortageOf(const Pods& pods);
// Counts the pods of all workloads that run and are Ready.
int servingPods(const cluster::Picture& now);
// The first workload that lacks pods.
std::optional<Named> firstLacking(const cluster::Picture& now);
bool hasWaitingPod(const cluster::Picture& now, const Pods& pods); // for a node
// "Not over yet: 3 of 4 web pods are Ready."
Conclusion stillReconciling(const Pods& pods);
// Why the workload lacks pods, and what helps. `says` is left to the caller unless it is open.
Conclusion lackOf(const cluster::Picture& now, const Pods& pods);
// The same for the first of these workloads that lacks pods, with `says`.
Obstacle lackAmong(const cluster::Picture& now, const std::vector<Named>& workloads);

} // namespace maqueta::story
