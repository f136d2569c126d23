#include "story/scaling_plots.h"

#include "story/plot_conditions.h"
#include "story/words.h"

namespace maqueta::story {
namespace {

using cluster::Beat;
using cluster::BeatKind;
namespace field = cluster::field;

bool hasScaleSum(const Beat& beat) {
    return conditions::byAutoscaler(beat) && !beat.get(field::use).empty();
}

bool hasLowerSum(const Beat& beat) {
    return hasScaleSum(beat) && beat.get(field::to) < beat.get(field::from);
}

bool hasLimitedSum(const Beat& beat) {
    return hasScaleSum(beat) && beat.get(field::why) == "limited";
}

bool hasRaisedSum(const Beat& beat) {
    return hasScaleSum(beat) && beat.get(field::why) == "raised";
}

constexpr Plot autoscalerAsks(cluster::When when, const char* why) {
    return {BeatKind::ReplicasChanged,
            when,
            Goals(Goal::Load, Goal::Request),
            Milestone::Autoscaled,
            Move::Writes,
            MAQUETA_TEXT("Story", "The autoscaler asks for {to}"),
            MAQUETA_TEXT("Story",
                         "The [autoscaler] asks for {to} {name} {to|pod|pods} instead of {from}."),
            why,
            MAQUETA_TEXT("Story", "{to}, not {from}")};
}

constexpr Plot autoscalerMeasures(cluster::When when, const char* why) {
    return {
        BeatKind::LoadMeasured,
        when,
        Goals(Goal::Load, Goal::Request),
        Milestone::Measured,
        Move::Alone,
        MAQUETA_TEXT("Story", "It measures again"),
        MAQUETA_TEXT("Story",
                     "The [autoscaler] measures again, and keeps {replicas} {replicas|pod|pods}."),
        why};
}

constexpr Plot ofAutoscaler[] = {
    autoscalerAsks(
        hasLowerSum,
        MAQUETA_TEXT("Story",
                     "{count} {count|pod|pods} × {use} {metric} ÷ {aim} target = {product}; it "
                     "shrinks only after a wait, and within its limits.")),
    autoscalerAsks(
        hasRaisedSum,
        MAQUETA_TEXT("Story",
                     "{count} measured {count|pod|pods} × {use} {metric} ÷ {aim} = {product}, but "
                     "a higher sum of the last minutes still counts.")),
    autoscalerAsks(hasLimitedSum,
                   MAQUETA_TEXT("Story",
                                "{count} {count|pod|pods} × {use} {metric} ÷ {aim} target = "
                                "{product}, but its limits on size and speed allow {to}.")),
    autoscalerAsks(hasScaleSum,
                   MAQUETA_TEXT("Story",
                                "{count} {count|pod|pods} × {use} {metric} ÷ {aim} target = "
                                "{product}, rounded up. It changes only the desired state.")),
    autoscalerAsks(
        conditions::byAutoscaler,
        MAQUETA_TEXT(
            "Story",
            "It keeps the number between minReplicas and maxReplicas, whatever the load is.")),
    autoscalerMeasures(
        cluster::When(field::why, "maximum"),
        MAQUETA_TEXT(
            "Story",
            "That is its maximum (maxReplicas). It adds no more, however high the load is.")),
    autoscalerMeasures(cluster::When(field::why, "fits"),
                       MAQUETA_TEXT("Story", "Its sum, rounded up, asks for just that number.")),
    autoscalerMeasures(
        cluster::When(field::why, "near"),
        MAQUETA_TEXT("Story", "The load is near its target, and it ignores small differences.")),
    autoscalerMeasures(
        cluster::When(field::why, "minimum"),
        MAQUETA_TEXT(
            "Story",
            "That is its minimum (minReplicas). It removes no more, however low the load is.")),
    autoscalerMeasures(
        cluster::When(field::why, "waits"),
        MAQUETA_TEXT("Story", "Fewer would do, but it waits some minutes before it removes pods.")),
    autoscalerMeasures(nullptr, MAQUETA_TEXT("Story", "It needs more, but its limits on speed, or "
                                                      "pods without measurements, hold it back."))};

constexpr Plot rolloutPlot(Milestone milestone, const char* title, const char* says,
                           const char* why) {
    const bool waits = milestone == Milestone::AwaitsReady;
    return {BeatKind::ReplicasChanged,
            nullptr,
            Goals(Goal::Update),
            milestone,
            waits ? Move::Alone : Move::Writes,
            title,
            says,
            why,
            waits ? "" : "ReplicaSet ×{to}"};
}

constexpr const char* surgeRule =
    MAQUETA_TEXT("Story", "Each version has its own. Together they may ask for at most {most} "
                          "{most|pod|pods} (maxSurge).");
constexpr const char* emptiesOldSet =
    MAQUETA_TEXT("Story", "The [Deployment controller] scales the old ReplicaSet to 0.");
constexpr const char* growsNewSet = MAQUETA_TEXT(
    "Story", "The [Deployment controller] asks for {to} {to|pod|pods} of the desired version.");

constexpr Plot newSetIsMade = rolloutPlot(
    Milestone::NewSet, MAQUETA_TEXT("Story", "A new ReplicaSet is made"),
    MAQUETA_TEXT("Story",
                 "The [Deployment controller] makes a new ReplicaSet, for {to} {to|pod|pods}."),
    surgeRule);
constexpr Plot newSetGrows =
    rolloutPlot(Milestone::NewSet, MAQUETA_TEXT("Story", "The desired version grows"), growsNewSet,
                MAQUETA_TEXT("Story", "It scales that version's ReplicaSet. All versions together "
                                      "may have {most} {most|pod|pods} (maxSurge)."));
constexpr Plot newSetFollows = rolloutPlot(
    Milestone::NewSet, MAQUETA_TEXT("Story", "Then the new pods come"), growsNewSet,
    MAQUETA_TEXT(
        "Story",
        "It has waited until all old pods were gone. None serves until a new one is Ready."));
constexpr Plot controllerWaits = rolloutPlot(
    Milestone::AwaitsReady, MAQUETA_TEXT("Story", "It waits for a Ready pod"),
    MAQUETA_TEXT("Story", "The [Deployment controller] waits until a new pod is Ready."),
    MAQUETA_TEXT(
        "Story",
        "It may stop no old pod now: at least {least} must stay available (maxUnavailable)."));
constexpr Plot controllerSwaps = rolloutPlot(
    Milestone::Swapped, MAQUETA_TEXT("Story", "One is Ready: it swaps more"),
    MAQUETA_TEXT("Story", "A new pod is Ready, so the [Deployment controller] swaps more."),
    MAQUETA_TEXT("Story", "It changes only the ReplicaSets' numbers, within its limits. "
                          "Terminating pods no longer count."));
constexpr Plot oldSetEnds = rolloutPlot(
    Milestone::OldSetEmpty, MAQUETA_TEXT("Story", "The last old {from|pod goes|pods go}"),
    emptiesOldSet,
    MAQUETA_TEXT("Story", "Its limit of at least {least} available allows that now. An empty "
                          "ReplicaSet is the way back."));
constexpr Plot oldSetEndsFirst = rolloutPlot(
    Milestone::OldSetEmpty, MAQUETA_TEXT("Story", "All old pods go first"), emptiesOldSet,
    MAQUETA_TEXT("Story", "The strategy is Recreate, so two versions never run at once."));

// A StatefulSet and a DaemonSet have no ReplicaSets. Their controllers delete the pods themselves.
constexpr Plot nextPodGoes{
    BeatKind::PodDeleted,
    nullptr,
    Goals(Goal::Update),
    Milestone::Swapped,
    Move::Writes,
    MAQUETA_TEXT("Story", "One is Ready: the next goes"),
    MAQUETA_TEXT("Story",
                 "A new pod is Ready, so the [Controller Manager] deletes the next old one."),
    MAQUETA_TEXT("Story",
                 "It waits for each new pod, so that a broken version never replaces them all."),
    MAQUETA_TEXT("Story", "marks its record")};

bool deletesNextPod(const Story& story, const Beat& beat) {
    const bool byItsOwner = conditions::byStatefulSet(beat) || conditions::byDaemonSet(beat);
    return story.goal == Goal::Update && beat.kind == BeatKind::PodDeleted && byItsOwner &&
           story.tally.lastPodReady && stepAt(story, Milestone::Deleted);
}

const Plot* plotOfScale(const Story& story, const Beat& scale) {
    const bool ofNewSet = scale.get(field::how) == "new";
    const bool emptiesOld = !ofNewSet && scale.get(field::old) == 0;
    if (scale.get(field::why) == "Recreate") return ofNewSet ? &newSetFollows : &oldSetEndsFirst;
    if (emptiesOld) return &oldSetEnds;

    if (!story.tally.lastPodReady) {
        if (!ofNewSet || scale.get(field::to) <= scale.get(field::from)) return nullptr;
        return scale.get(field::created) ? &newSetIsMade : &newSetGrows;
    }

    // The old set shrinks first. The swap is told when the new one has taken the room, if it will.
    const bool endsSwap = ofNewSet || scale.get(field::updated) >= scale.get(field::replicas);
    return endsSwap && !stepAt(story, Milestone::OldSetEmpty) ? &controllerSwaps : nullptr;
}

} // namespace

std::span<const Plot> autoscalerPlots() {
    return ofAutoscaler;
}

bool isOfRollout(const Story& story, const Beat& beat) {
    return story.goal == Goal::Update && beat.kind == BeatKind::ReplicasChanged &&
           beat.get(field::old) && workloadIn(beat.get(field::owner)) == story.workload;
}

const Plot* rolloutPlotFor(const Story& story, const Beat& beat) {
    if (isOfRollout(story, beat)) return plotOfScale(story, beat);
    if (deletesNextPod(story, beat)) return &nextPodGoes;

    // Waiting has no beat. When the first container starts, the controller has done all that it
    // may.
    const Tally& tally = story.tally;
    const bool hasOldPods = tally.lastScale && tally.lastScale->get(field::old) > 0;
    const bool startsFirst = beat.kind == BeatKind::ContainerStarted && !tally.lastPodReady;
    return hasOldPods && startsFirst ? &controllerWaits : nullptr;
}

bool tellsOfScaling(const Story& story) {
    return story.tally.lastScale || stepAt(story, Milestone::Autoscaled);
}

} // namespace maqueta::story
