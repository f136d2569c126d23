// The pods of a card stand in one row, so that a way reaches each from above. Where room is short,
// bystanders become small and lose their names, and then they are counted.
#include "diagram/traffic/traffic_draft.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using Form = DrawnShape::Form;
using Look = DrawnShape::Look;

constexpr double smallPodCell = 1.3, counterWidth = 2.6, dnsCellWidth = 5.4;
constexpr std::size_t smallPodsInColumn = 2;

struct PodCell {
    PodSlot slot;
    double width = 0;
    int claim = 0;
};

enum PodClaim : std::uint8_t { Bystander, InTrouble, OfOpenService, OnTheWay };

PodClaim claimOf(const TrafficDraft& draft, const cluster::PodPicture& pod) {
    const cluster::RequestLeg* leg = draft.request ? draft.request->leg : nullptr;
    if (leg && (pod.name == leg->pod || pod.name == leg->headsForPod || pod.name == leg->dns))
        return OnTheWay;

    const auto leadsToIt = [&](const auto* service) {
        return service->leadsTo(pod.ns, pod.workload);
    };
    if (std::ranges::any_of(draft.services, leadsToIt)) return OfOpenService;
    return pod.trouble ? InTrouble : Bystander;
}

std::size_t nameLinesOf(const TrafficDraft& draft) {
    return draft.roomy > 0.6 ? 2 : 1;
}

double radiusOfPods(const TrafficDraft& draft) {
    return draft.size(1, 1.35);
}

void sortByWorkload(const TrafficDraft& draft, std::span<PodCell> cells) {
    std::ranges::sort(cells, {}, [&](const PodCell& cell) {
        const cluster::PodPicture& pod = draft.picture.pods[cell.slot.pod];
        return std::tuple(draft.picture.isOutsideContext(pod.ns),
                          workloadOrder(draft.options.order, pod.ns, pod.workload), pod.created,
                          cell.slot.pod);
    });
}

// The pods whose names matter most come first.
std::vector<PodCell> podCellsOf(const TrafficDraft& draft, const CardContent& content,
                                double widest) {
    const double words = draft.sketch.words();
    std::vector<PodCell> cells;
    for (const NamedPod& pod : content.all.pods) {
        const double name = nameLinesOf(draft) > 1 ? pod.broken : pod.name;
        cells.push_back(
            {pod.slot, std::max(std::min((name + 0.4) * words, widest), 2.4 * radiusOfPods(draft)),
             claimOf(draft, draft.picture.pods[pod.slot.pod])});
    }

    sortByWorkload(draft, cells);
    std::ranges::stable_sort(cells, std::greater(), &PodCell::claim);
    return cells;
}

double widthOfSmallPods(std::size_t count, double words) {
    const std::size_t columns = (count + smallPodsInColumn - 1) / smallPodsInColumn;
    return static_cast<double>(columns) * smallPodCell * words;
}

double widthOfCells(std::span<const PodCell> cells) {
    double width = 0;
    for (const PodCell& cell : cells) width += cell.width;
    return width;
}

std::size_t countNamed(std::span<const PodCell> cells, double room, double words) {
    std::size_t named = 0;
    for (; named < cells.size(); ++named) {
        double rest = widthOfSmallPods(cells.size() - named - 1, words);
        if (cells[named].claim >= OfOpenService || named == 0)
            rest = std::min(rest, counterWidth * words);
        if (cells[named].claim != OnTheWay && named > 0 &&
            widthOfCells(cells.first(named + 1)) + rest > room)
            break;
    }
    return named;
}

void placeNamed(const TrafficDraft& draft, std::span<PodCell> cells, Box room, WorkerCard& card) {
    sortByWorkload(draft, cells);

    const double words = draft.sketch.words(), radius = radiusOfPods(draft),
                 needed = widthOfCells(cells);
    for (PodCell& cell : cells) {
        const double width =
            needed > room.w ? cell.width * room.w / needed
                            : cell.width + (room.w - needed) / static_cast<double>(cells.size());
        const bool breaks =
            smallWidth(labelOf(draft.picture.pods[cell.slot.pod], cell.slot)) * words > width;
        const auto lines = static_cast<double>(breaks ? nameLinesOf(draft) : 1);

        cell.slot.at = {room.x + width / 2, room.y + radius};
        cell.slot.radius = std::min(radius, width / 2);
        cell.slot.nameBox = {room.x + 1, room.y + 2 * radius + 0.4 * words, width - 2,
                             lines * linePitch * words};
        card.pods.push_back(cell.slot);
        room.x += width;
    }
}

void placeSmall(std::span<const PodCell> cells, const Box& room, WorkerCard& card) {
    const double cell = smallPodCell * card.words;
    const std::size_t shown =
        std::min(cells.size(), smallPodsInColumn * std::size_t(room.w / cell + 0.01));
    for (std::size_t i = 0; i < shown; ++i) {
        const std::size_t column = i / smallPodsInColumn;
        const Point at{0.5 + static_cast<double>(column),
                       0.4 + static_cast<double>(i % smallPodsInColumn)};
        card.pods.push_back({cells[i].slot.pod, room.corner() + at * cell, 0.46 * cell});
    }

    card.podsUnseen = cells.size() - shown;
    if (card.podsUnseen > 0) card.more = {room.x, room.y + 1.9 * cell, room.w, 1.05 * card.words};
}

