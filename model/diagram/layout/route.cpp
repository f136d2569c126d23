#include "diagram/layout/route.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::diagram {

using cluster::ProcessKind;
using cluster::ProcessPicture;

namespace {

// Traffic keeps to the right of its lane.
constexpr double besideLane = 4;
constexpr double alongEdge = 5;  // of a card, inside: no words stand there
constexpr double beforeGap = 16; // of a cut: a token's half, and the teeth of its edge

// From the kubelet's word to the inner road of the card that it shares with a control plane.
Road doorOfKubelet(const ControlPlaneCard& plane, const WorkerCard& inside) {
    const double y = inside.kubelet.centre().y;
    if (inside.box.x < plane.innerRoad)
        return {{{inside.kubelet.right(), y}, {plane.innerRoad, y}}};

    const double x = inside.box.x - alongEdge + 1, apiY = plane.chip(Chip::ApiServer).centre().y;
    return {{{inside.kubelet.x, y}, {x, y}, {x, apiY}, {plane.innerRoad, apiY}}};
}

// From a chip to its card's inner road. A controller's way leads into the API server's chip.
Road doorOf(const ControlPlaneCard& card, ProcessKind kind, const Box& chip) {
    // The kubelet has no chip: it is at the road's lower end.
    if (chip.empty()) return {{{card.innerRoad, card.box.bottom() - alongEdge}}};
    const Point onRoad{card.innerRoad, chip.centre().y};
    if (kind == ProcessKind::Etcd || kind == ProcessKind::ApiServer) return {{onRoad}};
    if (card.slim) return {{{chip.right(), onRoad.y}, onRoad}};
    const double x = chip.right() - innerRoadRoom / 2, y = card.chip(Chip::ApiServer).centre().y;
    return {{{x, chip.bottom()}, {x, y}, {card.innerRoad, y}}};
}

// Returns the first pod of its row. No words stand left of that one.
const PodSlot& firstInRow(const WorkerCard& card, const PodSlot& of) {
    const PodSlot* first = &of;
    while (first != card.pods.data() && first[-1].name == PodName::None &&
           first[-1].at.y == of.at.y)
        --first;
    return *first;
}

} // namespace

const PodSlot* slotFor(const cluster::Picture& picture, const WorkerCard& card, std::uint32_t pod) {
    const PodSlot* found = nullptr;
    for (const PodSlot& slot : card.pods) {
        if (slot.pod == pod) return &slot;
        const cluster::PodPicture &its = picture.pods[slot.pod], &wanted = picture.pods[pod];
        if (slot.standsFor > 1 && its.workload == wanted.workload && its.ns == wanted.ns)
            found = &slot;
    }
    return found;
}

Road roadToPod(const WorkerCard& card, const PodSlot& slot) {
    constexpr double abovePod = 2, besidePod = 6;
    const double above = card.kubelet.empty() ? card.podArea.y - 1 : card.kubelet.centre().y;
    const bool upperRow = std::ranges::none_of(card.pods, [&](const auto& other) {
        return other.at.y < slot.at.y - slot.radius && std::abs(other.at.x - slot.at.x) < 60;
    });
    if (upperRow && slot.name == PodName::Below)
        return {{{slot.at.x, above}, {slot.at.x, slot.at.y - slot.radius - abovePod}}};
    const PodSlot& first = firstInRow(card, slot);
    const double x = first.at.x - first.radius;
    return {{{x - besidePod, above}, {x - besidePod, first.at.y}, {x - 2, first.at.y}}};
}

const ProcessPicture* Router::process(network::ProcessId id) const {
    // The picture has processes in the order of their ids.
    const auto at = std::ranges::lower_bound(picture_.processes, id, {}, &ProcessPicture::id);
    return at == picture_.processes.end() || at->id != id ? nullptr : &*at;
}

Box Router::chipOf(const ProcessPicture& process) const {
    const ControlPlaneCard* card = layout_.controlPlane(process.machine);
    for (std::size_t i = 0; card && i < chipCount; ++i)
        if (processOfChip[i] == process.kind) return card->chips[i];
    return {};
}

