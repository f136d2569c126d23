#include "whatif/weak_spots/ranking.h"

#include "application/graph_maker.h"
#include "base/strings.h"
#include "cluster/world.h"
#include "picture/picture.h"
#include "whatif/plan.h"
#include "whatif/weak_spots/fill.h"

#include <algorithm>

namespace maqueta::whatif {
namespace {

using Harm = WeakSpot::Harm;
using SpotKind = WeakSpot::Kind;

// Turns the answer of one trial into weaknesses.
class TrialReader {
public:
    TrialReader(const Survey& survey, const Trial& trial, const Answer& answer)
        : survey_(survey)
        , trial_(trial)
        , answer_(answer)
        , struck_(trial.nodes.begin(), trial.nodes.end())
        , ofZone_(trial.does == Trial::Does::LoseZone) {}

    std::optional<Weakness> of(const Candidate& candidate,
                               const api::ClusterView& afterwards) const {
        const Outage* down = base::findBy(answer_.down, &Outage::workload, candidate.workload);
        if (trial_.does == Trial::Does::DrainNodes) return ofDrain(candidate);
        if (trial_.does == Trial::Does::FillNodes) return ofFill(candidate, down, afterwards);
        if (!candidate.serves) return {};
        if (down) return ofOutage(candidate, *down);
        if (auto tied = ofTies(candidate)) return tied;
        return ofShortage(candidate);
    }

private:
    // What nodes lack when they only share a trial says nothing of the loss of one.
    bool isOneLoss() const { return ofZone_ || trial_.nodes.size() == 1; }

    base::Sentence place(const Candidate& candidate) const {
        return sentenceOf(ofZone_ ? Nodes{"zone", trial_.zone}
                                  : Nodes{"node", firstHit(candidate)});
    }

    std::string firstHit(const Candidate& candidate) const {
        for (const auto& [node, pods] : candidate.nodes)
            if (struck_.contains(node)) return node;
        return trial_.nodes.front();
    }

    base::Sentence seeing(const Candidate& candidate) const {
        const base::SentenceFields count{{"count", std::to_string(trial_.nodes.size())}};
        const bool one = trial_.nodes.size() == 1;
        if (trial_.does == Trial::Does::DrainNodes)
            return {one ? MAQUETA_TEXT("WhatIf", "Drain a node")
                        : MAQUETA_TEXT("WhatIf", "Drain {count} nodes"),
                    count};
        if (trial_.does == Trial::Does::FillNodes)
            return {one ? MAQUETA_TEXT("WhatIf", "Fill a node")
                        : MAQUETA_TEXT("WhatIf", "Fill {count} nodes"),
                    count};
        if (ofZone_) return sentenceOf(answer_.question);
        if (!one) return {MAQUETA_TEXT("WhatIf", "Lose {count} nodes"), count};
        return {candidate.nodes.size() == 1 && struck_.contains(candidate.nodes.begin()->first)
                    ? MAQUETA_TEXT("WhatIf", "Lose its node")
                    : MAQUETA_TEXT("WhatIf", "Lose a node")};
    }

    Weakness begin(const Candidate& candidate, SpotKind kind, Harm harm) const {
        Weakness finding{.ofZone = ofZone_};
        finding.spot = {.workload = candidate.workload,
                        .kind = kind,
                        .harm = harm,
                        .question = answer_.question,
                        .see = seeing(candidate)};
        for (const auto& [node, pods] : candidate.nodes)
            if (struck_.contains(node)) finding.spot.nodes.push_back(node);
        return finding;
    }

    bool canRunElsewhere(const Candidate& candidate) const {
        return std::ranges::any_of(
            survey_.sitesFor(*candidate.pods.front()->spec),
            [&](const Site* site) { return !struck_.contains(site->node->meta.name.str()); });
    }

