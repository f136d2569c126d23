#include "story/storyboard.h"

#include "base/check.h"
#include "story/conclusion.h"
#include "story/plots.h"
#include "story/request_plots.h"
#include "story/words.h"
#include "story/workload_pods.h"

#include <algorithm>

namespace maqueta::story {
namespace {

constexpr std::size_t panelsBeforeTheLast = 3;

// The lowest rank gets a panel first. A restore is understood by what it undoes, and a drain by
// what it evicts.
std::ptrdiff_t panelRankOf(const Step& step, Goal goal) {
    using enum Milestone;
    constexpr std::array order{Swapped, AwaitsReady, Autoscaled, Rebuilt,           Snapshot,
                               Changes, Action,      Leader,     Dropped,           NodeLost,
                               Failed,  Unfit,       Blocked,    Scheduled,         NodeReady,
                               Deleted, Created,     Scheduler,  ControllerManager, Started,
                               Stopped};
    if (goal == Goal::Drain && step.milestone == Deleted) return 0;
    // The eviction ends the long wait for a lost node, which a class must see.
    if (goal == Goal::Fault && step.milestone == Deleted) return 0;
    const bool late = (goal == Goal::Restore || goal == Goal::Drain) && step.milestone == Action;
    return late ? std::ssize(order) : std::ranges::find(order, step.milestone) - order.begin();
}

std::string leaderOf(const cluster::Picture& now, cluster::ProcessKind kind) {
    for (const cluster::ProcessPicture& process : now.processes)
        if (process.kind == kind && process.leads) return now.machines[process.machine].spec.name;
    return {};
}

base::Sentence stateBefore(const cluster::Picture& now, Goal goal) {
    const Conclusion state = stateOf(now);
    if (state.outcome != Outcome::Met) return state.says;
    if (Goals(Goal::Drain, Goal::Update, Goal::Load).has(goal) || now.etcdLeader < 0 ||
        now.etcdMembers < 2)
        return state.why;
    return {
        MAQUETA_TEXT("Story", "{machine} leads etcd, and {n} {n|pod runs|pods run}."),
        {{"machine", now.machines[now.processes[std::size_t(now.etcdLeader)].machine].spec.name},
         {"n", std::to_string(servingPods(now))}}};
}

// A panel marks the new holders of the Leases, so its sentence is about them.
base::Sentence takeoverIn(const Story& story, const cluster::Picture& now) {
    const std::string scheduler = leaderOf(now, cluster::ProcessKind::Scheduler),
                      manager = leaderOf(now, cluster::ProcessKind::ControllerManager);
    if (story.goal != Goal::Fault || !story.tally.scheduler || !story.tally.controllerManager ||
        scheduler.empty() || manager.empty())
        return {};
    return {MAQUETA_TEXT("Story", "The Scheduler on {scheduler} and the Controller Manager on "
                                  "{manager} have taken over."),
            {{"scheduler", scheduler}, {"manager", manager}}};
}

// The last panel shows when the story's last beat came, unless the conclusion had to wait longer.
// `shown` is the time of the panel before it.
Panel lastPanel(const Story& story, sim::Time shown, sim::Time now, const PictureAt& pictureAt,
                const Stories& all) {
    const auto present = pictureAt(now);
    const Conclusion end = closingOf(story, all, *present);
    sim::Time last = story.steps.back()->beat->at;
    for (const auto& time : {story.tally.lastPodReady, story.tally.scheduler,
                             story.tally.controllerManager, story.tally.processBack})
        last = std::max(last, time.value_or(last));
    // Pods that are ending, or about to, would contradict the number in the sentence.
    const auto hasNoMoreEnding = [&](const cluster::Picture& picture) {
        const auto ending = [](const cluster::Picture& each) {
            return std::ranges::count(each.pods, cluster::PodLook::Terminating,
                                      &cluster::PodPicture::look);
        };
        return ending(picture) <= ending(*present) && servingPods(picture) <= servingPods(*present);
    };
    constexpr sim::Duration shortestWait = sim::seconds(2);
    auto picture = present;
    for (sim::Duration wait = shortestWait; last + wait < now; wait = wait * 2) {
        const auto then = pictureAt(last + wait);
        if (!hasNoMoreEnding(*then) || closingOf(story, all, *then).says.text() != end.says.text())
            continue;
        const auto atOnce = wait == shortestWait && last > shown ? pictureAt(last) : then;
        picture = hasNoMoreEnding(*atOnce) ? atOnce : then;
        break;
    }
    return {picture,
            nullptr,
            {end.outcome == Outcome::Open ? MAQUETA_TEXT("Story", "So far")
                                          : MAQUETA_TEXT("Story", "After")},
            (end.outcome == Outcome::Met ? takeoverIn(story, *picture) : base::Sentence()) +
                end.says};
}

base::Sentence waitBefore(const Step& step, const Story& story) {
    const Step* waited = stepAt(story, Milestone::Toleration);
    if (!waited || step.milestone != Milestone::Deleted) return {};
    return {MAQUETA_TEXT("Story", "It has waited {span} first."),
            {},
            {{"span", spanOf(step.beat->at - waited->beat->at)}}};
}

// A request changes nothing, so it needs no panel before or after. Its end is always shown.
std::vector<Panel> requestPanels(const Story& story, const PictureAt& pictureAt) {
    using enum Milestone;
    auto steps = story.steps;
    for (const Milestone spare : {FurtherCall, Packet, Endpoint, Arrival})
        for (auto step = steps.begin();
             step != steps.end() && steps.size() > panelsBeforeTheLast + 1;)
            step = (*step)->milestone == spare ? steps.erase(step) : step + 1;

    std::vector<Panel> panels;
    panels.reserve(steps.size());
    for (const auto& step : steps) panels.push_back({pictureAt(step->beat->at), step, step->title});
    if (steps.back()->milestone == RequestEnds)
        panels.back().says = causeAndFixOf(steps.back()->beat).why;
    return panels;
}

} // namespace

Storyboard storyboardOf(std::shared_ptr<const Story> story, sim::Time now,
                        const PictureAt& pictureAt, const Stories& all) {
    MAQUETA_CHECK(story && !story->steps.empty());
    Storyboard out{.story = story, .title = titleOf(*story), .panels = {}};
    if (story->goal == Goal::Follow) {
        out.panels = requestPanels(*story, pictureAt);
        return out;
    }

    auto steps = story->steps;
    // What breaks or returns is seen only beside what was before.
    const bool compares =
        steps.size() < panelsBeforeTheLast ||
        Goals(Goal::Fault, Goal::Repair, Goal::Maintenance, Goal::Drain, Goal::Grow)
            .has(story->goal);
    // The eviction from a lost node needs that panel's room.
    const bool evicts = story->goal == Goal::Fault && stepAt(*story, Milestone::Deleted);
    if (compares && !evicts) {
        const sim::Time first = std::min(story->action->at, steps.front()->beat->at);
        const auto before = pictureAt(first - sim::milliseconds(100));
        out.panels.push_back({before,
                              nullptr,
                              {MAQUETA_TEXT("Story", "Before")},
                              stateBefore(*before, story->goal)});
    }
    std::ranges::stable_sort(steps, {},
                             [&](const auto& step) { return panelRankOf(*step, story->goal); });
    steps.resize(std::min(steps.size(), panelsBeforeTheLast - out.panels.size()));
    std::ranges::sort(steps, {}, [](const auto& step) { return step->beat->seq; });
    for (const auto& step : steps) {
        // What a restore will undo is shown with all that came of it.
        const sim::Time at =
            step->milestone == Milestone::Changes
                ? std::max(step->beat->at, story->action->at - sim::milliseconds(100))
                : step->beat->at;
        out.panels.push_back({pictureAt(at), step, step->title, waitBefore(*step, *story)});
    }
    out.panels.push_back(lastPanel(*story, out.panels.back().picture->now, now, pictureAt, all));
    return out;
}

} // namespace maqueta::story
