// The status of a pod as the kubelet reports it, made from the spec and what the container runtime
// showed at the last relist (pkg/kubelet/kubelet_pods.go generateAPIPodStatus,
// pkg/kubelet/status/generate.go).
#pragma once

#include "node/options.h"
#include "node/pod/state.h"
#include "node/runtime.h"

namespace maqueta::node {

using api::isSidecar;
// Init containers first, then the others.
inline std::size_t containerCount(const api::PodSpec& spec) {
    return spec.initContainers.size() + spec.containers.size();
}
// Ephemeral containers come last.
std::size_t countWithEphemeral(const api::PodSpec& spec);
inline bool isEphemeral(const api::PodSpec& spec, std::size_t index) {
    return index >= containerCount(spec);
}
const api::Container& containerAt(const api::PodSpec& spec, std::size_t index);
std::optional<std::size_t> indexOfContainer(const api::PodSpec& spec, std::string_view name);
inline bool isInit(const api::PodSpec& spec, std::size_t index) {
    return index < spec.initContainers.size();
}
// Whether a container that ended with this code is to be started again.
bool startsAgain(const api::PodSpec& spec, std::size_t index, std::int32_t exitCode);
// "containerd://" and 64 hexadecimal digits.
Text containerId(const Text& podUid, const Run& run);
// The newest run that a relist at `seen` shows; nullptr when there is none.
const Run* visibleRun(const ContainerRecord* record, sim::Time seen);

// `ending`: the pod will not be started any more, whatever its restart policy.
api::PodStatus makePodStatus(const PodState& state, const PodRecord* record, const Text& hostIp,
                             sim::Time now, bool ending, const KubeletOptions& options);
// Says which readiness gates keep the pod from being Ready. The text is empty when none does.
// With `assumed` a gate is open until a condition says otherwise.
std::string closedGates(const api::Pod& pod, bool assumed = false);
// Returns nullptr when the status does not tell of an init container or a container of that name.
const api::ContainerStatus* statusOf(const api::PodStatus& status, std::string_view container);
// Whether both tell the same of what runs. A real kubelet says more, and in other words.
bool sameInEssence(const api::PodStatus& a, const api::PodStatus& b);
// Equal except for the times of transitions.
bool sameStatus(const api::PodStatus& a, const api::PodStatus& b);

} // namespace maqueta::node
