#include "application/finding/entry.h"

#include "api/authentication/namespace_objects.h"
#include "api/codec/parts.h"
#include "api/kinds/network/networking.h"
#include "api/kinds/network/service.h"
#include "api/kinds/pod_disruption_budget.h"
#include "api/kinds/replica_set.h"
#include "api/kinds/resource_quota.h"
#include "api/kinds/volumes.h"
#include "api/kinds/workloads/autoscaling.h"
#include "api/names.h"
#include "manifest/as_manifest.h"

#include <algorithm>
#include <set>

namespace maqueta::application::finding {
namespace {

using api::Kind;
using api::codec::at;
using api::codec::textAt;
using base::Json;

std::optional<std::string> templatePointerOf(Kind kind) {
    switch (kind) {
    case Kind::Pod: return "";
    case Kind::CronJob: return "/spec/jobTemplate/spec/template";
    case Kind::Deployment:
    case Kind::StatefulSet:
    case Kind::DaemonSet:
    case Kind::ReplicaSet:
    case Kind::ReplicationController:
    case Kind::Job: return "/spec/template";
    default: return std::nullopt;
    }
}

Labels plainLabels(const api::StringMap& map) {
    Labels labels;
    for (const auto& [key, value] : map) labels.emplace(key.str(), value.str());
    return labels;
}

Written writtenAt(const Json& tree, const std::string& pointer) {
    const Json& value = valueAt(tree, pointer);
    return {value.is_string() ? value.get<std::string>() : std::string(), pointer};
}

// `source` points to such a map as {name, optional, key} or {secretName, items}.
void addReference(Entry& entry, const char* kind, const std::string& source, const char* nameField,
                  EdgeOrigin origin) {
    const Json& tree = *entry.node.manifest;
    const Json& fields = valueAt(tree, source);
    if (textAt(fields, nameField).empty()) return;
    Reference reference{kind, writtenAt(tree, source + '/' + nameField)};
    // Every namespace has this one, and nobody is shown it.
    if (reference.name.text == api::authentication::rootCertificateMap) return;
    reference.origin = origin;
    reference.optional = api::codec::flagAt(fields, "optional");
    if (fields.contains("key")) reference.keys.push_back(writtenAt(tree, source + "/key"));
    for (const std::string& item : elementsAt(tree, source + "/items"))
        reference.keys.push_back(writtenAt(tree, item + "/key"));
    entry.references.push_back(std::move(reference));
}

void readPodReferences(Entry& entry, const Workload& workload) {
    const Json& tree = *entry.node.manifest;
    for (const std::string& container : containersOf(entry)) {
        for (const std::string& source : elementsAt(tree, container + "/envFrom")) {
            addReference(entry, "ConfigMap", source + "/configMapRef", "name",
                         EdgeOrigin::Environment);
            addReference(entry, "Secret", source + "/secretRef", "name", EdgeOrigin::Environment);
        }
        for (const std::string& variable : elementsAt(tree, container + "/env")) {
            const std::string from = variable + "/valueFrom";
            addReference(entry, "ConfigMap", from + "/configMapKeyRef", "name",
                         EdgeOrigin::Environment);
            addReference(entry, "Secret", from + "/secretKeyRef", "name", EdgeOrigin::Environment);
        }
    }
    for (const std::string& volume : elementsAt(tree, entry.podPointer + "/spec/volumes")) {
        // A claim template takes the place of a volume of its name.
        if (std::ranges::count(workload.claimTemplates, writtenAt(tree, volume + "/name").text,
                               &ClaimTemplate::name) > 0)
            continue;
        addReference(entry, "ConfigMap", volume + "/configMap", "name", EdgeOrigin::Files);
        addReference(entry, "Secret", volume + "/secret", "secretName", EdgeOrigin::Files);
        addReference(entry, "PersistentVolumeClaim", volume + "/persistentVolumeClaim", "claimName",
                     EdgeOrigin::Files);
        for (const std::string& source : elementsAt(tree, volume + "/projected/sources")) {
            addReference(entry, "ConfigMap", source + "/configMap", "name", EdgeOrigin::Files);
            addReference(entry, "Secret", source + "/secret", "name", EdgeOrigin::Files);
        }
    }
    for (const std::string& secret : elementsAt(tree, entry.podPointer + "/spec/imagePullSecrets"))
        addReference(entry, "Secret", secret, "name", EdgeOrigin::PullSecret);
}

std::int64_t requestedBytes(const Json& claim) {
    const auto size =
        base::Quantity::parse(textAt(valueAt(claim, "/spec/resources/requests"), "storage"));
    return size ? size->value() : 0;
}

std::vector<ClaimTemplate> claimTemplatesOf(const Entry& entry) {
    const Json& tree = *entry.node.manifest;
    std::vector<ClaimTemplate> templates;
    if (entry.object->kind == Kind::StatefulSet)
        for (const std::string& claim : elementsAt(tree, "/spec/volumeClaimTemplates"))
            templates.push_back({writtenAt(tree, claim + "/metadata/name").text,
                                 requestedBytes(valueAt(tree, claim))});
    for (const std::string& volume : elementsAt(tree, entry.podPointer + "/spec/volumes"))
        if (const Json& claim = valueAt(tree, volume + "/ephemeral/volumeClaimTemplate");
            claim.is_object())
            templates.push_back({writtenAt(tree, volume + "/name").text, requestedBytes(claim)});
    return templates;
}

std::optional<std::int32_t> replicasOf(Kind kind, const Json& spec) {
    if (kind == Kind::DaemonSet || kind == Kind::CronJob) return std::nullopt;
    if (kind == Kind::Pod) return 1;
    return api::codec::int32At(spec, kind == Kind::Job ? "parallelism" : "replicas", 1);
}

Workload readWorkloadFacts(Entry& entry) {
    const Json& tree = *entry.node.manifest;
    const Kind kind = entry.object->kind;
    sim::Cow<api::PodTemplate> podTemplate;
    if (const Json& json = valueAt(tree, entry.podPointer); json.is_object())
        api::codec::readInto(json, podTemplate);
    const base::Ref<api::Pod> pod(new api::Pod);
    pod->meta.ns = entry.object->meta.ns;
    pod->meta.name = entry.object->meta.name;
    pod->meta.labels = podTemplate->labels;
    pod->meta.annotations = podTemplate->annotations;
    pod->spec = podTemplate->spec;
    if (kind == Kind::Job)
        for (const char* label : {"job-name", "batch.kubernetes.io/job-name"})
            pod->meta.labels.set(label, pod->meta.name);
    entry.pod = pod;

    Workload workload;
    for (const api::Container& container : pod->spec->containers) {
        workload.images.push_back(container.image.str());
        for (const api::ContainerPort& port : container.ports)
            if (std::ranges::count(workload.ports, port.containerPort) == 0)
                workload.ports.push_back(port.containerPort);
    }
    workload.podLabels = plainLabels(podTemplate->labels);
    workload.replicas = replicasOf(kind, at(tree, "spec"));
    if (kind == Kind::CronJob) workload.schedule = writtenAt(tree, "/spec/schedule").text;
    workload.claimTemplates = claimTemplatesOf(entry);
    readPodReferences(entry, workload);
    return workload;
}

Router readRouterFacts(Entry& entry) {
    const Json& tree = *entry.node.manifest;
    Router router{traffic::outlineOf(*entry.object)};
    for (const std::string& tls : elementsAt(tree, "/spec/tls")) {
        router.tls = true;
        addReference(entry, "Secret", tls, "secretName", EdgeOrigin::Tls);
    }
    for (const std::string& listener : elementsAt(tree, "/spec/listeners"))
        for (const std::string& secret : elementsAt(tree, listener + "/tls/certificateRefs"))
            if (!valueAt(tree, secret).contains("namespace"))
                addReference(entry, "Secret", secret, "name", EdgeOrigin::Tls);
    return router;
}

Service readServiceFacts(const Entry& entry) {
    const api::Service& read = api::readService(*entry.object);
    Service service{read.type.str(), read.clusterIP == "None", read.externalName.str()};
    service.selector = plainLabels(read.selector);
    for (const api::ServicePort& port : read.ports) {
        const api::IntOrString target = port.targetPort.value_or(api::IntOrString());
        // The manifest keeps only a node port that a person chose.
        const Json& written =
            valueAt(*entry.node.manifest, "/spec/ports/" + std::to_string(service.ports.size()));
        service.ports.push_back({port.name.str(), port.protocol.str(), port.port,
                                 target.strVal.empty()
                                     ? std::to_string(target.intVal ? target.intVal : port.port)
                                     : target.strVal.str(),
                                 api::codec::int32At(written, "nodePort")});
    }
    return service;
}

Data readDataFacts(const Json& tree) {
    std::set<std::string> keys;
    for (const char* part : {"data", "stringData", "binaryData"})
        if (const Json& map = at(tree, part); map.is_object())
            for (const auto& item : map.items()) keys.insert(item.key());
    return {{keys.begin(), keys.end()}};
}

Volume readVolumeFacts(const api::Object& object) {
    const api::PersistentVolume read = api::readVolume(object);
    Volume volume{read.capacity.value()};
    if (const api::Text* zone = read.labels.find(api::names::labelZone)) volume.zone = zone->str();
    if (read.nodeAffinity)
        for (const api::NodeSelectorTerm& term : *read.nodeAffinity)
            for (const api::Requirement& wanted : term.matchExpressions)
                if (wanted.key == api::names::labelZone && wanted.values.size() == 1 &&
                    wanted.op == api::SelectorOperator::In)
                    volume.zone = wanted.values.front().str();
    return volume;
}

Autoscaler readAutoscalerFacts(const api::Object& object) {
    const api::HpaSpec spec = api::readHorizontalPodAutoscaler(object).spec;
    Autoscaler autoscaler{spec.minReplicas, spec.maxReplicas};
    for (const api::MetricSpec& metric : spec.metrics) {
        if (metric.name.empty()) continue;
        if (!autoscaler.aim.empty()) autoscaler.aim += ", ";
        const auto& share = metric.target.averageUtilization;
        autoscaler.aim += share ? std::to_string(*share) + " %" : metric.target.averageValue.str();
        autoscaler.aim += metric.name == "cpu" ? " CPU" : " " + metric.name;
    }
    return autoscaler;
}

Budget readBudgetFacts(const api::PodDisruptionBudget& budget) {
    if (budget.minAvailable)
        return {{MAQUETA_TEXT("Application", "keep {count}"),
                 {{"count", budget.minAvailable->text()}}}};
    if (budget.maxUnavailable)
        return {{MAQUETA_TEXT("Application", "lose at most {count}"),
                 {{"count", budget.maxUnavailable->text()}}}};
    return {{MAQUETA_TEXT("Application", "no limit")}};
}

Quota readQuotaFacts(const api::Object& object) {
    const api::ResourceQuota read = api::readResourceQuota(object);
    Quota quota;
    for (const auto& [resource, hard] : read.hard)
        quota.limits.push_back({resource.str(), hard.text()});
    return quota;
}

void readFacts(Entry& entry) {
    const api::Object& object = *entry.object;
    auto& facts = entry.node.facts;
    switch (object.kind) {
    case Kind::Namespace: break;
    case Kind::Ingress:
    case Kind::Other: facts = readRouterFacts(entry); break;
    case Kind::Service: facts = readServiceFacts(entry); break;
    case Kind::ConfigMap:
    case Kind::Secret: facts = readDataFacts(*entry.node.manifest); break;
    case Kind::PersistentVolumeClaim: facts = Claim{api::readClaim(object).request.value()}; break;
    case Kind::PersistentVolume: facts = readVolumeFacts(object); break;
    case Kind::HorizontalPodAutoscaler: facts = readAutoscalerFacts(object); break;
    case Kind::PodDisruptionBudget:
        facts = readBudgetFacts(api::objectAs<api::PodDisruptionBudget>(object));
        break;
    case Kind::NetworkPolicy: {
        const api::NetworkPolicy& policy = api::readNetworkPolicy(object);
        facts = Policy{{}, policy.hasType("Ingress"), policy.hasType("Egress")};
        break;
    }
    case Kind::ResourceQuota: facts = readQuotaFacts(object); break;
    default:
        entry.podPointer = templatePointerOf(object.kind).value_or("");
        facts = readWorkloadFacts(entry);
    }
}

} // namespace

ObjectId idOf(const api::Object& object) {
    ObjectId id{api::kindNameOf(object), object.meta.ns.str(), object.meta.name.str()};
    if (object.kind == Kind::Other) {
        const std::string version = api::apiVersionOf(object);
        id.group = version.substr(0, version.find('/'));
    }
    return id;
}

bool hasSign(const api::Object& object) {
    // An operator's object has no sign, so what runs for it has one of its own.
    const api::OwnerReference* owner = object.meta.controller();
    const bool ofOperator = owner && api::findKind(owner->apiVersion, owner->kind) == Kind::Other;
    switch (object.kind) {
    case Kind::Pod: return !owner || (ofOperator && !api::objectAs<api::Pod>(object).finished());
    case Kind::ReplicaSet:
        return !owner || (ofOperator && api::objectAs<api::ReplicaSet>(object).replicas > 0);
    case Kind::Job: return !owner || owner->kind != "CronJob";
    case Kind::ConfigMap: return !api::authentication::isUntouched(object);
    case Kind::Other: return traffic::isRouter(object);
    case Kind::Namespace:
    case Kind::Ingress:
    case Kind::Service:
    case Kind::Secret:
    case Kind::PersistentVolumeClaim:
    case Kind::PersistentVolume:
    case Kind::HorizontalPodAutoscaler:
    case Kind::PodDisruptionBudget:
    case Kind::NetworkPolicy:
    case Kind::ResourceQuota: return true;
    default: return templatePointerOf(object.kind).has_value();
    }
}

Entry readEntry(const api::ObjectRef& object) {
    Entry entry{object, {idOf(*object)}};
    entry.node.manifest = std::make_shared<const Json>(manifest::asManifest(*object));
    entry.node.labels = plainLabels(object->meta.labels);
    entry.node.generated = object->meta.controller() != nullptr ||
                           object->meta.annotations.contains("pv.kubernetes.io/provisioned-by");
    readFacts(entry);
    return entry;
}

const Json& valueAt(const Json& tree, std::string_view pointer) {
    static const Json nothing;
    const Json::json_pointer path{std::string(pointer)};
    return tree.contains(path) ? tree[path] : nothing;
}

std::vector<std::string> elementsAt(const Json& tree, const std::string& pointer) {
    std::vector<std::string> pointers;
    if (const Json& list = valueAt(tree, pointer); list.is_array())
        for (std::size_t i = 0; i < list.size(); ++i)
            pointers.push_back(pointer + '/' + std::to_string(i));
    return pointers;
}

std::vector<std::string> containersOf(const Entry& workload) {
    const Json& tree = *workload.node.manifest;
    std::vector<std::string> all = elementsAt(tree, workload.podPointer + "/spec/containers");
    for (std::string& init : elementsAt(tree, workload.podPointer + "/spec/initContainers"))
        all.push_back(std::move(init));
    return all;
}

} // namespace maqueta::application::finding
