// What is wrong with a workload, in Kubernetes' word and in plain words. In order of priority: its
// controller's complaint, a pod's problem, a pause, its autoscaler.
#pragma once

#include "picture/picture.h"

#include <span>

namespace maqueta::cluster {

using PodIndices = std::span<const std::uint32_t>; // Into Picture::pods.

// Scans all pods. Use another overload when the workload's pods are known.
Trouble troubleOfWorkload(const Picture& picture, std::string_view kind, std::string_view ns,
                          std::string_view name);
Trouble troubleOfWorkload(const Picture& picture, const WorkloadPicture& of, PodIndices pods);
// Returns the first pod that has a problem. One of an earlier template comes later, and a waiting
// resize last. Skips terminating pods. Also skips failed pods unless `withEnded` is set, because a
// controller has replaced them.
const PodPicture* troubledPodAmong(const Picture& picture, PodIndices pods, bool withEnded);
Trouble troubleAmong(const Picture& picture, PodIndices pods, bool withEnded = false);

// Both take or return null for an autoscaler that does not exist.
const AutoscalerPicture* autoscalerNamed(const Picture& picture, std::string_view ns,
                                         std::string_view name);
Trouble troubleOfAutoscaler(const AutoscalerPicture* scaler);

bool isOfResize(const Trouble& trouble);
// False for a pause, a resize or a retry that waits, and an autoscaler at its limit or without
// measurements.
bool isFailure(const Trouble& trouble);
// Returns Kubernetes' word, or plain words where that would make a healthy workload seem broken.
base::Sentence headlineOf(const Trouble& trouble);

} // namespace maqueta::cluster
