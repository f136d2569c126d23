// Conditions that choose among the captions of one kind of beat. Only captions.cpp uses them.
#pragma once

#include "cluster/trace/beat_object.h"

#include <algorithm>

namespace maqueta::diagram::conditions {

using cluster::Beat;
namespace field = cluster::field;

inline bool isRequest(const Beat& b) {
    return b.get(field::isRequest);
}
inline constexpr char visitorsCome[] = "{count} visits a second";
inline constexpr char visitorsLeave[] = "send the visitors";
inline constexpr char loadChanges[] = "set the load";
inline constexpr char programHangs[] = "make {object} stop";
template <const char* beginning>
bool isAct(const Beat& b) {
    return b.get(field::sentence).starts_with(beginning);
}
// Actions on machines, links, faults and snapshots get their caption from the beat that follows at
// once. Every other action has its own, so that an earlier caption never stays.
inline bool hasNoBeatOfItsOwn(const Beat& b) {
    constexpr std::string_view told[] = {"add ",       "remove ",   "cut the ",  "switch ",
                                         "crash the ", "pull the ", "plug ",     "heal the n",
                                         "follow a ",  "save a s",  "load the ", "restore "};
    const std::string_view act = b.get(field::sentence);
    return b.get(field::around).empty() &&
           std::ranges::none_of(told, [&](std::string_view t) { return act.starts_with(t); });
}
// An init container that has done its job is routine.
inline bool isNotableEnd(const Beat& b) {
    return !b.get(field::init) || b.get(field::code) != 0;
}
inline bool accepted(const Beat& b) {
    return b.get(field::ok);
}
inline bool isWarnedOf(const Beat& b) {
    return accepted(b) && !b.get(field::warnings).empty();
}
inline bool isStoredOnly(const Beat& b) {
    return b.get(field::stored);
}
inline bool isHalfSimulated(const Beat& b) {
    return !b.get(field::lacks).empty();
}
inline constexpr char fullDisk[] = "no-space";
inline constexpr char noQuorum[] = "no-quorum";
inline constexpr char noLeader[] = "no-leader";
inline constexpr char noServer[] = "no-server";
inline constexpr char noBalancer[] = "balancer";
inline constexpr char lostData[] = "data";
inline constexpr char noCable[] = "cable";
inline bool byYou(const Beat& b) {
    return b.part == "kubectl";
}
template <const char* why>
bool because(const Beat& b) {
    return b.get(field::why) == why;
}
inline bool isAgain(const Beat& b) {
    return b.get(field::again);
}
inline bool ofControlPlane(const Beat& b) {
    return b.get(field::role) == "control-plane";
}
inline bool ofEtcd(const Beat& b) {
    return b.get(field::role) == "etcd";
}
inline bool withoutMember(const Beat& b) {
    return ofControlPlane(b) && !b.get(field::hostsMember);
}
inline bool ofWorker(const Beat& b) {
    return b.get(field::role) == "worker";
}
inline bool byNeed(const Beat& b) {
    return b.get(field::writer) == "cluster-autoscaler";
}
inline bool ofReadyWorker(const Beat& b) {
    return ofWorker(b) && b.get(field::ready);
}
inline bool bySilence(const Beat& b) {
    return b.get(field::reason) == "NodeStatusUnknown" && b.get(field::silence).has_value();
}
// Silent for longer than the grace period, because another controller manager began to count.
inline bool byLongSilence(const Beat& b) {
    constexpr std::int64_t betweenLooks = 6; // the controller checks every 5 s
    return bySilence(b) &&
           *b.get(field::silence) > b.get(field::patience).value_or(0) + betweenLooks;
}
inline bool countsAnew(const Beat& b) {
    return !b.get(field::silent).empty();
}
inline bool withoutPods(const Beat& b) {
    return b.get(field::runningPods).value_or(0) == 0;
}
inline bool withOnePod(const Beat& b) {
    return b.get(field::runningPods) == 1;
}
inline bool isPatient(const Beat& b) {
    return !b.get(field::cancelled) && b.get(field::seconds).has_value();
}
inline bool ofReplicaSet(const Beat& b) {
    return objectKind(b) == "ReplicaSet";
}
inline constexpr char stopServers[] = "stop-servers";
inline constexpr char stopStore[] = "stop-store";
inline constexpr char rebuild[] = "rebuild";
inline constexpr char startStore[] = "start-store";
inline constexpr char startServers[] = "start-servers";
template <const char* stage>
bool atStage(const Beat& b) {
    return b.get(field::stage) == stage;
}
inline bool isBumped(const Beat& b) {
    return atStage<rebuild>(b) && b.get(field::bump) != 0;
}
inline constexpr char learnerJoins[] = "learner";
inline constexpr char memberVotes[] = "voter";
template <const char* change>
bool isChange(const Beat& b) {
    return b.get(field::change) == change;
}
inline bool byAutoscaler(const Beat& b) {
    return b.part == "horizontal-pod-autoscaler";
}
inline bool addsPods(const Beat& b) {
    return byAutoscaler(b) && b.get(field::to) > b.get(field::from);
}
inline bool isLate(const Beat& b) {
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
inline bool fromOutside(const Beat& b) {
    return answersWell<1>(b) && b.get(field::how) == "outside";
}
inline bool passesGateway(const Beat& b) {
    return b.get(field::how) == "gateway";
}
inline bool endsAtRule(const Beat& b) {
    return b.get(field::how) == "rule";
}
template <int question>
bool passesNoService(const Beat& b) {
    return answersWell<question>(b) && b.get(field::how) == "direct";
}
template <int question>
bool endsAtNoPod(const Beat& b) {
    return answersWell<question>(b) && b.get(field::workload).empty();
}
inline bool isFenced(const Beat& b) {
    return answersWell<3>(b) && !b.get(field::policy).empty();
}
inline bool ofOnePod(const Beat& b) {
    return answersWell<2>(b) && b.get(field::count).value_or(1) <= 1;
}
inline bool isLost(const Beat& b) {
    return answersBadly<4>(b) && b.get(field::why) == "lost";
}
inline bool handsOver(const Beat& b) {
    return !b.get(field::nextLeader).empty();
}
inline bool isCordoned(const Beat& b) {
    return b.get(field::cordoned);
}
// Kubernetes' own taints follow from a node's state, which has its own sentence.
inline bool isTaintedByHand(const Beat& b) {
    const auto added = b.get(field::added);
    return !added.empty() && added.front().find("kubernetes.io/") == std::string_view::npos;
}
inline bool hadNoChoice(const Beat& b) {
    return !b.get(field::points) || b.get(field::feasible).value_or(1) <= 1;
}
inline bool ofReadiness(const Beat& b) {
    return b.get(field::probe) == "Readiness";
}
inline bool onANode(const Beat& b) {
    return !b.get(field::node).empty();
}

} // namespace maqueta::diagram::conditions
