#include "diagram/text/captions.h"

#include "base/sentence.h"
#include "cluster/trace/beat_object.h"

#include <algorithm>
#include <cctype>

namespace maqueta::diagram {
namespace {

using cluster::Beat;
using cluster::BeatKind;
namespace field = cluster::field;

bool isRequest(const Beat& b) {
    return b.get(field::isRequest);
}
// An init container that has done its job is routine.
bool isNotableEnd(const Beat& b) {
    return !b.get(field::init) || b.get(field::code) != 0;
}
bool accepted(const Beat& b) {
    return b.get(field::ok);
}
bool isStoredOnly(const Beat& b) {
    return b.get(field::stored);
}
bool isHalfSimulated(const Beat& b) {
    return !b.get(field::lacks).empty();
}
constexpr char fullDisk[] = "no-space";
constexpr char noQuorum[] = "no-quorum";
constexpr char noLeader[] = "no-leader";
constexpr char noServer[] = "no-server";
constexpr char noBalancer[] = "balancer";
constexpr char noCable[] = "cable";
bool byYou(const Beat& b) {
    return b.part == "kubectl";
}
template <const char* why>
bool unserved(const Beat& b) {
    return b.get(field::why) == why;
}
bool isAgain(const Beat& b) {
    return b.get(field::again);
}
bool ofControlPlane(const Beat& b) {
    return b.get(field::role) == "control-plane";
}
bool ofEtcd(const Beat& b) {
    return b.get(field::role) == "etcd";
}
bool withoutMember(const Beat& b) {
    return ofControlPlane(b) && !b.get(field::hostsMember);
}
bool ofWorker(const Beat& b) {
    return b.get(field::role) == "worker";
}
bool byNeed(const Beat& b) {
    return b.get(field::writer) == "cluster-autoscaler";
}
bool ofReadyWorker(const Beat& b) {
    return ofWorker(b) && b.get(field::ready);
}
bool bySilence(const Beat& b) {
    return b.get(field::reason) == "NodeStatusUnknown" && b.get(field::silence).has_value();
}
// Longer than the patience: another controller manager began to count.
bool byLongSilence(const Beat& b) {
    constexpr std::int64_t betweenLooks = 6; // it looks every 5 s
    return bySilence(b) &&
           *b.get(field::silence) > b.get(field::patience).value_or(0) + betweenLooks;
}
bool countsAnew(const Beat& b) {
    return !b.get(field::silent).empty();
}
bool withoutPods(const Beat& b) {
    return b.get(field::runningPods).value_or(0) == 0;
}
bool withOnePod(const Beat& b) {
    return b.get(field::runningPods) == 1;
}
bool isPatient(const Beat& b) {
    return !b.get(field::cancelled) && b.get(field::seconds).has_value();
}
bool ofReplicaSet(const Beat& b) {
    return objectKind(b) == "ReplicaSet";
}
constexpr char stopServers[] = "stop-servers";
constexpr char stopStore[] = "stop-store";
constexpr char rebuild[] = "rebuild";
constexpr char startStore[] = "start-store";
constexpr char startServers[] = "start-servers";
template <const char* stage>
bool atStage(const Beat& b) {
    return b.get(field::stage) == stage;
}
bool isBumped(const Beat& b) {
    return atStage<rebuild>(b) && b.get(field::bump) != 0;
}
constexpr char learnerJoins[] = "learner";
constexpr char memberVotes[] = "voter";
template <const char* change>
bool isChange(const Beat& b) {
    return b.get(field::change) == change;
}
bool byAutoscaler(const Beat& b) {
    return b.part == "horizontal-pod-autoscaler";
}
bool addsPods(const Beat& b) {
    return byAutoscaler(b) && b.get(field::to) > b.get(field::from);
}
bool isLate(const Beat& b) {
    return b.get(field::reason) == "late";
}
// A request that somebody follows, at one of its four questions.
template <int question>
bool answersWell(const Beat& b) {
    return b.get(field::question) == question && b.get(field::ok);
}
template <int question>
bool answersBadly(const Beat& b) {
    return b.get(field::question) == question && !b.get(field::ok);
}
bool fromOutside(const Beat& b) {
    return answersWell<1>(b) && b.get(field::how) == "outside";
}
bool isFenced(const Beat& b) {
    return answersWell<3>(b) && !b.get(field::policy).empty();
}
bool ofOnePod(const Beat& b) {
    return answersWell<2>(b) && b.get(field::count).value_or(1) <= 1;
}
constexpr char lostOnTheWay[] = "lost";
bool isLost(const Beat& b) {
    return answersBadly<4>(b) && b.get(field::why) == lostOnTheWay;
}
bool onANode(const Beat& b) {
    return !b.get(field::node).empty();
}

// The first rule that fits is taken.
constexpr CaptionRule rules[] = {
    {BeatKind::Acted, isRequest, MAQUETA_TEXT("Captions", "You ask: {text}."),
     MAQUETA_TEXT("Captions", "The API server is the only door.")},
    {BeatKind::RequestAnswered, isStoredOnly,
     MAQUETA_TEXT("Captions", "{object} is stored. Nothing in this model acts on it:"),
     MAQUETA_TEXT("Captions", "{lacks}.")},
    {BeatKind::RequestAnswered, isHalfSimulated, MAQUETA_TEXT("Captions", "{object} is accepted:"),
     MAQUETA_TEXT("Captions", "{lacks}.")},
    {BeatKind::RequestAnswered, accepted,
     MAQUETA_TEXT("Captions", "A majority of etcd has it on disk: accepted."),
     MAQUETA_TEXT("Captions", "Now the controllers see it.")},
    {BeatKind::RequestAnswered, unserved<fullDisk>,
     MAQUETA_TEXT("Captions", "Refused: etcd's database is full."),
     MAQUETA_TEXT("Captions", "Nothing can be written; what is there is still read.")},
    {BeatKind::RequestAnswered, unserved<noQuorum>,
     MAQUETA_TEXT("Captions", "Refused: etcd has no majority."),
     MAQUETA_TEXT("Captions", "{answering} of {voters} members answer, {needed} are needed.")},
    {BeatKind::RequestAnswered, unserved<noLeader>,
     MAQUETA_TEXT("Captions", "Refused: etcd has no leader at this moment."),
     MAQUETA_TEXT("Captions", "Ask again when one is elected.")},
    {BeatKind::RequestAnswered, unserved<noServer>,
     MAQUETA_TEXT("Captions", "Refused: no API server is ready."),
     MAQUETA_TEXT("Captions", "The pods keep running.")},
    {BeatKind::RequestAnswered, unserved<noBalancer>,
     MAQUETA_TEXT("Captions", "Nobody answers: the load balancer is out of reach."),
     MAQUETA_TEXT("Captions", "The pods keep running.")},
    {BeatKind::RequestAnswered, unserved<noCable>,
     MAQUETA_TEXT("Captions", "Nobody answers: the client's cable is out."),
     MAQUETA_TEXT("Captions", "The cluster goes on without you.")},
    {BeatKind::RequestAnswered, nullptr, MAQUETA_TEXT("Captions", "Refused: {reason}."),
     MAQUETA_TEXT("Captions", "{message}")},
    {BeatKind::RequestRepeated, byYou,
     MAQUETA_TEXT("Captions", "kubectl waits {seconds} s and asks again, {number} of {most}:"),
     MAQUETA_TEXT("Captions", "{message}")},
    {BeatKind::EvictionBlocked, nullptr,
     MAQUETA_TEXT("Captions", "The drain of {node} waits: budget {budget} keeps {object} there."),
     MAQUETA_TEXT("Captions", "{message}")},
    {BeatKind::WritesStopped, withoutPods, MAQUETA_TEXT("Captions", "Nothing can be changed now."),
     MAQUETA_TEXT("Captions", "{answering} of {voters} members of etcd work, {needed} are needed."),
     true},
    {BeatKind::WritesStopped, withOnePod, MAQUETA_TEXT("Captions", "Nothing can be changed now."),
     MAQUETA_TEXT("Captions", "The pod keeps running."), true},
    {BeatKind::WritesStopped, nullptr, MAQUETA_TEXT("Captions", "Nothing can be changed now."),
     MAQUETA_TEXT("Captions", "The {pods} pods keep running."), true},
    {BeatKind::WritesResumed, nullptr, MAQUETA_TEXT("Captions", "Changes are possible again:"),
     MAQUETA_TEXT("Captions", "{answering} of {voters} members of etcd work."), true},
    {BeatKind::MachineAdded, ofEtcd,
     MAQUETA_TEXT("Captions", "{machine} is to hold a copy of etcd."),
     MAQUETA_TEXT("Captions", "It copies the store first.")},
    {BeatKind::MachineAdded, withoutMember,
     MAQUETA_TEXT("Captions", "{machine} joins the control plane."),
     MAQUETA_TEXT("Captions", "Its API server asks the etcd that is there.")},
    {BeatKind::MachineAdded, ofControlPlane,
     MAQUETA_TEXT("Captions", "{machine} joins the control plane."),
     MAQUETA_TEXT("Captions", "Its etcd member copies the store first.")},
    {BeatKind::MachineAdded, byNeed, MAQUETA_TEXT("Captions", "Some pods fit nowhere:"),
     MAQUETA_TEXT("Captions", "the cluster autoscaler adds {machine}.")},
    {BeatKind::MachineAdded, ofWorker, MAQUETA_TEXT("Captions", "{machine} is new and boots."),
     MAQUETA_TEXT("Captions", "Its kubelet will register it as a Node.")},
    {BeatKind::MachineAdded, nullptr, MAQUETA_TEXT("Captions", "{machine} is new and boots."), ""},
    {BeatKind::MachineLeaving, nullptr,
     MAQUETA_TEXT("Captions", "{machine} is to go. Its etcd member leaves first:"),
     MAQUETA_TEXT("Captions", "the others must agree to that.")},
    {BeatKind::MachineRemoved, byNeed,
     MAQUETA_TEXT("Captions", "Nothing has run on {machine} for a while:"),
     MAQUETA_TEXT("Captions", "the cluster autoscaler gives it back.")},
    {BeatKind::MachineRemoved, nullptr, MAQUETA_TEXT("Captions", "{machine} is taken away,"),
     MAQUETA_TEXT("Captions", "with its disk.")},
    {BeatKind::PowerLost, ofEtcd, MAQUETA_TEXT("Captions", "{machine} goes dark: one copy less."),
     MAQUETA_TEXT("Captions", "A majority of the others goes on.")},
    {BeatKind::PowerLost, ofControlPlane, MAQUETA_TEXT("Captions", "{machine} goes dark."),
     MAQUETA_TEXT("Captions", "Every pod keeps running.")},
    {BeatKind::PowerLost, ofReadyWorker,
     MAQUETA_TEXT("Captions", "{machine} has no power. The cluster still says Ready:"),
     MAQUETA_TEXT("Captions", "it cannot see it.")},
    {BeatKind::PowerLost, nullptr, MAQUETA_TEXT("Captions", "{machine} has no power."),
     MAQUETA_TEXT("Captions", "Nothing runs there.")},
    {BeatKind::PowerBack, nullptr, MAQUETA_TEXT("Captions", "Power is back on {machine}:"),
     MAQUETA_TEXT("Captions", "its processes start again and report.")},
    {BeatKind::CablePulled, nullptr,
     MAQUETA_TEXT("Captions", "{machine} is cut off, yet it runs on:"),
     MAQUETA_TEXT("Captions", "nobody hears it.")},
    {BeatKind::CablePlugged, nullptr, MAQUETA_TEXT("Captions", "{machine} is connected again"),
     MAQUETA_TEXT("Captions", "and catches up.")},
    {BeatKind::NetworkCut, nullptr,
     MAQUETA_TEXT("Captions", "The road is cut. No machine is broken:"),
     MAQUETA_TEXT("Captions", "they just cannot hear each other.")},
    {BeatKind::NetworkHealed, nullptr, MAQUETA_TEXT("Captions", "The road is whole again:"),
     MAQUETA_TEXT("Captions", "everyone hears everyone.")},
    {BeatKind::FaultInjected, nullptr, MAQUETA_TEXT("Captions", "By your hand: {text}."),
     MAQUETA_TEXT("Captions", "The x on its badge heals it."), true},
    {BeatKind::FaultHealed, nullptr, MAQUETA_TEXT("Captions", "By your hand {text}."), "", true},
    {BeatKind::ProcessCrashed, nullptr, MAQUETA_TEXT("Captions", "{process} crashes on {machine}."),
     MAQUETA_TEXT("Captions", "What it had in memory is gone.")},
    {BeatKind::ProcessExited, nullptr, MAQUETA_TEXT("Captions", "{part} on {machine} ends itself:"),
     MAQUETA_TEXT("Captions", "it lost its Lease.")},
    {BeatKind::BackendDown, nullptr,
     MAQUETA_TEXT("Captions", "The load balancer takes {machine} out:"),
     MAQUETA_TEXT("Captions", "its API server does not answer.")},
    {BeatKind::BackendUp, isAgain,
     MAQUETA_TEXT("Captions", "The load balancer counts on {machine} again."), ""},
    {BeatKind::BackendUp, nullptr,
     MAQUETA_TEXT("Captions", "The load balancer counts on {machine}:"),
     MAQUETA_TEXT("Captions", "its API server is ready.")},
    {BeatKind::ElectionStarted, nullptr,
     MAQUETA_TEXT("Captions", "{machine} hears no leader and asks:"),
     MAQUETA_TEXT("Captions", "would you vote for me?")},
    {BeatKind::LeaderElected, nullptr,
     MAQUETA_TEXT("Captions", "Term {term}: {votes} votes, a majority."),
     MAQUETA_TEXT("Captions", "The crown goes to {machine}."), true},
    {BeatKind::LeaderStoodDown, nullptr,
     MAQUETA_TEXT("Captions", "Without a majority {machine} gives up the crown"),
     MAQUETA_TEXT("Captions", "by itself."), true},
    {BeatKind::MembershipChanged, isChange<learnerJoins>,
     MAQUETA_TEXT("Captions", "{member} joins etcd as a learner:"),
     MAQUETA_TEXT("Captions", "it copies the store, and has no vote yet.")},
    {BeatKind::MembershipChanged, isChange<memberVotes>,
     MAQUETA_TEXT("Captions", "{member} has caught up, and votes now:"),
     MAQUETA_TEXT("Captions", "{voters} voting, {quorum} must agree.")},
    {BeatKind::MembershipChanged, nullptr, MAQUETA_TEXT("Captions", "{member} leaves etcd:"),
     MAQUETA_TEXT("Captions", "{voters} voting, {quorum} must agree.")},
    {BeatKind::SnapshotInstalled, nullptr,
     MAQUETA_TEXT("Captions", "{machine} was too far behind:"),
     MAQUETA_TEXT("Captions", "it copies the leader's snapshot.")},
    {BeatKind::SnapshotSaved, nullptr,
     MAQUETA_TEXT("Captions", "A photo of etcd at revision {revision}:"),
     MAQUETA_TEXT("Captions", "one file, {keys} keys. Nothing stops."), true},
    {BeatKind::SnapshotLoaded, nullptr,
     MAQUETA_TEXT("Captions", "A photo from a file: etcd at revision {revision}."),
     MAQUETA_TEXT("Captions", "It waits on the shelf until somebody restores it.")},
    {BeatKind::RestoreStarted, nullptr,
     MAQUETA_TEXT("Captions", "Back to revision {revision}: API servers stop, then etcd."),
     MAQUETA_TEXT("Captions", "The pods keep running.")},
    {BeatKind::RestoreStep, atStage<stopServers>,
     MAQUETA_TEXT("Captions", "Every API server stops."),
     MAQUETA_TEXT("Captions", "Requests fail; the pods keep running."), true},
    {BeatKind::RestoreStep, atStage<stopStore>,
     MAQUETA_TEXT("Captions", "Then every etcd member stops."),
     MAQUETA_TEXT("Captions", "Kubelets cannot report; containers run."), true},
    {BeatKind::RestoreStep, isBumped,
     MAQUETA_TEXT("Captions", "The same photo goes into every member:"),
     MAQUETA_TEXT("Captions", "old content, and revisions that nobody has seen."), true},
    {BeatKind::RestoreStep, atStage<rebuild>,
     MAQUETA_TEXT("Captions", "The same photo goes into every member:"),
     MAQUETA_TEXT("Captions", "a new etcd cluster, old content."), true},
    {BeatKind::RestoreStep, atStage<startStore>, MAQUETA_TEXT("Captions", "The members start"),
     MAQUETA_TEXT("Captions", "and elect a leader."), true},
    {BeatKind::RestoreStep, atStage<startServers>, MAQUETA_TEXT("Captions", "API servers return;"),
     MAQUETA_TEXT("Captions", "everyone lists and watches anew."), true},
    {BeatKind::RestoreStep, nullptr, MAQUETA_TEXT("Captions", "{text}."), "", true},
    {BeatKind::RestoreDone, nullptr, MAQUETA_TEXT("Captions", "The records are back."),
     MAQUETA_TEXT("Captions", "Data in volumes and memory is not in etcd.")},
    {BeatKind::LeaseTaken, countsAnew,
     MAQUETA_TEXT("Captions", "The Controller Manager on {machine} takes over and counts anew:"),
     MAQUETA_TEXT("Captions", "{silent} may be silent for {patience} s more.")},
    {BeatKind::LeaseTaken, nullptr,
     MAQUETA_TEXT("Captions", "{machine} takes the Lease of {lease}"),
     MAQUETA_TEXT("Captions", "and acts from now on.")},
    {BeatKind::LeaseLost, nullptr, MAQUETA_TEXT("Captions", "{lease} on {machine} stops acting:"),
     MAQUETA_TEXT("Captions", "it could not renew its Lease.")},
    {BeatKind::NodeRegistered, nullptr, MAQUETA_TEXT("Captions", "{name} joins the cluster"),
     MAQUETA_TEXT("Captions", "as a Node.")},
    {BeatKind::NodeReady, nullptr, MAQUETA_TEXT("Captions", "{name} is Ready:"),
     MAQUETA_TEXT("Captions", "pods may be scheduled there.")},
    {BeatKind::NodeNotReady, byLongSilence,
     MAQUETA_TEXT("Captions", "{silence} s of silence: {name} is NotReady."),
     MAQUETA_TEXT("Captions", "A new Controller Manager had begun to count anew.")},
    {BeatKind::NodeNotReady, bySilence,
     MAQUETA_TEXT("Captions", "{patience} s of silence: {name} is NotReady."),
     MAQUETA_TEXT("Captions", "No new pods, no more Service traffic there.")},
    {BeatKind::NodeNotReady, nullptr, MAQUETA_TEXT("Captions", "{name} is NotReady:"),
     MAQUETA_TEXT("Captions", "{reason}.")},
    {BeatKind::EvictionPlanned, isPatient,
     MAQUETA_TEXT("Captions", "{node}'s pods may stay {seconds} s more:"),
     MAQUETA_TEXT("Captions", "the node might come back.")},
    {BeatKind::ReplicasChanged, addsPods,
     MAQUETA_TEXT("Captions", "{object} is too busy, so its {from} pods become {to}."),
     MAQUETA_TEXT("Captions", "The autoscaler measures what they use.")},
    {BeatKind::ReplicasChanged, byAutoscaler,
     MAQUETA_TEXT("Captions", "{object} has little to do: {to} pods are enough."),
     MAQUETA_TEXT("Captions", "The autoscaler waited to be sure.")},
    {BeatKind::ReplicasChanged, ofReplicaSet,
     MAQUETA_TEXT("Captions", "The Controller Manager counts: {object} shall have {to} pods."),
     MAQUETA_TEXT("Captions", "It makes or ends them.")},
    {BeatKind::RolloutProgress, nullptr,
     MAQUETA_TEXT("Captions", "{available} of {replicas} pods are available."), ""},
    {BeatKind::RolloutComplete, nullptr, MAQUETA_TEXT("Captions", "{object} is rolled out:"),
     MAQUETA_TEXT("Captions", "every copy is available.")},
    {BeatKind::RolloutFailed, nullptr,
     MAQUETA_TEXT("Captions", "{object} makes no progress: it only reports failure."),
     MAQUETA_TEXT("Captions", "Going back is your order: undo.")},
    {BeatKind::PodCreated, nullptr, MAQUETA_TEXT("Captions", "A new pod waits:"),
     MAQUETA_TEXT("Captions", "{object} has no node yet.")},
    {BeatKind::PodDecided, nullptr, MAQUETA_TEXT("Captions", "The Scheduler chooses {node}:"),
     MAQUETA_TEXT("Captions", "{points} points, {feasible} nodes were possible.")},
    {BeatKind::PodScheduled, nullptr,
     MAQUETA_TEXT("Captions", "It writes \"{node}\" on the pod, in the API."),
     MAQUETA_TEXT("Captions", "It never talks to the worker.")},
    {BeatKind::PodUnschedulable, nullptr, MAQUETA_TEXT("Captions", "{object} fits nowhere:"),
     MAQUETA_TEXT("Captions", "{message}")},
    {BeatKind::PodHeard, nullptr, MAQUETA_TEXT("Captions", "{node}'s kubelet is listening,"),
     MAQUETA_TEXT("Captions", "and hears: a pod for you.")},
    {BeatKind::PodRejected, nullptr, MAQUETA_TEXT("Captions", "{node}'s kubelet refuses the pod:"),
     MAQUETA_TEXT("Captions", "{reason}.")},
    {BeatKind::ImagePulling, nullptr, MAQUETA_TEXT("Captions", "{node} pulls the image"),
     MAQUETA_TEXT("Captions", "{image}.")},
    {BeatKind::ImagePullFailed, nullptr,
     MAQUETA_TEXT("Captions", "The image {image} cannot be pulled:"),
     MAQUETA_TEXT("Captions", "the kubelet tries again, later and later.")},
    {BeatKind::ContainerStarted, nullptr, MAQUETA_TEXT("Captions", "The container starts"),
     MAQUETA_TEXT("Captions", "on {node}.")},
    {BeatKind::ContainerEnded, isNotableEnd,
     MAQUETA_TEXT("Captions", "A container of {object} ended:"),
     MAQUETA_TEXT("Captions", "{reason}.")},
    {BeatKind::BackOff, nullptr, MAQUETA_TEXT("Captions", "{reason}:"),
     MAQUETA_TEXT("Captions", "the kubelet waits before it tries again.")},
    {BeatKind::JobEnded, accepted, MAQUETA_TEXT("Captions", "{object} is complete:"),
     MAQUETA_TEXT("Captions", "its pods stay, so that you can read what they did.")},
    {BeatKind::JobEnded, nullptr, MAQUETA_TEXT("Captions", "{object} has failed for good:"),
     MAQUETA_TEXT("Captions", "{message}")},
    {BeatKind::VisitsFail, isLate, MAQUETA_TEXT("Captions", "A visitor of {name} gets no answer."),
     MAQUETA_TEXT("Captions", "The first one waited for 5 s.")},
    {BeatKind::VisitsFail, nullptr, MAQUETA_TEXT("Captions", "A visitor of {name} is refused:"),
     MAQUETA_TEXT("Captions", "nobody there can answer.")},
    {BeatKind::VisitsAnswered, nullptr,
     MAQUETA_TEXT("Captions", "All visitors of {name} are answered again."),
     MAQUETA_TEXT("Captions", "{count} were not.")},
    {BeatKind::RequestStep, fromOutside,
     MAQUETA_TEXT("Captions", "Where is {name}? Its name leads to {address}."),
     MAQUETA_TEXT("Captions", "By this address people outside come in."), true},
    {BeatKind::RequestStep, answersWell<1>, MAQUETA_TEXT("Captions", "Where is {name}? {text}."),
     MAQUETA_TEXT("Captions", "That is the Service's address, and no pod has it."), true},
    {BeatKind::RequestStep, answersBadly<1>,
     MAQUETA_TEXT("Captions", "{from} cannot find {name}: {text}."),
     MAQUETA_TEXT("Captions", "Without an address nothing is sent."), true},
    {BeatKind::RequestStep, ofOnePod, MAQUETA_TEXT("Captions", "{node} sends it to the only pod."),
     MAQUETA_TEXT("Captions", "A Service is a rule on every worker, not a machine."), true},
    {BeatKind::RequestStep, answersWell<2>,
     MAQUETA_TEXT("Captions", "{node} picks one of {count} pods."),
     MAQUETA_TEXT("Captions", "A Service is a rule on every worker, not a machine."), true},
    {BeatKind::RequestStep, answersBadly<2>,
     MAQUETA_TEXT("Captions", "Nobody is behind {service}:"),
     MAQUETA_TEXT("Captions", "{node} refuses the request at once."), true},
    {BeatKind::RequestStep, isFenced, MAQUETA_TEXT("Captions", "The policy {policy} lets it pass."),
     MAQUETA_TEXT("Captions", "Whom its rules do not name, it keeps out."), true},
    {BeatKind::RequestStep, answersWell<3>, MAQUETA_TEXT("Captions", "Nothing forbids it:"),
     MAQUETA_TEXT("Captions", "no policy protects {workload}.")},
    {BeatKind::RequestStep, answersBadly<3>,
     MAQUETA_TEXT("Captions", "The policy {policy} drops it."),
     MAQUETA_TEXT("Captions", "Nobody says so: who asked waits for an answer."), true},
    {BeatKind::RequestStep, answersWell<4>,
     MAQUETA_TEXT("Captions", "{workload} answers after {seconds}."),
     MAQUETA_TEXT("Captions", "Every request goes this way, each time anew."), true},
    {BeatKind::RequestStep, isLost, MAQUETA_TEXT("Captions", "No answer comes: {text}."),
     MAQUETA_TEXT("Captions", "{service} still counts that pod as ready."), true},
    {BeatKind::RequestStep, nullptr, MAQUETA_TEXT("Captions", "What comes back is no answer:"),
     MAQUETA_TEXT("Captions", "{text}."), true},
    {BeatKind::ProbeFailed, nullptr, MAQUETA_TEXT("Captions", "{object} does not answer:"),
     MAQUETA_TEXT("Captions", "the kubelet acts on the failed probe.")},
    {BeatKind::PodReady, nullptr, MAQUETA_TEXT("Captions", "{object} is Ready:"),
     MAQUETA_TEXT("Captions", "it counts from now on.")},
    {BeatKind::PodNotReady, nullptr, MAQUETA_TEXT("Captions", "{object} counts as not ready:"),
     MAQUETA_TEXT("Captions", "Services avoid it.")},
    {BeatKind::PodStopping, nullptr, MAQUETA_TEXT("Captions", "{object} gets SIGTERM"),
     MAQUETA_TEXT("Captions", "and its grace period to finish.")},
    {BeatKind::PodEvicted, nullptr, MAQUETA_TEXT("Captions", "Time is up for {object}:"),
     MAQUETA_TEXT("Captions", "it is evicted from {node}.")},
    {BeatKind::PodPreempted, nullptr, MAQUETA_TEXT("Captions", "{object} makes room"),
     MAQUETA_TEXT("Captions", "for a pod of higher priority.")},
    {BeatKind::PodDeleted, onANode,
     MAQUETA_TEXT("Captions", "Deletion is ordered: {object} is Terminating."),
     MAQUETA_TEXT("Captions", "Its kubelet has to confirm.")},
    {BeatKind::PodEnded, nullptr, MAQUETA_TEXT("Captions", "{object} is gone."), ""},
    {BeatKind::OrphanEnded, nullptr, MAQUETA_TEXT("Captions", "{object} has no record any more:"),
     MAQUETA_TEXT("Captions", "the kubelet stops it.")},
};

constexpr std::size_t longestPart = 88;

// Cuts at a space, by code points, with a sign that something is missing.
std::string shortened(std::string text) {
    std::size_t columns = 0;
    std::size_t lastSpace = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if ((static_cast<unsigned char>(text[i]) & 0xC0) == 0x80) continue;
        if (text[i] == ' ') lastSpace = i;
        if (++columns > longestPart) {
            text.resize(lastSpace > 0 ? lastSpace : i);
            return text + "…";
        }
    }
    return text;
}

} // namespace

const CaptionRule* captionRule(const Beat& beat) {
    for (const CaptionRule& rule : rules)
        if (rule.kind == beat.kind && (!rule.applies || rule.applies(beat))) return &rule;
    return nullptr;
}

std::string fillCaption(std::string_view pattern, const Beat& beat, std::string_view text) {
    std::string out = base::fillSentence(pattern, [&](std::string_view name) {
        return name == "text" ? std::string(text) : valueOf(name, beat);
    });
    // No second full stop after a value that ends its own sentence.
    if (out.ends_with("..")) out.pop_back();
    if (!out.empty() && pattern.starts_with("{text}"))
        out[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(out[0])));
    return shortened(std::move(out));
}

int captionLength(const CaptionRule& rule, const Beat& beat) {
    const auto columns = [](const std::string& text) {
        return std::count_if(text.begin(), text.end(),
                             [](char c) { return (static_cast<unsigned char>(c) & 0xC0) != 0x80; });
    };
    return static_cast<int>(columns(fillCaption(rule.bold, beat, beat.text)) +
                            columns(fillCaption(rule.rest, beat, beat.text)) + 1);
}

} // namespace maqueta::diagram
