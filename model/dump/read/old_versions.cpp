#include "dump/read/old_versions.h"

#include "dump/read/members.h"

namespace maqueta::dump::reading {
namespace {

using api::Kind;

// Takes a member out of a map. It returns null when there is none.
Json takenFrom(Json& map, const char* key) {
    Json* found = memberAt(map, {key});
    Json taken = found ? std::move(*found) : Json();
    if (map.is_object()) map.erase(key);
    return taken;
}

void putUnlessNull(Json& map, const char* key, Json value) {
    if (!value.is_null()) map[key] = std::move(value);
}

void serveReference(Json& reference) {
    const Kind kind = builtInKind(textAt(reference, "apiVersion"), textAt(reference, "kind"));
    if (kind != Kind::Other) reference["apiVersion"] = api::info(kind).apiVersion();
}

void serveWorkload(Json& object, Json& spec) {
    const Json* labels = memberAt(spec, {"template", "metadata", "labels"});
    if (labels && !memberAt(spec, {"selector"})) spec["selector"]["matchLabels"] = *labels;
    spec.erase("rollbackTo");
    const Json generation = takenFrom(spec, "templateGeneration");
    if (!generation.is_number()) return;
    Json& annotations = object["metadata"]["annotations"];
    if (annotations.is_object() || annotations.is_null())
        annotations["deprecated.daemonset.template.generation"] = generation.dump();
}

void serveBackend(Json* backend) {
    if (!backend || !backend->contains("serviceName")) return;
    Json service;
    service["name"] = takenFrom(*backend, "serviceName");
    const Json port = takenFrom(*backend, "servicePort");
    service["port"][port.is_string() ? "name" : "number"] = port;
    (*backend)["service"] = std::move(service);
}

void serveIngress(Json& spec) {
    putUnlessNull(spec, "defaultBackend", takenFrom(spec, "backend"));
    serveBackend(mapAt(spec, {"defaultBackend"}));
    forEachMapAt(spec, {"rules"}, [](Json& rule) {
        forEachMapAt(rule, {"http", "paths"}, [](Json& path) {
            serveBackend(mapAt(path, {"backend"}));
            path.emplace("pathType", "ImplementationSpecific");
        });
    });
}

// The source is a metric of autoscaling/v2beta1 (pkg/apis/autoscaling/v2beta1/conversion.go).
void serveMetricSource(Json& source) {
    if (source.contains("metricName")) {
        Json metric;
        metric["name"] = takenFrom(source, "metricName");
        putUnlessNull(metric, "selector", takenFrom(source, "selector"));
        putUnlessNull(metric, "selector", takenFrom(source, "metricSelector"));
        putUnlessNull(source, "describedObject", takenFrom(source, "target"));
        source["metric"] = std::move(metric);
    }
    struct Target {
        const char *old, *type, *field;
    };
    for (const Target& each :
         {Target{"targetValue", "Value", "value"},
          Target{"averageValue", "AverageValue", "averageValue"},
          Target{"targetAverageValue", "AverageValue", "averageValue"},
          Target{"targetAverageUtilization", "Utilization", "averageUtilization"}}) {
        Json value = takenFrom(source, each.old);
        if (!value.is_null()) source["target"] = {{"type", each.type}, {each.field, value}};
    }
}

void serveAutoscaler(Json& object, Json& spec, std::string_view version) {
    if (Json* target = mapAt(spec, {"scaleTargetRef"})) serveReference(*target);
    if (version == "autoscaling/v1") {
        // What this version has no field for stands in annotations.
        constexpr const char* others = "autoscaling.alpha.kubernetes.io/metrics";
        auto metrics = base::parseJson(textAt(object, "metadata", "annotations", others), {});
        spec["metrics"] = metrics && metrics->is_array() ? *std::move(metrics) : Json::array();
        if (Json* annotations = mapAt(object, {"metadata", "annotations"}))
            annotations->erase(others);
    }
    if (Json cpu = takenFrom(spec, "targetCPUUtilizationPercentage"); !cpu.is_null()) {
        if (!spec["metrics"].is_array()) spec["metrics"] = Json::array();
        spec["metrics"].push_back(
            {{"type", "Resource"},
             {"resource", {{"name", "cpu"}, {"targetAverageUtilization", std::move(cpu)}}}});
    }
    forEachMapAt(spec, {"metrics"}, [](Json& metric) {
        for (Json& source : metric)
            if (source.is_object()) serveMetricSource(source);
    });
    Json* status = mapAt(object, {"status"});
    if (!status) return;
    status->erase("currentCPUUtilizationPercentage");
    if (version == "autoscaling/v2beta1") status->erase("currentMetrics");
}

void serveEndpoint(Json& endpoint) {
    Json topology = takenFrom(endpoint, "topology");
    putUnlessNull(endpoint, "nodeName", takenFrom(topology, "kubernetes.io/hostname"));
    putUnlessNull(endpoint, "zone", takenFrom(topology, "topology.kubernetes.io/zone"));
}

// Even today's etcd holds definitions in the old version, which says once what all versions share.
void serveDefinition(Json& spec) {
    const Json version = takenFrom(spec, "version");
    if (!memberAt(spec, {"versions"}))
        spec["versions"] = Json::array({{{"name", version}, {"served", true}, {"storage", true}}});
    const Json schema = takenFrom(spec, "validation");
    const Json subresources = takenFrom(spec, "subresources");
    const Json columns = takenFrom(spec, "additionalPrinterColumns");
    const bool prunes = takenFrom(spec, "preserveUnknownFields") == Json(false);
    forEachMapAt(spec, {"versions"}, [&](Json& each) {
        putUnlessNull(each, "schema", schema);
        putUnlessNull(each, "subresources", subresources);
        putUnlessNull(each, "additionalPrinterColumns", columns);
        forEachMapAt(each, {"additionalPrinterColumns"}, [](Json& column) {
            putUnlessNull(column, "jsonPath", takenFrom(column, "JSONPath"));
        });
        if (!prunes || !mapAt(each, {"schema"}))
            each["schema"] = {
                {"openAPIV3Schema",
                 {{"type", "object"}, {"x-kubernetes-preserve-unknown-fields", true}}}};
    });
    Json* conversion = mapAt(spec, {"conversion"});
    if (!conversion) return;
    Json webhook;
    putUnlessNull(webhook, "clientConfig", takenFrom(*conversion, "webhookClientConfig"));
    putUnlessNull(webhook, "conversionReviewVersions",
                  takenFrom(*conversion, "conversionReviewVersions"));
    putUnlessNull(*conversion, "webhook", std::move(webhook));
}

} // namespace

Kind builtInKind(std::string_view apiVersion, std::string_view kind) {
    if (!apiVersion.starts_with("extensions/")) return api::findKind(apiVersion, kind);
    const Kind workload = api::findKind("apps/v1", kind);
    return workload != Kind::Other ? workload : api::findKind("networking.k8s.io/v1", kind);
}

void makeServed(Kind kind, Json& object) {
    forEachMapAt(object, {"metadata", "ownerReferences"}, serveReference);
    if (kind == Kind::Other) return;
    const std::string version(textAt(object, "apiVersion"));
    object["apiVersion"] = api::info(kind).apiVersion();
    if (kind == Kind::EndpointSlice) forEachMapAt(object, {"endpoints"}, serveEndpoint);
    Json* spec = mapAt(object, {"spec"});
    if (!spec) return;
    switch (kind) {
    case Kind::Deployment:
    case Kind::ReplicaSet:
    case Kind::DaemonSet:
    case Kind::StatefulSet: serveWorkload(object, *spec); break;
    case Kind::Ingress: serveIngress(*spec); break;
    case Kind::HorizontalPodAutoscaler: serveAutoscaler(object, *spec, version); break;
    case Kind::CustomResourceDefinition:
        if (version.ends_with("/v1beta1")) serveDefinition(*spec);
        break;
    case Kind::PodDisruptionBudget:
        // There an empty selector meant no pod, and in policy/v1 it means all.
        if (const Json* selector = mapAt(*spec, {"selector"});
            version == "policy/v1beta1" && selector && selector->empty())
            spec->erase("selector");
        break;
    default: break;
    }
}

} // namespace maqueta::dump::reading
