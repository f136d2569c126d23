// Checks of Picture::health that apply to every goal. An empty Obstacle means that a check passed.
#pragma once

#include "story/judging/verdict.h"

namespace maqueta::story {

using NodeFilter = std::function<bool(const cluster::MachinePicture&)>;

// Returns why etcd confirms no writes. Shortly after `changed`, the time of the last fault or
// repair, missing writes without a known cause mean only "not yet".
Obstacle storeObstacle(const cluster::Picture& now, sim::Time changed);
// Like storeObstacle(), and also finds a failed restore, or no active Scheduler or Controller
// Manager.
Obstacle controlPlaneObstacle(const Story& story, const cluster::Picture& now);
// Finds a worker that sends no heartbeats, or whose pods await eviction. Without a filter, checks
// all workers.
Obstacle workerObstacle(const cluster::Picture& now, const NodeFilter& counts = {});
Obstacle evictionOf(const cluster::Picture& now, const cluster::PodPicture& pod);
// Finds that lookups fail, because a machine with CoreDNS was lost at or before `changed`.
Obstacle dnsObstacle(const cluster::Picture& now, sim::Time changed);
// Finds a node that sends heartbeats but is not Ready yet.
Obstacle startingNode(const cluster::Picture& now);

// Met when the cluster works: a write is stored, a Ready node takes pods, and a name resolves. The
// proof of writes is that both Leases were renewed after the action, and that every node that is
// still expected to report has done so. A cluster that has no worker is judged without pods.
Verdict proofThatClusterWorks(const Story& story, const cluster::Picture& now);
// Whether any machine or Node is meant for pods, in whatever state.
bool hasWorker(const cluster::Picture& now);
// Whether that process ends again each time that it has started.
bool keepsCrashing(const cluster::Picture& now, const cluster::MachinePicture& machine,
                   cluster::ProcessKind kind);
// Whether heartbeats and Leases have had the time to recover from the last fault or repair.
bool hasSettled(const cluster::Picture& now, sim::Time changed);

bool anyNodeTakesPods(const cluster::Picture& now);
// A taint that keeps ordinary pods away, and that the cluster has not set itself.
bool hasOwnTaint(const cluster::MachinePicture& node);
// For a machine that pods cannot reach. It stays Ready, so its pods are not replaced.
bool isOnlyCutOffFromPods(const cluster::MachinePicture& node);

// Returns for how many seconds the pod tolerates an unreachable node. Empty means for ever.
std::optional<std::int64_t> patienceOf(const cluster::PodPicture& pod);

// It is meant for pods, or has some that tolerate the taint of a control plane.
bool runsApplication(const cluster::Picture& now, const cluster::MachinePicture& node);

} // namespace maqueta::story
