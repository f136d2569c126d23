// The pods on the cards of the Traffic view, and their labels.
#include "diagram/layout/free_place.h"
#include "diagram/machine/pod_line.h"
#include "diagram/traffic/traffic_draft.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using Form = DrawnShape::Form;

using Look = DrawnShape::Look;

constexpr double dnsCellWidth = 5.4;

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

double radiusOfPods(const TrafficDraft& draft) {
    return draft.size(1, 1.35);
}

std::vector<PodInLine> podsInLineOf(const TrafficDraft& draft, std::vector<NamedPod> pods) {
    const auto podOf = [&](const NamedPod& each) -> const auto& {
        return draft.picture.pods[each.slot.pod];
    };
    std::ranges::sort(pods, {}, [&](const NamedPod& each) {
        const cluster::PodPicture& pod = podOf(each);
        return std::tuple(draft.picture.isOutsideContext(pod.ns),
                          workloadOrder(draft.options.order, pod.ns, pod.workload), pod.created,
                          each.slot.pod);
    });

    using enum PodInLine::Name;
    constexpr std::array nameOfClaim{Optional, Optional, Wanted, Needed};
    std::vector<PodInLine> line;
    for (const PodClaim claim : {OnTheWay, OfOpenService, InTrouble, Bystander})
        for (std::size_t i = 0; i < pods.size(); ++i)
            if (claimOf(draft, podOf(pods[i])) == claim)
                line.push_back({pods[i], nameOfClaim.at(claim), i});
    return line;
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
    placePodLine(room, podsInLineOf(draft, content.all.pods),
                 {radiusOfPods(draft), draft.roomy > 0.6 ? 2U : 1U}, card);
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

    const auto isTaken = [&] { return areaCoveredBy(box, draft.podLabels) > 0; };
    if (isTaken()) box.y = box.bottom();
    if (isTaken() || box.bottom() > card.box.bottom()) return;

    draft.podLabels.push_back(box);
    draft.sketch.addLabel({Form::Words, box}, text, style);
}

} // namespace maqueta::diagram
