// Static pods: what a kubelet runs from files on its machine, not because the API says so. On a
// control plane these are its four parts. For each the kubelet keeps a mirror pod in the API, so
// that people see it there; deleting the mirror ends nothing, and it comes back
// (pkg/kubelet/pod/mirror_client.go).
//
// The control plane's components are processes of the machine, and the cluster tells the kubelet
// which of them run. In the container runtime, each of them would depend on its kubelet.
#pragma once

#include "api/kinds/pod.h"
#include "node/options.h"

#include <cstdint>
#include <string_view>

namespace maqueta::node {

struct StaticPod {
    Text component; // "kube-apiserver"
    bool running = false;
    sim::Time since; // of the run, or of its end
    std::int32_t restarts = 0;
    friend bool operator==(const StaticPod&, const StaticPod&) = default;
};

// "kube-apiserver-control-plane-1"
Text mirrorName(const StaticPod& pod, const NodeConfig& node);
// The body of its creation, as kubeadm's manifests have it.
base::Json mirrorPod(const StaticPod& pod, const NodeConfig& node);
api::PodStatus mirrorStatus(const StaticPod& pod, const api::Pod& mirror, const NodeConfig& node);

} // namespace maqueta::node
