#include "picture/words/scheduler_choice.h"

#include "base/strings.h"
#include "picture/picture.h"
#include "picture/query/verdict.h"
#include "picture/words/pod_refusal.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

constexpr std::string_view roomPlugin = "NodeResourcesFit", spreadPlugin = "PodTopologySpread";

struct ScoreFactor {
    std::string_view plugin;
    const char* wins;
    const char* loses;
    const char* name;
};

constexpr const char* copiesApart = MAQUETA_TEXT("Choice", "keeping copies apart");
constexpr const char* hasCopies = MAQUETA_TEXT("Choice", "has {n} {name} {n|pod|pods}");

constexpr ScoreFactor scoreFactors[] = {
    {roomPlugin, MAQUETA_TEXT("Choice", "has the most room"),
     MAQUETA_TEXT("Choice", "has less room"), MAQUETA_TEXT("Choice", "free room")},
    {spreadPlugin, MAQUETA_TEXT("Choice", "has fewer copies near"),
     MAQUETA_TEXT("Choice", "has more copies near"), copiesApart},
    {"NodeResourcesBalancedAllocation", MAQUETA_TEXT("Choice", "is better balanced"),
     MAQUETA_TEXT("Choice", "is less balanced"),
     MAQUETA_TEXT("Choice", "the balance of CPU and memory")},
    {"TaintToleration", MAQUETA_TEXT("Choice", "has fewer taints"),
     MAQUETA_TEXT("Choice", "has more taints"), MAQUETA_TEXT("Choice", "avoiding a taint")},
    {"NodeAffinity", MAQUETA_TEXT("Choice", "is preferred"),
     MAQUETA_TEXT("Choice", "is less preferred"),
     MAQUETA_TEXT("Choice", "the pod's node affinity")},
    {"InterPodAffinity", MAQUETA_TEXT("Choice", "has better neighbours"),
     MAQUETA_TEXT("Choice", "has worse neighbours"),
     MAQUETA_TEXT("Choice", "the affinity between pods")},
    {"ImageLocality", MAQUETA_TEXT("Choice", "has the image"),
     MAQUETA_TEXT("Choice", "lacks the image"), MAQUETA_TEXT("Choice", "having the image already")},
    {"TargetLoadPacking", MAQUETA_TEXT("Choice", "has a better load"),
     MAQUETA_TEXT("Choice", "has a worse load"), MAQUETA_TEXT("Choice", "the measured load")}};

constexpr ScoreFactor noCopyFactor{spreadPlugin, MAQUETA_TEXT("Choice", "had no {name} pod"),
                                   hasCopies, copiesApart};
constexpr ScoreFactor fewerCopiesFactor{
    spreadPlugin, MAQUETA_TEXT("Choice", "had fewer {name} pods"), hasCopies, copiesApart};
constexpr ScoreFactor zoneFactor{spreadPlugin, MAQUETA_TEXT("Choice", "is in an emptier zone"),
                                 MAQUETA_TEXT("Choice", "is in a fuller zone"),
                                 MAQUETA_TEXT("Choice", "spreading copies over zones")};
constexpr ScoreFactor packingFactor{roomPlugin, MAQUETA_TEXT("Choice", "is fuller"),
                                    MAQUETA_TEXT("Choice", "is emptier"),
                                    MAQUETA_TEXT("Choice", "filling nodes up")};
constexpr ScoreFactor otherFactor{{},
                                  MAQUETA_TEXT("Choice", "scores higher"),
                                  MAQUETA_TEXT("Choice", "scores lower"),
                                  MAQUETA_TEXT("Choice", "the score")};

// For a verdict with a feasible node.
class NodeComparison {
public:
    NodeComparison(const Verdict& verdict, const Picture& picture, const std::string& workload,
                   std::string_view picked)
        : verdict_(verdict)
        , picture_(picture)
        , workload_(workload)
        , picked_(verdict.find(picked))
        , winner_(picked_ ? *picked_ : verdict.nodes.front()) {}

    NodeChoice of(const NodeVerdict& node) const {
        using enum NodeChoice::Rank;
        if (!node.top)
            return {node.node,
                    Fits,
                    {&node == roomiestLoser_ ? MAQUETA_TEXT("Choice", "has more room, but")
                                             : MAQUETA_TEXT("Choice", "fits, but")},
                    filled(factorAgainst(node).loses, node)};

        if (isTie()) {
            if (!picked_)
                return {node.node,
                        Best,
                        {MAQUETA_TEXT("Choice", "may be picked")},
                        {MAQUETA_TEXT("Choice", "by chance")}};
            if (&node == picked_)
                return {node.node,
                        Best,
                        {MAQUETA_TEXT("Choice", "picked among equals")},
                        {MAQUETA_TEXT("Choice", "by chance")}};
            return {node.node,
                    Fits,
                    {MAQUETA_TEXT("Choice", "is as good, but")},
                    {MAQUETA_TEXT("Choice", "lost by chance")}};
        }

        const char* reason = verdict_.feasible == 1 ? MAQUETA_TEXT("Choice", "is the only fit")
                                                    : factorAgainst(rival()).wins;
        return {node.node,
                Best,
                {picked_ ? MAQUETA_TEXT("Choice", "picked, because it")
                         : MAQUETA_TEXT("Choice", "the best, because it")},
                filled(reason, node)};
    }

