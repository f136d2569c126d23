#include "app/playback/told_choice.h"

#include "base/strings.h"
#include "picture/picture.h"
#include "picture/query/verdict.h"
#include "story/words.h"

#include <algorithm>

namespace maqueta::app {
namespace {

const cluster::Beat* decisionBehind(const cluster::Beat& told, const history::History& history) {
    if (told.kind == cluster::BeatKind::PodUnschedulable) return &told;

    const auto& beats = history.beats();
    const auto later = std::ranges::upper_bound(beats, told.at, {}, &cluster::Beat::at);
    const auto found = std::find_if(
        std::make_reverse_iterator(later), beats.crend(), [&](const cluster::Beat& beat) {
            return beat.kind == cluster::BeatKind::PodDecided && beat.object == told.object;
        });
    return found == beats.crend() ? nullptr : &*found;
}

std::shared_ptr<const cluster::SchedulerChoice>
askScheduler(const cluster::Beat& told, const history::History& history,
             const cluster::Picture& picture, const std::optional<cluster::Beat>& decision) {
    const story::Named name = story::namedIn(told.object);
    const cluster::PodPicture* pod = picture.pod(name.ns, name.name);
    const cluster::Beat* decided = decision && told.kind == cluster::BeatKind::PodScheduled
                                       ? &*decision
                                       : decisionBehind(told, history);
    if (!pod || !decided || decided->at <= history.begin()) return nullptr;

    const auto verdict = cluster::explainDecision(
        history.worldAt(decided->at - sim::nanoseconds(1)), *decided, name.ns, name.name);
    if (!verdict) return nullptr;

    // A node that preemption has nominated is taken without a comparison.
    const std::string_view picked = decided->get(cluster::field::node);
    const cluster::NodeVerdict* winner = verdict->find(picked);
    if (winner ? !winner->top : verdict->feasible > 0) return nullptr;

    cluster::SchedulerChoice choice = cluster::choiceOf(*verdict, picture, pod->workload, picked);
    // A lesson tells of filtering first, and may then ask who wins.
    if (told.kind == cluster::BeatKind::NodesFiltered)
        std::erase_if(choice.nodes, [](const cluster::NodeChoice& node) {
            return node.rank != cluster::NodeChoice::Rank::RuledOut;
        });
    return std::make_shared<const cluster::SchedulerChoice>(std::move(choice));
}

} // namespace

std::shared_ptr<const cluster::SchedulerChoice>
ToldChoice::of(const cluster::Beat& told, const history::History& history,
               const cluster::Picture& picture, const std::optional<cluster::Beat>& decision) {
    using enum cluster::BeatKind;
    constexpr std::size_t mostMachines = 100;
    constexpr std::array kinds{NodesFiltered, NodesScored, PodDecided, PodScheduled,
                               PodUnschedulable};
    if (!base::isAmong(told.kind, kinds) || picture.machines.size() > mostMachines) return nullptr;

    if (std::exchange(told_, told.seq) != told.seq)
        choice_ = askScheduler(told, history, picture, decision);
    return choice_;
}

} // namespace maqueta::app
