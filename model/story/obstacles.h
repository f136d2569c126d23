// What stands in the way of any goal, as a picture shows it. Each function gives a conclusion that
// is not met, or nothing.
#pragma once

#include "picture/picture.h"
#include "story/story.h"

namespace maqueta::story {

using Obstacle = std::optional<Conclusion>;

// Without those that every node has, and those that end.
int podsOn(const cluster::Picture& now, const cluster::MachinePicture& machine);
// "solo had no owner, and is gone.", or nothing.
base::Sentence ownerlessIn(const Story& story);
// Whether the process runs, and gets the messages of that machine.
bool reaches(const cluster::Picture& now, std::uint32_t from, const cluster::ProcessPicture& to);
// The most voting members of etcd that reach each other.
std::size_t largestSide(const cluster::Picture& now);

// Whether kubectl is cut off from what it calls, or its only API server has lost etcd's majority.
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

inline std::pair<std::string, std::string> number(const char* name, auto value) {
    return {name, std::to_string(value)};
}

} // namespace maqueta::story
