#include "whatif/plan.h"

#include "api/codec/codec.h"
#include "api/view/manifests.h"
#include "base/strings.h"
#include "cluster/world.h"
#include "expectations/objects.h"

#include <algorithm>
#include <map>

namespace maqueta::whatif {
namespace {

// Kubernetes supports no larger cluster.
constexpr std::int32_t mostPlannedNodes = 5'000;
constexpr std::int32_t mostPlannedReplicas = 150'000;

class Planner {
public:
    Planner(const cluster::World& world, Plan& plan)
        : world_(world), view_(world.storeRoot()), plan_(plan) {}

    base::Status operator()(Lose& lose) {
        if (base::Status status = take(lose.nodes, plan_.lost); !status) return status;
        std::erase_if(plan_.lost,
                      [&](const std::string& name) { return !expectations::isOn(world_, name); });
        if (!namesZone(lose.nodes)) return {};
        for (const cluster::MachineSpec& spec : world_.topology().machines)
            if (spec.role == cluster::Role::Etcd && spec.zone == lose.nodes.value &&
                expectations::isOn(world_, spec.name))
                plan_.lost.insert(spec.name);
        return {};
    }
    base::Status operator()(Drain& drain) { return take(drain.nodes, plan_.drained); }
    base::Status operator()(Upgrade& upgrade) {
        spellOutZone(upgrade.nodes);
        const auto nodes = findNodes(view_, upgrade.nodes);
        if (!nodes) return nodes.error();
        for (const api::Node* node : *nodes)
            if (expectations::isOn(world_, node->meta.name))
                upgraded_.insert(node->meta.name.str());
        return {};
    }
    base::Status operator()(Scale& scale) {
        const auto found = findWorkload(view_, scale.workload);
        if (!found) return found.error();
        const Workload& w = scale.workload = *found;
        if (!api::info(w.kind).workload.scales() || !objectOf(view_, w))
            return base::refusal(
                {MAQUETA_TEXT("WhatIf", "{name} cannot be scaled"), {{"name", w.text()}}});
        if (scale.replicas < 0 || scale.replicas > mostPlannedReplicas)
            return base::refusal({MAQUETA_TEXT("WhatIf", "a workload can have 0 to {most} pods"),
                                  {{"most", std::to_string(mostPlannedReplicas)}}});
        plan_.edits.emplace_back(cluster::ScaleObject{w.kind, w.ns, w.name, scale.replicas});
        plan_.edited.push_back(w);
        return {};
    }
    base::Status operator()(AddNodes& add) {
        spellOutZone(add.like);
        additions_.push_back(add);
        return {};
    }
    base::Status operator()(const Edit& edit) {

        plan_.edits.emplace_back(edit.edit);
        for (const cluster::ObjectEdit& each : edit.edit.edits)
            plan_.edited.push_back(api::idOf(each.after));
        return {};
    }
    base::Status operator()(const Fill& fill) {
        if (const auto nodes = findNodes(view_, {"node", fill.node}); !nodes) return nodes.error();
        plan_.fills.insert(plan_.fills.end(), fill.acts.begin(), fill.acts.end());
        return {};
    }