    static std::pair<SpotKind, base::Sentence> concentration(const Candidate& candidate) {
        const base::SentenceFields fields{{"count", std::to_string(candidate.pods.size())},
                                          {"wanted", std::to_string(candidate.wanted)},
                                          {"node", candidate.nodes.begin()->first},
                                          {"zone", candidate.zones.begin()->first}};
        if (candidate.pods.size() == 1)
            return {SpotKind::SinglePod,
                    {candidate.wanted > 1 ? MAQUETA_TEXT("WhatIf", "One ready pod of {wanted}")
                                          : MAQUETA_TEXT("WhatIf", "One pod"),
                     fields}};
        if (candidate.nodes.size() == 1)
            return {SpotKind::OneNode,
                    {MAQUETA_TEXT("WhatIf", "All {count} pods are on {node}"), fields}};
        return {SpotKind::OneZone,
                {MAQUETA_TEXT("WhatIf", "All {count} pods are in zone {zone}"), fields}};
    }

    // What keeps the workload from recovering; null if unknown.
    const char* obstacle(const Candidate& candidate, const Outage& outage, SpotKind& kind) const {
        const auto because = [&](SpotKind graver, const char* pattern) {
            kind = graver;
            return pattern;
        };
        if (candidate.workload.kind == "Pod")
            return because(SpotKind::NoOwner,
                           MAQUETA_TEXT("WhatIf", "{pods}, and nobody replaces it"));
        if (!candidate.tiedToNode.empty())
            return because(SpotKind::Disk,
                           MAQUETA_TEXT("WhatIf", "{pods}, and its disk is on {node}"));
        if (ofZone_ && !candidate.tiedToZone.empty())
            return because(SpotKind::Disk,
                           MAQUETA_TEXT("WhatIf", "{pods}, and its disk is in zone {zone}"));
        if (survey_.sites.size() == 1)
            return MAQUETA_TEXT("WhatIf", "{pods}, and there is no other node");
        if (answer_.controlPlaneStops)
            return MAQUETA_TEXT("WhatIf", "{pods}, and the control plane is lost with {place}");
        if (!canRunElsewhere(candidate))
            return MAQUETA_TEXT("WhatIf", "{pods}, and only {place} takes its pods");
        if (outage.cause == Outage::Cause::NoRoom)
            return because(SpotKind::NoRoom,
                           MAQUETA_TEXT("WhatIf", "{pods}, and no room is left without {place}"));
        if (outage.cause == Outage::Cause::Refused)
            return MAQUETA_TEXT("WhatIf", "{pods}, and new ones are refused without {place}");
        if (outage.cause == Outage::Cause::DiskHeld)
            return MAQUETA_TEXT("WhatIf", "{pods}, and its disk stays attached to a dead node");
        if (outage.cause == Outage::Cause::Terminating)
            return because(SpotKind::NotReplaced,
                           MAQUETA_TEXT("WhatIf", "{pods}, and nobody replaces a pod of a "
                                                  "StatefulSet on a silent node"));
        return nullptr;
    }

    std::optional<Weakness> ofOutage(const Candidate& candidate, const Outage& outage) const {
        const bool preempted = outage.cause == Outage::Cause::Preempted;
        if (preempted ? !isOneLoss() : !ofZone_ && candidate.nodes.size() > 1) return {};
        const auto [kind, pods] = concentration(candidate);
        Weakness finding =
            begin(candidate, kind, outage.length ? Harm::DownForATime : Harm::DownForGood);
        WeakSpot& spot = finding.spot;
        if (!preempted && spot.nodes.size() < candidate.nodes.size()) return {};
        spot.weakness = pods;
        spot.reason = outage.reason;
        spot.length = outage.length.value_or(sim::Duration());
        spot.cost = {outage.length ? MAQUETA_TEXT("WhatIf", "down for {length}")
                                   : MAQUETA_TEXT("WhatIf", "down {until}"),
                     {{"length", lengthText(spot.length)}},
                     {{"until", outage.until}}};

        if (preempted) {
            finding.preempted = true;
            spot.kind = SpotKind::NoRoom;
            spot.nodes = outage.nodes;
            spot.weakness = {MAQUETA_TEXT("WhatIf", "Without {place}, other pods take its room"),
                             {},
                             {{"place", place(candidate)}}};
        } else if (!outage.length && !candidate.object) {
            // On the real cluster its operator may well bring it back.
            spot.harm = Harm::DownForATime;
            spot.cost = {
                MAQUETA_TEXT("WhatIf", "down until its {kind} acts, which is not modelled"),
                {{"kind", candidate.workload.kind}}};
        } else if (const char* why =
                       outage.length ? nullptr : obstacle(candidate, outage, spot.kind)) {
            spot.weakness = {why, pods.fields, {{"pods", pods}, {"place", place(candidate)}}};
        }
        return finding;
    }

