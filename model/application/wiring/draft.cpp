#include "application/wiring/draft.h"

#include "base/strings.h"

#include <algorithm>
#include <cstdlib>

namespace maqueta::application::wiring {
namespace {

using base::Sentence;

// A Deployment rounds its surge up, and what may be unavailable down.
std::int64_t podsOfShare(const Json& share, std::int64_t replicas, bool roundUp) {
    if (share.is_number_integer()) return std::clamp<std::int64_t>(share, 0, replicas);
    const std::int64_t percent = std::clamp<std::int64_t>(
        share.is_string() ? std::strtoll(share.get<std::string>().c_str(), nullptr, 10) : 25, 0,
        100);
    return (percent * replicas + (roundUp ? 99 : 0)) / 100;
}

Sentence replaced(std::int64_t pods, std::int64_t atOnce) {
    const base::SentenceFields counts{{"pods", std::to_string(pods)},
                                      {"some", std::to_string(atOnce)}};
    if (pods <= 0) return {MAQUETA_TEXT("Interventions", "No pod is replaced.")};
    if (pods == 1) return {MAQUETA_TEXT("Interventions", "One pod is replaced.")};
    if (atOnce <= 1)
        return {MAQUETA_TEXT("Interventions", "The {pods} pods are replaced, one by one."), counts};
    if (atOnce >= pods)
        return {MAQUETA_TEXT("Interventions", "The {pods} pods are replaced, all at once."),
                counts};
    return {MAQUETA_TEXT("Interventions", "The {pods} pods are replaced, up to {some} at a time."),
            counts};
}

Sentence rolloutOfDeployment(const Json& spec, std::int64_t pods) {
    if (treeAt(spec, "paused") == true)
        return {MAQUETA_TEXT("Interventions", "The rollout is paused, so the pods stay for now.")};
    if (pods > 0 && textAt(spec, "strategy.type") == "Recreate")
        return {MAQUETA_TEXT("Interventions", "All pods stop before the new ones start.")};
    const Json& rolling = treeAt(spec, "strategy.rollingUpdate");
    return replaced(pods, podsOfShare(treeAt(rolling, "maxSurge"), pods, true) +
                              podsOfShare(treeAt(rolling, "maxUnavailable"), pods, false));
}

// Says what a new template does to the pods that run.
Sentence rolloutOf(const Node& node) {
    const Json& spec = treeAt(*node.manifest, "spec");
    const std::int64_t pods = std::max(0, node.as<Workload>()->replicas.value_or(1));
    const Json& rolling = treeAt(spec, "updateStrategy.rollingUpdate");
    const api::WorkloadInfo& row = api::info(node.id.kind).workload;
    if (row.makes == api::Kind::ReplicaSet) return rolloutOfDeployment(spec, pods);
    if (row.makes == api::Kind::Job)
        return {MAQUETA_TEXT("Interventions", "Only the next Jobs get it.")};
    if (!row.rollsOut || textAt(spec, "updateStrategy.type") == "OnDelete")
        return {MAQUETA_TEXT("Interventions", "The pods stay as they are until they are deleted.")};
    if (row.scales())
        return replaced(pods - std::clamp<std::int64_t>(numberAt(rolling, "partition"), 0, pods),
                        1);
    const auto several = [&](const char* field) {
        return treeAt(rolling, field).is_string() || numberAt(rolling, field) > 1;
    };
    return {several("maxUnavailable") || several("maxSurge")
                ? MAQUETA_TEXT("Interventions", "The pods are replaced on several nodes at a time.")
                : MAQUETA_TEXT("Interventions", "The pods are replaced, node by node.")};
}

bool differsAt(const Node& node, const Json& after, std::string_view path) {
    return treeAt(*node.manifest, path) != treeAt(after, path);
}

// Returns why the API would refuse the change as a patch, and what happens instead.
std::vector<Sentence> whyMadeAnew(const Node& node, const Json& after) {
    if (node.id.kind == "Pod" && differsAt(node, after, "spec"))
        return {{MAQUETA_TEXT("Interventions", "The spec of a pod cannot change.")},
                {MAQUETA_TEXT("Interventions", "The pod is deleted and made anew.")}};
    if (node.id.kind == "Job" && differsAt(node, after, "spec.template"))
        return {{MAQUETA_TEXT("Interventions", "The template of a Job cannot change.")},
                {MAQUETA_TEXT("Interventions", "The Job is deleted, made anew, and runs again.")}};
    if (differsAt(node, after, "spec.volumeClaimTemplates"))
        return {{MAQUETA_TEXT("Interventions", "Claim templates cannot change.")},
                {MAQUETA_TEXT("Interventions",
                              "The StatefulSet is deleted and made anew, so all its pods stop.")}};
    if (node.as<Claim>() && differsAt(node, after, "spec.storageClassName"))
        return {{MAQUETA_TEXT("Interventions", "The class of a claim cannot change.")},
                {MAQUETA_TEXT("Interventions", "The empty claim is deleted and made anew.")}};
    return {};
}

// The API writes the uid of a Job into its selector and labels, and refuses those of another Job.
Json withoutIdentity(Json manifest) {
    if (textAt(manifest, "kind") == "Pod") eraseAt(manifest, "spec.ephemeralContainers");
    if (textAt(manifest, "kind") != "Job" || treeAt(manifest, "spec.manualSelector") == true)
        return manifest;
    eraseAt(manifest, "spec.selector");
    for (const char* path : {"metadata.labels", "spec.template.metadata.labels"})
        if (treeAt(manifest, path).is_object())
            for (const char* label : {"controller-uid", "batch.kubernetes.io/controller-uid"})
                fieldAt(manifest, path).erase(label);
    return manifest;
}

void addChange(Wire& wire, const Node& node, const Json& after) {
    const std::vector<Sentence> anew = whyMadeAnew(node, after);
    if (!anew.empty()) {
        wire.act.edits.push_back({*node.manifest, nullptr});
        wire.act.edits.push_back({nullptr, withoutIdentity(after)});
        wire.effects.insert(wire.effects.end(), anew.begin(), anew.end());
        return;
    }
    wire.act.edits.push_back({*node.manifest, after});
    if (!node.as<Workload>()) return;
    if (node.id.kind == "Pod") {
        wire.effects.push_back({MAQUETA_TEXT("Interventions", "The pod goes on running.")});
        return;
    }
    wire.effects.push_back({MAQUETA_TEXT("Interventions", "This changes the pod template.")});
    wire.effects.push_back(rolloutOf(node));
}

std::vector<const Node*> endsOf(const Graph& graph, EdgeType type, const ObjectId& id,
                                ObjectId Edge::*here, ObjectId Edge::*there) {
    std::vector<const Node*> ends;
    for (const Edge& edge : graph.edges) {
        if (edge.type != type || edge.*here != id) continue;
        const Node* end = graph.find(edge.*there);
        if (end && !base::isAmong(end, ends)) ends.push_back(end);
    }
    return ends;
}

} // namespace

std::string podPath(const Node& workload, std::string_view field) {
    return api::info(workload.id.kind).podPath(field);
}

std::vector<const Node*> Draft::targets(const ObjectId& from, EdgeType type) const {
    return endsOf(graph_, type, from, &Edge::from, &Edge::to);
}

std::vector<const Node*> Draft::sources(const ObjectId& to, EdgeType type) const {
    return endsOf(graph_, type, to, &Edge::to, &Edge::from);
}

Json& Draft::change(const Node& node) {
    for (auto& [known, copy] : copies_)
        if (known->id == node.id) return copy;
    return copies_.emplace_back(&node, *node.manifest).second;
}

Sentence Draft::sentence(const char* pattern, base::SentenceFields fields) const {
    fields.emplace_back("from", from_.name);
    fields.emplace_back("to", to_.name);
    return {pattern, std::move(fields)};
}

void Draft::tell(const char* effect, base::SentenceFields fields) {
    effects_.push_back(sentence(effect, std::move(fields)));
}

Wire Draft::refuse(const char* why, base::SentenceFields fields) const {
    return {.says = sentence(why, std::move(fields))};
}

Wire Draft::finish(const char* says, base::SentenceFields fields) const {
    Wire wire{.says = sentence(says, std::move(fields)), .effects = effects_};
    // What is new comes first, so that nothing points to an object that is not there yet.
    for (const auto& [node, after] : copies_)
        if (!graph_.find(node->id)) wire.act.edits.push_back({nullptr, after});
    for (const auto& [node, after] : copies_) {
        if (!graph_.find(node->id) || after == *node->manifest) continue;
        if (differsAt(*node, after, "spec.volumeClaimTemplates") &&
            textAt(after, "spec.persistentVolumeClaimRetentionPolicy.whenDeleted") == "Delete" &&
            !node->as<Workload>()->claimTemplates.empty())
            return refuse(MAQUETA_TEXT("Refusals", "{name} would have to be recreated, and its "
                                                   "retention policy would delete its claims"),
                          {{"name", node->id.name}});
        addChange(wire, *node, after);
    }
    if (!wire) return refuse(MAQUETA_TEXT("Refusals", "{from} is wired to {to} already"));
    if (wire.effects.empty())
        wire.effects.push_back({MAQUETA_TEXT("Interventions", "No pod is replaced.")});
    return wire;
}

} // namespace maqueta::application::wiring
