#include "api/admission/quota_evaluator.h"

#include "api/defaulting/defaults.h"
#include "api/kinds/network/service.h"
#include "api/kinds/volumes.h"
#include "api/names.h"

#include <algorithm>
#include <array>

namespace maqueta::api::admission {
namespace {

using base::Quantity;

void addUse(ResourceList& use, const std::string& name, Quantity amount) {
    const Quantity* known = use.find(name);
    use.set(name, known ? *known + amount : amount);
}

void addPod(ResourceList& use, const Pod& pod) {
    if (pod.finished()) return;
    const Quantity one = Quantity::fromMilli(1000);
    use.set("pods", one);
    use.set("count/pods", one);
    for (const auto& [name, amount] : podRequests(*pod.spec)) {
        addUse(use, "requests." + name.str(), amount);
        if (name == names::cpu || name == names::memory || name == names::ephemeralStorage)
            use.set(name, amount);
    }
    for (const auto& [name, amount] : podLimits(*pod.spec))
        addUse(use, "limits." + name.str(), amount);
}

void addService(ResourceList& use, const Object& service) {
    const Text& type = readService(service).type;
    const auto& ports = readService(service).ports;
    if (type == "LoadBalancer") use.set("services.loadbalancers", Quantity::fromMilli(1000));
    if ((type == "LoadBalancer" || type == "NodePort") && !ports.empty())
        use.set("services.nodeports",
                Quantity::fromMilli(static_cast<std::int64_t>(ports.size()) * 1000));
}

void addClaim(ResourceList& use, const Object& claim) {
    const PersistentVolumeClaim read = readClaim(claim);
    use.set("requests.storage", read.request);
    const Text name = read.storageClassName.value_or(Text());
    if (name.empty()) return;
    const std::string prefix = name + ".storageclass.storage.k8s.io/";
    use.set(prefix + "requests.storage", read.request);
    use.set(prefix + "persistentvolumeclaims", Quantity::fromMilli(1000));
}

bool matchesScope(std::string_view scope, const Pod& pod) {
    const bool bestEffort = qosClassOf(*pod.spec) == "BestEffort";
    const bool ends = pod.spec->activeDeadlineSeconds.has_value();
    if (scope == "BestEffort") return bestEffort;
    if (scope == "NotBestEffort") return !bestEffort;
    if (scope == "Terminating") return ends;
    if (scope == "NotTerminating") return !ends;
    if (scope == "PriorityClass") return !pod.spec->priorityClassName.empty();
    return false;
}

bool matchesExpression(const ScopeRequirement& wanted, const Pod& pod) {
    if (wanted.scopeName != "PriorityClass") return matchesScope(wanted.scopeName, pod);
    const Text& name = pod.spec->priorityClassName;
    const bool listed = std::count(wanted.values.begin(), wanted.values.end(), name) > 0;
    if (wanted.op == "In") return listed;
    if (wanted.op == "NotIn") return !listed;
    return name.empty() == (wanted.op == "DoesNotExist");
}

} // namespace

ResourceList usageOf(const Object& object) {
    ResourceList use;
    if (const auto* pod = objectCast<Pod>(&object)) {
        addPod(use, *pod);
        return use;
    }
    const Quantity one = Quantity::fromMilli(1000);
    const KindInfo& kind = info(object.kind);
    use.set("count/" + kind.qualifiedPlural(), one);
    constexpr std::array<Kind, 6> ownNames{Kind::Service,       Kind::ConfigMap,
                                           Kind::Secret,        Kind::ReplicationController,
                                           Kind::ResourceQuota, Kind::PersistentVolumeClaim};
    if (std::find(ownNames.begin(), ownNames.end(), object.kind) != ownNames.end())
        use.set(kind.plural, one);
    if (object.kind == Kind::Service) addService(use, object);
    if (object.kind == Kind::PersistentVolumeClaim) addClaim(use, object);
    return use;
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
    return podRequests(spec);
}

ResourceList claimRequests(const Object& claim) {
    ResourceList requests;
    requests.set("storage", readClaim(claim).request);
    return requests;
}

} // namespace maqueta::api::admission
