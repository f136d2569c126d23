#include "dump/machines/nodes.h"

#include "acts/topology.h"
#include "api/codec/parts.h"
#include "api/import_marks.h"
#include "api/kinds/pod_resize.h"
#include "api/names.h"
#include "api/view/workloads.h"
#include "base/strings.h"
#include "node/imported.h"
#include "node/static_pods.h"

#include <algorithm>

namespace maqueta::dump {
namespace {

// Controllers put these on a node for a while, so its kubelet does not register with them.
bool isPassing(const api::Taint& taint) {
    namespace names = api::names;
    static constexpr std::string_view keys[] = {names::taintNotReady,
                                                names::taintUnreachable,
                                                names::taintUnschedulable,
                                                names::taintMemoryPressure,
                                                names::taintDiskPressure,
                                                names::taintPidPressure,
                                                names::taintNetworkUnavailable,
                                                names::taintOutOfService,
                                                "node.cloudprovider.kubernetes.io/shutdown",
                                                "node.cloudprovider.kubernetes.io/uninitialized",
                                                "node.cilium.io/agent-not-ready",
                                                "cloud.google.com/impending-node-termination",
                                                "karpenter.sh/disrupted",
                                                "karpenter.sh/disruption",
                                                "DeletionCandidateOfClusterAutoscaler",
                                                "ToBeDeletedByClusterAutoscaler"};
    return base::isAmong(taint.key.view(), keys);
}

} // namespace

bool isDead(const api::Node& node) {
    const api::Condition* ready = api::findCondition(node.conditions, "Ready");
    return ready && ready->status == api::ConditionStatus::Unknown;
}

bool isControlPlane(const api::Node& node, const std::vector<const api::Pod*>& itsPods) {
    const auto byLabel = [](const auto& l) { return node::marksControlPlane(l.first, l.second); };
    const auto byTaint = [](const api::Taint& t) {
        return node::marksControlPlane(t.key, t.value);
    };
    const std::string server = "kube-apiserver-" + node.meta.name;
    return std::ranges::any_of(node.meta.labels, byLabel) ||
           std::ranges::any_of(*node.taints, byTaint) ||
           std::ranges::any_of(itsPods, [&](const api::Pod* pod) {
               return pod->meta.name == server && api::isMirror(*pod);
           });
}

bool completeStatus(api::Node& node, sim::Time now) {
    namespace names = api::names;
    if (!api::findCondition(node.conditions, "Ready"))
        api::setCondition(node.conditions, {"Ready",
                                            api::ConditionStatus::True,
                                            "KubeletReady",
                                            "kubelet is posting ready status",
                                            now,
                                            {},
                                            now});
    if (node.allocatable.empty()) node.allocatable = node.capacity;
    bool lacked = false;
    const auto complete = [&](std::string_view name, base::Quantity usual, std::int64_t most) {
        const auto sound = [&](const base::Quantity* amount) {
            return amount && amount->sign() > 0 && amount->value() <= most;
        };
        if (!sound(node.capacity.find(name))) {
            const base::Quantity* room = node.allocatable.find(name);
            lacked = lacked || !sound(room);
            node.capacity.set(name, sound(room) ? *room : usual);
        }
        if (!node.allocatable.find(name)) node.allocatable.set(name, *node.capacity.find(name));
    };
    constexpr std::int64_t mostCount = 1'000'000; // A document takes no more cores.
    const cluster::MachineSpec usual;
    complete(names::cpu, base::Quantity::fromMilli(usual.cpuMilli), mostCount);
    complete(names::memory, base::Quantity::fromBytes(usual.memoryBytes), INT64_MAX / 2);
    complete(names::pods, base::Quantity::fromMilli(1000LL * node::NodeConfig().maxPods),
             mostCount);
    if (lacked) node.meta.annotations.set(api::assumedSizeMark, "true");
    return lacked;
}

bool renewZoneLabels(api::Node& node) {
    const auto renew = [&](std::string_view old, std::string_view today) {
        const api::Text* value = node.meta.labels.find(old);
        if (!value || node.meta.labels.contains(today)) return false;
        node.meta.labels.set(today, *value);
        return true;
    };
    renew("failure-domain.beta.kubernetes.io/region", api::names::labelRegion);
    return renew("failure-domain.beta.kubernetes.io/zone", api::names::labelZone);
}

base::Ref<api::Node> nodeAround(const std::vector<const api::Pod*>& itsPods, sim::Time now) {
    const auto made = base::makeRef<api::Node>();
    made->meta.name = itsPods.front()->nodeName;
    made->meta.creationTime = now;
    made->meta.labels.set(api::names::labelHostname, made->meta.name);
    made->taints.write().push_back({"maqueta.dev/not-in-dump", {}, "NoSchedule", {}});
    for (const api::Pod* pod : itsPods) {
        for (const auto& [key, value] : pod->spec->nodeSelector) made->meta.labels.set(key, value);
        if (pod->finished()) continue;
        api::ResourceList asked = api::podRequests(*pod);
        asked.set(api::names::pods, base::Quantity::fromMilli(1000));
        for (const auto& [name, amount] : asked) {
            const base::Quantity* sum = made->capacity.find(name);
            made->capacity.set(name, sum ? *sum + amount : amount);
        }
    }
    completeStatus(*made, now);
    made->meta.annotations.set(api::assumedSizeMark, "true");
    return made;
}

base::Ref<const api::Node> patternOf(const api::Node& node) {
    const auto pattern = base::makeRef<api::Node>();
    pattern->meta.name = node.meta.name;
    pattern->meta.labels = node.meta.labels;
    for (const api::Taint& taint : *node.taints)
        if (!isPassing(taint)) pattern->taints.write().push_back(taint);
    pattern->capacity = node.capacity;
    pattern->allocatable = node.allocatable;
    pattern->addresses = node.addresses;
    // A dead node is well when somebody switches it on.
    for (const std::string_view type : {"MemoryPressure", "DiskPressure", "PIDPressure", "Ready"})
        if (const api::Condition* c = api::findCondition(node.conditions, type);
            c && !isDead(node) && c->status != api::ConditionStatus::Unknown)
            pattern->conditions.write().push_back(
                {c->type, c->status, c->reason, c->message, {}, {}, {}});
    if (base::Json info = api::codec::at(api::codec::valueOf(node.statusRest), "nodeInfo");
        info.is_object()) {
        info.erase("machineID");
        info.erase("systemUUID");
        pattern->statusRest = base::shareJson({{"nodeInfo", std::move(info)}});
    }
    return pattern;
}

} // namespace maqueta::dump
