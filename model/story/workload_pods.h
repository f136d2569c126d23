// Counts the pods of workloads and of machines in a picture.
#pragma once

#include "picture/picture.h"
#include "story/story.h"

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

WorkloadId idOf(const cluster::WorkloadPicture& workload);
WorkloadId workloadOf(const cluster::PodPicture& pod);
Pods podsOf(const cluster::Picture& now, const WorkloadId& workload);
// Without those that every node has, and those that end.
int podsOn(const cluster::Picture& now, const cluster::MachinePicture& machine);
// Counts the pods of all workloads that run and are Ready.
int servingPods(const cluster::Picture& now);
// The first workload that lacks pods.
std::optional<WorkloadId> firstLacking(const cluster::Picture& now);
bool hasWaitingPod(const cluster::Picture& now, const Pods& pods); // for a node

} // namespace maqueta::story
