#include "story/overlap.h"

#include "story/goals.h"
#include "story/plot_conditions.h"
#include "story/words.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using cluster::Beat;
using cluster::BeatKind;
namespace field = cluster::field;

bool coversMachinesOf(const Story& newer, const Story& older) {
    return std::ranges::all_of(older.machines, [&](const std::string& machine) {
        return base::isAmong(machine, newer.machines);
    });
}

bool repairs(const Story& newer, const Story& older) {
    using enum BeatKind;
    constexpr std::array pairs{std::pair(PowerLost, PowerBack),
                               std::pair(CablePulled, CablePlugged),
                               std::pair(FaultInjected, FaultHealed)};
    return base::isAmong(std::pair(older.cause().kind, newer.cause().kind), pairs) &&
           coversMachinesOf(newer, older);
}

bool deletesNodeOf(const Story& request, const Story& other) {
    const Beat& cause = request.cause();
    return cause.kind == BeatKind::ObjectDeleted && cluster::objectKind(cause) == "Node" &&
           cluster::objectName(cause) == other.cause().get(field::machine);
}

// What befell a machine is over when a restore or a drain has removed it.
bool takesMachinesOf(const Story& newer, const Story& older) {
    if (older.machines.empty()) return false;
    if (newer.goal == Goal::Restore) return coversMachinesOf(newer, older);

    return hasRemovedWorker(newer) && older.machines.size() == 1 &&
           older.machines.front() == newer.action->get(field::machine);
}

bool supersedesOnMachines(const Story& newer, const Story& older) {
    const Beat &now = newer.cause(), &before = older.cause();
    if (newer.goal != Goal::Fault || !coversMachinesOf(newer, older)) return false;
    if (older.goal != Goal::Fault || now.kind == BeatKind::MachineRemoved) return true;

    const auto agree = [&](auto key) { return now.get(key) == before.get(key); };
    return now.kind == before.kind && agree(field::fault) && agree(field::process) &&
           agree(field::sideA) && agree(field::sideB);
}

// A Node's labels, taints and cordon are wishes of their own.
bool writesSameObject(const Story& newer, const Story& older) {
    if (!newer.answer || !older.answer || newer.goal != older.goal || newer.steps.empty())
        return false;

    const std::string_view target = newer.answer->get(field::target);
    if (target.empty() || target != older.answer->get(field::target)) return false;
    return !target.starts_with("Node ") ||
           (newer.effect && newer.cause().kind == older.cause().kind);
}

// Nothing is known of a snapshot that was not saved in this run.
bool isLostByRestore(const Story& request, const Story& restore) {
    const Step* snapshot = stepAt(restore, Milestone::Snapshot);
    return request.answer && (!snapshot || request.action->seq > snapshot->beat->seq);
}

bool supersedes(const Story& newer, const Story& older) {
    using enum Goal;
    if (older.goal == Follow) return newer.goal == Follow && !older.answer && !older.failure;
    if (takesMachinesOf(newer, older)) return true;
    if (newer.goal == Restore) return older.goal == Restore || isLostByRestore(older, newer);
    if (deletesNodeOf(newer, older) || (newer.goal == Repair && deletesNodeOf(older, newer)))
        return true;
    if (conditions::machines.has(older.goal)) return supersedesOnMachines(newer, older);
    if (Goals(Request, Resize).has(older.goal)) return writesSameObject(newer, older);

    return Goals(Load, Program).has(older.goal) && newer.goal == older.goal &&
           std::ranges::equal(newer.workloads, older.workloads) &&
           newer.action->get(field::name) == older.action->get(field::name);
}

// Deleting a pod takes no wish back, and scaling takes no template back.
bool asksAnew(const Story& newer, const Story& older) {
    if (!ofWorkloads.has(newer.goal) || !ofWorkloads.has(older.goal) || newer.goal == Goal::Replace)
        return false;
    const bool onlyScales =
        newer.goal != Goal::Update && newer.cause().kind == BeatKind::ReplicasChanged;
    return !onlyScales || older.goal != Goal::Update;
}

} // namespace

bool givesWay(const Story& older, const Story& newer) {
    using enum Goal;
    if (older.goal == Fault) return repairs(newer, older);
    if (older.goal == Resize)
        return ofWorkloads.has(newer.goal) && hasWorkload(newer.workloads, older.workload);
    if (older.steps.empty() || !Goals(ofWorkloads, Program).has(older.goal)) return false;

    // Playback holds at each step, and a click must not wait for that.
    if (newer.goal == Request && !newer.answer) return true;
    // A Service or a ConfigMap often belongs to the workload before it. A Node's change never does.
    const bool ofNode = newer.answer && newer.answer->get(field::target).starts_with("Node ");
    return ofNode || !Goals(Other, Request, Snapshot, Load, Follow).has(newer.goal);
}

std::optional<Story> whatRemainsOf(const Story& older, const Story& newer) {
    const auto isAskedAnew = [&](const WorkloadId& workload) {
        return hasWorkload(newer.workloads, workload);
    };
    if (older.superseded) return {};

    const bool ends = supersedes(newer, older);
    if (!ends && !(asksAnew(newer, older) && std::ranges::any_of(older.workloads, isAskedAnew)))
        return {};

    Story rest = older;
    rest.workloads = {};
    for (const WorkloadId& workload : older.workloads)
        if (!isAskedAnew(workload)) rest.workloads.push_back(workload);
    rest.superseded = ends || rest.workloads.empty();
    rest.isUndone = stepAt(newer, Milestone::Snapshot) && older.answer && !older.steps.empty();
    return rest;
}

bool isOnlyDelayedBy(const Story& story, const Beat& beat) {
    if (story.goal != Goal::Fault || cluster::objectKind(beat) != "Pod" ||
        beat.get(field::workload).empty())
        return false;
    if (conditions::byTaint(beat) || conditions::isCollected(beat)) return false;
    return beat.kind == BeatKind::PodDeleted || !hasWorkload(story.workloads, workloadOfPod(beat));
}

} // namespace maqueta::story
