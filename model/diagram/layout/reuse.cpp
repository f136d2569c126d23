// A new picture seldom moves anything. This file says when the last layout still holds.
#include "diagram/fleet/census.h"
#include "diagram/layout/layout.h"
#include "picture/worker_picture.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using cluster::MachinePicture;
using cluster::Picture;
using cluster::PodPicture;

bool stands(const MachinePicture& a, const MachinePicture& b) {
    return a.id == b.id && a.exists == b.exists && a.on == b.on && a.plugged == b.plugged &&
           a.spec.name == b.spec.name && a.spec.role == b.spec.role && a.spec.zone == b.spec.zone &&
           a.labels == b.labels && a.taints == b.taints && a.ready == b.ready &&
           a.unschedulable == b.unschedulable && a.nodeGroup == b.nodeGroup && a.rules == b.rules &&
           a.getsVisitors == b.getsVisitors && a.dnsPods == b.dnsPods &&
           a.readyDnsPods == b.readyDnsPods && isFull(a) == isFull(b);
}
bool stands(const cluster::ProcessPicture& a, const cluster::ProcessPicture& b) {
    return a.id == b.id && a.kind == b.kind && a.machine == b.machine && a.running == b.running &&
           a.believes == b.believes;
}
bool stands(const cluster::SnapshotPicture& a, const cluster::SnapshotPicture& b) {
    return a.number == b.number;
}
bool stands(const cluster::FaultPicture& a, const cluster::FaultPicture& b) {
    return a.kind == b.kind && a.amount == b.amount && a.machines == b.machines &&
           a.others == b.others && a.process == b.process && a.oneWay == b.oneWay &&
           a.heal == b.heal;
}
bool stands(const PodPicture& a, const PodPicture& b) {
    return a.machine == b.machine && a.created == b.created && a.look == b.look &&
           a.running == b.running && a.reason == b.reason && a.message == b.message &&
           a.restarts == b.restarts && a.uid == b.uid && a.name == b.name && a.ns == b.ns &&
           a.policies == b.policies &&
           (a.trouble == b.trouble || (a.trouble && b.trouble && *a.trouble == *b.trouble));
}
template <class T>
bool allStand(const std::vector<T>& a, const std::vector<T>& b) {
    return std::equal(a.begin(), a.end(), b.begin(), b.end(),
                      [](const T& x, const T& y) { return stands(x, y); });
}

bool machinesStand(const Picture& before, const Picture& now) {
    return before.etcdRole == now.etcdRole && allStand(before.machines, now.machines) &&
           allStand(before.processes, now.processes) && allStand(before.snapshots, now.snapshots) &&
           allStand(before.faults, now.faults);
}

bool podsStand(const Picture& before, const Picture& now) {
    if (before.pods.size() != now.pods.size()) return false;
    bool same = true;
    now.pods.compare(before.pods,
                     [&](std::size_t i) { same = same && stands(before.pods[i], now.pods[i]); });
    return same;
}

bool sameWorkloads(const Picture& before, const Picture& now) {
    return before.workloads == now.workloads && before.quotas == now.quotas &&
           before.rollouts == now.rollouts &&
           std::ranges::equal(before.autoscalers, now.autoscalers,
                              [](const auto& a, const auto& b) {
                                  return a.ns == b.ns && a.target == b.target &&
                                         a.complaint == b.complaint;
                              }) &&
           before.services == now.services && before.routers == now.routers &&

           std::ranges::equal(before.visitors, now.visitors, [](const auto& a, const auto& b) {
               return a.name == b.name && a.to == b.to;
           });
}

// The rates of visits change once a second.
bool sameTraffic(const Picture& before, const Picture& now) {
    const auto sameFlows = [](const auto& a, const auto& b) {
        return a.perSecond == b.perSecond && a.flows.seconds == b.flows.seconds;
    };
    const auto sameProgress = [&](const cluster::RequestLeg& a, const cluster::RequestLeg& b) {
        return a.began == b.began && a.asks == b.asks && a.hop.event == b.hop.event &&
               a.answered(before.now) == b.answered(now.now);
    };
    return std::ranges::equal(before.visitors, now.visitors, sameFlows) &&
           std::ranges::equal(before.request, now.request, sameProgress);
}

// A CronJob counts the seconds to its next run, and an autoscaler those until it shrinks.
bool sameInGrid(const Picture& before, const Picture& now) {
    const auto sameCountdown = [&](const std::optional<sim::Time>& end) {
        return !end || (*end - before.now).wholeSeconds() == (*end - now.now).wholeSeconds();
    };
    return podsStand(before, now) && sameWorkloads(before, now) &&
           before.autoscalers == now.autoscalers && before.claims == now.claims &&
           before.budgets == now.budgets &&
           std::ranges::all_of(now.workloads, sameCountdown, &cluster::WorkloadPicture::next) &&
           std::ranges::all_of(now.autoscalers, sameCountdown,
                               &cluster::AutoscalerPicture::waitsUntil);
}

bool sameTyped(const Picture& before, const Picture& now) {
    return before.records == now.records && before.contextNamespace == now.contextNamespace;
}

bool sameWorker(const Picture& before, const Picture& now) {
    return before.worker && now.worker ? *before.worker == *now.worker
                                       : before.worker == now.worker;
}

bool sameOnBoard(const Picture& before, const Picture& now) {
    return podsStand(before, now) && before.workloads == now.workloads &&
           before.autoscalers == now.autoscalers && allStand(before.machines, now.machines) &&
           std::ranges::equal(before.visitors, now.visitors, [](const auto& a, const auto& b) {
               return a.name == b.name && a.to == b.to && a.perSecond == b.perSecond &&
                      a.lately.failing() == b.lately.failing();
           });
}

} // namespace

LayoutReuse reuseOf(const Layout& layout, const Picture& before, const Picture& now) {
    if (before.store != now.store || !sameWorker(before, now) || !sameTyped(before, now))
        return LayoutReuse::None;
    // Its arrows follow who can reach whom.
    if (layout.as<ArchitectureLayout>()) return LayoutReuse::None;
    // A board has the state in its words. It finds out by itself which places it can keep.
    if (layout.as<ApplicationLayout>())
        return sameOnBoard(before, now) ? LayoutReuse::All : LayoutReuse::None;
    if (layout.as<TrafficLayout>() && !sameTraffic(before, now)) return LayoutReuse::None;
    if (layout.grid())
        return sameInGrid(before, now) && machinesStand(before, now) ? LayoutReuse::All
                                                                     : LayoutReuse::None;
    if (!machinesStand(before, now)) return LayoutReuse::None;

    if (layout.fleetAlone()) {
        if (before.workloads.size() != now.workloads.size()) return LayoutReuse::None;
        return before.pods.shares(now.pods) ? LayoutReuse::All : LayoutReuse::AllButPods;
    }
    if (podsStand(before, now) && sameWorkloads(before, now)) return LayoutReuse::All;

    // Tiles keep their places whatever their pods do, and a record is read from the picture.
    return layout.fleet && layout.as<ControlPlaneLayout>() &&
                   std::ranges::equal(before.workloads, now.workloads, {}, lacksReadyPods,
                                      lacksReadyPods) &&
                   before.routers == now.routers && layout.shapes.shapes.empty()
               ? LayoutReuse::AllButPods
               : LayoutReuse::None;
}

} // namespace maqueta::diagram
