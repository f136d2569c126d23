// What the picture's record of health says against any goal, or for it.
#pragma once

#include "story/judging/verdict.h"

namespace maqueta::story {

using NodeFilter = std::function<bool(const cluster::MachinePicture&)>;

// Nothing can be changed. Writes may be missing for a while after machines have `changed`.
Obstacle storeObstacle(const cluster::Picture& now, sim::Time changed);
// That, or nobody schedules or reconciles.
Obstacle controlPlaneObstacle(const Story& story, const cluster::Picture& now);
// A worker is silent, or its pods wait for their eviction. Without a filter, all workers count.
Obstacle workerObstacle(const cluster::Picture& now, const NodeFilter& counts = {});
Obstacle evictionOf(const cluster::Picture& now, const cluster::PodPicture& pod);
// A node whose heartbeats arrive is not Ready yet.
Obstacle startingNode(const cluster::Picture& now);

// Met when both Leases were renewed after the action, and every node that is still expected to
// report has done so.
Verdict proofThatClusterWorks(const Story& story, const cluster::Picture& now);
// Whether heartbeats and Leases have had the time to recover from the last fault or repair.
bool hasSettled(const cluster::Picture& now, sim::Time changed);

} // namespace maqueta::story
