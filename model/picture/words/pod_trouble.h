// What is wrong with a pod according to its own status, in kubectl's word and in plain words.
// Parses the messages of the scheduler and the kubelet, because the API holds nothing more.
#pragma once

#include "api/kinds/pod.h"
#include "picture/pod_picture.h"
#include "store/value.h"

namespace maqueta::node {
struct PodRecord;
}

namespace maqueta::cluster {

// Where the reason for a pod's problem is found.
struct PodEvidence {
    const store::Root& root;
    const node::PodRecord* record = nullptr; // The kubelet's. Null unless its machine runs.
};

// A problem and the period in which it applies. A normal wait is a problem only after a while.
struct TimedTrouble {
    Trouble trouble = {};
    sim::Time from = {};
    sim::Time until = sim::Time::never();
};

base::Sentence missingObject(std::string_view kind, std::string_view name);
inline constexpr const char* keyMissing =
    MAQUETA_TEXT("Trouble", "its {kind} {name} has no key {key}");

// Empty unless the kubelet holds a resize back.
Trouble troubleOfResize(const api::Pod& pod);

// Returns the problem in the pod's own status. `known` is the pod's picture, without `trouble`.
// `missing` names an object or key that the pod needs and the store lacks, if any.
TimedTrouble ownTroubleOf(const PodEvidence& evidence, const api::Pod& pod, const PodPicture& known,
                          const base::Sentence& missing, bool anyNodeIsCordoned = true);

// Returns whether a container waits for a reason other than ContainerCreating or PodInitializing.
bool waitsInVain(const api::ContainerStatus& status);

// Searches the pod's events for a failure of `probe`: "Liveness", "Readiness" or "Startup".
bool probeFailedSince(const store::Root& root, const api::Pod& pod,
                      const api::ContainerStatus& status, std::string_view probe, sim::Time since);

// Returns "Liveness" or "Startup" when that probe ended the container's last run, or else nothing.
// The exit code is that of any container that was killed, and events are throttled. So they count
// only where the kubelet has no reason, as for a run that ended before a save point.
std::string_view fatalProbeOf(const PodEvidence& evidence, const api::Pod& pod,
                              const api::ContainerStatus& status);

// Returns the image if the problem is that it does not exist according to the image catalogue.
// Otherwise returns an empty string.
std::string unpublishedImageOf(const Trouble& trouble);

// Returns why a stuck or ended container does not run, without Kubernetes' word.
Trouble plainFailure(const PodEvidence& evidence, const api::Pod& pod,
                     const api::Container& container, const api::ContainerStatus& status);

} // namespace maqueta::cluster