    base::Sentence why() const {
        if (verdict_.feasible == 1)
            return {MAQUETA_TEXT("Choice", "No other node suits this pod.")};
        if (isTie() && !roomiestLoser_)
            return {
                MAQUETA_TEXT("Choice", "Several nodes suit it equally well, so chance decides.")};

        return {
            roomiestLoser_
                ? MAQUETA_TEXT("Choice", "{node} has more room, but here {factor} counts for more.")
                : MAQUETA_TEXT("Choice", "Among the nodes that fit, {factor} decides."),
            {{"node", rival().node}},
            {{"factor", {factorAgainst(rival()).name}}}};
    }

private:
    bool isTie() const { return verdict_.feasible > 1 && verdict_.nodes[1].top; }

    const NodeVerdict* findRoomiestLoser() const {
        const auto room = [](const NodeVerdict& node) { return node.pointsOf(roomPlugin); };
        const NodeVerdict& most = *std::ranges::max_element(verdict_.nodes, {}, room);
        return most.top || verdict_.prefersFullNodes ? nullptr : &most;
    }

    const NodeVerdict& rival() const {
        return roomiestLoser_ ? *roomiestLoser_ : verdict_.nodes[1];
    }

    std::string zoneOf(const NodeVerdict& node) const {
        const MachinePicture* machine = picture_.machine(node.node);
        return machine ? machine->spec.zone : "";
    }

    const ScoreFactor& factorAgainst(const NodeVerdict& loser) const {
        const std::string plugin = winner_.advantageOver(loser);
        if (plugin == roomPlugin && verdict_.prefersFullNodes) return packingFactor;
        if (plugin == spreadPlugin && winner_.copies < loser.copies)
            return winner_.copies == 0 ? noCopyFactor : fewerCopiesFactor;
        if (plugin == spreadPlugin && zoneOf(winner_) != zoneOf(loser)) return zoneFactor;

        for (const ScoreFactor& factor : scoreFactors)
            if (factor.plugin == plugin) return factor;
        return otherFactor;
    }

    base::Sentence filled(const char* pattern, const NodeVerdict& node) const {
        return {pattern, {{"name", workload_}, {"n", std::to_string(node.copies)}}};
    }

    const Verdict& verdict_;
    const Picture& picture_;
    const std::string& workload_;
    const NodeVerdict* picked_;
    const NodeVerdict& winner_;
    // The node that a class would have picked, or null if that is among the best.
    const NodeVerdict* roomiestLoser_ = findRoomiestLoser();
};

NodeChoice ruledOutChoice(const NodeVerdict& node, const Picture& picture) {
    // Newer versions do not say which taint it is.
    const MachinePicture* machine = picture.machine(node.node);
    const bool isLost = machine && !machine->ready && node.plugin == "TaintToleration";
    return {node.node,
            NodeChoice::Rank::RuledOut,
            {MAQUETA_TEXT("Choice", "ruled out:")},
            isLost ? base::verbatim("NotReady") : plainRejection(node.message)};
}

} // namespace

const NodeChoice* SchedulerChoice::of(std::string_view node) const {
    return base::findBy(nodes, &NodeChoice::node, node);
}

SchedulerChoice choiceOf(const Verdict& verdict, const Picture& picture,
                         const std::string& workload, std::string_view picked) {
    SchedulerChoice choice{.cpuMilli = verdict.cpuMilli,
                           .memory = verdict.memory,
                           .ns = verdict.ns,
                           .pod = verdict.name};
    if (verdict.nodes.empty()) return choice;

    const NodeComparison comparison(verdict, picture, workload, picked);
    if (verdict.feasible > 0) choice.why = comparison.why();
    for (const NodeVerdict& node : verdict.nodes) {
        choice.nodes.push_back(node.feasible ? comparison.of(node) : ruledOutChoice(node, picture));
        choice.nodes.back().requestedCpuMilli = node.requestedCpuMilli;
        choice.nodes.back().requestedMemory = node.requestedMemory;
    }
    return choice;
}

} // namespace maqueta::cluster
