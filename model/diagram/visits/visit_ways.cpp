#include "diagram/visits/visit_ways.h"

#include "base/strings.h"
#include "diagram/application/board.h"
#include "diagram/layout/route.h"

namespace maqueta::diagram {
namespace {

using cluster::FlowEnd;

struct PodPlace {
    const WorkerCard* card = nullptr;
    const PodSlot* slot = nullptr; // Null on a tile, and where the pod is only counted.
};

PodPlace placeOfPod(const cluster::Picture& picture, const Layout& layout, std::string_view name) {
    const std::int32_t index = podCalled(picture, name);
    if (index < 0) return {};
    const WorkerCard* card = layout.workerOrNone(picture.podAt(index)->machine);
    if (!card || card->isTile()) return {card};
    return {card, slotFor(picture, *card, static_cast<std::uint32_t>(index))};
}

Point shoulderOf(Point at, double radius) {
    return at - Point{0.8, 0.8} * radius;
}

// Leads from the network to the pod. Among tiles it ends at their zone.
Road fromNetwork(const PodPlace& place) {
    const WorkerCard& card = *place.card;
    Road road = card.cable.reversed();
    if (!place.slot || road.points.empty()) return road;
    const Road inside = roadToPod(card, *place.slot);
    road.to({road.points.back().x, inside.points.front().y});
    road.to(inside);
    if (inside.points.back().y == place.slot->at.y)
        road.to(place.slot->at - Point{place.slot->radius, 0});
    return road;
}

Road wayOverRoad(const cluster::Picture& picture, const Layout& layout, const VisitStep& step) {
    constexpr double keepRight = 4;  // Two directions keep apart.
    constexpr double intoRoad = 110; // A visitor that nobody takes gets this far.
    const PodPlace from = placeOfPod(picture, layout, step.from);
    PodPlace to;
    if (step.end == FlowEnd::NodeLost) {
        to.card = layout.workerOrNone(picture.machineIndex(step.to));
    } else if (step.end == FlowEnd::Served || blamedPod(step) == step.to) {
        to = placeOfPod(picture, layout, step.to);
        if (!to.card && step.end == FlowEnd::Served) return {};
    }
    const Road last = to.card ? fromNetwork(to) : Road(); // From the network to the destination.

    Road road;
    if (from.card) {
        road = fromNetwork(from).reversed();
        if (road.points.empty()) return road;
        if (from.card == to.card) { // The request stays on the node.
            if (!from.slot || !to.slot) return {};
            road = roadToPod(*from.card, *from.slot).reversed();
            road.to(roadToPod(*to.card, *to.slot));
            return road;
        }
    }
    if (road.points.empty()) road.to({layout.network.x, layout.network.centre().y});
    const double start = road.points.back().x;
    if (last.points.empty()) {
        // The caller's own node decides that nobody gets it.
        if (!from.card) road.to({start + intoRoad, layout.network.centre().y});
        return road;
    }
    const double end = last.points.front().x;
    const double lane = layout.network.centre().y + (!from.card    ? 0
                                                     : end < start ? -keepRight
                                                                   : keepRight);
    road.to({start, lane});
    road.to({end, lane});
    road.to(last);
    return road;
}

bool standsForService(const Element& element, std::string_view service) {
    const auto [ns, name] = base::cut(service, '/');
    return element.id.kind == "Service" && element.id.ns == ns && element.id.name == name;
}

// Follows the arrows from that object to the Service. Visitors may pass two routers first.
Road alongArrows(const Board& board, const application::ObjectId& from, std::string_view service,
                 int routers = 2) {
    const auto leaves = [&](const Connector& each) { return board.elements[each.from].id == from; };
    for (const Connector& each : board.connectors)
        if (leaves(each) && standsForService(board.elements[each.to], service)) return each.road;
    for (const Connector& each : board.connectors) {
        const application::ObjectId& next = board.elements[each.to].id;
        if (routers == 0 || !leaves(each) || !traffic::isRouterKind(next.kind)) continue;
        const Road onward = alongArrows(board, next, service, routers - 1);
        if (onward.points.empty()) continue;
        Road road = each.road;
        road.to(onward);
        return road;
    }
    return {};
}

const Element* podOnBoard(const cluster::Picture& picture, const Board& board,
                          std::string_view name) {
    const std::int32_t pod = podCalled(picture, name);
    for (const Element& element : board.elements)
        if (element.form == Element::Form::Pod && pod >= 0 &&
            element.pod == static_cast<std::uint32_t>(pod))
            return &element;
    return nullptr;
}

Road wayOverBoard(const cluster::Picture& picture, const Board& board,
                  const cluster::VisitorsPicture& visitors, const VisitStep& step) {
    application::ObjectId from{"Visitors", "", visitors.name};
    if (const cluster::PodPicture* pod = picture.podAt(podCalled(picture, step.from)))
        from = {pod->workloadKind, pod->ns, pod->workload};
    Road road = alongArrows(board, from, step.service);
    if (const Element* pod = podOnBoard(picture, board, step.to); pod && !road.points.empty()) {
        road.to({pod->box.centre().x, road.points.back().y});
        road.to({pod->box.centre().x, pod->box.y});
    }
    return road;
}

std::optional<Point> lossOnBoard(const cluster::Picture& picture, const Board& board,
                                 const VisitStep& step) {
    if (const Element* pod = podOnBoard(picture, board, blamedPod(step)))
        return shoulderOf(pod->box.centre(), 0.4 * pod->box.w);
    if (step.end == FlowEnd::NoEndpoints)
        for (const Element& element : board.elements)
            if (standsForService(element, step.service)) return element.box.corner();
    return std::nullopt;
}

} // namespace

Road wayOf(const cluster::Picture& picture, const Layout& layout,
           const cluster::VisitorsPicture& visitors, const VisitStep& step) {
    const auto* application = layout.as<ApplicationLayout>();
    Road road = application ? wayOverBoard(picture, *application->board, visitors, step)
                            : wayOverRoad(picture, layout, step);
    // A failed request ends at the symbol of its loss, unless that is the caller's or on a tile.
    const bool callersFault = !step.from.empty() && blamedPod(step) == step.from;
    if (step.end != FlowEnd::Served && !callersFault && !layout.fleet && !road.points.empty())
        if (const auto sign = placeOfLoss(picture, layout, step)) road.to(*sign);
    return road;
}

std::optional<Point> placeOfLoss(const cluster::Picture& picture, const Layout& layout,
                                 const VisitStep& step) {
    if (const auto* application = layout.as<ApplicationLayout>())
        return lossOnBoard(picture, *application->board, step);
    const PodPlace place = step.end == FlowEnd::NodeLost
                               ? PodPlace{layout.workerOrNone(picture.machineIndex(step.to))}
                               : placeOfPod(picture, layout, blamedPod(step));
    if (!place.card) return std::nullopt;
    if (place.slot) return shoulderOf(place.slot->at, place.slot->radius);
    const Box& box = place.card->box;
    return !place.card->isTile() ? place.card->entry : Point{box.right(), box.bottom()};
}

} // namespace maqueta::diagram
