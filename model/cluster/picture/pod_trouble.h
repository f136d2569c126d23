// This tells what is wrong with a pod by its own status, in kubectl's word and a few plain ones.
// It reads the messages of the scheduler and the kubelet as a person would, since the API has no
// more than these.
#pragma once

#include "api/kinds/pod.h"
#include "cluster/picture/pod_picture.h"
#include "store/value.h"

namespace maqueta::cluster {

// A wait that every pod has counts as a trouble only once it has lasted.
struct TimedTrouble {
    Trouble trouble = {};
    sim::Time from = {};
    sim::Time until = sim::Time::never();
};

// `known` is the pod's picture without its trouble.
TimedTrouble ownTroubleOf(const store::Root& root, const api::Pod& pod, const PodPicture& known);

// It turns the scheduler's message into a few words. They hold for every node but the control
// planes, which ordinary pods never go to.
base::Sentence plainRefusal(std::string_view message, const PodPicture& pod);

// Returns whether a container waits for another reason than that its turn has not come.
bool waitsInVain(const api::ContainerStatus& status);

// The probe is "Liveness", "Readiness" or "Startup". The pod's events tell.
bool probeFailedSince(const store::Root& root, const api::Pod& pod,
                      const api::ContainerStatus& status, std::string_view probe, sim::Time since);

// Returns "Liveness" or "Startup" when that probe ended the container's last run, or else nothing.
// Only the pod's events tell, because the exit code is that of any container that was killed.
std::string_view fatalProbeOf(const store::Root& root, const api::Pod& pod,
                              const api::ContainerStatus& status);

// Returns the image when the trouble is that the catalogue holds it to be none, or else nothing.
std::string unpublishedImageOf(const Trouble& trouble);

// These plain words tell why a container that waits in vain, or has ended, does not run.
base::Sentence plainFailure(const store::Root& root, const api::Pod& pod,
                            const api::Container& container, const api::ContainerStatus& status);

} // namespace maqueta::cluster
