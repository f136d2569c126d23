#include "app/session/reasons.h"

#include "api/kinds/pod.h"
#include "history/history.h"
#include "picture/query/verdict.h"
#include "trace/beat_text.h"
#include "views/canvas/words.h"

#include <QCoreApplication>

#include <algorithm>

namespace maqueta::app {
namespace {

using cluster::NodeVerdict;
using cluster::ScorePart;
using cluster::Verdict;

constexpr std::size_t mostRanked = 12;
constexpr std::size_t mostRuledOut = 12;

struct ReasonsText {
    Q_DECLARE_TR_FUNCTIONS(ReasonsText)

public:
    // A plugin's part of a score, in two words.
    static QString column(const std::string& plugin) {
        if (plugin == "NodeResourcesFit") return tr("Room left");
        if (plugin == "NodeResourcesBalancedAllocation") return tr("Balance");
        if (plugin == "PodTopologySpread") return tr("Spread");
        if (plugin == "TaintToleration") return tr("Taints");
        if (plugin == "NodeAffinity") return tr("Node affinity");
        if (plugin == "InterPodAffinity") return tr("Pod affinity");
        if (plugin == "ImageLocality") return tr("Image there");
        if (plugin == "TargetLoadPacking") return tr("Measured load");
        return QString::fromStdString(plugin);
    }
    // What decides when that plugin makes the difference.
    static QString decisive(const std::string& plugin) {
        if (plugin == "NodeResourcesFit") return tr("Most room not yet promised.");
        if (plugin == "NodeResourcesBalancedAllocation")
            return tr("CPU and memory stay in balance there.");
        if (plugin == "PodTopologySpread") return tr("Keeping copies apart decides.");
        if (plugin == "TaintToleration") return tr("It tolerates that node's taints best.");
        if (plugin == "NodeAffinity") return tr("It prefers that node.");
        if (plugin == "InterPodAffinity") return tr("It prefers the pods that are there.");
        if (plugin == "ImageLocality") return tr("The image is there already.");
        if (plugin == "TargetLoadPacking")
            return tr("Measured load decides: nodes are filled up to 40 % of their CPU.");
        return tr("%1 decides.").arg(QString::fromStdString(plugin));
    }
};

views::Part podPart(const std::string& victim) {
    const std::size_t slash = victim.find('/');
    return views::objectPart("Pod", victim.substr(0, slash), victim.substr(slash + 1));
}

// What preemption could do for a pod that fits nowhere, the nodes it would take first.
std::vector<views::RoomOnNode> couldMakeRoom(const Verdict& verdict) {
    std::vector<views::RoomOnNode> room;
    for (const cluster::PreemptionPlan& plan : verdict.preemption) {
        views::RoomOnNode each;
        each.node = QString::fromStdString(plan.node);
        each.budgetViolations = plan.budgetViolations;
        each.best = plan.best;
        for (const std::string& victim : plan.victims) each.victims.append(podPart(victim));
        room.push_back(std::move(each));
    }
    std::stable_partition(room.begin(), room.end(),
                          [](const views::RoomOnNode& each) { return each.best; });
    if (room.size() > mostRanked) room.resize(mostRanked);
    return room;
}

// Who was told to go for a pod since it is there.
std::vector<views::RoomOnNode> madeRoom(const history::History& history, const std::string& ns,
                                        const std::string& name) {
    std::vector<views::RoomOnNode> room;
    const auto& beats = history.beats();
    auto beat = std::ranges::upper_bound(beats, history.now(), {}, &cluster::Beat::at);
    const std::string pod = cluster::objectText("Pod", ns, name);
    while (beat != beats.begin()) {
        --beat;
        if (beat->kind == cluster::BeatKind::PodCreated && beat->object == pod) break;
        if (beat->kind != cluster::BeatKind::PodPreempted) continue;
        if (beat->get(cluster::field::preemptor) != name ||
            beat->get(cluster::field::preemptorNamespace) != ns)
            continue;
        const QString where = views::toQString(beat->get(cluster::field::node));
        auto at = std::ranges::find(room, where, &views::RoomOnNode::node);
        if (at == room.end())
            at = room.insert(at, {.node = where, .victims = {}, .happened = true});
        at->victims.prepend(podPart(beat->object.substr(beat->object.find(' ') + 1)));
    }
    return room;
}

// What sets the first apart from the second, and what is equal for all, said once.
QString sentenceFor(const Verdict& verdict, const std::vector<std::string>& decisive) {
    if (verdict.feasible == 1 || verdict.scoringSkipped)
        return ReasonsText::tr("No other node was possible, so nothing was compared.");
    if (verdict.feasible == 0) return {};
    const NodeVerdict& first = verdict.nodes[0];
    const NodeVerdict& second = verdict.nodes[1];
    QString sentence;
    if (first.total == second.total) {
        sentence = ReasonsText::tr("Several nodes have the most points; chance chose among them.");
    } else {
        sentence = ReasonsText::decisive(first.advantageOver(second));
    }
    QStringList equal;
    for (const ScorePart& p : first.parts)
        if (p.points() > 0 && std::ranges::count(decisive, p.plugin) == 0)
            equal << QStringLiteral("%1 +%2").arg(ReasonsText::column(p.plugin)).arg(p.points());
    if (!equal.isEmpty())
        sentence += ' ' + ReasonsText::tr("Equal for all: %1.").arg(equal.join(", "));
    return sentence;
}

views::Reasons inWords(const Verdict& verdict, const std::string& node) {
    views::Reasons reasons;
    reasons.heading = !node.empty() ? ReasonsText::tr("Why %1").arg(QString::fromStdString(node))
                                    : ReasonsText::tr("Why it waits");
    if (!verdict.unknownScheduler.empty()) {
        reasons.sentence = ReasonsText::tr("It asks for the scheduler %1, but no scheduler has "
                                           "that name: nobody looks for a node.")
                               .arg(QString::fromStdString(verdict.unknownScheduler));
        return reasons;
    }
    const std::vector<std::string> decisive = verdict.decisive();
    reasons.sentence = !verdict.gate.empty()   ? QString::fromStdString(verdict.gate)
                       : verdict.feasible == 0 ? QString::fromStdString(verdict.message)
                       : node.empty()
                           ? ReasonsText::tr("It has not been given a node, although it would fit "
                                             "on each one that is ranked here.")
                           : sentenceFor(verdict, decisive);
    for (const std::string& plugin : decisive) {
        reasons.columns << ReasonsText::column(plugin);
        reasons.decisive << ReasonsText::decisive(plugin);
    }
    // The one that was chosen comes first also where chance chose it.
    std::vector<const NodeVerdict*> feasible;
    for (const NodeVerdict& n : verdict.nodes) {
        if (n.feasible) {
            feasible.push_back(&n);
        } else if (reasons.ruledOut.size() < mostRuledOut) {
            reasons.ruledOut.push_back({QString::fromStdString(n.node),
                                        QString::fromStdString(n.plugin),
                                        QString::fromStdString(n.message)});
        }
    }
    std::stable_partition(feasible.begin(), feasible.end(),
                          [&](const NodeVerdict* n) { return n->node == node; });
    for (const NodeVerdict* n : feasible) {
        if (reasons.ranked.size() == mostRanked) break;
        views::RankedNode ranked{QString::fromStdString(n->node), n->total, {}};
        for (const ScorePart& p : n->parts)
            ranked.plugins.push_back({QString::fromStdString(p.plugin),
                                      ReasonsText::column(p.plugin), p.raw, p.normalized, p.weight,
                                      p.points()});
        reasons.ranked.push_back(std::move(ranked));
    }
    return reasons;
}

using Beats = std::vector<cluster::Beat>;
using BeatBack = Beats::const_reverse_iterator;

// The newest beat of that kind about a pod. Beats about an earlier pod of its name do not count.
BeatBack newestAbout(BeatBack from, const BeatBack& end, const std::string& pod,
                     cluster::BeatKind kind) {
    for (bool created = false; from != end; ++from) {
        if (from->object != pod) continue;
        if (from->kind == kind) return from;
        if (created && from->kind == cluster::BeatKind::PodEnded) break;
        created = created || from->kind == cluster::BeatKind::PodCreated;
    }
    return end;
}

// A decision that another version made cannot be run again. Its beats have the totals.
views::Reasons asRecorded(const BeatBack& decided, const BeatBack& end) {
    namespace field = cluster::field;
    const QString chosen = views::toQString(decided->get(field::node));
    views::Reasons reasons;
    reasons.heading = ReasonsText::tr("Why %1").arg(chosen);
    reasons.sentence = ReasonsText::tr("Another version of Maqueta made this decision. The file "
                                       "has its totals, but not their parts.");
    for (auto beat = std::next(decided);
         beat != end && beat->at == decided->at && beat->object == decided->object; ++beat) {
        for (const cluster::NodePoints& one : beat->get(field::scores))
            reasons.ranked.push_back({views::toQString(one.node), one.points, {}});
        for (const std::string_view node : beat->get(field::ruledOut))
            reasons.ruledOut.push_back({views::toQString(node),
                                        views::toQString(beat->get(field::plugin)),
                                        views::toQString(beat->get(field::reason))});
    }
    std::stable_partition(reasons.ranked.begin(), reasons.ranked.end(),
                          [&](const views::RankedNode& each) { return each.node == chosen; });
    reasons.ranked.resize(std::min(reasons.ranked.size(), mostRanked));
    reasons.ruledOut.resize(std::min(reasons.ruledOut.size(), mostRuledOut));
    return reasons;
}

// The store does not show what a decision saw: the scheduler also counts pods whose bindings are
// still on their way. So the scheduler of that moment is asked. The store serves only where
// somebody else bound the pod.
views::Reasons whyItWasBound(const history::History& history, const BeatBack& bound,
                             const std::string& ns, const std::string& name) {
    const BeatBack end = history.beats().crend();
    const BeatBack decided = newestAbout(bound, end, bound->object, cluster::BeatKind::PodDecided);
    if (decided != end && decided->at <= history.begin()) return asRecorded(decided, end);
    const auto before = [&](const cluster::Beat& beat) {
        return history.worldAt(sim::Time{beat.at.ns - 1});
    };
    const auto verdict = decided == end
                             ? cluster::explainPod(before(*bound), ns, name)
                             : cluster::explainDecision(before(*decided), *decided, ns, name);
    return verdict ? inWords(*verdict, std::string(bound->get(cluster::field::node)))
                   : views::Reasons{};
}

} // namespace

views::Reasons ReasonsDesk::reasonsFor(const history::History& history, const std::string& ns,
                                       const std::string& name) {
    // In a large cluster the answer takes longer than a selection may, so the other facts go ahead,
    // and a person who clicks on is not kept waiting.
    constexpr std::size_t largeCluster = 500, timesPassed = 3;
    if (history.world().machineCount() > largeCluster && asked_++ < timesPassed) return {};
    const std::string object = cluster::objectText("Pod", ns, name);
    const Beats& beats = history.beats();
    const auto reached = std::ranges::upper_bound(beats, history.now(), {}, &cluster::Beat::at);
    const BeatBack bound =
        newestAbout(BeatBack(reached), beats.crend(), object, cluster::BeatKind::PodScheduled);
    if (bound != beats.crend()) {
        const std::uint32_t branch = history.journal().current();
        if (seq_ == bound->seq && object_ == object && branch_ == branch) return last_;
        last_ = whyItWasBound(history, bound, ns, name);
        last_.room = madeRoom(history, ns, name);
        object_ = object;
        seq_ = bound->seq;
        branch_ = branch;
        return last_;
    }
    const store::Root root = history.world().storeRoot();
    const store::KeyValue* stored = root.table.find(api::keyOf(api::Kind::Pod, ns, name));
    if (!stored || !api::objectAs<api::Pod>(*stored->value).nodeName.empty()) return {};
    const auto verdict = cluster::explainPod(history.world(), ns, name);
    if (!verdict) return {};
    views::Reasons reasons = inWords(*verdict, {});
    reasons.room = madeRoom(history, ns, name);
    if (reasons.room.empty()) reasons.room = couldMakeRoom(*verdict);
    return reasons;
}

} // namespace maqueta::app
