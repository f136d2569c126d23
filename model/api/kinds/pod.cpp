#include "api/kinds/pod.h"

#include "api/codec/typed.h"
#include "api/kinds/pod_rest.h"
#include "api/names.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::api {
namespace {

void addAmounts(ResourceList& to, const ResourceList& amounts) {
    for (const auto& [name, amount] : amounts) {
        const base::Quantity* have = to.find(name);
        to.set(name, have ? *have + amount : amount);
    }
}

void raiseTo(ResourceList& to, const ResourceList& amounts) {
    for (const auto& [name, amount] : amounts) {
        const base::Quantity* have = to.find(name);
        if (!have || *have < amount) to.set(name, amount);
    }
}

} // namespace

bool isSidecar(const PodSpec& spec, std::string_view initContainer) {
    const Container* found = base::findBy(spec.initContainers, &Container::name, initContainer);
    return found && isSidecar(*found);
}

MAQUETA_FIELDS(PodResources, ("resources.requests", requests), ("resources.limits", limits))

const PodResources& podLevelResources(const PodSpec& spec) {
    return codec::readCached<PodResources>(spec.rest);
}

ResourceList podRequests(const PodSpec& spec, const ResourceList& leastOfContainer) {
    const bool simple = spec.containers.size() == 1 && spec.initContainers.empty();
    const PodResources& own = podLevelResources(spec);
    if (simple && own.empty() && spec.overhead.empty() && leastOfContainer.empty())
        return spec.containers.front().requests;
    const auto requestsOf = [&](const Container& c) {
        ResourceList requests = c.requests;
        for (const auto& [name, amount] : leastOfContainer)
            if (!requests.find(name)) requests.set(name, amount);
        return requests;
    };
    ResourceList running;
    for (const Container& c : spec.containers) addAmounts(running, requestsOf(c));
    // An init container runs beside the sidecars that were started before it.
    ResourceList sidecars;
    ResourceList starting;
    for (const Container& c : spec.initContainers) {
        ResourceList now = requestsOf(c);
        if (isSidecar(c)) {
            addAmounts(running, now);
            addAmounts(sidecars, now);
            now = sidecars;
        } else {
            addAmounts(now, sidecars);
        }
        raiseTo(starting, now);
    }
    raiseTo(running, starting);
    for (const auto& [name, amount] : own.limits)
        if (!running.find(name)) running.set(name, amount);
    for (const auto& [name, amount] : own.requests) running.set(name, amount);
    addAmounts(running, spec.overhead);
    return running;
}

ResourceList defaultPodLevelRequests(PodSpec spec) {
    spec.overhead = {};
    const PodResources& own = podLevelResources(spec);
    ResourceList requests = own.requests;
    for (const auto& [name, amount] : podRequests(spec))
        if (name == names::cpu || name == names::memory || own.limits.find(name))
            requests.set(name, amount);
    return requests;
}

ResourceList limitsOf(const PodSpec& spec, const Container& container) {
    ResourceList limits = container.limits;
    for (const auto& [name, amount] : podLevelResources(spec).limits)
        if (!limits.find(name)) limits.set(name, amount);
    return limits;
}

std::string_view text(PodPhase phase) {
    switch (phase) {
    case PodPhase::Pending: return "Pending";
    case PodPhase::Running: return "Running";
    case PodPhase::Succeeded: return "Succeeded";
    case PodPhase::Failed: return "Failed";
    case PodPhase::Unknown: break;
    }
    return "Unknown";
}

bool setPodCondition(Pod& pod, Condition condition, Version version) {
    if (version.has(Feature::PodObservedGenerationTracking))
        condition.rest = base::shareJson({{"observedGeneration", pod.meta.generation}});
    return setCondition(pod.status.conditions, std::move(condition));
}

Text workloadName(const Pod& pod) {
    const OwnerReference* owner = pod.meta.controller();
    if (!owner) return pod.meta.name;
    const std::string_view name = owner->name.view();
    if (const Text* hash = pod.meta.labels.find(names::labelPodTemplateHash))
        if (const std::string tail = "-" + hash->str();
            name.size() > tail.size() && name.ends_with(tail))
            return Text(name.substr(0, name.size() - tail.size()));
    return owner->name;
}

bool read(const base::Json& json, IntOrString& out) {
    codec::readInto(json, out.intVal);
    codec::readInto(json, out.strVal);
    return true;
}

const Probe& readProbe(const base::JsonRef& probe) {
    return codec::readCached<Probe>(probe);
}

const ContainerRest& readRest(const Container& container) {
    return codec::readCached<ContainerRest>(container.rest);
}

std::optional<Text> Volume::claimIn(const Pod& pod) const {
    if (persistentVolumeClaim) return persistentVolumeClaim->claimName;
    if (ephemeral) return pod.meta.name + "-" + name;
    return std::nullopt;
}

const PodSpecRest& readRest(const PodSpec& spec) {
    return codec::readCached<PodSpecRest>(spec.rest);
}

namespace {

constexpr const char* ephemeralStatusesField = "ephemeralContainerStatuses";

struct PodStatusRest {
    sim::Cow<std::vector<ContainerStatus>> ephemeral;
};
MAQUETA_FIELDS(PodStatusRest, (ephemeralStatusesField, ephemeral))

} // namespace

const sim::Cow<std::vector<ContainerStatus>>& ephemeralStatusesOf(const PodStatus& status) {
    return codec::readCached<PodStatusRest>(status.rest).ephemeral;
}

void setEphemeralStatuses(PodStatus& status, const std::vector<ContainerStatus>& statuses) {
    base::Json rest = codec::treeOf(status.rest);
    rest[ephemeralStatusesField] = codec::treeOf(statuses);
    status.rest = base::shareJson(std::move(rest));
}

PodSpec::PodSpec() = default;
PodSpec::PodSpec(const PodSpec&) = default;
PodSpec::PodSpec(PodSpec&&) noexcept = default;
PodSpec& PodSpec::operator=(const PodSpec&) = default;
PodSpec& PodSpec::operator=(PodSpec&&) noexcept = default;
PodSpec::~PodSpec() = default;

} // namespace maqueta::api
