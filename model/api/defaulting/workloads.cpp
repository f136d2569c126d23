// Defaults of pods and of the kinds that hold a pod template.
#include "api/codec/parts.h"
#include "api/codec/typed.h"
#include "api/defaulting/defaults.h"
#include "api/defaulting/pod_spec.h"
#include "api/names.h"
#include "api/registry/strategy.h"

#include <algorithm>

namespace maqueta::api {

using namespace defaulting;

namespace {

// pkg/apis/apps/v1/defaults.go
void defaultRollingUpdate(Json& strategy, Json unavailable, Json surge) {
    if (strategy["type"] != "RollingUpdate") return;
    setDefault(strategy["rollingUpdate"], "maxUnavailable", std::move(unavailable));
    setDefault(strategy["rollingUpdate"], "maxSurge", std::move(surge));
}

// SetDefaults_ReplicationController and SetDefaults_Job
void defaultToTemplateLabels(Json& tree, const char* part, const char* field) {
    const Json& labels = codec::at(tree, "spec", "template", "metadata", "labels");
    if (!labels.empty() && codec::at(tree, part).is_object()) setDefault(tree[part], field, labels);
}

void defaultStatefulSet(Json& spec) {
    Json& strategy = spec["updateStrategy"];
    // A strategy that names its type gets no partition unless it has `rollingUpdate`.
    if (!strategy.contains("type")) setDefault(strategy, "rollingUpdate", Json::object());
    setDefault(strategy, "type", "RollingUpdate");
    if (strategy["type"] == "RollingUpdate" && strategy.contains("rollingUpdate"))
        setDefault(strategy["rollingUpdate"], "partition", 0);
    for (Json& claim : itemsAt(spec, "volumeClaimTemplates")) {
        claim["apiVersion"] = "v1";
        claim["kind"] = "PersistentVolumeClaim";
    }
}

// pkg/apis/batch/v1/defaults.go, SetDefaults_Job, without its labels.
void defaultJobSpec(Json& spec) {
    if (!spec.contains("completions") && !spec.contains("parallelism"))
        setDefault(spec, "completions", 1);
    setDefault(spec, "parallelism", 1);
    setDefault(spec, "backoffLimit", spec.contains("backoffLimitPerIndex") ? INT32_MAX : 6);
    if (spec.contains("podFailurePolicy"))
        for (Json& rule : itemsAt(spec["podFailurePolicy"], "rules"))
            for (Json& condition : itemsAt(rule, "onPodConditions"))
                setDefault(condition, "status", "True");
    setDefault(spec, "podReplacementPolicy",
               spec.contains("podFailurePolicy") ? "Failed" : "TerminatingOrFailed");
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
    if (Json* spec = podSpecOf(kind, tree)) defaultPodSpec(*spec);
    switch (kind) {
    case Kind::Pod:
        defaultPod(tree["spec"]);
        if (const Json& ips = codec::at(tree, "status", "podIPs"); ips.is_array() && !ips.empty())
            setDefault(tree["status"], "podIP", codec::textAt(ips.front(), "ip").view());
        break;
    case Kind::Deployment: defaultRollingUpdate(tree["spec"]["strategy"], "25%", "25%"); break;
    case Kind::DaemonSet: defaultRollingUpdate(tree["spec"]["updateStrategy"], 1, 0); break;
    case Kind::StatefulSet: defaultStatefulSet(tree["spec"]); break;
    case Kind::ReplicationController:
        defaultToTemplateLabels(tree, "spec", "selector");
        defaultToTemplateLabels(tree, "metadata", "labels");
        break;
    case Kind::Job:
        defaultJobSpec(tree["spec"]);
        defaultToTemplateLabels(tree, "metadata", "labels");
        break;
    default: break;
    }
}

bool completePodSpec(PodSpec& spec) {
    if (spec.restartPolicy.empty() || spec.schedulerName.empty()) return false;
    for (std::vector<Container>* list : {&spec.initContainers, &spec.containers})
        for (Container& c : *list) {
            for (const auto& [name, amount] : c.limits)
                if (!c.requests.find(name)) c.requests.set(name, amount);
            if (spec.hostNetwork)
                for (ContainerPort& port : c.ports)
                    if (port.hostPort == 0) port.hostPort = port.containerPort;
        }
    if (spec.terminationGracePeriodSeconds.value_or(0) < 0) spec.terminationGracePeriodSeconds = 1;
    if (!podLevelResources(spec).limits.empty()) {
        Json resources = registering::partOf(spec.rest, "resources");
        resources["requests"] = codec::treeOf(defaultPodLevelRequests(spec));
        registering::setPart(spec.rest, "resources", resources);
    }
    if (!spec.rest.contains("enableServiceLinks"))
        registering::setPart(spec.rest, "enableServiceLinks", true);
    return true;
}

std::string_view qosClassOf(const PodSpec& spec) {
    if (const PodResources& own = podLevelResources(spec); !own.empty()) {
        Container whole;
        whole.requests = own.requests;
        whole.limits = own.limits;
        if (asksForNothing({whole})) return "BestEffort";
        return isGuaranteed({whole}) ? "Guaranteed" : "Burstable";
    }
    if (asksForNothing(spec.containers) && asksForNothing(spec.initContainers)) return "BestEffort";
    if (isGuaranteed(spec.containers) && isGuaranteed(spec.initContainers)) return "Guaranteed";
    return "Burstable";
}

} // namespace maqueta::api