    // Runs last, because it needs all the losses, wherever the question lists them.
    base::Status finish() {
        std::erase_if(plan_.drained,
                      [&](const std::string& name) { return plan_.lost.contains(name); });
        for (const std::string& name : upgraded_)
            if (!plan_.lost.contains(name)) plan_.upgraded.push_back(name);
        // The control plane is upgraded first, because no kubelet may be newer than it.
        std::stable_partition(
            plan_.upgraded.begin(), plan_.upgraded.end(),
            [&](const std::string& name) { return specOf(name).role != cluster::Role::Worker; });
        for (const AddNodes& add : additions_)
            if (base::Status status = addNodes(add); !status) return status;
        if (!plan_.question.fit || !plan_.question.fitManifests.empty()) return {};
        const auto found = findWorkload(view_, *plan_.question.fit);
        if (!found) return found.error();
        plan_.question.fit = *found;
        if (const auto next = nextPodOf(view_, *found); !next || !api::belongsToItsNode(*next))
            return {};
        return base::refusal(
            {MAQUETA_TEXT("WhatIf", "{name} has one pod on each of its nodes, and never more"),
             {{"name", found->text()}}});
    }

private:
    const cluster::MachineSpec& specOf(std::string_view name) const {
        return world_.machine(world_.findMachine(name)).spec;
    }
    // "b" stands for europe-west1-b or us-east-1b, where no other zone ends like that.
    void spellOutZone(Nodes& chosen) const {
        const std::string& end = chosen.value;
        if (!namesZone(chosen) || end.empty() || findNodes(view_, chosen)) return;

        std::set<std::string> meant;
        for (const api::Node* node : view_.all<api::Node>()) {
            const std::string zone = zoneOf(*node);
            if (zone.size() <= end.size() || !zone.ends_with(end)) continue;
            const char before = zone[zone.size() - end.size() - 1];
            if (before == '-' || (base::isDigit(before) && !base::isDigit(end.front())))
                meant.insert(zone);
        }
        if (meant.size() == 1) chosen.value = *meant.begin();
    }
    base::Status take(Nodes& chosen, std::set<std::string>& names) {
        spellOutZone(chosen);
        const auto nodes = findNodes(view_, chosen);
        if (!nodes) return nodes.error();
        for (const api::Node* node : *nodes) names.insert(node->meta.name.str());
        if (namesZone(chosen)) plan_.zonesLeft.insert(chosen.value);
        return {};
    }
    base::Status addNodes(const AddNodes& add) {
        const auto nodes = findNodes(view_, add.like);
        if (!nodes) return nodes.error();
        const auto room =
            mostPlannedNodes - std::ssize(view_.all<api::Node>()) - std::ssize(plan_.added);
        if (add.count < 1 || add.count > room)
            return base::refusal(
                {MAQUETA_TEXT("WhatIf", "add at least one node, and at most {most} in all"),
                 {{"most", std::to_string(mostPlannedNodes)}}});
        // The copy of one named node stays in its zone, and is lost with it.
        const bool anywhere = add.everyZone || add.like.key == "node";
        const std::vector<const api::Node*> models =
            modelsAmong(world_, anywhere ? std::set<std::string>() : plan_.zonesLeft, *nodes);
        if (models.empty())
            return base::refusal(
                {MAQUETA_TEXT("WhatIf", "no worker like {nodes} stands in a zone that is left"),
                 {},
                 {{"nodes", sentenceOf(add.like)}}});
        for (std::size_t i = 0; i < static_cast<std::size_t>(add.count); ++i) {
            const api::Node& model = *models[i % models.size()];
            cluster::MachineSpec spec = specOf(model.meta.name);
            spec.role = cluster::Role::Worker;
            spec.etcd = false;
            do spec.name = "added-" + std::to_string(++lastNumber_);
            while (world_.findMachine(spec.name).valid() || view_.node(spec.name));
            plan_.added.push_back(
                {spec, copyOf(model, spec.name), csiNodeOfCopy(view_, model, spec.name)});
            if (plan_.zonesLeft.contains(zoneOf(model)) &&
                plan_.lost.contains(model.meta.name.str()))
                plan_.lost.insert(spec.name);
        }
        return {};
    }

    const cluster::World& world_;
    const api::ClusterView view_;
    Plan& plan_;
    std::set<std::string> upgraded_;
    std::vector<AddNodes> additions_;
    int lastNumber_ = 0;
};

} // namespace

bool Plan::strikes() const {
    return !lost.empty() || !drained.empty() || !upgraded.empty() || !fills.empty();
}

base::Result<Plan> planOf(const cluster::World& world, Question question) {
    if (question.changes.empty() && !question.fit)
        return base::refusal({MAQUETA_TEXT("WhatIf", "the question asks nothing")});
    Plan plan{std::move(question)};
    Planner planner(world, plan);
    for (Change& change : plan.question.changes)
        if (const base::Status status = std::visit(planner, change); !status) return status.error();
    if (const base::Status status = planner.finish(); !status) return status.error();
    return plan;
}

std::vector<const api::Node*> modelsAmong(const cluster::World& world,
                                          const std::set<std::string>& zonesLeft,
                                          const std::vector<const api::Node*>& nodes) {
    std::map<std::string, const api::Node*> byZone;
    for (const api::Node* node : nodes) {
        const network::MachineId id = world.findMachine(node->meta.name);
        if (!id.valid() || zonesLeft.contains(zoneOf(*node))) continue;
        const cluster::MachineSpec& spec = world.machine(id).spec;
        if (spec.role == cluster::Role::Worker || !spec.like.empty())
            byZone.emplace(zoneOf(*node), node);
    }
    std::vector<const api::Node*> models;
    for (const auto& [zone, node] : byZone) models.push_back(node);
    return models;
}

std::optional<cluster::Intervention> editToMatch(const api::Node& node, const api::Node& wanted) {
    const base::Ref<api::Node> edited = api::mutableCopy(node);
    for (const auto& [key, value] : wanted.meta.labels) edited->meta.labels.set(key, value);
    for (const api::Taint& taint : *wanted.taints)
        if (std::ranges::find(*node.taints, taint.key, &api::Taint::key) == node.taints->end())
            edited->taints.write().push_back(taint);
    if (edited->meta.labels == node.meta.labels && *edited->taints == *node.taints)
        return std::nullopt;
    return cluster::EditObjects{{{api::encode(node, 0), api::encode(*edited, 0)}}};
}

} // namespace maqueta::whatif
