#include "conformance/canonical_kept.h"

#include "api/authentication/namespace_objects.h"
#include "api/codec/codec.h"
#include "api/kinds/volumes.h"

#include <set>

namespace maqueta::tests {
namespace {

using api::Kind;

Json contentOf(const api::Versioned& object, const char* part) {
    return object->rest ? object->rest->value.value(part, Json::object()) : Json::object();
}

Json stateOfBudget(const api::Versioned& budget, const Names& names) {
    const Json status = api::encode(budget).value("status", Json::object());
    Json s;
    for (const char* field : {"observedGeneration", "disruptionsAllowed", "currentHealthy",
                              "desiredHealthy", "expectedPods"})
        if (status.contains(field)) s["status"][field] = status[field];
    std::set<std::string> disrupted;
    const Json pods = status.value("disruptedPods", Json::object());
    for (const auto& [pod, since] : pods.items()) disrupted.insert(names.placeholder(pod));
    if (!disrupted.empty()) s["status"]["disruptedPods"] = disrupted;
    for (const Json& condition : status.value("conditions", Json::array()))
        s["conditions"].push_back({{"type", condition["type"]},
                                   {"status", condition["status"]},
                                   {"reason", condition["reason"]}});
    return s;
}

Json stateOfMeta(const api::Object& object) {
    Json s = Json::object();
    if (object.meta.terminating()) {
        s["deletionTimestamp"] = "set";
        s["deletionGracePeriodSeconds"] = object.meta.deletionGraceSeconds.value_or(0);
    }
    for (const api::Text& finalizer : *object.meta.finalizers)
        s["finalizers"].push_back(finalizer.str());
    return s;
}

Json stateOfClaim(const api::Versioned& object) {
    const api::PersistentVolumeClaim claim = api::readClaim(*object.object);
    Json s = stateOfMeta(*object.object);
    s["status"] = contentOf(object, "status");
    s["volumeName"] = claim.volumeName.empty() ? Json() : Json(claim.volumeName.str());
    s["storageClassName"] = claim.className.str();
    return s;
}

Json stateOfVolume(const api::Versioned& object) {
    const api::PersistentVolume volume = api::readVolume(*object.object);
    Json s = stateOfMeta(*object.object);
    s["status"] = contentOf(object, "status");
    s["status"].erase("lastPhaseTransitionTime"); // recorded states have no times
    s["claimRef"] = volume.claimRef ? Json(volume.claimRef->name.str()) : Json();
    s["reclaim"] = volume.persistentVolumeReclaimPolicy.str();
    return s;
}

std::string imagesIn(const Json& spec) {
    std::string images;
    const Json podSpec = spec.value("template", Json::object()).value("spec", Json::object());
    for (const Json& container : podSpec.value("containers", Json::array()))
        images += (images.empty() ? "" : ",") + container.value("image", "");
    return images;
}

// Names of revisions, which the run chose.
Json withPlaceholders(Json status, const Names& names) {
    for (const char* field : {"currentRevision", "updateRevision"})
        if (status.contains(field)) status[field] = names.placeholder(status[field]);
    return status;
}

// What a state and the end show of a workload; the end shows the image, too.
Json stateOfWorkload(const api::Versioned& object, const Names& names,
                     std::initializer_list<const char*> fields, bool final) {
    const Json spec = contentOf(object, "spec");
    Json s{{"generation", object->meta.generation}};
    for (const char* field : fields)
        if (spec.contains(field)) s[std::string("spec.") + field] = spec[field];
    s["status"] = withPlaceholders(contentOf(object, "status"), names);
    if (final) s["image"] = imagesIn(spec);
    return s;
}

// Conditions without their times.
Json conditionsIn(const Json& status, const Names& names) {
    Json conditions = Json::array();
    for (const Json& each : status.value("conditions", Json::array())) {
        Json one{{"type", each["type"]}, {"status", each["status"]}};
        for (const char* field : {"reason", "message"})
            if (const std::string text = each.value(field, ""); !text.empty())
                one[field] = names.inText(text);
        conditions.push_back(std::move(one));
    }
    return conditions;
}

Json stateOfJob(const api::Versioned& object, const Names& names, bool final) {
    Json s = stateOfWorkload(
        object, names, {"parallelism", "completions", "suspend", "completionMode", "backoffLimit"},
        false);
    Json& status = s["status"];
    if (Json conditions = conditionsIn(status, names); !conditions.empty())
        s["conditions"] = std::move(conditions);
    status.erase("conditions");
    for (const char* time : {"startTime", "completionTime"})
        if (status.contains(time)) status[time] = "set";
    if (final && !object->meta.owners->empty()) s["owners"] = ownersOf(*object.object, names);
    return s;
}

Json stateOfCronJob(const api::Versioned& object, const Names& names) {
    Json s = stateOfWorkload(object, names, {"schedule", "suspend", "concurrencyPolicy"}, false);
    Json& status = s["status"];
    Json active = Json::array();
    for (const Json& job : status.value("active", Json::array()))
        active.push_back(names.placeholder(job["name"]));
    status["active"] = std::move(active);
    for (const char* time : {"lastScheduleTime", "lastSuccessfulTime"})
        if (status.contains(time)) status[time] = "set";
    return s;
}

Json stateOfAutoscaler(const api::Versioned& object, const Names& names) {
    Json status = contentOf(object, "status");
    Json s = Json::object();
    if (Json conditions = conditionsIn(status, names); !conditions.empty())
        s["conditions"] = std::move(conditions);
    status.erase("conditions");
    status.erase("lastScaleTime");
    // Printed also when they are empty.
    if (!status.contains("desiredReplicas")) status["desiredReplicas"] = 0;
    if (!status.contains("currentMetrics")) status["currentMetrics"] = nullptr;
    s["status"] = std::move(status);
    return s;
}

// As Python prints it: the recorder was written in it.
std::string wordFor(const Json& conditions, const char* name) {
    if (!conditions.contains(name)) return "None";
    return conditions[name].get<bool>() ? "True" : "False";
}

Json listIn(const api::Versioned& object, const char* name) {
    return object->rest ? object->rest->value.value(name, Json::array()) : Json::array();
}

Json targetIn(const Json& endpoint, const Names& names) {
    if (!endpoint.contains("targetRef")) return nullptr;
    return names.placeholder(endpoint["targetRef"]["name"]);
}

Json stateOfSlice(const api::Versioned& slice, const Names& names) {
    Json s = Json::array();
    for (const Json& endpoint : listIn(slice, "endpoints")) {
        const Json target = targetIn(endpoint, names);
        const Json& conditions = endpoint["conditions"];
        s.push_back((target.is_null() ? endpoint["addresses"][0] : target).get<std::string>() +
                    " ready=" + wordFor(conditions, "ready") +
                    " serving=" + wordFor(conditions, "serving") +
                    " terminating=" + wordFor(conditions, "terminating"));
    }
    return s;
}

Json finalOfSlice(const api::Versioned& slice, const Names& names) {
    Json endpoints = Json::array();
    for (const Json& endpoint : listIn(slice, "endpoints")) {
        Json one{{"target", targetIn(endpoint, names)}};
        for (const char* field : {"addresses", "conditions", "hostname"})
            if (endpoint.contains(field)) one[field] = endpoint[field];
        if (endpoint.contains("nodeName")) one["nodeName"] = "<node>";
        if (endpoint.contains("zone")) one["zone"] = "<zone>";
        endpoints.push_back(std::move(one));
    }
    return {{"owners", ownersOf(*slice.object, names)},
            {"addressType", slice->rest->value["addressType"]},
            {"ports", listIn(slice, "ports")},
            {"endpoints", endpoints}};
}

Json finalOfEndpoints(const api::Versioned& object, const Names& names) {
    Json subsets = Json::array();
    for (const Json& subset : listIn(object, "subsets")) {
        Json one{{"ports", subset["ports"]}};
        for (const char* list : {"addresses", "notReadyAddresses"}) {
            one[list] = Json::array();
            for (const Json& address : subset.value(list, Json::array())) {
                const Json target = targetIn(address, names);
                one[list].push_back(target.is_null() ? address["ip"] : target);
            }
        }
        subsets.push_back(std::move(one));
    }
    return {{"subsets", subsets}};
}

Json finalOfService(const api::Versioned& service) {
    const Json spec = contentOf(service, "spec");
    Json s{{"type", spec["type"]}};
    for (const char* field : {"selector", "ports"})
        if (spec.contains(field)) s[field] = spec[field];
    if (spec.contains("clusterIP"))
        s["clusterIP"] = spec["clusterIP"] == "None" ? "None" : "<clusterIP1>";
    return s;
}

} // namespace

void addKept(Json& state, const SmallCluster& cluster, const Names& names, const std::string& ns,
             bool final) {
    const auto nameOf = [&](const api::Versioned& v) {
        return names.placeholder(v->meta.name.str());
    };
    for (const auto& v : cluster.list(Kind::PodDisruptionBudget, ns))
        state["PodDisruptionBudget"][nameOf(v)] = stateOfBudget(v, names);
    for (const auto& v : cluster.list(Kind::PersistentVolumeClaim, ns))
        state["PersistentVolumeClaim"][nameOf(v)] = stateOfClaim(v);
    for (const auto& v : cluster.list(Kind::PersistentVolume, {}))
        state["PersistentVolume"][nameOf(v)] = stateOfVolume(v);
    for (const auto& v : cluster.list(Kind::StatefulSet, ns))
        state["StatefulSet"][nameOf(v)] =
            stateOfWorkload(v, names, {"replicas", "updateStrategy"}, final);
    for (const auto& v : cluster.list(Kind::DaemonSet, ns))
        state["DaemonSet"][nameOf(v)] = stateOfWorkload(v, names, {}, final);
    for (const auto& v : cluster.list(Kind::Job, ns))
        state["Job"][nameOf(v)] = stateOfJob(v, names, final);
    for (const auto& v : cluster.list(Kind::CronJob, ns))
        state["CronJob"][nameOf(v)] = stateOfCronJob(v, names);
    for (const auto& v : cluster.list(Kind::HorizontalPodAutoscaler, ns))
        state["HorizontalPodAutoscaler"][nameOf(v)] = stateOfAutoscaler(v, names);
    for (const auto& v : cluster.list(Kind::EndpointSlice, ns))
        state["EndpointSlice"][nameOf(v)] = final ? finalOfSlice(v, names) : stateOfSlice(v, names);
    for (const auto& v : cluster.list(Kind::ResourceQuota, ns))
        state["ResourceQuota"][nameOf(v)] = {{"status", contentOf(v, "status")}};
    if (!final) return;
    for (const auto& v : cluster.list(Kind::Service, ns))
        state["Service"][nameOf(v)] = finalOfService(v);
    for (const auto& v : cluster.list(Kind::Endpoints, ns))
        state["Endpoints"][nameOf(v)] = finalOfEndpoints(v, names);
    // The recordings leave out what every namespace has.
    for (const auto& v : cluster.list(Kind::ConfigMap, ns))
        if (!api::authentication::isInEveryNamespace(Kind::ConfigMap, v->meta.name))
            state["ConfigMap"][nameOf(v)] = Json::object();
    for (const auto& v : cluster.list(Kind::ControllerRevision, ns))
        state["ControllerRevision"][nameOf(v)] = {{"owners", ownersOf(*v.object, names)},
                                                  {"revision", v->rest->value["revision"]}};
}

} // namespace maqueta::tests
