#include "scheduler/framework/pod_facts.h"

#include "api/kinds/pod_resize.h"
#include "api/names.h"
#include "base/strings.h"
#include "scheduler/framework/whole.h"

#include <algorithm>

namespace maqueta::scheduler {
namespace {

using base::Quantity;

// pkg/scheduler/util/pod_resources.go
constexpr std::int64_t leastMilliCpu = 100;
constexpr std::int64_t leastMemory = 200LL * 1024 * 1024;

api::ResourceList leastOfContainer() {
    api::ResourceList least;
    least.set(api::names::cpu, Quantity::fromMilli(leastMilliCpu));
    least.set(api::names::memory, Quantity::fromBytes(leastMemory));
    return least;
}

// v1helper.IsScalarResourceName: extended resources, huge pages, attachable volumes.
bool isScalar(std::string_view name) {
    if (name.starts_with("hugepages-") || name.starts_with("attachable-volumes-")) return true;
    if (name.starts_with("requests.")) return false;
    return base::contains(name, '/');
}

// Adds to the selector that the listed labels must have, or must not have, the pod's own values.
void demandOwn(const std::vector<Text>& keys, const api::StringMap& podLabels,
               api::SelectorOperator op, std::optional<api::LabelSelector>& selector,
               PodFacts& facts) {
    facts.ownLabels = facts.ownLabels || !keys.empty();
    if (!selector) return;
    for (const Text& key : keys)
        if (const Text* value = podLabels.find(key))
            selector->matchExpressions.push_back({key, op, {*value}});
}

AffinityTerm readTerm(const api::PodAffinityTerm& given, const api::ObjectMeta& owner,
                      std::int32_t weight, PodFacts& facts) {
    AffinityTerm term{given.namespaces, given.namespaceSelector, given.labelSelector,
                      given.topologyKey, weight};
    // The API server writes these into the selector of a new pod. One from a file may lack them.
    demandOwn(given.matchLabelKeys, owner.labels, api::SelectorOperator::In, term.selector, facts);
    demandOwn(given.mismatchLabelKeys, owner.labels, api::SelectorOperator::NotIn, term.selector,
              facts);
    if (term.namespaces.empty() && !term.namespaceSelector) term.namespaces.push_back(owner.ns);
    std::sort(term.namespaces.begin(), term.namespaces.end());
    return term;
}

void readTerms(const api::PodAffinity& affinity, const api::ObjectMeta& owner,
               std::vector<AffinityTerm>& required, std::vector<AffinityTerm>& preferred,
               PodFacts& facts) {
    for (const api::PodAffinityTerm& term : affinity.required)
        required.push_back(readTerm(term, owner, 0, facts));
    for (const api::WeightedPodAffinityTerm& each : affinity.preferred)
        if (each.podAffinityTerm)
            preferred.push_back(readTerm(*each.podAffinityTerm, owner, each.weight, facts));
}

SpreadConstraint readSpread(const api::TopologySpreadConstraint& given,
                            const api::StringMap& podLabels, PodFacts& facts) {
    SpreadConstraint constraint{.maxSkew = given.maxSkew,
                                .minDomains = given.minDomains,
                                .topologyKey = given.topologyKey,
                                .hard = given.whenUnsatisfiable != "ScheduleAnyway",
                                .selector = given.labelSelector,
                                .honorAffinity = given.nodeAffinityPolicy != "Ignore",
                                .honorTaints = given.nodeTaintsPolicy == "Honor"};
    demandOwn(given.matchLabelKeys, podLabels, api::SelectorOperator::In, constraint.selector,
              facts);
    return constraint;
}

void readPorts(const std::vector<api::Container>& containers, std::vector<HostPort>& into) {
    for (const api::Container& container : containers)
        for (const api::ContainerPort& port : container.ports)
            if (port.hostPort > 0)
                into.push_back({port.hostIp.empty() ? Text("0.0.0.0") : port.hostIp,
                                port.protocol.empty() ? Text("TCP") : port.protocol,
                                port.hostPort});
}

} // namespace

std::int64_t Amounts::scalar(std::string_view name) const {
    for (const auto& [key, amount] : *scalars)
        if (key == name) return amount;
    return 0;
}

void Amounts::add(const Amounts& other, std::int64_t sign) {
    const auto move = [sign](std::int64_t& mine, std::int64_t more) {
        mine = sign < 0 ? wrappingSubtract(mine, more) : wrappingAdd(mine, more);
    };
    move(milliCpu, other.milliCpu);
    move(memory, other.memory);
    move(ephemeralStorage, other.ephemeralStorage);
    if (other.scalars->empty()) return;
    Scalars& mine = scalars.write();
    for (const auto& [name, amount] : *other.scalars) {
        auto at = std::lower_bound(
            mine.begin(), mine.end(), name,
            [](const Scalars::value_type& entry, const Text& n) { return entry.first < n; });
        if (at == mine.end() || at->first != name) at = mine.insert(at, {name, 0});
        move(at->second, amount);
    }
}

Amounts Amounts::of(const api::ResourceList& list) {
    Amounts amounts;
    Scalars scalars;
    for (const auto& [name, amount] : list) {
        if (name == api::names::cpu)
            amounts.milliCpu = amount.milliValue();
        else if (name == api::names::memory)
            amounts.memory = amount.value();
        else if (name == api::names::ephemeralStorage)
            amounts.ephemeralStorage = amount.value();
        else if (isScalar(name))
            scalars.emplace_back(name, amount.value());
    }
    if (!scalars.empty()) amounts.scalars = sim::Cow<Scalars>(std::move(scalars));
    return amounts;
}

bool HostPort::conflicts(const HostPort& other) const {
    if (port != other.port || protocol != other.protocol) return false;
    return ip == other.ip || ip == "0.0.0.0" || other.ip == "0.0.0.0";
}

bool AffinityTerm::matches(const api::Pod& pod, const api::StringMap& namespaceLabels) const {
    if (!selector) return false;
    const bool named = std::binary_search(namespaces.begin(), namespaces.end(), pod.meta.ns);
    if (!named && !(namespaceSelector && namespaceSelector->matches(namespaceLabels))) return false;
    return selector->matches(pod.meta.labels);
}

Text normalizedImage(std::string_view image) {
    const auto colon = image.rfind(':');
    const auto slash = image.rfind('/');
    const bool tagged =
        colon != std::string_view::npos && (slash == std::string_view::npos || colon > slash);
    return tagged ? Text(image) : Text(std::string(image) + ":latest");
}

PodFactsRef readPodFacts(const api::Pod& pod) {
    const api::PodSpec& spec = *pod.spec;
    const api::PodSpecRest& rest = api::readRest(spec);
    const base::Ref<PodFacts> facts(new PodFacts);
    facts->requests = Amounts::of(api::podRequests(pod));
    const api::ResourceList atLeast = api::podRequests(pod, leastOfContainer());
    facts->nonZeroMilliCpu = atLeast.milliCpu();
    facts->nonZeroMemory = atLeast.value(api::names::memory);
    api::ResourceList scored = atLeast;
    if (!api::podLevelResources(spec).empty()) {
        api::PodSpec containers = spec;
        containers.rest = {};
        scored = api::podRequests(containers, leastOfContainer());
    }
    facts->scoredMilliCpu = scored.milliCpu();
    facts->scoredMemory = scored.value(api::names::memory);
    readPorts(spec.containers, facts->ports);
    for (const auto* containers : {&spec.initContainers, &spec.containers})
        for (const api::Container& container : *containers)
            facts->images.push_back(normalizedImage(container.image));
    readTerms(rest.podAffinity, pod.meta, facts->requiredAffinity, facts->preferredAffinity,
              *facts);
    readTerms(rest.podAntiAffinity, pod.meta, facts->requiredAntiAffinity,
              facts->preferredAntiAffinity, *facts);
    for (const api::TopologySpreadConstraint& each : rest.topologySpreadConstraints)
        facts->spread.push_back(readSpread(each, pod.meta.labels, *facts));
    facts->hasSpreadConstraints = !facts->spread.empty();
    for (const api::Volume& volume : rest.volumes) {
        if (const std::optional<Text> claim = volume.claimIn(pod))
            facts->volumes.push_back({*claim, !volume.persistentVolumeClaim, std::nullopt});
        else if (!volume.disk.empty())
            facts->volumes.push_back({{}, false, volume.disk});
        if (volume.ephemeral) facts->ownName = true;
    }
    facts->priority = spec.priority.value_or(0);
    facts->mayPreempt = rest.preemptionPolicy != "Never";
    return facts;
}

bool sameFacts(const api::Pod& a, const PodFacts& factsOfA, const api::Pod& b) {
    return a.spec.shares(b.spec) && !api::isResizing(a) && !api::isResizing(b) &&
           a.meta.ns == b.meta.ns && (!factsOfA.ownLabels || a.meta.labels == b.meta.labels) &&
           (!factsOfA.ownName || a.meta.name == b.meta.name);
}

} // namespace maqueta::scheduler
