// Conditions that choose among the captions of one kind of beat. Only captions.cpp uses them.
#pragma once

#include "api/kind.h"
#include "base/strings.h"
#include "trace/beat_object.h"

#include <algorithm>

namespace maqueta::diagram::conditions {

using cluster::ActEffect;
using cluster::Beat;
namespace field = cluster::field;

// Every action without a beat of its own has a caption, so that an earlier caption never stays.
template <ActEffect effect>
bool isAct(const Beat& b) {
    return effectOf(b) == effect;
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
inline bool byYou(const Beat& b) {
    return b.part == "kubectl";
}
inline bool ofControlPlane(const Beat& b) {
    return b.get(field::role) == "control-plane";
}
inline bool withoutMember(const Beat& b) {
    return ofControlPlane(b) && !b.get(field::hostsMember);
}
inline bool ofWorker(const Beat& b) {
    return b.get(field::role) == "worker";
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
    return api::info(objectKind(b)).kind == api::Kind::ReplicaSet;
}
inline bool isBumped(const Beat& b) {
    return b.get(field::stage) == "rebuild" && b.get(field::bump) != 0;
}
inline bool byAutoscaler(const Beat& b) {
    return b.part == "horizontal-pod-autoscaler";
}
inline bool addsPods(const Beat& b) {
    return byAutoscaler(b) && b.get(field::to) > b.get(field::from);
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
// Kubernetes' own taints follow from a node's state, which has its own sentence.
inline bool isTaintedByHand(const Beat& b) {
    const auto added = b.get(field::added);
    return !added.empty() && !base::contains(added.front(), "kubernetes.io/");
}
inline bool hadNoChoice(const Beat& b) {
    return !b.get(field::points) || b.get(field::feasible).value_or(1) <= 1;
}

} // namespace maqueta::diagram::conditions