    // A workload whose disks are spread evenly has done what it can, so it takes a majority.
    std::optional<Weakness> ofTies(const Candidate& candidate) const {
        const Tally& ties = ofZone_ ? candidate.tiedToZone : candidate.tiedToNode;
        const auto tied = ties.find(ofZone_ ? trial_.zone : firstHit(candidate));
        if (tied == ties.end() || 2 * tied->second <= candidate.pods.size()) return {};
        const auto moved = std::ranges::count(answer_.moves, candidate.workload, &Move::workload);
        if (static_cast<std::size_t>(moved) >= tied->second) return {};
        Weakness finding = begin(candidate, SpotKind::Disk, Harm::LacksPods);
        const base::SentenceFields fields{
            {"tied", std::to_string(tied->second)},
            {"missing", std::to_string(tied->second - static_cast<std::size_t>(moved))},
            {"count", std::to_string(candidate.pods.size())}};
        finding.spot.weakness = {
            MAQUETA_TEXT("WhatIf", "Disks tie {tied} of {count} pods to {place}"),
            fields,
            {{"place", place(candidate)}}};
        finding.spot.cost = {MAQUETA_TEXT("WhatIf", "{missing} of {count} pods stay away"), fields};
        return finding;
    }

    std::optional<Weakness> ofShortage(const Candidate& candidate) const {
        const Shortage* shortage =
            base::findBy(answer_.shortages, &Shortage::workload, candidate.workload);
        if (!shortage || !isOneLoss()) return {};
        Weakness finding = begin(candidate, SpotKind::NoRoom, Harm::LacksPods);

        finding.spot.weakness = {
            shortage->remedy
                ? MAQUETA_TEXT("WhatIf", "No room is left without {place}")
                : MAQUETA_TEXT("WhatIf", "Its own rules leave no room without {place}"),
            {},
            {{"place", place(candidate)}}};
        finding.spot.cost = {
            MAQUETA_TEXT("WhatIf", "{waiting} of {count} pods {waiting|finds|find} no node"),
            {{"waiting", std::to_string(shortage->pods)},
             {"count", std::to_string(std::max(candidate.pods.size(), shortage->pods))}}};
        finding.spot.reason = base::verbatim(shortage->message);
        return finding;
    }

    std::optional<Weakness> ofDrain(const Candidate& candidate) const {
        const auto blocked = std::ranges::find_if(answer_.blocked, [&](const Blocked& each) {
            return each.workload == candidate.workload && candidate.guarded.contains(each.node);
        });
        if (blocked == answer_.blocked.end()) return {};
        Weakness finding = begin(candidate, SpotKind::Budget, Harm::BlocksDrain);
        finding.spot.cost = {MAQUETA_TEXT("WhatIf", "blocks the drain of {node}"),
                             {{"node", blocked->node}}};
        finding.spot.reason = blocked->reason;
        if (candidate.budgets.empty()) {
            finding.spot.kind = SpotKind::NoOwner;
            finding.spot.weakness = {
                MAQUETA_TEXT("WhatIf", "Without a controller, only --force evicts it")};
            return finding;
        }
        const DisruptionBudget& disruptionBudget = candidate.budgets.front();
        finding.spot.weakness = {
            candidate.budgets.size() > 1 ? MAQUETA_TEXT("WhatIf", "{budgets} budgets cover one pod")
            : disruptionBudget.ready < disruptionBudget.pods
                ? MAQUETA_TEXT("WhatIf", "Its budget keeps {keeps}, with {ready} of {count} ready")
                : MAQUETA_TEXT("WhatIf", "Its budget keeps {keeps} of {count}"),
            {{"budgets", std::to_string(candidate.budgets.size())},
             {"keeps", std::to_string(disruptionBudget.keeps)},
             {"ready", std::to_string(disruptionBudget.ready)},
             {"count", std::to_string(disruptionBudget.pods)}}};
        return finding;
    }

