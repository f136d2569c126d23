#include "api/defaulting/defaults.h"

#include "api/codec/parts.h"
#include "api/defaulting/pod_spec.h"
#include "api/names.h"
#include "base/base64.h"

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

void defaultPersistentVolumeClaim(Json& tree) {
    setDefault(tree, "status", Json::object());
    setDefault(tree["status"], "phase", "Pending");
    setDefault(tree, "spec", Json::object());
    setDefault(tree["spec"], "volumeMode", "Filesystem");
}

// pkg/apis/core/v1/defaults.go, SetDefaults_ReplicationController: what is not said comes from the
// template's labels.
void defaultReplicationController(Json& tree) {
    setDefault(tree, "spec", Json::object());
    Json& spec = tree["spec"];
    defaultTemplate(spec);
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
    setDefault(strategy, "type", "RollingUpdate");
    if (strategy["type"] == "RollingUpdate") {
        setDefault(strategy, "rollingUpdate", Json::object());
        setDefault(strategy["rollingUpdate"], "partition", 0);
    }
    setDefault(spec, "persistentVolumeClaimRetentionPolicy", Json::object());
    setDefault(spec["persistentVolumeClaimRetentionPolicy"], "whenDeleted", "Retain");
    setDefault(spec["persistentVolumeClaimRetentionPolicy"], "whenScaled", "Retain");
    setDefault(spec, "replicas", 1);
    setDefault(spec, "revisionHistoryLimit", 10);
    const Json& claims = codec::at(spec, "volumeClaimTemplates");
    if (!claims.is_array()) return;
    for (Json& claim : spec["volumeClaimTemplates"]) {
        setDefault(claim, "apiVersion", "v1");
        setDefault(claim, "kind", "PersistentVolumeClaim");
        defaultPersistentVolumeClaim(claim);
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
    if (codec::at(codec::at(spec, "jobTemplate"), "spec").is_object())
        defaultTemplate(spec["jobTemplate"]["spec"]);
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

void applyDefaults(Kind kind, Json& tree) {
    switch (kind) {
    case Kind::Pod:
        setDefault(tree, "spec", Json::object());
        defaultPodSpec(tree["spec"]);
        defaultPod(tree["spec"]);
        break;
    case Kind::Deployment: defaultDeployment(tree); break;
    case Kind::ReplicaSet: defaultReplicaSet(tree); break;
    case Kind::ReplicationController: defaultReplicationController(tree); break;
    case Kind::StatefulSet: defaultStatefulSet(tree); break;
    case Kind::DaemonSet: defaultDaemonSet(tree); break;
    case Kind::Job: defaultJob(tree); break;
    case Kind::CronJob: defaultCronJob(tree); break;
    case Kind::HorizontalPodAutoscaler: defaultAutoscaler(tree); break;
    case Kind::LimitRange: defaultLimitRange(tree); break;
    case Kind::Service: defaultService(tree); break;
    case Kind::Endpoints: defaultEndpoints(tree); break;
    case Kind::Node: defaultNode(tree); break;
    case Kind::Namespace: defaultNamespace(tree); break;
    case Kind::PersistentVolume: defaultPersistentVolume(tree); break;
    case Kind::PersistentVolumeClaim: defaultPersistentVolumeClaim(tree); break;
    case Kind::StorageClass: defaultStorageClass(tree); break;
    case Kind::Secret: defaultSecret(tree); break;
    case Kind::NetworkPolicy: defaultNetworkPolicy(tree); break;
    case Kind::PriorityClass: setDefault(tree, "preemptionPolicy", "PreemptLowerPriority"); break;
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
