#include "api/codec/versions.h"

namespace maqueta::api::codec {
namespace {

constexpr std::string_view autoscalingV1 = "autoscaling/v1";
constexpr std::string_view eventsV1 = "events.k8s.io/v1";

void moveField(Json& tree, const char* from, const char* to) {
    const auto found = tree.find(from);
    if (found == tree.end()) return;
    tree[to] = std::move(*found);
    tree.erase(from);
}

// The one figure that the old version has becomes a metric. Metrics that it could only name in
// annotations stay there.
void convertAutoscaler(Json& tree) {
    constexpr const char* measured = "currentCPUUtilizationPercentage";
    if (const Json used = at(tree, "status", measured); !used.is_null()) {
        const Json resource{{"name", "cpu"}, {"current", {{"averageUtilization", used}}}};
        tree["status"]["currentMetrics"] =
            Json::array({{{"type", "Resource"}, {"resource", resource}}});
        tree["status"].erase(measured);
    }
    constexpr const char* old = "targetCPUUtilizationPercentage";
    const auto spec = tree.find("spec");
    if (spec == tree.end() || !spec->is_object()) return;
    const auto target = spec->find(old);
    if (target == spec->end()) return;
    if (!target->is_null()) {
        Json metric = {{"type", "Resource"},
                       {"resource",
                        {{"name", "cpu"},
                         {"target", {{"type", "Utilization"}, {"averageUtilization", *target}}}}}};
        (*spec)["metrics"] = Json::array({std::move(metric)});
    }
    spec->erase(old);
}

// Both names of a field: in events.k8s.io/v1, and as it is stored.
constexpr std::pair<const char*, const char*> eventFields[] = {
    {"regarding", "involvedObject"},
    {"note", "message"},
    {"reportingController", "reportingComponent"},
    {"deprecatedSource", "source"},
    {"deprecatedFirstTimestamp", "firstTimestamp"},
    {"deprecatedLastTimestamp", "lastTimestamp"},
    {"deprecatedCount", "count"}};

void convertEvent(Json& tree) {
    for (const auto& [now, stored] : eventFields) moveField(tree, now, stored);
}

bool isProcessorUse(const Json& metric) {
    return textAt(metric, "type") == "Resource" && textAt(metric, "resource", "name") == "cpu";
}

// Metrics and conditions that the old version has no field for go into annotations.
void putAside(Json& tree, const char* name, const Json& what) {
    if (what.empty()) return;
    tree["metadata"]["annotations"][std::string("autoscaling.alpha.kubernetes.io/") + name] =
        what.dump();
}

void convertAutoscalerBack(Json& tree) {
    Json others = Json::array();
    for (const char* part : {"spec", "status"})
        if (!at(tree, part).is_object()) tree[part] = Json::object();
    Json& spec = tree["spec"];
    for (const Json& metric : at(spec, "metrics")) {
        const Json& wanted = at(metric, "resource", "target", "averageUtilization");
        if (isProcessorUse(metric) && !wanted.is_null())
            spec["targetCPUUtilizationPercentage"] = wanted;
        else
            others.push_back(metric);
    }
    putAside(tree, "metrics", others);
    putAside(tree, "behavior", at(spec, "behavior"));
    spec.erase("metrics");
    spec.erase("behavior");
    Json& status = tree["status"];
    for (const Json& metric : at(status, "currentMetrics")) {
        const Json& used = at(metric, "resource", "current", "averageUtilization");
        if (isProcessorUse(metric) && !used.is_null())
            status["currentCPUUtilizationPercentage"] = used;
    }
    putAside(tree, "conditions", at(status, "conditions"));
    status.erase("currentMetrics");
    status.erase("conditions");
    if (!status.contains("currentReplicas")) status["currentReplicas"] = 0;
}

} // namespace

const schema::Struct* schemaOf(Kind kind, std::string_view apiVersion) {
    if (kind == Kind::HorizontalPodAutoscaler && apiVersion == autoscalingV1)
        return &schema::structNamed("autoscaling/HorizontalPodAutoscaler");
    if (kind == Kind::Event && apiVersion == eventsV1) return &schema::structNamed("events/Event");
    return schema::structOf(kind);
}

void convertToStored(Body& body) {
    if (body.kind == Kind::HorizontalPodAutoscaler && body.apiVersion == autoscalingV1)
        convertAutoscaler(body.tree);
    else if (body.kind == Kind::Event && body.apiVersion == eventsV1)
        convertEvent(body.tree);
    else
        return;
    body.tree["apiVersion"] = info(body.kind).apiVersion();
}

void convertFromStored(Kind kind, std::string_view apiVersion, Json& tree) {
    if (kind == Kind::HorizontalPodAutoscaler && apiVersion == autoscalingV1)
        convertAutoscalerBack(tree);
    else if (kind == Kind::Event && apiVersion == eventsV1)
        for (const auto& [now, stored] : eventFields) moveField(tree, stored, now);
    else
        return;
    tree["apiVersion"] = apiVersion;
}

} // namespace maqueta::api::codec
