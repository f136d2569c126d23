// These functions say what is wrong with a workload, in Kubernetes' word and in plain ones. What
// its controller complains of comes first, then the trouble of a pod, a pause, and its autoscaler.
#pragma once

#include "cluster/picture/picture.h"

#include <span>

namespace maqueta::cluster {

using PodIndices = std::span<const std::uint32_t>; // They count Picture::pods.

// It looks through all pods. Whoever knows those of the workload calls one of the others.
Trouble troubleOfWorkload(const Picture& picture, std::string_view kind, std::string_view ns,
                          std::string_view name);
Trouble troubleOfWorkload(const Picture& picture, const DeploymentPicture& of, PodIndices pods);
Trouble troubleOfWorkload(const Picture& picture, const WorkloadPicture& of, PodIndices pods);
// Returns the trouble of the first pod that has one. A pod that has ended for good counts only
// `withEnded`, because a controller has replaced it.
Trouble troubleAmong(const Picture& picture, PodIndices pods, bool withEnded = false);

} // namespace maqueta::cluster