Road Router::door(const ControlPlaneCard& card, const ProcessPicture& process) const {
    const WorkerCard* inside = layout_.worker(process.machine);
    const bool isDrawnKubelet = process.kind == ProcessKind::Kubelet && inside && inside->isInside;
    return isDrawnKubelet ? doorOfKubelet(card, *inside)
                          : doorOf(card, process.kind, chipOf(process));
}

Road Router::wayOut(const ProcessPicture& process) const {
    Road road;
    if (const ControlPlaneCard* plane = layout_.controlPlane(process.machine)) {
        road = door(*plane, process);
        road.to(plane->cable.points.front());
    } else if (const WorkerCard* card = layout_.worker(process.machine)) {
        // A message begins just inside the edge, above all that is written there.
        const double inward = card->isTile()                ? 0
                              : card->entry.y > card->box.y ? -alongEdge
                                                            : alongEdge;
        road.to(card->entry + Point{0, inward});
        road.to(card->entry);
    } else if (const Box pill = layout_.boxOf(process.machine); !pill.empty()) {
        road.to(pill.centre()); // It stands on the network.
    }
    return road;
}

Route Router::route(network::ProcessId fromId, network::ProcessId toId) const {
    Route out;
    const ProcessPicture* from = process(fromId);
    const ProcessPicture* to = process(toId);
    if (!from || !to || !layout_.as<ControlPlaneLayout>()) return out;
    if (from->machine == to->machine) {
        if (const ControlPlaneCard* card = layout_.controlPlane(from->machine)) {
            out.road = door(*card, *from);
            out.road.to(door(*card, *to).reversed());
        }
        out.arrives = out.road.length();
        return out;
    }
    Road start = wayOut(*from);
    start.to(layout_.cableOf(from->machine));
    Road end = wayOut(*to);
    end.to(layout_.cableOf(to->machine));
    if (start.points.empty() || end.points.empty()) return out;
    const double lane = layout_.network.centre().y +
                        (end.points.back().x >= start.points.back().x ? besideLane : -besideLane);
    out.road = start;
    out.road.to({start.points.back().x, lane});
    out.road.to({end.points.back().x, lane});
    out.road.to(end.reversed());
    out.leaves = start.length();
    out.arrives = out.road.length() - end.length();
    return out;
}

Road Router::between(std::uint32_t from, std::uint32_t to) const {
    // What a message of any of their processes takes, without what is inside of the machines.
    const ProcessPicture* a = base::findBy(picture_.processes, &ProcessPicture::machine, from);
    const ProcessPicture* b = base::findBy(picture_.processes, &ProcessPicture::machine, to);
    if (!a || !b || from == to) return {};
    const Road whole = route(a->id, b->id).road;
    const double length = whole.length(), first = wayOut(*a).length(), last = wayOut(*b).length();
    if (whole.points.size() < 2 || first + last >= length) return {};
    return whole.upTo(1 - last / length).reversed().upTo(1 - first / (length - last)).reversed();
}

double Router::reach(const Route& route, network::ProcessId from, network::Loss loss) const {
    const double length = route.road.length();
    if (loss == network::Loss::None || length <= 0) return 1;
    if (loss == network::Loss::CableOut) {
        const bool sender = !picture_.machines[process(from)->machine].plugged;
        const double at =
            sender ? route.leaves * 0.7 : route.arrives + (length - route.arrives) * 0.2;
        return sender || route.arrives < length ? std::clamp(at / length, 0.05, 0.95) : 0.9;
    }
    // At the gap, when the way leads through one.
    const double middle = (route.leaves + route.arrives) / 2;
    const Point on = route.road.at(route.leaves / length);
    const Point off = route.road.at(route.arrives / length);
    for (const Gap& gap : layout_.gaps)
        if (gap.x && (on.x < *gap.x) != (off.x < *gap.x) && route.arrives > route.leaves) {
            // From the network's edge to its lane, and along it up to the gap's jagged end.
            const double along = std::abs(layout_.network.centre().y - on.y) +
                                 std::max(0.0, std::abs(*gap.x - on.x) - beforeGap);
            return std::clamp((route.leaves + along) / length, 0.05, 0.95);
        }
    return std::clamp(middle / length, 0.05, 0.95);
}

} // namespace maqueta::diagram
