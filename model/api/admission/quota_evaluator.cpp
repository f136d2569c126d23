#include "api/admission/quota_evaluator.h"

#include "api/defaulting/defaults.h"
#include "api/kinds/kept.h"
#include "api/kinds/network/service.h"
#include "api/kinds/pod_resize.h"
#include "api/kinds/volumes.h"
#include "api/names.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::api::admission {
namespace {

using base::Quantity;

constexpr std::string_view ofStorageClass = ".storageclass.storage.k8s.io/";

Quantity countOf(std::int64_t count) {
    return Quantity::fromMilli(count * 1000);
}

// A quota names these with "requests.", with "limits." or alone.
bool isComputeResource(std::string_view name) {
    return name == names::cpu || name == names::memory || name == names::ephemeralStorage;
}

bool countsPods(std::string_view resource) {
    if (resource.starts_with("limits.")) return isComputeResource(resource.substr(7));
    const bool request = resource.starts_with("requests.");
    const std::string_view name = request ? resource.substr(9) : resource;
    const bool extended = base::contains(name, '/') && !base::contains(name, "kubernetes.io/");
    return isComputeResource(name) || name.starts_with("hugepages-") || (request && extended);
}

// These kinds were counted before there was "count/".
bool hasShortCount(Kind kind) {
    return kind == Kind::Pod || kind == Kind::Service || kind == Kind::ConfigMap ||
           kind == Kind::Secret || kind == Kind::ReplicationController ||
           kind == Kind::ResourceQuota || kind == Kind::PersistentVolumeClaim;
}

std::string countNameOf(const Object& object) {
    if (object.kind != Kind::Other) return "count/" + info(object.kind).qualifiedPlural();
    const auto& custom = static_cast<const Kept&>(object);
    const std::string_view version = custom.apiVersion;
    return "count/" + (custom.plural.empty() ? guessPlural(custom.kindName) : custom.plural.str()) +
           "." + std::string(version.substr(0, version.find('/')));
}

void addPod(ResourceList& use, const Pod& pod) {
    const auto add = [&use](const std::string& name, Quantity amount) {
        if (countsPods(name)) use.set(name, amount);
    };
    for (const auto& [name, amount] : podRequests(pod)) {
        add("requests." + name.str(), amount);
        add(name.str(), amount);
    }
    // The overhead does not limit what has no limit.
    for (const auto& [name, amount] : podLimits(*pod.spec)) {
        const Quantity* overhead = pod.spec->overhead.find(name);
        add("limits." + name.str(), overhead && !amount.isZero() ? amount + *overhead : amount);
    }
}

// The registry has given the node ports out before admission counts them.
void addService(ResourceList& use, const Object& object) {
    const auto& service = readService(object);
    if (service.type == "LoadBalancer") use.set("services.loadbalancers", countOf(1));
    use.set("services.nodeports",
            countOf(std::count_if(service.ports.begin(), service.ports.end(),
                                  [](const auto& port) { return port.nodePort != 0; })));
}

void addClaim(ResourceList& use, const Object& object) {
    const PersistentVolumeClaim claim = readClaim(object);
    Quantity storage = std::max(claim.request, claim.allocated);
    if (const Quantity whole = Quantity::fromBytes(storage.value()); whole != storage)
        storage = whole;
    use.set("requests.storage", storage);
    if (claim.className.empty()) return;
    const std::string prefix = claim.className + ofStorageClass;
    use.set(prefix + "requests.storage", storage);
    use.set(prefix + "persistentvolumeclaims", countOf(1));
}

bool looksIntoOtherNamespaces(const PodAffinity& affinity) {
    const auto crosses = [](const PodAffinityTerm& term) {
        return term.namespaceSelector || !term.namespaces.empty();
    };
    return std::any_of(affinity.required.begin(), affinity.required.end(), crosses) ||
           std::any_of(affinity.preferred.begin(), affinity.preferred.end(),
                       [&](const auto& weighted) {
                           return weighted.podAffinityTerm && crosses(*weighted.podAffinityTerm);
                       });
}

bool matchesScope(std::string_view scope, const Pod& pod) {
    const bool bestEffort = qosClassOf(*pod.spec) == "BestEffort";
    const bool ends = pod.spec->activeDeadlineSeconds.has_value();
    if (scope == "BestEffort") return bestEffort;
    if (scope == "NotBestEffort") return !bestEffort;
    if (scope == "Terminating") return ends;
    if (scope == "NotTerminating") return !ends;
    if (scope == "PriorityClass") return !pod.spec->priorityClassName.empty();
    const auto& rest = readRest(*pod.spec);
    return scope == "CrossNamespacePodAffinity" && (looksIntoOtherNamespaces(rest.podAffinity) ||
                                                    looksIntoOtherNamespaces(rest.podAntiAffinity));
}

bool matchesExpression(const ScopeRequirement& wanted, const Pod& pod) {
    if (wanted.scopeName != "PriorityClass") return matchesScope(wanted.scopeName, pod);
    const Text& name = pod.spec->priorityClassName;
    const bool listed = base::isAmong(name, wanted.values);
    if (wanted.op == "In") return listed;
    if (wanted.op == "NotIn") return !listed;
    return name.empty() == (wanted.op == "DoesNotExist");
}

} // namespace

