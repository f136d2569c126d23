#include "story/plots.h"

#include "story/plot_conditions.h"
#include "story/request_plots.h"
#include "story/scaling_plots.h"

namespace maqueta::story {
namespace conditions {

using cluster::BeatKind;
using cluster::When;
using enum Goal;

// What the cluster does in answer.
constexpr const char* newSize = MAQUETA_TEXT("Story", "a new size");

constexpr Plot ofReactions[] = {
    // etcd, and the Leases.
    {BeatKind::ElectionStarted, When(field::how, "apart"), harms, Milestone::Election, Move::Alone,
     MAQUETA_TEXT("Story", "A member has other data"),
     MAQUETA_TEXT("Story", "[etcd] on {machine} runs with other data than the rest."),
     MAQUETA_TEXT(
         "Story",
         "Restored data begins a new cluster. The other members need the same data to join it.")},
    {BeatKind::ElectionStarted, nullptr, harms, Milestone::Election, Move::Misses,
     MAQUETA_TEXT("Story", "A member hears no leader"),
     MAQUETA_TEXT("Story", "[etcd] on {machine} hears nothing from a leader."),
     MAQUETA_TEXT("Story",
                  "Each member waits a random time, and then asks for votes. Its wait has ended."),
     MAQUETA_TEXT("Story", "no heartbeat")},
    {BeatKind::LeaderElected, When(field::votes, "1"), machines, Milestone::Leader, Move::Wins,
     MAQUETA_TEXT("Story", "A new leader is elected"),
     MAQUETA_TEXT("Story", "[etcd] on {machine} elects itself."),
     MAQUETA_TEXT(
         "Story",
         "It is the only member, so its own vote is a majority. Records can change again.")},
    {BeatKind::LeaderElected, nullptr, machines, Milestone::Leader, Move::Wins,
     MAQUETA_TEXT("Story", "A new leader is elected"),
     MAQUETA_TEXT("Story", "[etcd] on {machine} wins the election with {votes} votes."),
     MAQUETA_TEXT("Story", "One of them is its own. That is a majority (quorum). Records can "
                           "change only while there is a leader."),
     MAQUETA_TEXT("Story", "gives its vote")},
    {BeatKind::LeaderStoodDown, When(field::nextLeader, ""), harms, Milestone::StoodDown,
     Move::Alone, MAQUETA_TEXT("Story", "The leader steps down"),
     MAQUETA_TEXT("Story", "[etcd] on {machine} steps down as leader."),
     MAQUETA_TEXT("Story", "It hears from no majority, so it could not get any change confirmed.")},
    {BeatKind::MemberRejoined, losesEntries, Goals(Repair, Maintenance), Milestone::Member,
     Move::Follows, MAQUETA_TEXT("Story", "A member catches up"),
     MAQUETA_TEXT("Story", "[etcd] on {machine} follows the leader on {leader}."),
     MAQUETA_TEXT("Story", "The leader overwrites {lost} {lost|entry|entries} of its log. No "
                           "majority had {lost|it|them}, so {lost|it|they} never counted."),
     MAQUETA_TEXT("Story", "what it missed")},
    {BeatKind::MemberRejoined, nullptr, Goals(Repair, Maintenance), Milestone::Member,
     Move::Follows, MAQUETA_TEXT("Story", "A member catches up"),
     MAQUETA_TEXT("Story", "[etcd] on {machine} follows the leader on {leader}."),
     MAQUETA_TEXT("Story", "It copies the changes that it missed. A member that returns does not "
                           "take the lead back."),
     MAQUETA_TEXT("Story", "what it missed")},
    {BeatKind::MembershipChanged, When(field::change, "learner"), machines, Milestone::Learner,
     Move::Alone, MAQUETA_TEXT("Story", "A learner joins etcd"),
     MAQUETA_TEXT("Story", "[etcd]'s leader takes {member} in as a learner."),
     MAQUETA_TEXT("Story", "A learner copies all records first, and has no vote yet.")},
    {BeatKind::MembershipChanged, When(field::change, "voter"), machines, Milestone::Member,
     Move::Alone, MAQUETA_TEXT("Story", "The new member may vote"),
     MAQUETA_TEXT("Story", "[etcd]'s leader gives {member} a vote."),
     MAQUETA_TEXT("Story", "A change now needs {quorum} of {voters} {voters|vote|votes}.")},
    {BeatKind::MembershipChanged, nullptr, harms, Milestone::Member, Move::Alone,
     MAQUETA_TEXT("Story", "A member leaves etcd"),
     MAQUETA_TEXT("Story", "[etcd]'s leader lets {member} go."),
     MAQUETA_TEXT("Story", "A change now needs {quorum} of {voters} {voters|vote|votes}.")},
    {BeatKind::LeaseTaken, When(field::lease, "kube-scheduler"), machines, Milestone::Scheduler,
     Move::Writes, MAQUETA_TEXT("Story", "A Scheduler takes the Lease"),
     MAQUETA_TEXT("Story", "The [{process}] on {machine} takes the Lease and starts to work."),
     MAQUETA_TEXT(
         "Story",
         "A Lease is a record that says who may work. Its last holder had stopped renewing it."),
     MAQUETA_TEXT("Story", "writes its own name"), MAQUETA_TEXT("Story", "Lease: {machine}")},
    {BeatKind::LeaseTaken, nullptr, machines, Milestone::ControllerManager, Move::Writes,
     MAQUETA_TEXT("Story", "The controllers' Lease is taken"),
     MAQUETA_TEXT("Story", "The [{process}] on {machine} takes the Lease and starts to work."),
     MAQUETA_TEXT("Story",
                  "Only the holder of this Lease reconciles, so that no pod is replaced twice."),
     MAQUETA_TEXT("Story", "writes its own name"), MAQUETA_TEXT("Story", "Lease: {machine}")},
    {BeatKind::LeaseLost, nullptr, harms, Milestone::LeaseLost, Move::Alone,
     MAQUETA_TEXT("Story", "A Lease cannot be renewed"),
     MAQUETA_TEXT("Story", "The [{process}] on {machine} stops working."),
     MAQUETA_TEXT("Story",
                  "It could not renew its Lease in etcd. Without the Lease it may not act.")},
    {BeatKind::ProcessStarted, nullptr, Goals(Fault), Milestone::Restarted, Move::Alone,
     MAQUETA_TEXT("Story", "The process starts again"),
     MAQUETA_TEXT("Story", "The [{process}] on {machine} starts again."),
     MAQUETA_TEXT(
         "Story",
         "A process that has ended is restarted on its machine. It has to read its state again.")},
    // Nodes.
    {BeatKind::NodeNotReady, isSilentWorker, harms, Milestone::NodeLost, Move::Writes,
     MAQUETA_TEXT("Story", "{name} is marked NotReady"),
     MAQUETA_TEXT("Story", "The [Controller Manager] marks {name} as NotReady."),
     MAQUETA_TEXT("Story", "Its last heartbeat was {silence} ago. That alone replaces no pod: a "
                           "silent node may still run them."),
     MAQUETA_TEXT("Story", "writes “NotReady”"), "{name}: NotReady"},
    {BeatKind::EvictionPlanned, isLongToleration, Goals(harms, Request), Milestone::Toleration,
     Move::Waits, MAQUETA_TEXT("Story", "Its pods may stay {wait}"),
     MAQUETA_TEXT("Story", "The [Controller Manager] waits {wait} before it evicts from {node}."),
     MAQUETA_TEXT(
         "Story",
         "The pods tolerate the node's taint for that long. Meanwhile nothing replaces them.")},
    {BeatKind::NodeReady, When(field::role, "worker"), Goals(Grow, Repair, Maintenance),
     Milestone::NodeReady, Move::Writes, MAQUETA_TEXT("Story", "{name} is Ready"),
     MAQUETA_TEXT("Story", "The [kubelet] of {name} reports that its node is Ready."),
     MAQUETA_TEXT("Story", "The Scheduler puts pods only on nodes that are Ready."),
     MAQUETA_TEXT("Story", "writes “Ready”"), "{name}: Ready"},
    {BeatKind::PodEvicted, When(field::message, "*"), Goals(Maintenance), Milestone::Deleted,
     Move::Alone, MAQUETA_TEXT("Story", "The kubelet evicts a pod"),
     MAQUETA_TEXT("Story", "The [kubelet] of {node} evicts a pod of {workload}."),
     MAQUETA_TEXT(
         "Story",
         "Its node is short of a resource. It evicts pod after pod, until there is enough again.")},
    // Visitors.
    {BeatKind::VisitsFail, When(field::node, "*"), harms, Milestone::StillListed, Move::Routes,
     MAQUETA_TEXT("Story", "It still gets requests"),
     MAQUETA_TEXT("Story", "[kube-proxy's rules] still send visits to the pods on {node}."),
     MAQUETA_TEXT(
         "Story",
         "They get no answer. A pod stays an endpoint until its node is marked NotReady.")},
    {BeatKind::EndpointsDropped, When(field::cause, "frozen"), harms, Milestone::Dropped,
     Move::Routes, MAQUETA_TEXT("Story", "The Service drops its pods"),
     MAQUETA_TEXT("Story", "The Service [{service}] drops its {count|pod|pods} on {node}."),
     MAQUETA_TEXT("Story", "That changes only the record. Where kube-proxy does not run, the old "
                           "rules still send visits there.")},
    {BeatKind::EndpointsDropped, When(field::available, "0"), harms, Milestone::Dropped,
     Move::Routes, MAQUETA_TEXT("Story", "The Service drops its pods"),
     MAQUETA_TEXT("Story", "The Service [{service}] drops its {count|pod|pods} on {node}."),
     MAQUETA_TEXT("Story",
                  "It has no other, so its visits are refused until a replacement is Ready.")},
    {BeatKind::EndpointsDropped, nullptr, harms, Milestone::Dropped, Move::Routes,
     MAQUETA_TEXT("Story", "The Service drops its pods"),
     MAQUETA_TEXT("Story", "The Service [{service}] drops its {count|pod|pods} on {node}."),
     MAQUETA_TEXT("Story", "kube-proxy rewrites the rules, so no more visits go there. No pod has "
                           "been replaced yet.")},

    // A static pod.
    {BeatKind::PodCreated, When(field::how, "static"), Goals(Deploy), Milestone::Created,
     Move::Writes, MAQUETA_TEXT("Story", "The kubelet writes a mirror"),
     MAQUETA_TEXT("Story", "The [kubelet] of {node} creates a record for {name}."),
     MAQUETA_TEXT("Story",
                  "This mirror pod only lets kubectl see it. The file stays the desired state."),
     MAQUETA_TEXT("Story", "creates a record"), MAQUETA_TEXT("Story", "new pod {name}")},
    {BeatKind::ContainerStarted, When(field::how, "static"), Goals(Deploy), Milestone::Started,
     Move::Alone, MAQUETA_TEXT("Story", "The kubelet starts the pod"),
     MAQUETA_TEXT("Story", "The [kubelet] of {node} starts a container of {workload}."),
     MAQUETA_TEXT("Story", "It would do so without a control plane, too. That is how the control "
                           "plane itself starts.")},
    {BeatKind::PodStopping, When(field::how, "static"), Goals(Shrink), Milestone::Stopped,
     Move::Alone, MAQUETA_TEXT("Story", "The kubelet stops the pod"),
     MAQUETA_TEXT("Story", "The [kubelet] of {node} stops a container of {workload}."),
     MAQUETA_TEXT("Story", "The program gets a signal (SIGTERM) and time to finish.")},

    // The pod that goes.
    {BeatKind::EvictionBlocked, nullptr, Goals(Drain), Milestone::Blocked, Move::Hand,
     MAQUETA_TEXT("Story", "A budget holds a pod"),
     MAQUETA_TEXT("Story", "[You] may not evict the next pod of {node} yet."),
     MAQUETA_TEXT(
         "Story",
         "The PodDisruptionBudget {budget} allows no further loss now. The drain tries again.")},
    {BeatKind::RequestAnswered, When(field::code, "429"), Goals(Drain), Milestone::Blocked,
     Move::Hand, MAQUETA_TEXT("Story", "A budget holds a pod"),
     MAQUETA_TEXT("Story", "[You] may not evict one of the pods yet."),
     MAQUETA_TEXT("Story",
                  "A PodDisruptionBudget allows no further loss now. kubectl tries again.")},
    {BeatKind::PodDeleted, byPerson, Goals(Drain), Milestone::Deleted, Move::Asks,
     MAQUETA_TEXT("Story", "You evict a pod"),
     MAQUETA_TEXT("Story", "[You] evict a pod of {workload} from {node}."),
     MAQUETA_TEXT("Story", "To evict is to delete: a pod never moves. We follow this one."),
     MAQUETA_TEXT("Story", "evict it"), MAQUETA_TEXT("Story", "{workload} pod: Terminating")},
    {BeatKind::PodDeleted, byTaint, Goals(harms, Request), Milestone::Deleted, Move::Writes,
     MAQUETA_TEXT("Story", "A pod is evicted"),
     MAQUETA_TEXT("Story", "The [Controller Manager] evicts a pod of {workload} from {node}."),
     MAQUETA_TEXT("Story", "The pod may not stay under the node's NoExecute taint. To evict is to "
                           "delete: pods never move."),
     MAQUETA_TEXT("Story", "marks its record"),
     MAQUETA_TEXT("Story", "{workload} pod: Terminating")},
    {BeatKind::PodDeleted, byDaemonSet, Goals(Request), Milestone::Deleted, Move::Writes,
     MAQUETA_TEXT("Story", "A pod is deleted"),
     MAQUETA_TEXT("Story", "The [Controller Manager] deletes a pod of {workload}."),
     MAQUETA_TEXT("Story",
                  "A DaemonSet keeps pods only on nodes that suit it, and {node} no longer does."),
     MAQUETA_TEXT("Story", "marks its record"),
     MAQUETA_TEXT("Story", "{workload} pod: Terminating")},
    {BeatKind::PodDeleted, byStatefulSet, Goals(Request), Milestone::Deleted, Move::Writes,
     MAQUETA_TEXT("Story", "A pod is deleted"),
     MAQUETA_TEXT("Story", "The [Controller Manager] deletes a pod of {workload}."),
     MAQUETA_TEXT(
         "Story",
         "A StatefulSet deletes a pod that has failed, or that it does not need any more."),
     MAQUETA_TEXT("Story", "marks its record"),
     MAQUETA_TEXT("Story", "{workload} pod: Terminating")},
    {BeatKind::PodEnded, isCollectedFromANode, Goals(harms, Request), Milestone::Deleted,
     Move::Writes, MAQUETA_TEXT("Story", "A lost pod is deleted"),
     MAQUETA_TEXT("Story", "The [Controller Manager] deletes the record of a pod of {workload}."),
     MAQUETA_TEXT("Story",
                  "Its node {node} is marked out-of-service, so nobody waits for its kubelet."),
     MAQUETA_TEXT("Story", "deletes a record")},
    {BeatKind::PodEnded, isCollectedReplica, Goals(harms, Request), Milestone::Deleted,
     Move::Writes, MAQUETA_TEXT("Story", "A lost pod is deleted"),
     MAQUETA_TEXT("Story", "The [Controller Manager] deletes the record of a pod of {workload}."),
     MAQUETA_TEXT("Story", "Its node {node} no longer exists."),
     MAQUETA_TEXT("Story", "deletes a record")},
    {BeatKind::PodDeleted, byController, Goals(Update), Milestone::Deleted, Move::Writes,
     MAQUETA_TEXT("Story", "An outdated pod is deleted"),
     MAQUETA_TEXT("Story", "The [Controller Manager] deletes an outdated pod of {workload}."),
     MAQUETA_TEXT("Story", "An update replaces pods. Only those of the desired version stay."),
     MAQUETA_TEXT("Story", "marks its record"),
     MAQUETA_TEXT("Story", "{workload} pod: Terminating")},
    {BeatKind::PodDeleted, byController, Goals(Shrink, Request, Load), Milestone::Deleted,
     Move::Writes, MAQUETA_TEXT("Story", "A pod is deleted"),
     MAQUETA_TEXT("Story", "The [Controller Manager] deletes a pod of {workload}."),
     MAQUETA_TEXT("Story", "It reconciles: the desired state has no place for this pod any more."),
     MAQUETA_TEXT("Story", "marks its record"),
     MAQUETA_TEXT("Story", "{workload} pod: Terminating")},
    {BeatKind::PodStopping, When(field::existed, "no"), Goals(Restore, Repair, Maintenance),
     Milestone::Stopped, Move::Hears, MAQUETA_TEXT("Story", "A kubelet stops {workload}"),
     MAQUETA_TEXT("Story",
                  "The [kubelet] of {node} stops a {workload} container that has no record."),
     MAQUETA_TEXT("Story", "A kubelet reconciles its node: it stops what has no record."),
     MAQUETA_TEXT("Story", "no record of it")},
    {BeatKind::PodStopping, nullptr, Goals(Shrink, Request, Load, Repair), Milestone::Stopped,
     Move::Hears, MAQUETA_TEXT("Story", "A kubelet stops the deleted pod"),
     MAQUETA_TEXT("Story", "The [kubelet] of {node} stops a container of {workload}."),
     MAQUETA_TEXT("Story",
                  "The pod was deleted. The program gets a signal (SIGTERM) and time to finish."),
     MAQUETA_TEXT("Story", "stop this pod")},
    // The pod that is followed.
    {BeatKind::PodCreated, findsItsVolume, placing, Milestone::Created, Move::Writes,
     MAQUETA_TEXT("Story", "A new {name} gets the same claim"),
     MAQUETA_TEXT("Story", "The [Controller Manager] creates {name}, which finds {claim}."),
     MAQUETA_TEXT(
         "Story",
         "A StatefulSet's pod has a fixed name and a fixed claim. The claim has kept its volume."),
     MAQUETA_TEXT("Story", "creates a record"), MAQUETA_TEXT("Story", "new pod: no node")},
    {BeatKind::PodCreated, isOrdinalWithClaim, placing, Milestone::Created, Move::Writes,
     MAQUETA_TEXT("Story", "{name} gets a claim"),
     MAQUETA_TEXT("Story", "The [Controller Manager] creates {name}, with the claim {claim}."),
     MAQUETA_TEXT(
         "Story",
         "A claim asks for a volume. It is a record of its own, so it can outlive the pod."),
     MAQUETA_TEXT("Story", "creates a record"), MAQUETA_TEXT("Story", "new pod: no node")},
    {BeatKind::PodCreated, byController, Goals(Update), Milestone::Created, Move::Writes,
     MAQUETA_TEXT("Story", "A new pod gets a record"),
     MAQUETA_TEXT("Story",
                  "The [Controller Manager] creates a pod of {workload} in the desired version."),
     MAQUETA_TEXT("Story", "It writes only a record. We follow this pod."),
     MAQUETA_TEXT("Story", "creates a record"), MAQUETA_TEXT("Story", "new pod: no node")},
    {BeatKind::PodCreated, When(field::count, "*"), placing, Milestone::Created, Move::Writes,
     MAQUETA_TEXT("Story", "A new pod gets a record"),
     MAQUETA_TEXT("Story", "The [Controller Manager] counts {count} of {replicas} {workload} pods "
                           "and creates another."),
     MAQUETA_TEXT("Story", "Its ReplicaSet controller reconciles with the desired state, record by "
                           "record. We follow this one."),
     MAQUETA_TEXT("Story", "creates a record"), MAQUETA_TEXT("Story", "new pod: no node")},
    {BeatKind::PodCreated, ofDaemonSet, placing, Milestone::Created, Move::Writes,
     MAQUETA_TEXT("Story", "A new pod gets a record"),
     MAQUETA_TEXT("Story", "The [Controller Manager] creates a pod of {workload}."),
     MAQUETA_TEXT(
         "Story",
         "A DaemonSet asks for one pod on each node that suits it. We follow this new record."),
     MAQUETA_TEXT("Story", "creates a record"), MAQUETA_TEXT("Story", "new pod: no node")},
    {BeatKind::PodCreated, byController, placing, Milestone::Created, Move::Writes,
     MAQUETA_TEXT("Story", "A new pod gets a record"),
     MAQUETA_TEXT("Story", "The [Controller Manager] creates a pod of {workload}."),
     MAQUETA_TEXT("Story", "It reconciles: the desired state asks for a pod that is not there. It "
                           "writes only a record."),
     MAQUETA_TEXT("Story", "creates a record"), MAQUETA_TEXT("Story", "new pod: no node")},
    {BeatKind::PodUnschedulable, When(field::bound, ""), placing, Milestone::Unfit, Move::Alone,
     MAQUETA_TEXT("Story", "No node fits"),
     MAQUETA_TEXT("Story", "The [Scheduler] finds no node for the pod."),
     MAQUETA_TEXT(
         "Story",
         "The pod stays a record (Pending). The Scheduler tries again when the cluster changes.")},
    {BeatKind::PodPreempted, nullptr, Goals(Deploy, Update), Milestone::Blocked, Move::Alone,
     MAQUETA_TEXT("Story", "Another pod has to go"),
     MAQUETA_TEXT("Story", "The [Scheduler] deletes another pod from {node}."),
     MAQUETA_TEXT("Story", "That one has a lower priority, so it has to make room (preemption).")},
    {BeatKind::PodScheduled, nullptr, placing, Milestone::Scheduled, Move::Writes,
     MAQUETA_TEXT("Story", "The Scheduler picks {node}"),
     MAQUETA_TEXT("Story", "The [Scheduler] picks {node} for the {workload} pod."),
     MAQUETA_TEXT("Story", "It scores the nodes that fit, and takes the best. It only writes the "
                           "record, and never talks to the node."),
     MAQUETA_TEXT("Story", "writes “{node}”"), MAQUETA_TEXT("Story", "{workload} pod: on {node}")},
    {BeatKind::ContainerStarted, When(field::restarts, "0"), Goals(Restore), Milestone::Started,
     Move::Hears, MAQUETA_TEXT("Story", "A kubelet starts {workload}"),
     MAQUETA_TEXT("Story", "The [kubelet] of {node} starts a container of {workload}."),
     MAQUETA_TEXT(
         "Story",
         "A kubelet reconciles its node: it starts what has a record. The container is a new one."),
     MAQUETA_TEXT("Story", "a pod for you")},
    {BeatKind::ContainerStarted, When(field::restarts, "0"), placing, Milestone::Started,
     Move::Hears, MAQUETA_TEXT("Story", "The kubelet starts the pod"),
     MAQUETA_TEXT("Story", "The [kubelet] of {node} starts a container of {workload}."),
     MAQUETA_TEXT("Story", "It watches the API server for records that name its node. Until now "
                           "the pod was only a record."),
     MAQUETA_TEXT("Story", "a pod for you")},
    {BeatKind::ContainerStarted, nullptr, Goals(Program, Load, Repair, Maintenance),
     Milestone::Started, Move::Alone, MAQUETA_TEXT("Story", "The kubelet restarts it"),
     MAQUETA_TEXT("Story", "The [kubelet] of {node} restarts a container of {workload}."),
     MAQUETA_TEXT("Story", "It is the same pod on the same node. No controller and no Scheduler is "
                           "needed for that.")},
    {BeatKind::ImagePullFailed, nullptr, placing, Milestone::Failed, Move::Alone,
     MAQUETA_TEXT("Story", "The image does not come"),
     MAQUETA_TEXT("Story", "The [kubelet] of {node} cannot download (pull) {image}."),
     MAQUETA_TEXT("Story", "Without its image no container starts. The kubelet tries again, and "
                           "waits longer each time.")},
    {BeatKind::PodRejected, nullptr, placing, Milestone::Failed, Move::Alone,
     MAQUETA_TEXT("Story", "The kubelet refuses the pod"),
     MAQUETA_TEXT("Story", "The [kubelet] of {node} refuses the pod ({reason})."),
     MAQUETA_TEXT("Story", "A kubelet checks for itself whether a pod fits its node.")},
    {BeatKind::ContainerEnded, isFailure, programs, Milestone::Failed, Move::Alone,
     MAQUETA_TEXT("Story", "A container ends"),
     MAQUETA_TEXT("Story", "The [kubelet] of {node} sees a container of {workload} end."),
     MAQUETA_TEXT("Story", "Its exit code is {code} ({reason}). The pod's record stays.")},
    {BeatKind::ProbeFailed, When(field::probe, "Readiness"), Goals(Program), Milestone::Failed,
     Move::Alone, MAQUETA_TEXT("Story", "A health check fails"),
     MAQUETA_TEXT("Story", "The [kubelet] of {node} gets no good answer from {workload}."),
     MAQUETA_TEXT("Story",
                  "The readiness probe fails, so the pod gets no requests until it passes again.")},
    {BeatKind::ProbeFailed, isFatalProbe, programs, Milestone::Failed, Move::Alone,
     MAQUETA_TEXT("Story", "A health check fails"),
     MAQUETA_TEXT("Story", "The [kubelet] of {node} gets no good answer from {workload}."),
     MAQUETA_TEXT("Story",
                  "Its probe ({probe}) has failed too often, so the kubelet ends the container.")},
    // A pod that is resized.
    {BeatKind::PodResized, When(field::reason, "Deferred"), Goals(Resize), Milestone::ResizeWaits,
     Move::Hears, MAQUETA_TEXT("Story", "The resize has to wait"),
     MAQUETA_TEXT("Story", "The [kubelet] of {node} has no room for the new size now."),
     MAQUETA_TEXT(
         "Story",
         "Other pods have asked for that room. It tries again when they need less (Deferred)."),
     newSize},
    {BeatKind::PodResized, When(field::reason, "Infeasible"), Goals(Resize), Milestone::ResizeWaits,
     Move::Hears, MAQUETA_TEXT("Story", "The new size never fits"),
     MAQUETA_TEXT("Story", "The [kubelet] of {node} refuses the new size."),
     MAQUETA_TEXT("Story",
                  "It is more than the whole node has (Infeasible), and a pod never moves."),
     newSize},
    {BeatKind::PodResized, When(field::reason, "Error"), Goals(Resize), Milestone::ResizeWaits,
     Move::Hears, MAQUETA_TEXT("Story", "The limit is below the use"),
     MAQUETA_TEXT("Story", "The [kubelet] of {node} does not lower the memory limit."),
     MAQUETA_TEXT(
         "Story",
         "The container uses more than that, and would be killed. The kubelet tries again."),
     newSize},
    {BeatKind::PodResized, When(field::reason, "RestartContainer"), Goals(Resize),
     Milestone::Resized, Move::Hears, MAQUETA_TEXT("Story", "A container restarts"),
     MAQUETA_TEXT("Story", "The [kubelet] of {node} restarts a container with the new size."),
     MAQUETA_TEXT(
         "Story",
         "Its resizePolicy asks for that, because some programs read their limits only once."),
     newSize},
    {BeatKind::PodResized, When(field::reason, ""), Goals(Resize), Milestone::Resized, Move::Hears,
     MAQUETA_TEXT("Story", "The kubelet resizes it"),
     MAQUETA_TEXT("Story", "The [kubelet] of {node} gives the {workload} pod its new size."),
     MAQUETA_TEXT(
         "Story",
         "The node has room for it. No container restarts, and the pod keeps its address."),
     newSize},
};

} // namespace conditions

const Plot* plotFor(const cluster::Beat& beat, Goal goal) {
    if (isOfRequest(beat)) return requestPlotFor(beat);
    for (const auto plots :
         {actionPlots(), autoscalerPlots(), std::span<const Plot>(conditions::ofReactions)})
        for (const Plot& plot : plots)
            if (plot.kind == beat.kind && plot.goals.has(goal) && plot.when.holds(beat))
                return &plot;
    return nullptr;
}

const Plot* plotFor(const cluster::Beat& beat) {
    using enum Goal;
    for (const Goal goal : {Request, Replace, Fault, Repair, Load, Program, Drain})
        if (const Plot* plot = plotFor(beat, goal); plot && plot->move != Move::Waits) return plot;
    return nullptr;
}

} // namespace maqueta::story