// Pictures leave the cluster's own pods out, unless they are asked for.
void addHiddenDns(TrafficDraft& draft, const WorkerCard& card, Box& room) {
    const cluster::MachinePicture& node = draft.picture.machines[card.machine];
    if (node.dnsPods == 0 || draft.picture.scope.shows("kube-system", true)) return;

    const double words = card.words, width = dnsCellWidth * words, radius = radiusOfPods(draft);
    const bool isAsked =
        draft.request && draft.request->isOfName() && draft.request->leg->dnsNode == node.spec.name;
    const Look look = draft.request && !isAsked ? Look::Pale : Look::Plain;
    const Point at{room.x + width / 2, room.y + radius};
    draft.sketch.addHexagon(node.on && node.readyDnsPods > 0 ? Form::Pod : Form::Endpoint, at,
                            radius, look, {});
    draft.sketch.addLabel({isAsked ? Form::Box : Form::Words,
                           {room.x, at.y + radius + 0.3 * words, width, 1.25 * words},
                           isAsked ? Look::Actor : look},
                          "CoreDNS", usualText);
    draft.dns[card.machine] = squareAround(at, radius);

    room.x += width;
    room.w -= width;
}

// They take the room of the ways, so they wait while anything moves.
void addTroubleNote(const TrafficDraft& draft, const CardContent& content, WorkerCard& card) {
    constexpr double ring = 3.5; // The ring of a story's pod reaches so far above it.
    const Box lane{card.podArea.x + 4, card.proxy.bottom() + 0.5, card.podArea.w - 8,
                   card.podArea.y - card.proxy.bottom() - 0.5 - ring};
    const bool isOn = draft.picture.machines[card.machine].on;
    if (isOn && (draft.request || !draft.picture.visitors.empty())) return;

    if (content.why > 0)
        card.why = lane;
    else if (!content.notes.empty())
        card.notes = {{content.notes.front().note.pod, content.notes.front().note.who, lane}};
}

} // namespace

void addPodRow(TrafficDraft& draft, WorkerCard& card, const CardContent& content) {
    Box room = card.podArea;
    addHiddenDns(draft, card, room);
    addTroubleNote(draft, content, card);

    std::vector<PodCell> all = podCellsOf(draft, content, room.w - counterWidth * card.words);
    const std::span cells(all);
    const std::size_t named = countNamed(cells, room.w, card.words);
    const double spare =
        std::max(counterWidth * card.words, room.w - widthOfCells(cells.first(named)));
    const double small = std::min(spare, widthOfSmallPods(cells.size() - named, card.words));

    room.w -= small;
    placeNamed(draft, cells.first(named), room, card);
    placeSmall(cells.subspan(named), {room.right(), room.y, small, room.h}, card);
}

// A picture lists only the first endpoints of a large Service.
bool isEndpoint(const TrafficDraft& draft, const cluster::PodPicture& pod) {
    return std::ranges::any_of(draft.services, [&](const cluster::ServicePicture* service) {
        if (!service->leadsTo(pod.ns, pod.workload)) return false;
        const auto listed =
            std::ranges::find(service->endpoints, pod.ip, &cluster::EndpointPicture::address);
        if (listed != service->endpoints.end()) return listed->ready;
        return std::ssize(service->endpoints) < service->all && pod.look == cluster::PodLook::Ready;
    });
}

const PodSlot* slotOfPod(const TrafficDraft& draft, std::int32_t pod) {
    const WorkerCard* card =
        pod < 0 ? nullptr : draft.layout.workerOrNone(draft.picture.podAt(pod)->machine);
    if (!card) return nullptr;
    const auto slot = std::ranges::find(card->pods, std::uint32_t(pod), &PodSlot::pod);
    return slot == card->pods.end() ? nullptr : &*slot;
}

void addPodLabel(TrafficDraft& draft, std::int32_t pod, const std::string& text,
                 const DrawnText::Style& style) {
    const PodSlot* slot = slotOfPod(draft, pod);
    if (!slot || slot->name != PodName::Below) return;
    const WorkerCard& card = *draft.layout.workerOrNone(draft.picture.podAt(pod)->machine);

    Box box{0, slot->nameBox.bottom(), std::min(card.podArea.w, draft.sketch.widthOf(text, style)),
            linePitch * card.words};
    box.x =
        std::max(card.podArea.x, std::min(slot->at.x - box.w / 2, card.podArea.right() - box.w));
    for (const PodSlot& neighbour : card.pods)
        if (neighbour.nameBox.intersects(box)) box.y = neighbour.nameBox.bottom();

    const auto isTaken = [&] {
        return std::ranges::any_of(draft.podLabels,
                                   [&](const Box& other) { return other.intersects(box); });
    };
    if (isTaken()) box.y = box.bottom();
    if (isTaken() || box.bottom() > card.box.bottom()) return;

    draft.podLabels.push_back(box);
    draft.sketch.addLabel({Form::Words, box}, text, style);
}

} // namespace maqueta::diagram
