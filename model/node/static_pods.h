// Static pods: what a kubelet runs from files on its machine. For each it keeps a mirror pod in the
// API. Deleting the mirror ends nothing, and it comes back (pkg/kubelet/pod/mirror_client.go).
#pragma once

#include "api/kinds/pod.h"
#include "api/version.h"
#include "base/result.h"

namespace maqueta::node {

inline constexpr std::uint32_t mostStaticPods = 30; // Each has a bit in one word.

struct StaticPod {
    base::Ref<const api::Pod> pod;
    // The machine runs it as a process (machines/static_pods), and the kubelet only reports on it.
    bool isComponent = false;
    sim::Duration backOff = {}; // Of a component that waits for its restart.
    std::string warning = {};   // What the model does not read of it.
    std::string pullError = {}; // Of a component whose image does not exist.
};

// The pod is named after the node, and its uid is the manifest's hash.
base::Result<base::Ref<const api::Pod>> staticPodOf(base::Json manifest, std::string_view node,
                                                    api::Version version);
// Whether it came from staticPodOf(), and not from the API.
bool isFromFile(const api::Pod& pod);
// The same by its uid, which is no UUID.
inline bool isHashOfFile(std::string_view uid) {
    return uid.size() == 32 && uid.find('-') == uid.npos;
}

} // namespace maqueta::node
