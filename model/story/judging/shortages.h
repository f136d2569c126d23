// Whether the pods that a workload lacks are on their way, or something holds them back.
#pragma once

#include "story/judging/verdict.h"
#include "story/workload_pods.h"

namespace maqueta::story {

enum class Holdup : std::uint8_t {
    None,
    Ordinal,    // A StatefulSet's pod cannot be made while its old one may still run.
    SilentNode, // A new pod waits for an old pod to end on an unreachable node.
    Paused,
    Trouble // See cluster::troubleOfWorkload().
};

// These three require that `pods.workload` is not null.
Holdup holdupOf(const cluster::Picture& now, const Pods& pods);

Verdict judgeShortage(const cluster::Picture& now, const Pods& pods);

// Both judge the first workload that lacks pods, if there is one.
Obstacle shortageAmong(const cluster::Picture& now, const WorkloadIds& workloads);
Obstacle anyShortage(const cluster::Picture& now);

// A StatefulSet wants certain pods, and not just any number of them.
bool isWantedOrdinal(const cluster::PodPicture& pod, const cluster::WorkloadPicture& workload);

} // namespace maqueta::story