    std::optional<Weakness> ofFill(const Candidate& candidate, const Outage* outage,
                                   const api::ClusterView& afterwards) const {
        const auto wasEvicted = [&](const api::Pod* pod) {
            if (!struck_.contains(pod->nodeName.str()) || !growsUnasked(*pod)) return false;
            const api::Pod* later = afterwards.get<api::Pod>(pod->meta.ns, pod->meta.name);
            return !later || later->meta.uid != pod->meta.uid || later->finished();
        };
        if (candidate.unrequested.empty() || std::ranges::none_of(candidate.pods, wasEvicted))
            return {};
        Weakness finding = begin(candidate, SpotKind::NoRequests, Harm::Evicted);
        const auto count = std::ranges::count_if(
            candidate.pods, [](const auto* pod) { return growsUnasked(*pod); });
        finding.spot.weakness = {
            MAQUETA_TEXT("WhatIf", "{count} {count|pod requests|pods request} no memory"),
            {{"count", std::to_string(count)}}};
        finding.spot.length = outage ? outage->length.value_or(sim::Duration()) : sim::Duration();
        finding.spot.cost = {
            outage && outage->length
                ? MAQUETA_TEXT("WhatIf", "evicted from a full node, and down for {length}")
                : MAQUETA_TEXT("WhatIf", "evicted from a full node"),
            {{"length", lengthText(finding.spot.length)}}};
        return finding;
    }

    const Survey& survey_;
    const Trial& trial_;
    const Answer& answer_;
    std::set<std::string> struck_;
    bool ofZone_;
};

// Counts the direct and indirect callers of a workload.
class CallerCounter {
public:
    explicit CallerCounter(const api::ClusterView& view)
        : graph_(application::GraphMaker().make({view.table()}, {.system = true})) {
        using enum application::EdgeType;
        for (const application::Edge& edge : graph_->edges)
            if (edge.type == Routes || edge.type == Selects || edge.type == Calls)
                sources_[edge.to].push_back(&edge.from);
    }

