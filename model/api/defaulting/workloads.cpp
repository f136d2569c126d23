// Defaults of pods and of the kinds that hold a pod template.
#include "api/codec/parts.h"
#include "api/defaulting/defaults.h"
#include "api/defaulting/pod_spec.h"
#include "api/names.h"

#include <algorithm>

namespace maqueta::api {

using namespace defaulting;

namespace {

void defaultTemplate(Json& spec) {
    setDefault(spec, "template", Json::object());
    Json& podTemplate = spec["template"];
    setDefault(podTemplate, "spec", Json::object());
    defaultPodSpec(podTemplate["spec"]);
}

// pkg/apis/apps/v1/defaults.go, SetDefaults_Deployment
void defaultDeployment(Json& tree) {
    setDefault(tree, "spec", Json::object());
    Json& spec = tree["spec"];
    defaultTemplate(spec);
    setDefault(spec, "replicas", 1);
    setDefault(spec, "strategy", Json::object());
    Json& strategy = spec["strategy"];
    setDefault(strategy, "type", "RollingUpdate");
    if (strategy["type"] == "RollingUpdate") {
        setDefault(strategy, "rollingUpdate", Json::object());
        setDefault(strategy["rollingUpdate"], "maxUnavailable", "25%");
        setDefault(strategy["rollingUpdate"], "maxSurge", "25%");
    }
    setDefault(spec, "revisionHistoryLimit", 10);
    setDefault(spec, "progressDeadlineSeconds", 600);
}

void defaultReplicaSet(Json& tree) {
    setDefault(tree, "spec", Json::object());
    defaultTemplate(tree["spec"]);
    setDefault(tree["spec"], "replicas", 1);
}

// pkg/apis/core/v1/defaults.go, SetDefaults_ReplicationController: what is not said comes from the
// template's labels.
void defaultReplicationController(Json& tree) {
    setDefault(tree, "spec", Json::object());
    Json& spec = tree["spec"];
    if (spec.contains("template")) defaultTemplate(spec);
    const Json labels = codec::at(codec::at(codec::at(spec, "template"), "metadata"), "labels");
    if (labels.is_object() && !labels.empty()) {
        setDefault(spec, "selector", labels);
        if (codec::at(tree, "metadata").is_object()) setDefault(tree["metadata"], "labels", labels);
    }
    setDefault(spec, "replicas", 1);
}

void defaultStatefulSet(Json& tree) {
    setDefault(tree, "spec", Json::object());
    Json& spec = tree["spec"];
    defaultTemplate(spec);
    setDefault(spec, "podManagementPolicy", "OrderedReady");
    setDefault(spec, "updateStrategy", Json::object());
    Json& strategy = spec["updateStrategy"];
    // A strategy that names its type gets no partition unless it has `rollingUpdate`.
    if (!strategy.contains("type")) setDefault(strategy, "rollingUpdate", Json::object());
    setDefault(strategy, "type", "RollingUpdate");
    if (strategy["type"] == "RollingUpdate" && strategy.contains("rollingUpdate"))
        setDefault(strategy["rollingUpdate"], "partition", 0);
    setDefault(spec, "persistentVolumeClaimRetentionPolicy", Json::object());
    setDefault(spec["persistentVolumeClaimRetentionPolicy"], "whenDeleted", "Retain");
    setDefault(spec["persistentVolumeClaimRetentionPolicy"], "whenScaled", "Retain");
    setDefault(spec, "replicas", 1);
    setDefault(spec, "revisionHistoryLimit", 10);
    const Json& claims = codec::at(spec, "volumeClaimTemplates");
    if (!claims.is_array()) return;
    for (Json& claim : spec["volumeClaimTemplates"]) {
        claim["apiVersion"] = "v1";
        claim["kind"] = "PersistentVolumeClaim";
        applyDefaults(Kind::PersistentVolumeClaim, claim);
    }
}

void defaultDaemonSet(Json& tree) {
    setDefault(tree, "spec", Json::object());
    Json& spec = tree["spec"];
    defaultTemplate(spec);
    setDefault(spec, "updateStrategy", Json::object());
    Json& strategy = spec["updateStrategy"];
    setDefault(strategy, "type", "RollingUpdate");
    if (strategy["type"] == "RollingUpdate") {
        setDefault(strategy, "rollingUpdate", Json::object());
        setDefault(strategy["rollingUpdate"], "maxUnavailable", 1);
        setDefault(strategy["rollingUpdate"], "maxSurge", 0);
    }
    setDefault(spec, "revisionHistoryLimit", 10);
}

// pkg/apis/batch/v1/defaults.go, SetDefaults_Job, without its labels.
void defaultJobSpec(Json& spec) {
    defaultTemplate(spec);
    if (!spec.contains("completions") && !spec.contains("parallelism"))
        setDefault(spec, "completions", 1);
    setDefault(spec, "parallelism", 1);
    setDefault(spec, "backoffLimit", spec.contains("backoffLimitPerIndex") ? INT32_MAX : 6);
    setDefault(spec, "completionMode", "NonIndexed");
    setDefault(spec, "suspend", false);
    setDefault(spec, "manualSelector", false);
    if (codec::at(codec::at(spec, "podFailurePolicy"), "rules").is_array())
        for (Json& rule : spec["podFailurePolicy"]["rules"])
            if (codec::at(rule, "onPodConditions").is_array())
                for (Json& condition : rule["onPodConditions"])
                    setDefault(condition, "status", "True");
    setDefault(spec, "podReplacementPolicy",
               spec.contains("podFailurePolicy") ? "Failed" : "TerminatingOrFailed");
}

void defaultJob(Json& tree) {
    setDefault(tree, "spec", Json::object());
    Json& spec = tree["spec"];
    defaultJobSpec(spec);
    const Json labels = codec::at(codec::at(codec::at(spec, "template"), "metadata"), "labels");
    if (labels.is_object() && !labels.empty() && codec::at(tree, "metadata").is_object())
        setDefault(tree["metadata"], "labels", labels);
}

void defaultCronJob(Json& tree) {
    setDefault(tree, "spec", Json::object());
    Json& spec = tree["spec"];
    setDefault(spec, "concurrencyPolicy", "Allow");
    setDefault(spec, "suspend", false);
    setDefault(spec, "successfulJobsHistoryLimit", 3);
    setDefault(spec, "failedJobsHistoryLimit", 1);
    defaultTemplate(spec["jobTemplate"]["spec"]);
}

bool hasUnset(const Container& c) {
    return std::any_of(c.limits.begin(), c.limits.end(), [&c](const ResourceList::Entry& limit) {
        return !c.requests.find(limit.first);
    });
}

// The amounts that a class looks at.
bool counts(const ResourceList::Entry& entry) {
    return (entry.first == names::cpu || entry.first == names::memory) && entry.second.sign() > 0;
}

bool asksForNothing(const std::vector<Container>& containers) {
    return std::all_of(containers.begin(), containers.end(), [](const Container& c) {
        return std::none_of(c.requests.begin(), c.requests.end(), counts) &&
               std::none_of(c.limits.begin(), c.limits.end(), counts);
    });
}

bool isGuaranteed(const std::vector<Container>& containers) {
    return std::all_of(containers.begin(), containers.end(), [](const Container& c) {
        for (const std::string_view name : {names::cpu, names::memory}) {
            const base::Quantity* limit = c.limits.find(name);
            const base::Quantity* request = c.requests.find(name);
            if (!limit || limit->sign() <= 0) return false;
            if (request && *request != *limit) return false;
        }
        return true;
    });
}

} // namespace

void defaulting::defaultWorkload(Kind kind, Json& tree) {
    switch (kind) {
    case Kind::Pod:
        setDefault(tree, "spec", Json::object());
        defaultPodSpec(tree["spec"]);
        defaultPod(tree["spec"]);
        if (const Json& ips = codec::at(codec::at(tree, "status"), "podIPs");
            ips.is_array() && !ips.empty())
            setDefault(tree["status"], "podIP", codec::textAt(ips.front(), "ip").view());
        break;
    case Kind::PodTemplate: defaultTemplate(tree); break;
    case Kind::Deployment: defaultDeployment(tree); break;
    case Kind::ReplicaSet: defaultReplicaSet(tree); break;
    case Kind::ReplicationController: defaultReplicationController(tree); break;
    case Kind::StatefulSet: defaultStatefulSet(tree); break;
    case Kind::DaemonSet: defaultDaemonSet(tree); break;
    case Kind::Job: defaultJob(tree); break;
    case Kind::CronJob: defaultCronJob(tree); break;
    default: break;
    }
}

bool completePodSpec(PodSpec& spec) {
    if (spec.restartPolicy.empty() || spec.schedulerName.empty()) return false;
    for (std::vector<Container>* list : {&spec.initContainers, &spec.containers})
        for (Container& c : *list) {
            if (hasUnset(c))
                for (const auto& [name, amount] : c.limits)
                    if (!c.requests.find(name)) c.requests.set(name, amount);
            if (spec.hostNetwork)
                for (ContainerPort& port : c.ports)
                    if (port.hostPort == 0) port.hostPort = port.containerPort;
        }
    if (spec.terminationGracePeriodSeconds.value_or(0) < 0) spec.terminationGracePeriodSeconds = 1;
    const Json* rest = spec.rest ? &spec.rest->value : nullptr;
    if (!rest || !rest->contains("enableServiceLinks")) {
        Json links = rest ? *rest : Json::object();
        links["enableServiceLinks"] = true;
        spec.rest = base::shareJson(std::move(links));
    }
    return true;
}

std::string_view qosClassOf(const PodSpec& spec) {
    if (asksForNothing(spec.containers) && asksForNothing(spec.initContainers)) return "BestEffort";
    if (isGuaranteed(spec.containers) && isGuaranteed(spec.initContainers)) return "Guaranteed";
    return "Burstable";
}

} // namespace maqueta::api
