#include "api/codec/parts.h"
#include "api/codec/typed.h"
#include "api/kinds/volumes.h"
#include "api/names.h"
#include "controllers/batch/job.h"
#include "controllers/workload/daemon_nodes.h"
#include "controllers/workload/pods.h"
#include "controllers/workload/rollout.h"
#include "controllers/workload/stateful_identity.h"
#include "dump/objects/owners.h"
#include "dump/objects/steps.h"

namespace maqueta::dump {
namespace {

using api::Kind;
using api::Pod;
using api::codec::follow;
using base::Json;
using base::Text;
using Pods = std::vector<Pod*>;

std::int64_t countActive(const Pods& pods) {
    return std::ranges::count_if(pods, [](const Pod* pod) { return controllers::isActive(*pod); });
}

bool haveOneRevision(const Pods& pods) {
    std::set<Text> revisions;
    for (const Pod* pod : pods)
        if (const Text* hash = pod->meta.labels.find(api::names::labelRevisionHash))
            revisions.insert(*hash);
    return revisions.size() <= 1;
}

// A Deployment names its ReplicaSets after itself and their hash. Until Kubernetes 1.11 the label
// had that hash as a number, and the name had it in letters.
void completeReplicaSet(const ControllerName& name, const Pods& pods, Json& made) {
    made["spec"]["replicas"] = countActive(pods);
    const Text* hash = pods.back()->meta.labels.find(api::names::labelPodTemplateHash);
    const std::size_t dash = name.name.view().rfind('-');
    if (!hash || dash == std::string_view::npos) return;
    const std::string_view end = name.name.view().substr(dash + 1);
    if (*hash != end && hash->view().find_first_not_of("0123456789") != std::string_view::npos)
        return;
    made["metadata"]["ownerReferences"].push_back({{"apiVersion", "apps/v1"},
                                                   {"kind", "Deployment"},
                                                   {"name", name.name.view().substr(0, dash)},
                                                   {"controller", true},
                                                   {"blockOwnerDeletion", true}});
}

// Returns false when a pod is not named as those of a StatefulSet are.
bool completeStatefulSet(const Objects& objects, const ControllerName& name, const Pods& pods,
                         Json& spec) {
    std::set<std::int64_t> ordinals;
    for (const Pod* pod : pods) {
        const auto ordinal = controllers::ordinalIn(pod->meta.name);
        if (!ordinal || pod->meta.name != name.name + "-" + std::to_string(*ordinal)) return false;
        ordinals.insert(*ordinal);
    }
    spec["replicas"] = *ordinals.rbegin() - *ordinals.begin() + 1;
    if (*ordinals.begin() > 0) spec["ordinals"]["start"] = *ordinals.begin();
    const Pod& last = *pods.back();
    spec["serviceName"] = api::readRest(*last.spec).subdomain.view();
    Json others = Json::array();
    for (const Json& volume : follow(spec, "template.spec.volumes")) {
        const Text volumeName = api::codec::textAt(volume, "name");
        const std::string claimName = volumeName + "-" + last.meta.name;
        if (follow(volume, "persistentVolumeClaim.claimName") != claimName) {
            others.push_back(volume);
            continue;
        }
        Json claim;
        claim["metadata"]["name"] = volumeName.view();
        claim["spec"]["accessModes"].push_back("ReadWriteOnce");
        claim["spec"]["resources"]["requests"]["storage"] = "1Gi";
        if (const auto* real = objects.find(Kind::PersistentVolumeClaim, name.ns, claimName))
            claim["spec"] = contentAt(*real, "spec");
        if (claim["spec"].is_object()) claim["spec"].erase("volumeName");
        spec["volumeClaimTemplates"].push_back(std::move(claim));
    }
    spec["template"]["spec"]["volumes"] = std::move(others);
    return true;
}

// The pods do not show the affinity of their template. So it keeps the set off the nodes that have
// none of its pods.
void completeDaemonSet(const Objects& objects, const Pods& pods, Json& made) {
    std::set<Text> covered;
    for (const Pod* pod : pods) covered.insert(controllers::targetNode(*pod));
    api::PodTemplate anywhere;
    anywhere.spec = pods.back()->spec;
    anywhere.spec.write().nodeAffinity = {};
    const controllers::DaemonNodes wishes(anywhere);
    Json term;
    for (const api::Node* node : objects.all<api::Node>())
        if (!covered.contains(node->meta.name) && wishes.shouldRunOn(*node).run)
            term["matchFields"].push_back({{"key", "metadata.name"},
                                           {"operator", "NotIn"},
                                           {"values", Json::array({node->meta.name.view()})}});
    if (!term.is_null())
        api::codec::make(made, "spec.template.spec.affinity.nodeAffinity."
                               "requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms")
            .push_back(std::move(term));
    const Text* generation = pods.back()->meta.labels.find("pod-template-generation");
    made["metadata"]["annotations"][api::names::templateGeneration] =
        generation ? generation->view() : "1";
}

// A Job without a living pod is over, so that nothing runs again.
void completeJob(const Pods& pods, Json& made) {
    std::int64_t succeeded = 0, counted = 0, setbacks = 0;
    sim::Time end = pods.back()->meta.creationTime;
    for (const Pod* pod : pods) {
        const bool success = pod->status.phase == api::PodPhase::Succeeded;
        succeeded += success;
        counted += success && !pod->meta.hasFinalizer(controllers::trackingFinalizer);
        setbacks += !success && !controllers::isActive(*pod);
        for (const api::ContainerStatus& container : *pod->status.containerStatuses) {
            setbacks += container.restartCount;
            end = std::max(end, container.state.finishedAt.value_or(end));
        }
    }
    const std::int64_t active = countActive(pods);
    Json& spec = made["spec"];
    spec["manualSelector"] = true;
    spec["parallelism"] = std::max<std::int64_t>(active, 1);
    spec["completions"] = std::max<std::int64_t>(active + succeeded, 1);
    spec["backoffLimit"] = setbacks + 6;
    Json& status = made["status"];
    status["startTime"] = sim::rfc3339(pods.front()->meta.creationTime);
    status["succeeded"] = active > 0 ? counted : succeeded;
    if (active > 0) return;
    status["failed"] = std::ssize(pods) - succeeded;
    if (succeeded > 0) status["completionTime"] = sim::rfc3339(end);
    status["conditions"].push_back({{"type", succeeded > 0 ? "Complete" : "Failed"},
                                    {"status", "True"},
                                    {"lastTransitionTime", sim::rfc3339(end)}});
}

// Returns null when the pods do not tell enough.
Json controllerOf(const Objects& objects, const ControllerName& name, const Pods& pods) {
    Json made;
    Json& spec = made["spec"];
    spec["template"] = templateOfPods(name.kind, pods);
    const Json labels = spec["template"]["metadata"]["labels"];
    if (labels.empty()) return {};
    made["metadata"]["labels"] = labels;
    spec["selector"]["matchLabels"] = labels;
    switch (name.kind) {
    case Kind::ReplicaSet: completeReplicaSet(name, pods, made); return made;
    case Kind::Job: completeJob(pods, made); return made;
    case Kind::ReplicationController:
        spec["selector"] = labels;
        spec["replicas"] = countActive(pods);
        return made;
    case Kind::StatefulSet:
        if (!completeStatefulSet(objects, name, pods, spec)) return {};
        break;
    case Kind::DaemonSet: completeDaemonSet(objects, pods, made); break;
    default:
        spec["replicas"] = countActive(pods);
        return api::info(name.kind).workload.scales() &&
                       api::info(name.kind).workload.makes == Kind::Pod
                   ? made
                   : Json();
    }
    // The pace of a rollout is not known, so it stays where it is.
    if (!haveOneRevision(pods)) spec["updateStrategy"]["type"] = "OnDelete";
    return made;
}

Json deploymentOf(const std::vector<api::ReplicaSet*>& sets) {
    const api::ReplicaSet* newest = sets.front();
    const auto rank = [](const api::ReplicaSet* set) {
        return std::pair(set->replicas > 0, controllers::revisionOf(set->meta));
    };
    std::int64_t replicas = 0;
    for (const api::ReplicaSet* set : sets) {
        replicas += set->replicas;
        if (rank(set) >= rank(newest)) newest = set;
    }
    api::ReplicaSet plain = *newest;
    plain.podTemplate.write().labels.erase(api::names::labelPodTemplateHash);
    // The selector must match all the ReplicaSets, whose labels may differ (by version, say).
    plain.selector = {plain.podTemplate->labels, {}};
    for (const api::StringMap::Entry& label : plain.podTemplate->labels)
        for (const api::ReplicaSet* set : sets)
            if (const Text* value = set->meta.labels.find(label.first);
                !value || *value != label.second)
                plain.selector.matchLabels.erase(label.first);
    if (plain.selector.empty()) return {};
    Json made;
    made["metadata"]["labels"] = api::codec::treeOf(plain.podTemplate->labels);
    Json& spec = made["spec"] = std::move(api::encode(plain, 0)["spec"]);
    spec["replicas"] = replicas;
    spec["revisionHistoryLimit"] = std::max<std::size_t>(sets.size(), 10);
    if (replicas == newest->replicas) return made;
    // The pace of a rollout is not known, so it stays where it is.
    spec["paused"] = true;
    spec["strategy"]["rollingUpdate"]["maxSurge"] = 0;
    return made;
}

} // namespace

void rebuildWorkloads(Objects& objects, document::Origin& origin) {
    std::set<Text> uids;
    for (const auto& [key, object] : objects.byKey()) uids.insert(object->meta.uid);
    std::map<std::string, std::size_t> rebuilt;
    const auto isMissing = [&](const ControllerName& name) {
        return name.kind != Kind::Other && !name.name.empty() &&
               !objects.find(name.kind, name.ns, name.name);
    };
    const auto add = [&](const ControllerName& name, Json made, const api::ObjectMeta& oldest) {
        if (made.is_null()) return;
        if (const Text& uid = oldest.controller()->uid; uids.insert(uid).second)
            made["metadata"]["uid"] = uid.view();
        objects.standIn(name.kind, name.ns, name.name, std::move(made), oldest.creationTime);
        ++rebuilt[std::string(api::info(name.kind).name)];
    };
    for (const auto& [name, pods] : byController<Pod>(objects))
        if (isMissing(name)) add(name, controllerOf(objects, name, pods), pods.front()->meta);
    for (const auto& [name, sets] : byController<api::ReplicaSet>(objects))
        if (name.kind == Kind::Deployment && isMissing(name))
            add(name, deploymentOf(sets), sets.front()->meta);
    tellOf(origin.assumed,
           MAQUETA_TEXT("Import", "The dump lacks these controllers, so they are rebuilt from what "
                                  "they own, with the usual settings: {names}."),
           rebuilt);
}

} // namespace maqueta::dump