    std::size_t of(const Workload& own) const {
        std::set<application::ObjectId> seen{own};
        std::vector<const application::ObjectId*> open{&own};
        std::size_t callers = 0;
        while (!open.empty()) {
            const auto sources = sources_.find(*open.back());
            open.pop_back();
            if (sources == sources_.end()) continue;
            for (const application::ObjectId* source : sources->second) {
                if (!seen.insert(*source).second) continue;
                open.push_back(source);
                if (source->kind != "Service") ++callers;
            }
        }
        return callers;
    }

private:
    std::shared_ptr<const application::Graph> graph_;
    std::map<application::ObjectId, std::vector<const application::ObjectId*>> sources_;
};

} // namespace

Concern concernOf(const WeakSpot& spot) {
    if (spot.harm == Harm::BlocksDrain) return Concern::Drains;
    if (spot.kind == SpotKind::NoRequests) return Concern::Memory;
    return spot.kind == SpotKind::NoRoom && spot.harm == Harm::LacksPods ? Concern::Room
                                                                         : Concern::Placement;
}

void Weaknesses::noteDemands(const Survey& survey, const Trial& trial, const Answer& answer,
                             const cluster::World& afterwards) {
    const api::ClusterView view = afterwards.storeRoot();
    std::map<std::string, Demand*> ofPool;
    for (const Shortage& shortage : answer.shortages) {
        if (!shortage.remedy) continue;
        const std::string& pool = shortage.remedy->like.value;
        Demand*& demand = ofPool[pool];
        if (!demand) {
            std::vector<const api::Node*> nodes;
            for (const auto& [name, site] : survey.sites)
                if (site.pool == pool) nodes.push_back(site.node);
            demand = &demands_.emplace_back(
                Demand{Placer(afterwards), trial.zone, modelsAmong(afterwards, {}, nodes)});
        }
        demandsOf_[shortage.workload].push_back(demand);
        auto& waiting = demand->waiting.emplace_back();
        for (const api::Pod* pod : view.podsOf(shortage.workload))
            if (base::findBy(answer.unplaced, &Unplaced::pod, nameOf(*pod)))
                waiting.emplace_back(pod);
    }
}

void Weaknesses::read(const Survey& survey, const Trial& trial, const Answer& answer,
                      const cluster::World& afterwards) {
    if (trial.does == Trial::Does::LoseZone ||
        (trial.does == Trial::Does::LoseNodes && trial.nodes.size() == 1))
        noteDemands(survey, trial, answer, afterwards);
    const api::ClusterView view = afterwards.storeRoot();
    // Of two equal harms, the one that a smaller loss does is the weaker spot.
    const auto order = [](const Weakness& finding) {
        return std::tuple(finding.spot.harm, finding.spot.kind != SpotKind::Disk, finding.ofZone,
                          sim::Duration() - finding.spot.length);
    };
    const TrialReader reader(survey, trial, answer);
    for (const auto& [workload, candidate] : survey.candidates)
        if (const std::optional<Weakness> finding = reader.of(candidate, view)) {
            const auto [at, first] =
                costliest_.try_emplace({workload, concernOf(finding->spot)}, *finding);
            if (!first && order(*finding) < order(at->second)) at->second = *finding;
        }
}

std::vector<Weakness> Weaknesses::ranked(const Survey& survey) const {
    std::vector<Weakness> all;
    if (costliest_.empty()) return all;
    const CallerCounter callers(survey.view);
    std::map<std::vector<const Demand*>, Tally> spareNodes; // Many workloads share their demands.
    for (const auto& [key, finding] : costliest_) {
        all.push_back(finding);
        all.back().spot.callers = callers.of(key.first);
        if (!demandsOf_.contains(key.first)) continue;
        std::vector<const Demand*> demands = demandsOf_.at(key.first);
        // Once its pods are spread, each loss of a zone strikes them.
        if (key.second == Concern::Placement && !finding.preempted)
            for (const Demand& other : demands_)
                if (!other.lostZone.empty() && other.models == demands.front()->models &&
                    !base::isAmong(&other, demands))
                    demands.push_back(&other);
        const auto [spare, first] = spareNodes.try_emplace(demands);
        if (first) spare->second = spareNodesFor(survey, spare->first);
        all.back().moreNodes = spare->second;
    }
    std::ranges::stable_sort(all, [](const Weakness& a, const Weakness& b) {
        return std::tie(a.spot.harm, b.spot.callers, b.spot.length) <
               std::tie(b.spot.harm, a.spot.callers, a.spot.length);
    });
    return all;
}

base::Sentence countsOf(const std::vector<WeakSpot>& spots) {
    constexpr std::pair<SpotKind, const char*> named[] = {
        {SpotKind::SinglePod, MAQUETA_TEXT("WhatIf", "{count} single {count|pod|pods}")},
        {SpotKind::OneNode, MAQUETA_TEXT("WhatIf", "{count} on one node")},
        {SpotKind::OneZone, MAQUETA_TEXT("WhatIf", "{count} in one zone")},
        {SpotKind::Disk, MAQUETA_TEXT("WhatIf", "{count} tied by a disk")},
        {SpotKind::Budget,
         MAQUETA_TEXT("WhatIf", "{count} {count|budget that blocks|budgets that block}")},
        {SpotKind::NoRoom, MAQUETA_TEXT("WhatIf", "{count} without room")},
        {SpotKind::NoRequests, MAQUETA_TEXT("WhatIf", "{count} without requests")}};
    base::Sentence all;
    const auto add = [&](const char* pattern, std::ptrdiff_t count) {
        const base::Sentence one{pattern, {{"count", std::to_string(count)}}};
        if (count == 0) return;
        all = all.empty() ? one : base::Sentence{"{a} · {b}", {}, {{"a", all}, {"b", one}}};
    };
    auto others = std::ssize(spots);
    for (const auto& [kind, pattern] : named) {
        const auto count = std::ranges::count(spots, kind, &WeakSpot::kind);
        add(pattern, count);
        others -= count;
    }
    add(MAQUETA_TEXT("WhatIf", "{count} that nobody replaces"), others);
    return all;
}

} // namespace maqueta::whatif
