// The part of a layout that changes most: where pods stand, and whether anything else moved.
#include "diagram/layout/card_words.h"
#include "diagram/layout/pod_grid.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using cluster::MachinePicture;
using cluster::Picture;
using cluster::PodLook;
using cluster::PodPicture;

constexpr double traySlot = 30;
constexpr double trayName = 166; // to the first pod: room for the tray's name

bool isOver(const PodPicture& pod) {
    return pod.look == PodLook::Succeeded || pod.look == PodLook::Failed;
}

void fillTray(const std::vector<std::uint32_t>& waiting, Tray& tray) {
    const double first = tray.placeOf(0).x;
    const auto room = static_cast<std::size_t>((tray.box.right() - 14 - first) / traySlot) + 1;
    const std::size_t seen = waiting.size() <= room ? waiting.size() : room - 1;
    tray.waiting.clear();
    for (std::size_t i = 0; i < seen; ++i)
        tray.waiting.push_back({.pod = waiting[i], .at = tray.placeOf(i), .radius = 12});
    tray.unseen = waiting.size() - seen;
}

void moveBarsApart(double words, WorkerCard& card) {
    const double apart = words > largestCardWords ? barsApart : std::max(barsApart, 1.1 * words);
    if (card.cpu.y > card.podArea.y) { // they stand at the card's foot
        const double gap = card.cpu.y - card.podArea.bottom();
        card.cpu.y = card.memory.y - apart;
        card.podArea.h = card.cpu.y - gap - card.podArea.y;
        return;
    }
    card.memory.y = card.cpu.y + apart;
    const double bottom = card.podArea.bottom();
    card.podArea.y = card.memory.y + belowBars;
    card.podArea.h = bottom - card.podArea.y;
}

bool stands(const MachinePicture& a, const MachinePicture& b) {
    return a.id == b.id && a.exists == b.exists && a.on == b.on && a.plugged == b.plugged &&
           a.spec.name == b.spec.name && a.spec.role == b.spec.role && a.spec.zone == b.spec.zone &&
           a.labels == b.labels;
}
bool stands(const cluster::ProcessPicture& a, const cluster::ProcessPicture& b) {
    return a.id == b.id && a.kind == b.kind && a.machine == b.machine;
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
    return a.machine == b.machine && a.created == b.created && isOver(a) == isOver(b) &&
           (a.look == PodLook::Assigned) == (b.look == PodLook::Assigned) &&
           (a.look == PodLook::Ready) == (b.look == PodLook::Ready) && a.uid == b.uid &&
           a.name == b.name && a.ns == b.ns;
}
template <class T>
bool allStand(const std::vector<T>& a, const std::vector<T>& b) {
    return std::equal(a.begin(), a.end(), b.begin(), b.end(),
                      [](const T& x, const T& y) { return stands(x, y); });
}

bool sameWorkloads(const Picture& before, const Picture& now) {
    const auto same = [](const auto& a, const auto& b) { return a.ns == b.ns && a.name == b.name; };
    return std::equal(before.deployments.begin(), before.deployments.end(), now.deployments.begin(),
                      now.deployments.end(), same) &&
           std::equal(before.services.begin(), before.services.end(), now.services.begin(),
                      now.services.end(),
                      [&](const auto& a, const auto& b) {
                          return same(a, b) && a.workloads == b.workloads;
                      }) &&
           before.ingresses == now.ingresses && before.request.empty() == now.request.empty() &&
           std::equal(
               before.visitors.begin(), before.visitors.end(), now.visitors.begin(),
               now.visitors.end(),
               [](const auto& a, const auto& b) { return a.name == b.name && a.to == b.to; }) &&
           std::equal(before.workloads.begin(), before.workloads.end(), now.workloads.begin(),
                      now.workloads.end(),
                      [&](const auto& a, const auto& b) { return a.kind == b.kind && same(a, b); });
}

