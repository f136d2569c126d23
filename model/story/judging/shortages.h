// Whether the pods that a workload lacks are on their way, or something holds them back.
#pragma once

#include "story/judging/verdict.h"
#include "story/workload_pods.h"

namespace maqueta::story {

enum class Holdup : std::uint8_t {
    None,
    Ordinal,    // A StatefulSet's pod cannot be made while its old one may still run.
    SilentNode, // Any other pod waits for the end of one on such a node.
    Paused,
    Trouble // troubleOf() has it.
};

// All three are for a workload that has a record.
Holdup holdupOf(const cluster::Picture& now, const Pods& pods);
cluster::Trouble troubleOf(const cluster::Picture& now, const Pods& pods);
Verdict judgeShortage(const cluster::Picture& now, const Pods& pods);

// For the first workload that lacks pods.
Obstacle shortageAmong(const cluster::Picture& now, const std::vector<WorkloadId>& workloads);
Obstacle anyShortage(const cluster::Picture& now);

} // namespace maqueta::story
