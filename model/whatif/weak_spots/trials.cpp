#include "whatif/weak_spots/trials.h"

#include "whatif/lookup.h"
#include "whatif/weak_spots/fill.h"

#include <algorithm>

namespace maqueta::whatif {
namespace {

using Does = Trial::Does;

constexpr std::size_t eachNodeUpTo = 16; // In a cluster of this size every node is lost once.
constexpr std::size_t mostZoneTrials = 12;
constexpr std::size_t mostPoolsTried = 6;
constexpr std::size_t mostLossTrials = 16;
constexpr std::size_t mostOtherTrials = 8;
constexpr std::size_t mostRepeatedTrials = 4;

// A small set of nodes that includes one from each tally.
std::set<std::string> coverOf(std::vector<const Tally*> needs) {
    Tally uses;
    for (const Tally* need : needs)
        for (const auto& [node, pods] : *need) ++uses[node];
    std::ranges::stable_sort(needs, {}, [](const Tally* need) { return need->size(); });
    std::set<std::string> cover;
    for (const Tally* need : needs) {
        const auto isIn = [&](const auto& entry) { return cover.contains(entry.first); };
        if (need->empty() || std::ranges::any_of(*need, isIn)) continue;
        cover.insert(std::ranges::max_element(*need, {}, [&](const auto& entry) {
                         return uses[entry.first];
                     })->first);
    }
    return cover;
}

// Nodes share a trial when they are too many. It returns the size of the largest group.
std::size_t dealOut(std::vector<Trial>& trials, Does does, const std::set<std::string>& nodes,
                    std::size_t most) {
    const std::size_t first = trials.size(), count = std::min(nodes.size(), most);
    trials.resize(first + count, Trial{.does = does});
    std::size_t turn = 0;
    for (const std::string& node : nodes) trials[first + turn++ % count].nodes.push_back(node);
    return count == 0 ? 0 : trials[first].nodes.size();
}

Trial zoneTrial(const Survey& survey, const std::string& zone) {
    Trial trial{.does = Does::LoseZone, .zone = zone};
    for (const auto& [name, site] : survey.sites)
        if (site.zone == zone) trial.nodes.push_back(name);
    return trial;
}

// The names with the highest counts, highest first.
std::vector<std::string> mostUsedOf(const Tally& tally, std::size_t most) {
    std::vector<std::string> names;
    for (const auto& [name, count] : tally) names.push_back(name);
    std::ranges::stable_sort(names, std::greater(),
                             [&](const auto& name) { return tally.at(name); });
    names.resize(std::min(names.size(), most));
    return names;
}

// Room is likeliest to lack for the fullest node of a pool, and for its largest pod.
std::set<std::string> hardestToReplace(const Survey& survey) {
    Tally sizes;
    for (const auto& [name, site] : survey.sites)
        if (site.movable.pods > 0) ++sizes[site.pool];
    std::set<std::string> nodes;
    for (const std::string& pool : mostUsedOf(sizes, mostPoolsTried))
        for (const auto measure : {&Site::movable, &Site::largest}) {
            std::pair<double, std::string> best(-1, "");
            for (const auto& [name, site] : survey.sites) {
                if (site.pool != pool) continue;
                const Load has = loadOf(site.node->allocatable), &asks = site.*measure;
                const double share =
                    std::max(double(asks.cpuMilli) / double(has.cpuMilli + 1),
                             double(asks.memoryBytes) / double(has.memoryBytes + 1));
                if (share > best.first) best = {share, name};
            }
            nodes.insert(best.second);
        }
    return nodes;
}

void addNodeLosses(Trials& trials, const Survey& survey) {
    const bool small = survey.sites.size() <= eachNodeUpTo;
    std::set<std::string> alone = small ? std::set<std::string>() : hardestToReplace(survey);
    for (const auto& [name, site] : survey.sites)
        if (small && site.movable.pods > 0) alone.insert(name);
    std::set<std::string> others;
    for (const auto& [workload, candidate] : survey.candidates) {
        // The loss of its zone costs more than that of its node.
        if (!candidate.serves || !candidate.tiedToZone.empty()) continue;
        for (const auto& [node, pods] : candidate.nodes) {
            const bool tiedMost =
                candidate.tiedToNode.contains(node) && 2 * pods > candidate.pods.size();
            if (candidate.nodes.size() > 1 && !tiedMost) continue;
            // Two control planes in one trial could stop the cluster.
            if (survey.sites.at(node).controlPlane) alone.insert(node);
            if (!alone.contains(node)) others.insert(node);
        }
    }
    dealOut(trials.list, Does::LoseNodes, alone, alone.size());
    const std::size_t group = dealOut(trials.list, Does::LoseNodes, others, mostLossTrials);
    if (!small)
        trials.remarks.push_back({MAQUETA_TEXT(
            "WhatIf", "Not every node was lost: only those that hold all pods of a workload, and "
                      "the fullest of the largest pools.")});
    if (group > 1)
        trials.remarks.push_back(
            {MAQUETA_TEXT("WhatIf", "Up to {count} nodes were lost in one trial, which can add to "
                                    "the time that a workload is down."),
             {{"count", std::to_string(group)}}});
}

} // namespace

Trials trialsFor(const Survey& survey) {
    Trials trials;
    Tally zones;
    for (const auto& [name, site] : survey.sites)
        if (survey.zones.contains(site.zone)) ++zones[site.zone];
    for (const std::string& zone : mostUsedOf(zones, mostZoneTrials))
        trials.list.push_back(zoneTrial(survey, zone));
    if (zones.size() > mostZoneTrials)
        trials.remarks.push_back(
            {MAQUETA_TEXT("WhatIf", "Only the {count} largest zones were lost."),
             {{"count", std::to_string(mostZoneTrials)}}});
    if (zones.empty())
        trials.remarks.push_back({MAQUETA_TEXT(
            "WhatIf", "No zone was lost, because the nodes' labels do not name several.")});
    addNodeLosses(trials, survey);

    std::vector<const Tally*> guarded, unrequested;
    for (const auto& [workload, candidate] : survey.candidates) {
        guarded.push_back(&candidate.guarded);
        unrequested.push_back(&candidate.unrequested);
    }
    dealOut(trials.list, Does::DrainNodes, coverOf(guarded), mostOtherTrials);
    if (dealOut(trials.list, Does::FillNodes, coverOf(unrequested), mostOtherTrials) > 0)
        trials.remarks.push_back({MAQUETA_TEXT(
            "WhatIf", "A node was filled by letting the pods that request no memory grow.")});
    return trials;
}

std::vector<Trial> trialsAgainst(const Survey& survey, const Candidate& candidate,
                                 const WeakSpot& spot) {
    const Does does = spot.harm == WeakSpot::Harm::BlocksDrain  ? Does::DrainNodes
                      : spot.kind == WeakSpot::Kind::NoRequests ? Does::FillNodes
                                                                : Does::LoseNodes;
    // The nodes on which it suffered are tried first.
    Tally nodes = candidate.nodes;
    for (const std::string& node : spot.nodes)
        if (nodes.contains(node)) nodes[node] += candidate.pods.size();
    std::vector<Trial> trials;
    for (const std::string& node : mostUsedOf(nodes, mostRepeatedTrials))
        trials.push_back({.does = does, .nodes = {node}, .spared = candidate.workload});
    for (const std::string& zone : mostUsedOf(candidate.zones, mostRepeatedTrials))
        if (does == Does::LoseNodes && survey.zones.contains(zone))
            trials.push_back(zoneTrial(survey, zone));
    return trials;
}

Question questionOf(const Trial& trial, const cluster::World& world) {
    if (trial.does == Does::LoseZone) return {{Lose{{"zone", trial.zone}}}};
    Question question;
    for (const std::string& node : trial.nodes)
        if (trial.does == Does::LoseNodes)
            question.changes.emplace_back(Lose{{"node", node}});
        else if (trial.does == Does::DrainNodes)
            question.changes.emplace_back(Drain{{"node", node}});
        else
            question.changes.emplace_back(Fill{node, actsThatFill(world, node, trial.spared)});
    return question;
}

} // namespace maqueta::whatif