ResourceList usageOf(const Object& object, sim::Time now) {
    ResourceList use;
    use.set(countNameOf(object), countOf(1));
    const auto* pod = objectCast<Pod>(&object);
    if (pod && !holdsResources(*pod, now)) return use;
    if (hasShortCount(object.kind)) use.set(info(object.kind).plural, countOf(1));
    if (pod) addPod(use, *pod);
    if (object.kind == Kind::Service) addService(use, object);
    if (object.kind == Kind::PersistentVolumeClaim) addClaim(use, object);
    return use;
}

// The time of a deletion lies a grace period ahead already, so a pod has two of them.
bool holdsResources(const Pod& pod, sim::Time now) {
    const ObjectMeta& meta = pod.meta;
    const bool overdue = meta.terminating() && meta.deletionGraceSeconds &&
                         now > *meta.deletionTime + sim::seconds(*meta.deletionGraceSeconds);
    return !pod.finished() && !overdue;
}

bool countsFor(Kind kind, std::string_view resource) {
    const KindInfo& its = info(kind);
    if (!its.namespaced || kind == Kind::Event) return false;
    if (resource.starts_with("count/")) return resource.substr(6) == its.qualifiedPlural();
    if (hasShortCount(kind) && resource == its.plural) return true;
    if (kind == Kind::Pod) return countsPods(resource);
    if (kind == Kind::Service)
        return resource == "services.nodeports" || resource == "services.loadbalancers";
    if (kind != Kind::PersistentVolumeClaim) return false;
    if (const std::size_t at = resource.find(ofStorageClass); at != resource.npos)
        resource.remove_prefix(at + ofStorageClass.size());
    return resource == "requests.storage" || resource == its.plural;
}

bool countsFor(const Object& object, std::string_view resource) {
    return object.kind == Kind::Other ? resource == countNameOf(object)
                                      : countsFor(object.kind, resource);
}

bool matchesScopes(const ResourceQuota& quota, const Object& object) {
    const auto* pod = objectCast<Pod>(&object);
    for (const Text& scope : quota.scopes)
        if (!pod || !matchesScope(scope, *pod)) return false;
    for (const ScopeRequirement& wanted : quota.scopeSelector)
        if (!pod || !matchesExpression(wanted, *pod)) return false;
    return true;
}

ResourceList podLimits(PodSpec spec) {
    for (auto* list : {&spec.containers, &spec.initContainers})
        for (Container& container : *list) container.requests = container.limits;
    spec.overhead = {};
    const ResourceList own = podLevelResources(spec).limits;
    spec.rest = {};
    ResourceList limits = podRequests(spec);
    for (const auto& [name, amount] : own) limits.set(name, amount);
    return limits;
}

ResourceList claimRequests(const Object& claim) {
    ResourceList requests;
    requests.set("storage", readClaim(claim).request);
    return requests;
}

} // namespace maqueta::api::admission
