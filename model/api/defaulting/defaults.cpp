#include "api/defaulting/defaults.h"

#include "api/codec/parts.h"
#include "api/custom/definitions.h"
#include "api/defaulting/pod_spec.h"
#include "api/names.h"
#include "base/base64.h"

#include <algorithm>

namespace maqueta::api {

using namespace defaulting;

namespace {

void defaultPersistentVolumeClaim(Json& tree) {
    setDefault(tree, "status", Json::object());
    setDefault(tree["status"], "phase", "Pending");
    setDefault(tree, "spec", Json::object());
    setDefault(tree["spec"], "volumeMode", "Filesystem");
}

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

// SetDefaults_Service
void defaultService(Json& tree) {
    setDefault(tree, "spec", Json::object());
    Json& spec = tree["spec"];
    setDefault(spec, "sessionAffinity", "None");
    setDefault(spec, "type", "ClusterIP");
    if (spec["sessionAffinity"] == "ClientIP") {
        setDefault(spec, "sessionAffinityConfig", Json::object());
        setDefault(spec["sessionAffinityConfig"], "clientIP", Json::object());
        setDefault(spec["sessionAffinityConfig"]["clientIP"], "timeoutSeconds", 10800);
    }
    if (codec::at(spec, "ports").is_array())
        for (Json& port : spec["ports"]) {
            setDefault(port, "protocol", "TCP");
            setDefault(port, "targetPort", codec::at(port, "port"));
        }
    if (spec["type"] == "ExternalName") return;
    setDefault(spec, "internalTrafficPolicy", "Cluster");
    const bool outside = spec["type"] == "NodePort" || spec["type"] == "LoadBalancer";
    if (!outside && codec::at(spec, "externalIPs").empty()) return;
    setDefault(spec, "externalTrafficPolicy", "Cluster");
    if (spec["type"] == "LoadBalancer") setDefault(spec, "allocateLoadBalancerNodePorts", true);
}

void defaultEndpoints(Json& tree) {
    if (!codec::at(tree, "subsets").is_array()) return;
    for (Json& subset : tree["subsets"])
        if (codec::at(subset, "ports").is_array())
            for (Json& port : subset["ports"]) setDefault(port, "protocol", "TCP");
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
        if (codec::at(limit, "type") != "Container") continue;
        takeOver(limit, "max", "default");
        takeOver(limit, "default", "defaultRequest");
        takeOver(limit, "min", "defaultRequest");
    }
}

void defaultNode(Json& tree) {
    const auto status = tree.find("status");
    if (status != tree.end() && status->contains("capacity"))
        setDefault(*status, "allocatable", (*status)["capacity"]);
}

// pkg/apis/core/v1/defaults.go, SetDefaults_Namespace
void defaultNamespace(Json& tree) {
    const Text name = codec::textAt(codec::at(tree, "metadata"), "name");
    if (!name.empty())
        setDefault(tree["metadata"]["labels"], "kubernetes.io/metadata.name", name.view());
}

// SetDefaults_PersistentVolume, SetDefaults_PersistentVolumeClaim, and storage/v1's own.
void defaultPersistentVolume(Json& tree) {
    setDefault(tree, "status", Json::object());
    setDefault(tree["status"], "phase", "Pending");
    setDefault(tree, "spec", Json::object());
    setDefault(tree["spec"], "persistentVolumeReclaimPolicy", "Retain");
    setDefault(tree["spec"], "volumeMode", "Filesystem");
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
    for (const char* direction : {"ingress", "egress"}) {
        if (!codec::at(spec, direction).is_array()) continue;
        for (Json& rule : spec[direction])
            if (codec::at(rule, "ports").is_array())
                for (Json& port : rule["ports"]) setDefault(port, "protocol", "TCP");
    }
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
    case Kind::Endpoints: defaultEndpoints(tree); break;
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
