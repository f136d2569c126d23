// What kubeadm puts into the namespace kube-system of a new cluster: CoreDNS, kube-proxy, and the
// mirrors of the control plane's static pods. People's lists and pictures leave it out unless they
// ask for it.
#pragma once

#include "api/object.h"
#include "api/version.h"
#include "base/json.h"

#include <array>
#include <string_view>
#include <vector>

namespace maqueta::api {

// The namespaces and PriorityClasses of every cluster.
inline constexpr std::array<std::string_view, 4> systemNamespaces = {"kube-system", "kube-public",
                                                                     "kube-node-lease", "default"};
struct SystemPriority {
    std::string_view name;
    std::int64_t value;
    std::string_view description;
};
// pkg/apis/scheduling/v1/helpers.go
inline constexpr std::array<SystemPriority, 2> systemPriorities = {
    {{"system-node-critical", 2000001000,
      "Used for system critical pods that must not be moved from their current node."},
     {"system-cluster-critical", 2000000000,
      "Used for system critical pods that must run in the cluster, but can be moved to another "
      "node if necessary."}}};

// In the order in which they are created. The last one says that all of them have been.
std::vector<base::Json> addOns(Version version);
inline constexpr std::string_view addOnsDone = "kubeadm-config";
inline constexpr std::string_view coreDnsName = "coredns";
// kubeadm's CoreDNS starts on the first node that is Ready, which is a control plane. This changes
// its Deployment so that each pod needs a worker of its own.
void keepOnWorkers(base::Json& coreDns);

// The Deployment that lets a cluster order up to so many workers by itself: extra-1, extra-2, ...
inline constexpr std::string_view clusterAutoscalerName = "cluster-autoscaler";
base::Json clusterAutoscaler(int most, Version version = oldestVersion);

// Images that are on every node from the beginning, as `kubeadm config images pull` leaves them.
struct SystemImage {
    std::string name;
    std::int64_t bytes;
};
std::vector<SystemImage> systemImages(Version version);

// Whether the cluster creates exactly this object when it is set up.
bool isAddOn(std::string_view kind, std::string_view ns, std::string_view name);
// Whether the object is an add-on, or was made for one or by a component of the control plane. A
// user's Deployment "etcd-backup" is not, although its name looks like it.
bool isSystemObject(const Object& object);

} // namespace maqueta::api