bool sameOnBoard(const Picture& before, const Picture& now) {
    bool same = true;
    const bool asMany = now.pods.compare(before.pods, [&](std::size_t i) {
        same =
            same && before.pods[i].look == now.pods[i].look && stands(before.pods[i], now.pods[i]);
    });
    return same && asMany && before.deployments == now.deployments &&
           before.workloads == now.workloads && before.autoscalers == now.autoscalers &&
           std::ranges::equal(
               before.machines, now.machines,
               [](const auto& a, const auto& b) { return stands(a, b) && a.ready == b.ready; }) &&
           std::ranges::equal(before.visitors, now.visitors, [](const auto& a, const auto& b) {
               return a.name == b.name && a.to == b.to && a.perSecond == b.perSecond &&
                      a.answeredOfThousand == b.answeredOfThousand;
           });
}

} // namespace

Point Tray::placeOf(std::size_t nth) const {
    return {box.x + trayName + traySlot * static_cast<double>(nth), box.centre().y};
}

LayoutReuse reuseOf(const Layout& layout, const Picture& before, const Picture& now) {
    // A board has the state in its words. It finds out by itself which places it can keep.
    if (layout.as<ApplicationLayout>())
        return sameOnBoard(before, now) ? LayoutReuse::All : LayoutReuse::None;
    if (before.etcdRole != now.etcdRole || !allStand(before.machines, now.machines) ||
        !allStand(before.processes, now.processes) || !allStand(before.snapshots, now.snapshots) ||
        !allStand(before.faults, now.faults) || haveFloor(before) != haveFloor(now))
        return LayoutReuse::None;
    bool same = true;
    const bool asMany = now.pods.compare(
        before.pods, [&](std::size_t i) { same = same && stands(before.pods[i], now.pods[i]); });
    // Plates and signs depend on the pods and their workloads. The control plane does not.
    if (!layout.as<ControlPlaneLayout>())
        return same && asMany && sameWorkloads(before, now) ? LayoutReuse::All : LayoutReuse::None;
    if (same && asMany) return LayoutReuse::All;
    return rowDemandOf(before) == rowDemandOf(now) ? LayoutReuse::AllButPods : LayoutReuse::None;
}

void placeCardsFor(const Picture& picture, double words, Layout& layout) {
    std::vector<std::vector<std::uint32_t>> byMachine(picture.machines.size());
    std::vector<std::uint32_t> waiting;
    std::vector<sim::Time> created;
    created.reserve(picture.pods.size());
    for (std::uint32_t i = 0; i < picture.pods.size(); ++i) {
        const PodPicture& pod = picture.pods[i];
        created.push_back(pod.created);
        // A bound pod has its slot, and waits in the tray until its kubelet hears of it; where
        // nobody can hear, it stands in its slot alone.
        const MachinePicture* node =
            pod.machine < 0 ? nullptr : &picture.machines[static_cast<std::size_t>(pod.machine)];
        if (node ? node->on && node->plugged && pod.look == PodLook::Assigned : !isOver(pod))
            waiting.push_back(i);
        if (node) byMachine[static_cast<std::size_t>(pod.machine)].push_back(i);
    }
    // The oldest first, so that a newcomer takes the next free slot and moves nobody.
    const auto byAge = [&](std::vector<std::uint32_t>& pods) {
        std::stable_sort(pods.begin(), pods.end(),
                         [&](std::uint32_t a, std::uint32_t b) { return created[a] < created[b]; });
    };
    for (WorkerCard& card : layout.workers) {
        card.pods.clear();
        if (card.look == WorkerLook::Tiles) continue;
        if (card.look == WorkerLook::Cards) moveBarsApart(words, card);
        byAge(byMachine[card.machine]);
        std::vector<std::uint32_t>& pods = byMachine[card.machine];
        std::size_t below = 0;
        if (!card.floor.empty()) {
            const auto others = std::stable_partition(pods.begin(), pods.end(), [&](auto pod) {
                return picture.pods[pod].workloadKind != "DaemonSet";
            });
            below = placeOnFloor(picture, card.floor, {others, pods.end()}, card.pods);
            pods.erase(others, pods.end());
        }
        card.podsUnseen = card.look == WorkerLook::Cards
                              ? placePodsFor(picture, words, card.podArea, pods, card.pods)
                              : placeCells(card.podArea, pods, card.pods);
        card.podsUnseen += below;
    }
    byAge(waiting);
    if (Tray* tray = layout.tray()) fillTray(waiting, *tray);
}

} // namespace maqueta::diagram
