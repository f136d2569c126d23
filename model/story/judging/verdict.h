// Judges whether an action's goal is met in a picture. ../wording turns the verdict into text.
//
// A goal is met only on evidence: containers that run, or writes and heartbeats that were confirmed
// after the action. Where neither evidence nor an obstacle is found, the verdict is "not yet".
#pragma once

#include "picture/picture.h"
#include "story/story.h"

namespace maqueta::story {

// Grouped by Outcome, in the order of that enum. Verdict::outcome() relies on the order.
enum class Finding : std::uint8_t {
    // Not yet.
    NoEvidence,
    Unanswered,
    Restoring,
    Electing,
    LeaseRunsOut,
    AwaitsHeartbeat,
    AwaitsVisits,
    AwaitsMeasurement,
    AwaitsNewLoad,
    AwaitsScaleDown,
    NodeSilent,
    NodeStarts,
    AwaitsEviction,
    PodsOfLostNode,
    AwaitsDns,
    ProcessRestarts,
    Joining,
    Leaving,
    Reconciling,
    Updating,
    PodsEnd,
    PodStillRuns,
    OrphanRuns,
    JobWorks,
    JobRetries,
    Draining,
    Deleting,
    // Met.
    Done,
    // Blocked in part.
    KubectlCutOff,
    DnsLost,
    KubeletCrashes,
    VisitsFail,
    FaultLeft,
    MemberDown,
    EvictionsHeld,
    NotReplaced,
    OrphanUnheard,
    Shortage,
    OrdinalStuck,
    KeepsOldPods,
    RolloutPaused,
    Restarted,
    Autoscaled,
    AtMaximum,
    HangUnnoticed,
    SuitsNoNode,
    EndUnconfirmed,
    EvictedUnconfirmed,
    BudgetHolds,
    PodsStay,
    PodTerminating,
    FinalizerHolds,
    ServiceEmpty,
    ServiceFails,
    AutoscalerFails,
    ResizeDeferred,
    ResizeUnconfirmed,
    ResizeRepeated,
    PartlyRefused,
    // Blocked.
    Refused,
    SeparateClusters,
    DifferentCopies,
    RecordsLost,
    RestoreStuck,
    Split,
    NoMember,
    OneOfTwo,
    NoMajority,
    StoreFull,
    NoServer,
    ServerCrashes,
    NoBalancer,
    BalancerCutOff,
    NoWrite,
    NobodyHeard,
    NoScheduler,
    NoControllerManager,
    NoWorker,
    NoNodeForPods,
    CannotJoin,
    NoPodRuns,
    UpdateStuck,
    PodFails,
    JobFails,
    ResizeInfeasible,
    ResizedPodFails,
    NoVisitAnswered,
    RequestLost,
    // Ended.
    Superseded,
    Undone,
    StoredLater,
    CauseGone,
    Repaired
};

// Each finding fills only the members that it is about.
struct Verdict {
    Finding finding = Finding::NoEvidence;
    WorkloadId workload = {};
    std::string machine = {};
    std::string object = {}; // The name of a pod, a Service or a budget.
    cluster::ProcessKind process = {};
    std::int64_t count = 0;
    sim::Duration span = {};
    std::string ns = {}; // Of a Service or an autoscaler.

    Outcome outcome() const;
    api::ObjectId subject() const; // The workload or the Service, if it is about one.
    bool isBlocked() const { return outcome() == Outcome::Partly || outcome() == Outcome::Failed; }
};
// What keeps a goal from being met, if anything.
using Obstacle = std::optional<Verdict>;

// `story` must be the Teller's state at the time of `now`, and not be closed.
Verdict verdictOf(const Story& story, const cluster::Picture& now);
// Judges the whole cluster, whatever was asked of it.
Verdict verdictOf(const cluster::Picture& now);

} // namespace maqueta::story
