#include "story/goals.h"

#include "story/plot_conditions.h"
#include "story/words.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using cluster::Beat;
using cluster::BeatKind;
namespace field = cluster::field;

Goal firstGoalOf(const Beat& action) {
    using enum cluster::ActEffect;
    if (action.kind != BeatKind::Acted) return Goal::Other;
    if (effectOf(action) == Resizes) return Goal::Resize;
    if (effectOf(action) == RemovesWorker) return Goal::Drain;
    if (action.get(field::isRequest)) return Goal::Request;
    switch (effectOf(action)) {
    case VisitorsCome:
    case VisitorsLeave:
    case LoadChanges: return Goal::Load;
    case ProgramHangs:
    case ProgramChanges: return Goal::Program;
    case Repairs: return Goal::Repair;
    default: return Goal::Other;
    }
}

std::optional<Goal> goalOfWrite(const Story& story, const Beat& beat) {
    using enum BeatKind;
    if (beat.kind == NodeChanged)
        return beat.get(field::cordoned) ? std::optional(Goal::Drain) : std::nullopt;
    if (story.goal == Goal::Request && !story.action->get(field::node).empty() &&
        cluster::objectKind(beat) == "Pod")
        return Goal::Drain;
    if (beat.kind == PodCreated) return Goal::Deploy;
    if (beat.kind == PodDeleted || beat.kind == PodEnded) return Goal::Replace;
    if (!conditions::isWorkloadOfPerson(beat)) return {};
    if (conditions::isOwnedByDeployment(beat)) return Goal::Replace;
    if (beat.kind == ObjectChanged || conditions::hasNewTemplate(beat)) return Goal::Update;
    return beat.kind == ObjectCreated || conditions::isScaleUpByPerson(beat) ? Goal::Deploy
                                                                             : Goal::Shrink;
}

// A refusal stands until the same object is accepted after all.
bool replacesAnswer(const Story& story, const Beat& beat) {
    constexpr int notFound = 404; // A drain wants its pods gone, and one is gone already.
    const bool lacksItsNode = removesWorker(story) && beat.object.starts_with("node/");
    if (story.goal == Goal::Drain && beat.get(field::code) == notFound && !lacksItsNode)
        return false;
    if (!story.answer) return true;

    // The garbage collector was quicker than a command that deletes several objects.
    const bool deletes =
        story.answer->get(field::ok) && story.answer->get(field::verb) == "deleted";
    if (deletes && beat.get(field::code) == notFound && !lacksItsNode) return false;
    if (!story.answer->get(field::ok)) return story.answer->object == beat.object;

    const bool remarks =
        story.answer->field(field::warnings.name) || story.answer->field(field::lacks.name);
    return !beat.get(field::unchanged) && (!remarks || !beat.get(field::ok));
}

void noteWritten(Story& story, std::string_view object, bool deletes, const Beat& beat) {
    constexpr std::size_t mostWritten = 12;
    const Written written{workloadIn(object), deletes, !beat.get(field::owner).empty()};
    if (written.id.name.empty() || written.id.kind == "Status") return;

    const auto known = std::ranges::find(story.written, written.id, &Written::id);
    if (known != story.written.end())
        known->isDeleted = deletes;
    else if (story.written.size() < mostWritten)
        story.written.push_back(written);
}

// Most changes of a template make no beat of their own.
void noteAnswer(Story& story, const Beat& beat) {
    if (replacesAnswer(story, beat)) story.answer = std::make_shared<const Beat>(beat);
    if (beat.get(field::ok))
        noteWritten(story, beat.get(field::target), beat.get(field::verb) == "deleted", beat);
    if (!beat.get(field::ok) || beat.get(field::unchanged)) return;

    const WorkloadId target = workloadIn(beat.get(field::target));
    story.tally.nodes += target.kind == "Node";
    if (target.kind == "Pod" || !api::info(target.kind).hasPods()) return;

    const bool owned = conditions::isOwnedByDeployment(beat);
    addWorkload(story.workloads, owned ? workloadIn(beat.get(field::owner)) : target);
    // With a finalizer, a deletion begins as a change of the record.
    if (beat.get(field::verb) == "deleted" && story.steps.empty() && !owned)
        story.goal = Goal::Shrink;
    if (story.goal == Goal::Request) story.goal = owned ? Goal::Replace : Goal::Update;
}

WorkloadId workloadOfWrite(const Beat& beat) {
    if (cluster::objectKind(beat) == "Pod") return workloadOfPod(beat);
    return conditions::isOwnedByDeployment(beat) ? workloadIn(beat.get(field::owner))
                                                 : workloadIn(beat.object);
}

