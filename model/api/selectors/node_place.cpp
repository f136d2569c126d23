#include "api/selectors/node_place.h"

#include "api/kinds/node.h"
#include "api/names.h"

#include <algorithm>
#include <span>

namespace maqueta::api {
namespace {

// In each list an earlier key wins over a later one.
constexpr std::string_view zoneKeys[] = {names::labelZone,
                                         "failure-domain.beta.kubernetes.io/zone"};
constexpr std::string_view poolKeys[] = {"cloud.google.com/gke-nodepool",
                                         "eks.amazonaws.com/nodegroup",
                                         "alpha.eksctl.io/nodegroup-name",
                                         "karpenter.sh/nodepool",
                                         "karpenter.sh/provisioner-name",
                                         "kubernetes.azure.com/agentpool",
                                         "agentpool",
                                         "kops.k8s.io/instancegroup",
                                         "hypershift.openshift.io/nodePool",
                                         "hive.openshift.io/machine-pool",
                                         "machine.openshift.io/cluster-api-machineset",
                                         "doks.digitalocean.com/node-pool",
                                         "lke.linode.com/pool-id",
                                         "k8s.scaleway.com/pool-name",
                                         "oke.oraclecloud.com/pool.name",
                                         "ibm-cloud.kubernetes.io/worker-pool-name",
                                         "alibabacloud.com/nodepool-id",
                                         "worker.gardener.cloud/pool",
                                         "vke.vultr.com/node-pool",
                                         "nodepool",
                                         "node-pool",
                                         "nodegroup",
                                         "pool",
                                         "eks.amazonaws.com/compute-type"};
constexpr std::string_view instanceTypeKeys[] = {"node.kubernetes.io/instance-type",
                                                 "beta.kubernetes.io/instance-type"};
constexpr std::string_view roleKeyPrefix = "node-role.kubernetes.io/";

void keepEarlierKey(std::span<const std::string_view> keys, const PlaceLabel& offered,
                    PlaceLabel& kept) {
    const auto at = std::ranges::find(keys, offered.key);
    if (at != keys.end() && at < std::ranges::find(keys, kept.key)) kept = offered;
}

std::string tenthsText(std::int64_t amount, std::int64_t unit) {
    const std::int64_t tenths = amount / unit * 10 + (amount % unit * 10 + unit / 2) / unit;
    return std::to_string(tenths / 10) + (tenths % 10 ? "." + std::to_string(tenths % 10) : "");
}

} // namespace

void NodePlace::read(std::string_view key, std::string_view value) {
    if (key.starts_with(roleKeyPrefix)) {
        std::string_view role = key.substr(roleKeyPrefix.size());
        // Every node has these roles, or has them beside the one that says more.
        if (role == "worker" || role == "node" || role == "etcd") return;
        if (role == "master") role = "control-plane";
        if (pool.key.empty() || (pool.key.starts_with(roleKeyPrefix) && key < pool.key))
            pool = {key, value, role};
        return;
    }
    if (value.empty()) return;
    keepEarlierKey(zoneKeys, {key, value, value}, zone);
    keepEarlierKey(poolKeys, {key, value, value}, pool);
    // These distributions write their own name there, whatever the machine is.
    if (value != "k3s" && value != "rke2")
        keepEarlierKey(instanceTypeKeys, {key, value, value}, instanceType);
}

NodePlace placeOf(const Node& node) {
    NodePlace place;
    for (const auto& label : node.meta.labels) place.read(label.first.view(), label.second.view());
    return place;
}

std::string nodeSizeText(std::int64_t cpuMilli, std::int64_t memoryBytes) {
    return tenthsText(cpuMilli, 1000) + " CPU · " + tenthsText(memoryBytes, 1 << 30) + " GiB";
}

std::string poolNameOf(const Node& node) {
    const NodePlace place = placeOf(node);
    if (!place.poolOrType().name.empty()) return std::string(place.poolOrType().name);
    return nodeSizeText(node.capacity.milliCpu(), node.capacity.value(names::memory));
}

} // namespace maqueta::api
