#include "api/defaulting/defaults.h"

#include "api/codec/parts.h"
#include "api/custom/definitions.h"
#include "api/defaulting/pod_spec.h"
#include "api/registry/node_ports.h"
#include "base/bytes/base64.h"

#include <algorithm>

namespace maqueta::api {

using namespace defaulting;

namespace {

// pkg/apis/autoscaling/v2/defaults.go; a behavior with one direction gets the other, too.
void defaultAutoscaler(Json& tree) {
    setDefault(tree, "spec", Json::object());
    Json& spec = tree["spec"];
    setDefault(spec, "minReplicas", 1);
    const Json cpu{
        {"type", "Resource"},
        {"resource",
         {{"name", "cpu"}, {"target", {{"type", "Utilization"}, {"averageUtilization", 80}}}}}};
    if (!codec::at(spec, "metrics").is_array() || spec["metrics"].empty())
        spec["metrics"] = Json::array({cpu});
    if (!codec::at(spec, "behavior").is_object()) return;
    const Json percent{{"type", "Percent"}, {"value", 100}, {"periodSeconds", 15}};
    const Json pods{{"type", "Pods"}, {"value", 4}, {"periodSeconds", 15}};
    for (const bool up : {true, false}) {
        const char* direction = up ? "scaleUp" : "scaleDown";
        setDefault(spec["behavior"], direction, Json::object());
        Json& rules = spec["behavior"][direction];
        setDefault(rules, "selectPolicy", "Max");
        setDefault(rules, "policies", up ? Json::array({pods, percent}) : Json::array({percent}));
        if (up) setDefault(rules, "stabilizationWindowSeconds", 0);
    }
}

// Calls `f` for each item of a list that may be absent.
template <class F>
void forEachIn(Json& tree, const char* list, const F& f) {
    if (!codec::at(tree, list).is_array()) return;
    for (Json& item : tree[list]) f(item);
}

Json& objectAt(Json& tree, const char* field) {
    setDefault(tree, field, Json::object());
    return tree[field];
}

void defaultProtocols(Json& holder) {
    forEachIn(holder, "ports", [](Json& port) { setDefault(port, "protocol", "TCP"); });
}

void roundAmountsAt(Json& tree, std::initializer_list<const char*> lists) {
    for (const char* list : lists)
        if (tree.contains(list)) roundAmounts(tree[list]);
}

// SetDefaults_Service
void defaultService(Json& tree) {
    Json& spec = objectAt(tree, "spec");
    setDefault(spec, "sessionAffinity", "None");
    setDefault(spec, "type", "ClusterIP");
    if (spec["sessionAffinity"] == "None") spec.erase("sessionAffinityConfig");
    if (spec["sessionAffinity"] == "ClientIP")
        setDefault(objectAt(objectAt(spec, "sessionAffinityConfig"), "clientIP"), "timeoutSeconds",
                   10800);
    defaultProtocols(spec);
    forEachIn(spec, "ports",
              [](Json& port) { setDefault(port, "targetPort", codec::numberAt(port, "port")); });
    if (needsNodePorts(spec) || spec["type"] == "ClusterIP")
        setDefault(spec, "internalTrafficPolicy", "Cluster");
    if (isReachableFromOutside(spec)) setDefault(spec, "externalTrafficPolicy", "Cluster");
    if (spec["type"] != "LoadBalancer") return;
    setDefault(spec, "allocateLoadBalancerNodePorts", true);
    if (codec::at(tree, "status").contains("loadBalancer"))
        forEachIn(tree["status"]["loadBalancer"], "ingress", [](Json& point) {
            if (point.contains("ip")) setDefault(point, "ipMode", "VIP");
        });
}

void defaultEndpointSlice(Json& tree) {
    defaultProtocols(tree);
    forEachIn(tree, "ports", [](Json& port) { setDefault(port, "name", ""); });
}

// SetDefaults_LimitRangeItem
void defaultLimitRange(Json& tree) {
    const auto takeOver = [](Json& limit, const char* from, const char* to) {
        const Json amounts = codec::at(limit, from);
        if (!amounts.is_object() || amounts.empty()) return;
        setDefault(limit, to, Json::object());
        for (const auto& [name, amount] : amounts.items())
            setDefault(limit[to], name.c_str(), amount);
    };
    if (!codec::at(codec::at(tree, "spec"), "limits").is_array()) return;
    for (Json& limit : tree["spec"]["limits"]) {
        roundAmountsAt(limit, {"max", "min", "default", "defaultRequest", "maxLimitRequestRatio"});
        if (codec::at(limit, "type") != "Container") continue;
        takeOver(limit, "max", "default");
        takeOver(limit, "default", "defaultRequest");
        takeOver(limit, "min", "defaultRequest");
    }
}

// Where `podCIDR` and the first of `podCIDRs` differ, the older field holds.
void defaultNode(Json& tree) {
    if (tree.contains("spec")) {
        Json& spec = tree["spec"];
        if (!codec::at(spec, "podCIDRs").empty()) setDefault(spec, "podCIDR", spec["podCIDRs"][0]);
        if (spec.contains("podCIDR") && spec["podCIDRs"][0] != spec["podCIDR"])
            spec["podCIDRs"] = Json::array({spec["podCIDR"]});
    }
    if (!tree.contains("status")) return;
    Json& status = tree["status"];
    roundAmountsAt(status, {"capacity", "allocatable"});
    if (status.contains("capacity")) setDefault(status, "allocatable", status["capacity"]);
}

// pkg/apis/core/v1/defaults.go, SetDefaults_Namespace
void defaultNamespace(Json& tree) {
    const Text name = codec::textAt(codec::at(tree, "metadata"), "name");
    if (!name.empty()) tree["metadata"]["labels"]["kubernetes.io/metadata.name"] = name.view();
    setDefault(objectAt(tree, "status"), "phase", "Active");
}

// SetDefaults_PersistentVolume, SetDefaults_PersistentVolumeClaim, and storage/v1's own.
void defaultPersistentVolume(Json& tree) {
    setDefault(objectAt(tree, "status"), "phase", "Pending");
    Json& spec = objectAt(tree, "spec");
    setDefault(spec, "persistentVolumeReclaimPolicy", "Retain");
    setDefault(spec, "volumeMode", "Filesystem");
    roundAmountsAt(spec, {"capacity"});
    defaultVolumeSources(spec);
}

void defaultPersistentVolumeClaim(Json& tree) {
    Json& status = objectAt(tree, "status");
    setDefault(status, "phase", "Pending");
    roundAmountsAt(status, {"capacity", "allocatedResources"});
    Json& spec = objectAt(tree, "spec");
    setDefault(spec, "volumeMode", "Filesystem");
    if (spec.contains("resources")) roundAmountsAt(spec["resources"], {"requests", "limits"});
}

void defaultAttachment(Json& tree) {
    if (!codec::at(codec::at(tree, "spec"), "source").contains("inlineVolumeSpec")) return;
    defaultVolumeSources(tree["spec"]["source"]["inlineVolumeSpec"]);
}

void defaultCsiDriver(Json& tree) {
    Json& spec = objectAt(tree, "spec");
    setDefault(spec, "attachRequired", true);
    for (const char* flag :
         {"podInfoOnMount", "storageCapacity", "requiresRepublish", "seLinuxMount"})
        setDefault(spec, flag, false);
    setDefault(spec, "fsGroupPolicy", "ReadWriteOnceWithFSType");
    setDefault(spec, "volumeLifecycleModes", Json::array({"Persistent"}));
}

// pkg/apis/admissionregistration/v1/defaults.go: a webhook matches as a policy does.
void defaultMatching(Json& match) {
    setDefault(match, "matchPolicy", "Equivalent");
    setDefault(match, "namespaceSelector", Json::object());
    setDefault(match, "objectSelector", Json::object());
    for (const char* list : {"rules", "resourceRules", "excludeResourceRules"})
        forEachIn(match, list, [](Json& rule) { setDefault(rule, "scope", "*"); });
}

void defaultServicePort(Json& holder) {
    if (holder.contains("service")) setDefault(holder["service"], "port", 443);
}

void defaultWebhooks(Json& tree, bool mutating) {
    forEachIn(tree, "webhooks", [mutating](Json& hook) {
        defaultMatching(hook);
        setDefault(hook, "failurePolicy", "Fail");
        setDefault(hook, "timeoutSeconds", 10);
        if (mutating) setDefault(hook, "reinvocationPolicy", "Never");
        if (hook.contains("clientConfig")) defaultServicePort(hook["clientConfig"]);
    });
}

void defaultAdmissionPolicy(Json& tree, bool binding) {
    Json& spec = objectAt(tree, "spec");
    if (!binding) setDefault(spec, "failurePolicy", "Fail");
    const char* match = binding ? "matchResources" : "matchConstraints";
    if (spec.contains(match)) defaultMatching(spec[match]);
}

// pkg/apis/flowcontrol/v1/defaults.go
void defaultPriorityLevel(Json& tree) {
    Json& spec = objectAt(tree, "spec");
    for (const auto& [type, shares] : {std::pair("exempt", 0), std::pair("limited", 30)}) {
        if (!spec.contains(type)) continue;
        setDefault(spec[type], "nominalConcurrencyShares", shares);
        setDefault(spec[type], "lendablePercent", 0);
    }
    if (!codec::at(codec::at(spec, "limited"), "limitResponse").contains("queuing")) return;
    Json& queuing = spec["limited"]["limitResponse"]["queuing"];
    setDefault(queuing, "queues", 64);
    setDefault(queuing, "handSize", 8);
    setDefault(queuing, "queueLengthLimit", 50);
}

void defaultIngressClass(Json& tree) {
    if (codec::at(tree, "spec").contains("parameters"))
        setDefault(tree["spec"]["parameters"], "scope", "Cluster");
}

void defaultQuota(Json& tree) {
    for (const char* part : {"spec", "status"})
        if (tree.contains(part)) roundAmountsAt(tree[part], {"hard", "used"});
}

void defaultStorageClass(Json& tree) {
    setDefault(tree, "reclaimPolicy", "Delete");
    setDefault(tree, "volumeBindingMode", "Immediate");
}

// pkg/apis/core/v1/conversion.go: texts of a Secret are data, too.
// pkg/apis/rbac/v1/defaults.go
void defaultRoleBinding(Json& tree) {
    constexpr const char* group = "rbac.authorization.k8s.io";
    setDefault(tree["roleRef"], "apiGroup", group);
    if (!tree.contains("subjects")) return;
    for (Json& subject : tree["subjects"])
        if (const Text kind = codec::textAt(subject, "kind"); kind == "User" || kind == "Group")
            setDefault(subject, "apiGroup", group);
}

void defaultSecret(Json& tree) {
    setDefault(tree, "type", "Opaque");
    const Json texts = codec::at(tree, "stringData");
    if (!texts.is_object()) return;
    for (const auto& [name, text] : texts.items())
        tree["data"][name] = base::encodeBase64(text.get<std::string>());
    tree.erase("stringData");
}

// pkg/apis/networking/v1/defaults.go
void defaultNetworkPolicy(Json& tree) {
    setDefault(tree, "spec", Json::object());
    Json& spec = tree["spec"];
    for (const char* direction : {"ingress", "egress"})
        forEachIn(spec, direction, defaultProtocols);
    if (!codec::at(spec, "policyTypes").empty()) return;
    spec["policyTypes"] = {"Ingress"};
    if (!codec::at(spec, "egress").empty()) spec["policyTypes"].push_back("Egress");
}

} // namespace

void applyDefaults(Kind kind, Json& tree) {
    switch (kind) {
    case Kind::HorizontalPodAutoscaler: defaultAutoscaler(tree); break;
    case Kind::CustomResourceDefinition: custom::defaultDefinition(tree); break;
    case Kind::LimitRange: defaultLimitRange(tree); break;
    case Kind::Service: defaultService(tree); break;
    case Kind::Endpoints: forEachIn(tree, "subsets", defaultProtocols); break;
    case Kind::EndpointSlice: defaultEndpointSlice(tree); break;
    case Kind::IngressClass: defaultIngressClass(tree); break;
    case Kind::ResourceQuota: defaultQuota(tree); break;
    case Kind::VolumeAttachment: defaultAttachment(tree); break;
    case Kind::CSIDriver: defaultCsiDriver(tree); break;
    case Kind::MutatingWebhookConfiguration: defaultWebhooks(tree, true); break;
    case Kind::ValidatingWebhookConfiguration: defaultWebhooks(tree, false); break;
    case Kind::ValidatingAdmissionPolicy: defaultAdmissionPolicy(tree, false); break;
    case Kind::ValidatingAdmissionPolicyBinding: defaultAdmissionPolicy(tree, true); break;
    case Kind::FlowSchema: setDefault(objectAt(tree, "spec"), "matchingPrecedence", 1000); break;
    case Kind::PriorityLevelConfiguration: defaultPriorityLevel(tree); break;
    case Kind::APIService: defaultServicePort(objectAt(tree, "spec")); break;
    case Kind::Node: defaultNode(tree); break;
    case Kind::Namespace: defaultNamespace(tree); break;
    case Kind::PersistentVolume: defaultPersistentVolume(tree); break;
    case Kind::PersistentVolumeClaim: defaultPersistentVolumeClaim(tree); break;
    case Kind::StorageClass: defaultStorageClass(tree); break;
    case Kind::RoleBinding:
    case Kind::ClusterRoleBinding: defaultRoleBinding(tree); break;
    case Kind::Secret: defaultSecret(tree); break;
    case Kind::NetworkPolicy: defaultNetworkPolicy(tree); break;
    case Kind::PriorityClass: setDefault(tree, "preemptionPolicy", "PreemptLowerPriority"); break;
    default: defaultWorkload(kind, tree); break;
    }
}

} // namespace maqueta::api
