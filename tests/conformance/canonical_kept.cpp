#include "conformance/canonical_kept.h"

#include "api/authentication/namespace_objects.h"
#include "api/codec/codec.h"
#include "api/kinds/volumes.h"

#include <set>

namespace maqueta::tests {
namespace {

using api::Kind;

Json contentOf(const api::Versioned& object, const char* part) {
    return api::encode(object).value(part, Json::object());
}

// Conditions stand beside the status, without their times.
Json withStatus(Json s, const api::Versioned& object, const Names& names) {
    Json& status = s["status"] = contentOf(object, "status");
    for (const Json& each : status.value("conditions", Json::array())) {
        Json one{{"type", each["type"]}, {"status", each["status"]}};
        for (const char* field : {"reason", "message"})
            if (const std::string text = each.value(field, ""); !text.empty())
                one[field] = names.inText(text);
        s["conditions"].push_back(std::move(one));
    }
    status.erase("conditions");
    return s;
}

Json stateOfBudget(const api::Versioned& budget, const Names& names) {
    Json s = withStatus({}, budget, names);
    std::set<std::string> disrupted;
    const Json pods = s["status"].value("disruptedPods", Json::object());
    for (const auto& [pod, since] : pods.items()) disrupted.insert(names.placeholder(pod));
    if (!disrupted.empty()) s["status"]["disruptedPods"] = disrupted;
    return s;
}

Json stateOfClaim(const api::Versioned& object, const Names& names) {
    const Json spec = contentOf(object, "spec");
    Json s = withStatus({}, object, names);
    for (const char* field : {"volumeName", "storageClassName"})
        s[field] = spec.value(field, Json());
    return s;
}

Json stateOfVolume(const api::Versioned& object) {
    const api::PersistentVolume volume = api::readVolume(*object.object);
    Json s{{"status", contentOf(object, "status")}};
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

// What a state and the end show of a workload; the end shows the image, too.
Json stateOfWorkload(const api::Versioned& object, const Names& names,
                     std::initializer_list<const char*> fields, bool final) {
    const Json spec = contentOf(object, "spec");
    Json s{{"generation", object->meta.generation}};
    for (const char* field : fields)
        if (spec.contains(field)) s[std::string("spec.") + field] = spec[field];
    s = withStatus(std::move(s), object, names);
    for (const char* field : {"currentRevision", "updateRevision"})
        if (s["status"].contains(field)) s["status"][field] = names.placeholder(s["status"][field]);
    if (final) s["image"] = imagesIn(spec);
    return s;
}

Json stateOfJob(const api::Versioned& object, const Names& names) {
    Json s = stateOfWorkload(
        object, names, {"parallelism", "completions", "suspend", "completionMode", "backoffLimit"},
        false);
    Json& status = s["status"];
    for (const char* time : {"startTime", "completionTime"})
        if (status.contains(time)) status[time] = "set";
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
    Json s = withStatus({}, object, names);
    s["status"].erase("lastScaleTime");
    // Go prints it also when it is 0.
    s["status"].emplace("desiredReplicas", 0);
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

Json finalOfSlice(const api::Versioned& slice, const Names& names, bool nodesMatter) {
    Json endpoints = Json::array();
    for (const Json& endpoint : listIn(slice, "endpoints")) {
        Json one{{"target", targetIn(endpoint, names)}};
        for (const char* field : {"addresses", "conditions", "hostname"})
            if (endpoint.contains(field)) one[field] = endpoint[field];
        if (endpoint.contains("nodeName"))
            one["nodeName"] = nodesMatter ? endpoint["nodeName"] : Json("<node>");
        if (endpoint.contains("zone"))
            one["zone"] = nodesMatter ? endpoint["zone"] : Json("<zone>");
        endpoints.push_back(std::move(one));
    }
    return {{"addressType", slice->rest->value["addressType"]},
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
        s["clusterIP"] = spec["clusterIP"] == "None" ? "None" : "<clusterIP>";
    return s;
}

} // namespace

void addKept(Json& state, const SmallCluster& cluster, const Names& names, const std::string& ns,
             bool final, bool nodesMatter) {
    const auto add = [&](Kind kind, const auto& show) {
        for (const api::Versioned& v : cluster.list(kind, api::info(kind).namespaced ? ns : "")) {
            // The recordings leave out what every namespace has.
            if (api::authentication::isInEveryNamespace(kind, v->meta.name)) continue;
            Json& one =
                state[std::string(api::info(kind).name)][names.placeholder(v->meta.name.str())];
            one = show(v);
            if (one.is_object()) addMetadata(one, *v.object, names, final);
        }
    };
    using Object = const api::Versioned&;
    add(Kind::PodDisruptionBudget, [&](Object v) { return stateOfBudget(v, names); });
    add(Kind::PersistentVolumeClaim, [&](Object v) { return stateOfClaim(v, names); });
    add(Kind::PersistentVolume, stateOfVolume);
    add(Kind::StatefulSet, [&](Object v) {
        return stateOfWorkload(v, names, {"replicas", "updateStrategy"}, final);
    });
    add(Kind::DaemonSet, [&](Object v) { return stateOfWorkload(v, names, {}, final); });
    add(Kind::Job, [&](Object v) { return stateOfJob(v, names); });
    add(Kind::CronJob, [&](Object v) { return stateOfCronJob(v, names); });
    add(Kind::HorizontalPodAutoscaler, [&](Object v) { return stateOfAutoscaler(v, names); });
    add(Kind::EndpointSlice, [&](Object v) {
        return final ? finalOfSlice(v, names, nodesMatter) : stateOfSlice(v, names);
    });
    add(Kind::ResourceQuota, [&](Object v) { return withStatus({}, v, names); });
    if (!final) return;
    add(Kind::Service, finalOfService);
    add(Kind::Endpoints, [&](Object v) { return finalOfEndpoints(v, names); });
    add(Kind::ConfigMap, [](Object) { return Json::object(); });
    add(Kind::ControllerRevision, [](Object v) {
        return Json{{"revision", v->rest->value["revision"]}};
    });
}

} // namespace maqueta::tests
