// What stands in the way of any goal, as a picture shows it. Each function gives a conclusion that
// is not met, or nothing.
#pragma once

#include "picture/picture.h"
#include "story/story.h"

namespace maqueta::story {

using Obstacle = std::optional<Conclusion>;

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
// Without those that every node has, and those that end.
int podsOn(const cluster::Picture& now, const cluster::MachinePicture& machine);
// "solo had no owner, and is gone.", or nothing.
base::Sentence ownerlessIn(const Story& story);
// The first workload that lacks pods.
std::optional<Named> firstLacking(const cluster::Picture& now);
// Whether the process runs, and gets the messages of that machine.
bool reaches(const cluster::Picture& now, std::uint32_t from, const cluster::ProcessPicture& to);
// The most voting members of etcd that reach each other.
std::size_t largestSide(const cluster::Picture& now);

// Whether a split of the network has kubectl on the other side than the load balancer.
bool isKubectlCutOff(const cluster::Picture& now);
// "This is still broken: …", for a picture with a fault.
base::Sentence firstFault(const cluster::Picture& now);

// Nothing can be changed.
Obstacle storeObstacle(const cluster::Picture& now);
// That, or nobody schedules or reconciles. A standby is expected for a while after `since`.
Obstacle controlPlaneObstacle(const cluster::Picture& now, sim::Time since);
// A worker is silent, or its pods wait for their eviction.
Obstacle workerObstacle(const cluster::Picture& now);
// A node that works is not Ready yet.
Obstacle nodeObstacle(const cluster::Picture& now, const cluster::MachinePicture& machine);
Obstacle nodeObstacle(const cluster::Picture& now);
bool hasWaitingPod(const cluster::Picture& now, const Pods& pods); // for a node
// "Not over yet: 3 of 4 web pods are Ready."
Conclusion stillReconciling(const Pods& pods);
// Why the workload lacks pods, and what helps. `says` is left to the caller unless it is open.
Conclusion lackOf(const cluster::Picture& now, const Pods& pods);
// The same for the first of these workloads that lacks pods, with `says`.
Obstacle lackAmong(const cluster::Picture& now, const std::vector<Named>& workloads);

inline std::pair<std::string, std::string> number(const char* name, auto value) {
    return {name, std::to_string(value)};
}

} // namespace maqueta::story
