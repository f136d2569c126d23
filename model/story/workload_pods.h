// Counts the pods of workloads and of machines in a picture.
#pragma once

#include "picture/picture.h"
#include "story/story.h"

namespace maqueta::story {

// The actual state of a workload's pods, which may differ from what the API reports.
struct Pods {
    const cluster::WorkloadPicture* workload = nullptr; // Null if the API has no such workload.
    std::vector<std::uint32_t> all;                     // Indices into Picture::pods.
    int serving = 0;                                    // Pods that run and are Ready.
    int old = 0;                                        // Serving pods with an outdated template.
    int running = 0;                             // Includes pods that the API does not count.
    bool unready = false;                        // Some run, and are not Ready.
    bool unheard = false;                        // Some run on a node that is not Ready.
    const cluster::PodPicture* ending = nullptr; // The first that is Terminating.

    bool lacks() const { return workload && workload->lasts() && serving < workload->wanted; }
};

WorkloadId idOf(const cluster::WorkloadPicture& workload);
WorkloadId workloadOf(const cluster::PodPicture& pod);
Pods podsOf(const cluster::Picture& now, const WorkloadId& workload);
// Counts a machine's pods, except those of DaemonSets and those that are terminating or finished.
int podsOn(const cluster::Picture& now, const cluster::MachinePicture& machine);
// Counts the pods of all workloads that run and are Ready.
int servingPods(const cluster::Picture& now);
// The first workload that lacks pods.
std::optional<WorkloadId> firstLacking(const cluster::Picture& now);
std::vector<WorkloadId> lackingWorkloads(const cluster::Picture& now);
// Returns whether one of the pods waits for a node.
bool hasWaitingPod(const cluster::Picture& now, const Pods& pods);

} // namespace maqueta::story
