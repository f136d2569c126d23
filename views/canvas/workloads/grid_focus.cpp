#include "views/canvas/workloads/grid_focus.h"

#include "story/plots.h"
#include "story/words.h"
#include "story/workload_pods.h"
#include "trace/beat_object.h"
#include "views/canvas/object_ids.h"
#include "views/style/trace_words.h"

#include <algorithm>

namespace maqueta::views {
namespace {

using diagram::GridFocus;

const cluster::PodPicture* podOfPart(const Part& part, const cluster::Picture& picture) {
    const application::ObjectId id = idOf(part.object);
    return part.kind == Part::Kind::Pod ? picture.pod(id.ns, id.name) : nullptr;
}

// A pod stands for its owner. It is empty for what is no object.
api::ObjectId rowOfPart(const Part& part, const cluster::Picture& picture) {
    const cluster::PodPicture* pod = podOfPart(part, picture);
    return pod ? story::workloadOf(*pod) : idOf(part.object);
}

std::string nodeOfPod(const cluster::PodPicture* pod, const cluster::Picture& picture) {
    return pod && pod->machine >= 0 ? picture.machineAt(pod->machine)->spec.name : "";
}

bool opensItsRow(const story::Story& story) {
    using enum story::Goal;
    const story::WorkloadId asked = diagram::soleWorkloadOf(story);

    // Scaling opens nothing, so that − and + stay below the pointer.
    const bool onlyScales = story.cause().kind == cluster::BeatKind::ReplicasChanged;
    const bool changesOrdinals = cluster::hasOrdinals(asked.kind) && !onlyScales &&
                                 story::Goals(Deploy, Replace, Drain).has(story.goal);
    return !asked.empty() && (story.goal == Update || changesOrdinals);
}

bool isTold(const story::Story& story) {
    return !story.isSetUp && !story.steps.empty();
}

// Returns false if the story opens nothing.
bool takeOpenRows(GridFocus& focus, const story::Story& story, const cluster::Picture& picture) {
    const bool isOfLoad =
        story.goal == story::Goal::Load || stepAt(story, story::Milestone::Autoscaled);
    const bool scales = isOfLoad && !picture.autoscalers.empty();
    if (!isTold(story) || (!scales && !opensItsRow(story))) return false;

    focus.openedBy = story.action->seq;
    focus.scales = scales;
    if (opensItsRow(story)) focus.open = {diagram::soleWorkloadOf(story)};
    return true;
}

// A row stays open until another opens, even when its story is no longer among the recent ones.
void takeLastOpenRows(GridFocus& focus, const Frame& frame, const GridFocus& before) {
    for (auto story = frame.stories.rbegin(); story != frame.stories.rend(); ++story)
        if (takeOpenRows(focus, **story, *frame.picture)) return;
    if (frame.stories.empty() || before.openedBy >= frame.stories.front()->action->seq) return;

    focus.openedBy = before.openedBy;
    focus.scales = before.scales;
    focus.open = before.open;
}

void takeStory(GridFocus& focus, const story::Story& story) {
    focus.pod = story.followed;
    focus.updates = story.goal == story::Goal::Update;
    if (story.machines.size() <= 2)
        focus.machines.insert(focus.machines.end(), story.machines.begin(), story.machines.end());
    if (cluster::objectKind(story.cause()) == "Node")
        focus.machines.emplace_back(cluster::objectName(story.cause()));
    if (const story::WorkloadId asked = diagram::soleWorkloadOf(story); !asked.empty())
        focus.kept.push_back(asked);
}

void takeActor(GridFocus& focus, const story::Step& step) {
    using enum cluster::ProcessKind;
    const cluster::ProcessKind process = step.actor.process;
    if (step.beat->part == "deployment-controller")
        focus.actor = GridFocus::Actor::DeploymentController;
    else if (step.beat->part == "horizontal-pod-autoscaler")
        focus.actor = GridFocus::Actor::Autoscaler;
    else if (step.actor.kind == story::DiagramPart::Kind::Process && process != Kubelet)
        focus.actorName = story::saidOf(step.says, modelText).actor;
    if (process == Scheduler) focus.actor = GridFocus::Actor::Scheduler;
}

// The controller's writes of one decision follow one another within milliseconds.
void takeSizesBefore(GridFocus& focus, const std::vector<cluster::Beat>& beats, sim::Time now) {
    constexpr sim::Duration oneDecision = sim::milliseconds(200);
    for (auto beat = beats.rbegin(); beat != beats.rend() && beat->at + oneDecision > now; ++beat) {
        if (beat->at > now || beat->kind != cluster::BeatKind::ReplicasChanged ||
            beat->part != "deployment-controller")
            continue;
        const story::Named set = story::namedIn(beat->object);
        focus.sizesBefore[set.ns + '/' + set.name] = beat->get(cluster::field::from).value_or(0);
    }
}

// Each side has a story of its own, so only what both know decides.
GridFocus comparedFocus(GridFocus focus, const Frame& frame) {
    focus.choice = nullptr;
    focus.teaches = false;
    for (const story::WorkloadId& id : frame.comparedParts.workloads) {
        const cluster::WorkloadKey key{id.kind, id.ns, id.name};
        const bool rollsOut = frame.picture->rolloutOf(key) || frame.compared->rolloutOf(key);
        (rollsOut ? focus.open : focus.kept).push_back(id);
    }
    return focus;
}

void takeSelection(GridFocus& focus, const Part& part, const cluster::Picture& picture,
                   const GridFocus& before) {
    const std::string node = nodeOfPod(podOfPart(part, picture), picture);
    if (part.kind == Part::Kind::Object) focus.kept.push_back(idOf(part.object));
    if (part.kind == Part::Kind::Machine) focus.machines.push_back(part.machine.toStdString());
    if (std::ranges::count(before.machines, node) > 0) focus.machines.push_back(node);
}

bool isAboutOneRow(const story::Story& story) {
    return !story.workload.empty() && story.machines.empty() && story.goal != story::Goal::Drain;
}

} // namespace

GridFocus gridFocusOf(const Frame& frame, const QVector<Part>& selected, const GridFocus& before) {
    const cluster::Picture& picture = *frame.picture;
    GridFocus focus{.teaches = frame.teaches,
                    .choice = frame.choice ? frame.choice : frame.refusal};
    if (selected.size() == 1) takeSelection(focus, selected.first(), picture, before);

    if (frame.compared) return comparedFocus(std::move(focus), frame);

    const bool opens = frame.story && takeOpenRows(focus, *frame.story, picture);
    if (!opens && !frame.teaches) takeLastOpenRows(focus, frame, before);
    if (!frame.teaches) focus.earlier = diagram::latestWorkloadsOf(frame.stories);

    if (frame.story && isTold(*frame.story)) {
        takeStory(focus, *frame.story);
        if (frame.step && isAboutOneRow(*frame.story)) focus.lit = {frame.story->workload};
    }
    if (frame.step && !frame.teaches) takeActor(focus, *frame.step);
    if (const auto* pod =
            frame.step ? picture.pod(frame.step->pod.ns, frame.step->pod.name) : nullptr)
        focus.kept.push_back(story::workloadOf(*pod));
    if (frame.beats) takeSizesBefore(focus, *frame.beats, picture.now);

    for (const Part& part : frame.spokenOf) {
        if (const api::ObjectId row = rowOfPart(part, picture); !row.empty())
            focus.kept.push_back(row);
        focus.machines.push_back(part.machine.toStdString());
    }
    focus.machines.push_back(nodeOfPod(picture.pod(focus.pod.ns, focus.pod.name), picture));
    std::erase(focus.machines, "");
    return focus;
}

Spotlight spotlightOf(const GridFocus& focus, const Frame& frame) {
    Spotlight spotlight;
    if (frame.step && !frame.teaches)
        spotlight.actor = spotlightOf(*frame.step, *frame.picture).actor;
    for (const story::WorkloadId& workload : focus.lit)
        if (!workload.kind.empty())
            spotlight.lit << objectPart(workload.kind, workload.ns, workload.name);
    return spotlight;
}

} // namespace maqueta::views
