#include "diagram/layout/workers/card_words.h"

#include "diagram/layout/workers/pod_grid.h"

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

} // namespace

Point Tray::placeOf(std::size_t nth) const {
    return {box.x + trayName + traySlot * static_cast<double>(nth), box.centre().y};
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
        moveBarsApart(words, card);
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
        card.podsUnseen = below + placePodsFor(picture, words, card.podArea, pods, card.pods);
    }
    byAge(waiting);
    if (Tray* tray = layout.tray()) fillTray(waiting, *tray);
}

double sizeTray(const Picture&, const Band& band, Tray& tray) {
    tray.box = {band.x, band.y, band.width, 32};
    return tray.box.bottom();
}

} // namespace maqueta::diagram