// When a request writes several objects, its first workload decides the goal.
void noteWrite(Story& story, const Beat& beat) {
    noteWritten(story, beat.object, beat.kind == BeatKind::ObjectDeleted, beat);
    const auto goal = goalOfWrite(story, beat);
    const bool decides = goal && story.goal == Goal::Request;
    if (!story.effect || decides) story.effect = std::make_shared<const Beat>(beat);
    if (!goal) return;

    if (decides) story.goal = *goal;
    if (decides && conditions::isWorkloadOfPerson(beat)) story.workload = workloadOfWrite(beat);
    if (story.goal != Goal::Drain) addWorkload(story.workloads, workloadOfWrite(beat));
}

void noteDirectAction(Story& story, const Beat& beat, Goal goal) {
    const bool isAtOnce = beat.at == story.action->at;
    const bool isOfStaticPod =
        beat.kind == BeatKind::Maintenance && !beat.get(field::workload).empty();
    if (isOfStaticPod && story.goal == Goal::Other) {
        story.goal = beat.get(field::how) == "added" ? Goal::Deploy : Goal::Shrink;
        story.effect = std::make_shared<const Beat>(beat);
        story.workload = workloadIn(beat.get(field::target));
        story.workloads = {story.workload};
    } else if (story.goal == Goal::Other) {
        story.goal = goal;
        story.effect = std::make_shared<const Beat>(beat);
    } else if (goal == Goal::Repair && story.goal == Goal::Fault && isAtOnce) {
        story.goal = Goal::Maintenance; // A machine is switched off and on for another size.
    }

    if (goal == Goal::Restore)
        for (const std::string_view lost : beat.get(field::removed))
            story.machines.emplace_back(lost);

    const std::string_view machine = beat.get(field::machine);
    if (isAtOnce && conditions::machines.has(goal) && !machine.empty() &&
        !base::isAmong(machine, story.machines))
        story.machines.emplace_back(machine);
}

} // namespace

bool hasWorkload(const WorkloadIds& all, const WorkloadId& workload) {
    return std::ranges::any_of(all, [&](const WorkloadId& each) { return isSame(each, workload); });
}

void addWorkload(WorkloadIds& all, WorkloadId workload) {
    constexpr std::size_t mostWorkloads = 200;
    if (all.size() < mostWorkloads && !hasWorkload(all, workload))
        all.push_back(std::move(workload));
}

std::optional<Goal> goalOfDirectAction(const Beat& beat) {
    using enum BeatKind;
    switch (beat.kind) {
    case PowerLost:
    case CablePulled:
    case NetworkCut:
    case FaultInjected:
    case ProcessCrashed:
    case MachineLeaving:
    case MachineRemoved: return Goal::Fault;
    case PowerBack:
    case CablePlugged:
    case NetworkHealed:
    case FaultHealed: return Goal::Repair;
    case MachineAdded: return Goal::Grow;
    case LeaderStoodDown:
    case Maintenance: return Goal::Maintenance;
    case SnapshotSaved:
    case SnapshotLoaded: return Goal::Snapshot;
    case RestoreStarted: return Goal::Restore;
    case RequestStep: return Goal::Follow;
    default: return {};
    }
}

Story storyOf(const Beat& action) {
    Story story{.goal = firstGoalOf(action),
                .action = std::make_shared<const Beat>(action),
                .actions = {action.seq},
                .meanwhile = {.machinesChanged = action.at}};
    if (story.goal == Goal::Program || effectOf(action) == cluster::ActEffect::LoadChanges)
        story.workloads = {workloadOfPod(action)};
    return story;
}

void refineGoal(Story& story, const Beat& beat) {
    constexpr int whatComesBack = 4;
    if (beat.kind == BeatKind::Acted) return;
    if (beat.kind == BeatKind::RequestAnswered) return noteAnswer(story, beat);
    if (beat.kind == BeatKind::RequestStep && beat.get(field::leg) == 0 &&
        beat.get(field::question) == whatComesBack)
        story.answer = std::make_shared<const Beat>(beat);

    if (requestEventOf(beat) == cluster::RequestEvent::Redirect)
        story.answer = std::make_shared<const Beat>(beat);
    if (!story.failure && isFailure(requestEventOf(beat)))
        story.failure = std::make_shared<const Beat>(beat);
    if (conditions::byPerson(beat)) return noteWrite(story, beat);
    if (const auto goal = goalOfDirectAction(beat)) noteDirectAction(story, beat, *goal);
}

} // namespace maqueta::story
