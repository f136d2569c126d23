#include "node/pod/admission.h"

#include "api/defaulting/defaults.h"
#include "api/names.h"
#include "api/selectors/matching.h"
#include "node/static_pods.h"

#include <algorithm>

namespace maqueta::node {
namespace {

namespace names = api::names;
using base::Text;

// scheduling.SystemCriticalPriority (pkg/apis/scheduling/types.go)
constexpr std::int32_t criticalPriority = 2'000'000'000;

Rejection outOf(std::string_view resource, std::int64_t requested, std::int64_t used,
                std::int64_t capacity) {
    return {"OutOf" + std::string(resource),
            "Node didn't have enough resource: " + std::string(resource) +
                ", requested: " + std::to_string(requested) + ", used: " + std::to_string(used) +
                ", capacity: " + std::to_string(capacity)};
}

Rejection failed(std::string_view predicate, std::string_view why) {
    return {std::string(predicate),
            "Predicate " + std::string(predicate) + " failed: " + std::string(why)};
}

bool survivesPressure(const api::PodSpec& spec) {
    return spec.priority.value_or(0) >= criticalPriority || api::qosClassOf(spec) != "BestEffort" ||
           api::tolerates(spec.tolerations, {names::taintMemoryPressure, {}, "NoSchedule", {}});
}

} // namespace

void Amounts::add(const Amounts& other, int sign) {
    cpuMilli += sign * other.cpuMilli;
    memoryBytes += sign * other.memoryBytes;
    storageBytes += sign * other.storageBytes;
    pods += sign * other.pods;
}

Amounts amountsOf(const api::PodSpec& spec) {
    const api::ResourceList requests = api::podRequests(spec);
    return {requests.milliCpu(), requests.value(names::memory),
            requests.value(names::ephemeralStorage), 1};
}

std::optional<Rejection> rejectionOf(const api::Pod& pod, const Amounts& asked, const Amounts& used,
                                     const api::Node& node, bool memoryPressure, bool portsTaken,
                                     bool diskPressure) {
    const api::PodSpec& spec = *pod.spec;
    if (diskPressure && spec.priority.value_or(0) < criticalPriority && !isFromFile(pod))
        return Rejection{"Evicted", "The node had condition: [DiskPressure]. "};
    if (memoryPressure && !survivesPressure(spec))
        return Rejection{"Evicted", "The node had condition: [MemoryPressure]. "};

    const api::ResourceList& room = node.allocatable;
    const std::int64_t mostPods = room.value(names::pods);
    if (used.pods + 1 > mostPods) return outOf(names::pods, 1, used.pods, mostPods);
    const std::int64_t cpu = room.milliCpu();
    if (asked.cpuMilli > 0 && asked.cpuMilli > cpu - used.cpuMilli)
        return outOf(names::cpu, asked.cpuMilli, used.cpuMilli, cpu);
    const std::int64_t memory = room.value(names::memory);
    if (asked.memoryBytes > 0 && asked.memoryBytes > memory - used.memoryBytes)
        return outOf(names::memory, asked.memoryBytes, used.memoryBytes, memory);
    const std::int64_t storage = room.value(names::ephemeralStorage);
    if (asked.storageBytes > 0 && asked.storageBytes > storage - used.storageBytes)
        return outOf(names::ephemeralStorage, asked.storageBytes, used.storageBytes, storage);

    if (!api::matchesRequiredNodeAffinity(spec, node))
        return failed("NodeAffinity", "node(s) didn't match Pod's node affinity/selector");
    if (portsTaken)
        return failed("NodePorts", "node(s) didn't have free ports for the requested pod ports");
    for (const api::Taint& taint : *node.taints)
        if (taint.effect == "NoExecute" && !api::tolerates(spec.tolerations, taint))
            return failed("TaintToleration", "node(s) had taints that the pod didn't tolerate");
    return std::nullopt;
}

std::optional<Rejection> lackOfExtended(const api::PodSpec& spec,
                                        const std::vector<const api::PodSpec*>& admitted,
                                        const api::Node& node) {
    const api::ResourceList requests = api::podRequests(spec);
    for (const auto& [name, amount] : requests) {
        const base::Quantity* room = node.allocatable.find(name);
        if (!room || amount.isZero() || name == names::cpu || name == names::memory ||
            name == names::ephemeralStorage)
            continue;
        std::int64_t used = 0;
        for (const api::PodSpec* other : admitted) used += api::podRequests(*other).value(name);
        if (amount.value() > room->value() - used)
            return outOf(name, amount.value(), used, room->value());
    }
    return std::nullopt;
}

bool hostPortsClash(const api::PodSpec& a, const api::PodSpec& b) {
    const auto any = [](const Text& ip) { return ip.empty() || ip == "0.0.0.0" || ip == "::"; };
    for (const api::Container& ours : a.containers)
        for (const api::ContainerPort& port : ours.ports) {
            if (port.hostPort == 0) continue;
            for (const api::Container& theirs : b.containers)
                for (const api::ContainerPort& other : theirs.ports)
                    if (other.hostPort == port.hostPort && other.protocol == port.protocol &&
                        (any(port.hostIp) || any(other.hostIp) || port.hostIp == other.hostIp))
                        return true;
        }
    return false;
}

} // namespace maqueta::node
