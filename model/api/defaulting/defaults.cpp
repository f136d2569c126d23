#include "api/defaulting/defaults.h"

#include "api/codec/parts.h"
#include "api/custom/definitions.h"
#include "api/defaulting/pod_spec.h"
#include "api/registry/node_ports.h"
#include "api/schema/schema.h"
#include "base/bytes/base64.h"
#include "base/quantity.h"

#include <algorithm>

namespace maqueta::api {

using namespace defaulting;

namespace {

void roundAmounts(Json& amounts) {
    for (Json& text : amounts) {
        if (!text.is_string()) continue;
        const auto amount = base::Quantity::parse(text.get_ref<const std::string&>());
        // The thousandths of a huge amount do not fit into a number.
        if (!amount || amount->value() > INT32_MAX || amount->value() < INT32_MIN) continue;
        if (const auto rounded = base::Quantity::fromMilli(amount->milliValue());
            rounded != *amount)
            text = rounded.text();
    }
}

// A default needs the struct around it, so a path that is cut short sets nothing.
void applyRule(Json& tree, const schema::Rule& rule, std::size_t depth) {
    if (depth == rule.path.size()) return roundAmounts(tree);
    if (!tree.is_object()) return;
    const std::string& name = rule.path[depth].field->name;
    if (depth + 1 == rule.path.size() && !rule.rounded)
        tree.emplace(name, rule.defaultValue);
    else if (const auto inner = tree.find(name); inner != tree.end())
        applyRule(*inner, rule, depth + 1);
}

// The constant defaults of the schema (schema/rules.h). The functions below build on them.
void applyRules(Json& tree, const schema::Struct& type) {
    if (tree.is_array())
        for (Json& item : tree) applyRules(item, type);
    if (!tree.is_object()) return;
    for (const schema::Rule& rule : type.rules)
        if (rule.rounded || !rule.defaultValue.is_null()) applyRule(tree, rule, 0);
    for (auto& [name, value] : tree.get_ref<Json::object_t&>()) {
        const schema::Field* field = value.is_structured() ? type.find(name) : nullptr;
        if (field && field->record && field->shape != schema::Shape::Map)
            applyRules(value, *field->record);
    }
}

// pkg/apis/autoscaling/v2/defaults.go
void defaultAutoscaler(Json& tree) {
    Json& spec = tree["spec"];
    const Json cpu{
        {"type", "Resource"},
        {"resource",
         {{"name", "cpu"}, {"target", {{"type", "Utilization"}, {"averageUtilization", 80}}}}}};
    if (!codec::at(spec, "metrics").is_array() || spec["metrics"].empty())
        spec["metrics"] = Json::array({cpu});
    if (!codec::at(spec, "behavior").is_object()) return;
    const Json percent{{"type", "Percent"}, {"value", 100}, {"periodSeconds", 15}};
    const Json pods{{"type", "Pods"}, {"value", 4}, {"periodSeconds", 15}};
    setDefault(spec["behavior"]["scaleUp"], "policies", Json::array({pods, percent}));
    setDefault(spec["behavior"]["scaleDown"], "policies", Json::array({percent}));
}

// SetDefaults_Service
void defaultService(Json& tree) {
    Json& spec = tree["spec"];
    if (spec["sessionAffinity"] == "None") spec.erase("sessionAffinityConfig");
    if (spec["sessionAffinity"] == "ClientIP")
        setDefault(spec["sessionAffinityConfig"]["clientIP"], "timeoutSeconds", 10800);
    for (Json& port : itemsAt(spec, "ports"))
        setDefault(port, "targetPort", codec::numberAt(port, "port"));
    if (needsNodePorts(spec) || spec["type"] == "ClusterIP")
        setDefault(spec, "internalTrafficPolicy", "Cluster");
    if (isReachableFromOutside(spec)) setDefault(spec, "externalTrafficPolicy", "Cluster");
    if (spec["type"] != "LoadBalancer") return;
    setDefault(spec, "allocateLoadBalancerNodePorts", true);
    if (codec::at(tree, "status").contains("loadBalancer"))
        for (Json& point : itemsAt(tree["status"]["loadBalancer"], "ingress"))
            if (point.contains("ip")) setDefault(point, "ipMode", "VIP");
}

void defaultEndpointSlice(Json& tree) {
    for (Json& port : itemsAt(tree, "ports")) setDefault(port, "name", "");
}

// SetDefaults_LimitRangeItem
void defaultLimitRange(Json& tree) {
    const auto takeOver = [](Json& limit, const char* from, const char* to) {
        const Json amounts = codec::at(limit, from);
        for (const auto& [name, amount] : amounts.items())
            setDefault(limit[to], name.c_str(), amount);
    };
    if (!codec::at(tree, "spec", "limits").is_array()) return;
    for (Json& limit : tree["spec"]["limits"]) {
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
    if (const Json& capacity = codec::at(tree, "status", "capacity"); !capacity.is_null())
        setDefault(tree["status"], "allocatable", capacity);
}

// pkg/apis/core/v1/defaults.go, SetDefaults_Namespace
void defaultNamespace(Json& tree) {
    const Text name = codec::textAt(tree, "metadata", "name");
    if (!name.empty()) tree["metadata"]["labels"]["kubernetes.io/metadata.name"] = name.view();
}

// pkg/apis/rbac/v1/defaults.go
void defaultRoleBinding(Json& tree) {
    constexpr const char* group = "rbac.authorization.k8s.io";
    setDefault(tree["roleRef"], "apiGroup", group);
    for (Json& subject : itemsAt(tree, "subjects"))
        if (const Text kind = codec::textAt(subject, "kind"); kind == "User" || kind == "Group")
            setDefault(subject, "apiGroup", group);
}

// pkg/apis/core/v1/conversion.go: texts of a Secret are data, too.
void defaultSecret(Json& tree) {
    const Json texts = codec::at(tree, "stringData");
    if (!texts.is_object()) return;
    for (const auto& [name, text] : texts.items())
        tree["data"][name] = base::encodeBase64(text.get<std::string>());
    tree.erase("stringData");
}

// pkg/apis/networking/v1/defaults.go
void defaultNetworkPolicy(Json& tree) {
    Json& spec = tree["spec"];
    if (!codec::at(spec, "policyTypes").empty()) return;
    spec["policyTypes"] = {"Ingress"};
    if (!codec::at(spec, "egress").empty()) spec["policyTypes"].push_back("Egress");
}

} // namespace

void applyDefaults(Kind kind, Json& tree) {
    if (const schema::Struct* type = schema::structOf(kind)) applyRules(tree, *type);
    switch (kind) {
    case Kind::HorizontalPodAutoscaler: defaultAutoscaler(tree); break;
    case Kind::CustomResourceDefinition: custom::defaultDefinition(tree); break;
    case Kind::LimitRange: defaultLimitRange(tree); break;
    case Kind::Service: defaultService(tree); break;
    case Kind::EndpointSlice: defaultEndpointSlice(tree); break;
    case Kind::Node: defaultNode(tree); break;
    case Kind::Namespace: defaultNamespace(tree); break;
    case Kind::RoleBinding:
    case Kind::ClusterRoleBinding: defaultRoleBinding(tree); break;
    case Kind::Secret: defaultSecret(tree); break;
    case Kind::NetworkPolicy: defaultNetworkPolicy(tree); break;
    default: defaultWorkload(kind, tree); break;
    }
}

} // namespace maqueta::api
