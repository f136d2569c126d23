// Sets of goals and tests of beats, with which the plot table (plots.h) chooses among its rows.
#pragma once

#include "api/kind.h"
#include "api/names.h"
#include "api/system_objects.h"
#include "base/strings.h"
#include "story/plots.h"
#include "trace/beat_object.h"

namespace maqueta::story::conditions {

using cluster::ActEffect;
using cluster::Beat;
namespace field = cluster::field;

inline constexpr Goals requests(Goal::Request, Goal::Deploy, Goal::Update, Goal::Shrink,
                                Goal::Replace, Goal::Drain);
inline constexpr Goals harms(Goal::Fault, Goal::Maintenance);
inline constexpr Goals machines(harms, Goal::Repair, Goal::Grow);
inline constexpr Goals programs(Goal::Deploy, Goal::Update, Goal::Program, Goal::Load);
// The goals during which a pod may have to be scheduled.
inline constexpr Goals placing(machines, Goal::Request, Goal::Deploy, Goal::Update, Goal::Replace,
                               Goal::Drain, Goal::Load);
inline constexpr Goals all(requests, machines, Goal::Other, Goal::Snapshot, Goal::Restore,
                           Goal::Load, Goal::Program, Goal::Follow, Goal::Resize);

template <ActEffect effect>
bool isAct(const Beat& b) {
    return effectOf(b) == effect;
}
inline bool hasNoOwnBeat(const Beat& b) {
    return !b.get(field::isRequest) && effectOf(b) != ActEffect::OwnBeat;
}
inline bool byPerson(const Beat& b) {
    return b.get(field::act).has_value();
}
inline bool byController(const Beat& b) {
    return b.part.ends_with("-controller") || b.part == "generic-garbage-collector";
}
inline bool byAutoscaler(const Beat& b) {
    return b.part == "horizontal-pod-autoscaler";
}
inline bool isWorkloadOfPerson(const Beat& b) {
    return byPerson(b) && objectKind(b) != "Pod" && api::info(objectKind(b)).hasPods();
}
inline bool isNodeOfPerson(const Beat& b) {
    return byPerson(b) && objectKind(b) == "Node";
}
// The diagram leaves such a pod out, but a drain evicts it as any other.
inline bool isOfCoreDns(const Beat& b) {
    return b.get(field::workload) == api::coreDnsName &&
           b.object.starts_with("Pod " + std::string(api::names::systemNamespace) + '/');
}
inline bool isOwnedByDeployment(const Beat& b) {
    return b.get(field::owner).starts_with("Deployment ");
}
inline bool isNewDeployment(const Beat& b) {
    return byPerson(b) && b.get(field::replicas) > 0;
}
inline bool hasNewTemplate(const Beat& b) {
    return byPerson(b) && base::isAmong(b.get(field::how), {"template", "undo"});
}
inline bool isScaleUpByPerson(const Beat& b) {
    return byPerson(b) && b.get(field::to) > b.get(field::from);
}
// The user deletes a pod without a grace period: by force, or because it has no node or has ended.
inline bool hasNoGrace(const Beat& b) {
    return byPerson(b) && b.get(field::grace) == 0;
}
inline bool isLonePodOfPerson(const Beat& b) {
    return byPerson(b) && b.get(field::owner).empty();
}
inline bool deletesItsTarget(const Beat& b) {
    return !b.get(field::target).empty() && b.get(field::verb) == "deleted" &&
           !b.get(field::target).starts_with("Status ");
}
// Also checks the API's answer, because a finalizer delays the ObjectDeleted beat.
inline bool isDeletion(const Beat& b) {
    return b.kind == cluster::BeatKind::ObjectDeleted || deletesItsTarget(b);
}
inline bool changesItsTarget(const Beat& b) {
    return !b.get(field::target).empty() &&
           base::isAmong(b.get(field::verb),
                         {"configured", "patched", "image updated", "rolled back"});
}
inline bool deletesAPod(const Beat& b) {
    return deletesItsTarget(b) && b.get(field::target).starts_with("Pod ");
}
inline bool changesAPod(const Beat& b) {
    return changesItsTarget(b) && b.get(field::target).starts_with("Pod ");
}
inline bool changesANode(const Beat& b) {
    return changesItsTarget(b) && b.get(field::target).starts_with("Node ");
}
// The beat stands for several machines that were switched at the same instant.
inline bool ofSeveral(const Beat& b) {
    return b.get(field::count) > 1;
}
inline bool ofReadyWorker(const Beat& b) {
    return b.get(field::role) == "worker" && b.get(field::ready);
}
inline bool isSilentWorker(const Beat& b) {
    // The Node of a machine that was removed has no role.
    return base::isAmong(b.get(field::role), {"worker", ""}) &&
           b.get(field::reason) == "NodeStatusUnknown" && b.get(field::silence).has_value();
}
inline bool byTaint(const Beat& b) {
    return b.part == "taint-eviction-controller";
}
inline bool isLongToleration(const Beat& b) {
    constexpr int leastSeconds = 20;
    return b.get(field::seconds) >= leastSeconds;
}
inline bool byDaemonSet(const Beat& b) {
    return b.part == "daemonset-controller";
}
inline bool byStatefulSet(const Beat& b) {
    return b.part == "statefulset-controller";
}
inline bool isOrdinalWithClaim(const Beat& b) {
    return byStatefulSet(b) && !b.get(field::claim).empty();
}

inline bool findsItsVolume(const Beat& b) {
    return isOrdinalWithClaim(b) && b.get(field::bound);
}

inline bool removesATaint(const Beat& b) {
    return byPerson(b) && b.get(field::added).empty() && !b.get(field::removed).empty();
}
inline bool isCollected(const Beat& b) {
    return b.part == "pod-garbage-collector" && !b.get(field::node).empty();
}
inline bool isCollectedReplica(const Beat& b) {
    return isCollected(b) && !b.get(field::owner).empty() &&
           !b.get(field::owner).starts_with("DaemonSet");
}
inline bool isCollectedFromANode(const Beat& b) {
    return isCollectedReplica(b) && b.get(field::existed);
}
inline bool ofDaemonSet(const Beat& b) {
    return b.get(field::owner).starts_with("DaemonSet");
}
inline bool isFailure(const Beat& b) {
    return b.get(field::code) != 0;
}
inline bool isFatalProbe(const Beat& b) {
    return b.get(field::probe) != "Readiness";
}

inline bool replacesRecords(const Beat& b) {
    return b.field(field::returns.name) != nullptr;
}
// Matches a restore by whether it brings objects back, and whether it removes any.
template <bool returns, bool vanishes>
bool isRestoreWhere(const Beat& b) {
    return replacesRecords(b) && b.get(field::returns).empty() != returns &&
           b.get(field::vanishes).empty() != vanishes;
}
inline bool losesEntries(const Beat& b) {
    return b.get(field::lost) > 0;
}

} // namespace maqueta::story::conditions
