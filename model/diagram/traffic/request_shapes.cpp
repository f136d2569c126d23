// One step of a followed request: its one way, its one close-up, and the addresses that it needs.
#include "base/strings.h"
#include "diagram/traffic/traffic_draft.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using Form = DrawnShape::Form;
using Look = DrawnShape::Look;

using Event = cluster::RequestEvent;
using PlaceKind = RequestPlace::Kind;

class WayFinder {
public:
    WayFinder(const TrafficDraft& draft, const Box& outside) : draft_(draft), outside_(outside) {}

    Road between(const RequestPlace& from, const RequestPlace& to) const {
        Road there = toNetwork(from), back = toNetwork(to);
        if (from == to) return {{there.points.front()}};

        const WorkerCard* card = from.machine == to.machine ? draft_.cardOf(from.machine) : nullptr;
        if (card && from.kind == PlaceKind::Rules && topOf(to))
            return underRules(*card, back.points.front());
        if (card && to.kind == PlaceKind::Rules && topOf(from))
            return underRules(*card, there.points.front()).reversed();

        // On one machine they meet where their ways join.
        while (card && there.points.size() > 1 && back.points.size() > 1 &&
               there.points.back() == back.points.back()) {
            there.points.pop_back();
            back.points.pop_back();
        }
        there.to(back.reversed());
        return there;
    }

private:
    static Road underRules(const WorkerCard& card, Point pod) {
        return {{{pod.x, card.proxy.bottom()}, pod}};
    }

    // Above a pod and its fence.
    std::optional<Point> topOf(const RequestPlace& place) const {
        if (const PodSlot* slot = slotOfPod(draft_, draft_.picture.podIndex(place.ns, place.pod)))
            return slot->at - Point{0, slot->radius + fenceRoom};

        const auto dns = draft_.dns.find(std::uint32_t(draft_.picture.machineIndex(place.machine)));
        if (place.kind != PlaceKind::Dns || dns == draft_.dns.end()) return {};
        return Point{dns->second.centre().x, dns->second.y};
    }

    Road toNetwork(const RequestPlace& place) const {
        const Box& network = draft_.layout.network;
        if (place.kind == PlaceKind::Outside) {
            const double x = outside_.right() - outside_.h / 2;
            return {{{x, outside_.bottom()}, {x, network.centre().y}}};
        }

        const WorkerCard* card = draft_.cardOf(place.machine);
        if (!card) return {{{network.right(), network.centre().y}}};
        const auto upFrom = [&](double y) {
            return wayToNetwork(*card, {card->entry.x, y}, network.centre().y);
        };
        if (place.kind == PlaceKind::Rules) return upFrom(card->proxy.y);

        const std::optional<Point> top = topOf(place);
        if (!top) return upFrom(card->entry.y);
        if (card->proxy.empty()) return upFrom(draft_.dns.at(card->machine).bottom());

        Road way{{*top, {top->x, draft_.laneOf(*card)}}};
        way.to(upFrom(draft_.laneOf(*card)));
        return way;
    }

    const TrafficDraft& draft_;
    Box outside_;
};

std::pair<base::Sentence, std::string> outsiderOf(const cluster::RequestLeg& first) {
    if (!first.pod.empty()) return {{MAQUETA_TEXT("Traffic", "You")}, first.fromAddress};

    const Event entry = first[cluster::Question::Where].event;
    if (entry == Event::LoadBalancer)
        return {{MAQUETA_TEXT("Traffic", "Load balancer")}, first.address};
    if (entry == Event::PortForward || entry == Event::ApiProxy)
        return {{MAQUETA_TEXT("Traffic", "API server")},
                entry == Event::ApiProxy ? "proxy" : "port-forward"};
    if (entry == Event::LetInByModel)
        return {{MAQUETA_TEXT("Traffic", "From a node")}, first.fromAddress};
    if (!first.routers.empty() && entry != Event::NodePort)
        return {base::verbatim(first.routers.front().kind), first.routers.front().name};
    return {{MAQUETA_TEXT("Traffic", "Visitor")},
            entry == Event::NodePort ? first.fromAddress : ""};
}

Box addOutsider(TrafficDraft& draft, const ToldRequest& told) {
    const cluster::RequestLeg& first = draft.picture.request.front();
    if (!first.fromNode.empty()) return {};

    const double words = draft.sketch.words(), height = draft.size(3.2, 3.8);
    const Box box{std::max(draft.middle.x, draft.layout.network.x + 3 * words),
                  draft.middle.bottom() - height, 10 * words, height};
    draft.middle.w = draft.middle.right() - box.right() - words;
    draft.middle.x = box.right() + words;

    const bool acts = told.leg == &first && told.event == first[cluster::Question::Where].event &&
                      !told.isOfName();
    const auto [name, detail] = outsiderOf(first);
    const Box inside = inset(box, 0.7 * words, 0.35 * words);
    DrawnShape pill{Form::Pill, box, acts ? Look::Actor : Look::Plain};
    pill.texts = {
        {draft.sketch.say(name), lineOf(inside, 0, detail.empty() ? 1 : 2), boldText, true}};
    if (!detail.empty()) pill.texts.push_back({detail, lineOf(inside, 1, 2), softText, true});
    draft.sketch.add(std::move(pill));
    return box;
}

// A cut shows as a gap in the network, or else in the links of one side.
void endAtCut(const Layout& layout, Road& road) {
    std::vector<Point> gaps;
    for (const Gap& gap : layout.gaps) {
        if (gap.x) gaps.push_back({*gap.x, layout.network.centre().y});
        for (const std::uint32_t machine : gap.cables)
            gaps.push_back(layout.cableOf(machine).at(0.5));
    }

    for (std::size_t i = 1; i < road.points.size(); ++i)
        for (const Point gap : gaps) {
            if (!boxBetween(road.points[i - 1], road.points[i]).contains(gap)) continue;
            road.points.resize(i);
            return road.to(gap);
        }
}

void addPacketWay(TrafficDraft& draft, const ToldRequest& told, const Road& road) {
    const bool fails = isFailure(told.event);
    if (road.points.size() > 1) draft.sketch.add(DrawnLine{.road = road, .head = !fails});
    if (!fails) return;

    // The sign stands before what the packet has not reached, and covers no word.
    Point at = road.points.back();
    const bool fromBelow = road.points.size() > 1 ? road.points.end()[-2].y > at.y
                                                  : told.to.kind == PlaceKind::Outside;
    if (told.to.kind != PlaceKind::Machine && told.to.kind != PlaceKind::Beyond)
        at.y += (fromBelow ? 0.6 : -0.4) * draft.sketch.words();
    draft.sketch.addEnd(told.isOfPolicy() ? Form::NoEntry : Form::Cross, at);
}

void addRulesOnWay(TrafficDraft& draft, const ToldRequest& told) {
    const cluster::RequestLeg& leg = *told.leg;
    const bool isBehindRule =
        told.event >= Event::Crosses && leg.endpointCount > 0 && told.passesRules();
    for (const WorkerCard& card : draft.layout.workers) {
        Look look = Look::Pale;
        if (&card == draft.cardOf(leg.node) && (isBehindRule || told.to.kind == PlaceKind::Rules ||
                                                told.from.kind == PlaceKind::Rules))
            look = told.isOfRule() ? Look::Actor : Look::Strong;
        addRules(draft, card, look);
    }
}

void addRanges(TrafficDraft& draft, const cluster::RequestLeg& leg) {
    const double words = draft.sketch.words(), above = draft.size(1.6, 2.8);
    for (const WorkerCard& card : draft.layout.workers) {
        const cluster::MachinePicture& node = draft.picture.machines[card.machine];
        const bool hasBadge = std::ranges::any_of(draft.picture.faults, [&](const auto& fault) {
            return base::isAmong(card.machine, fault.machines);
        });
        if (card.proxy.empty() || hasBadge) continue;

        const bool isTarget = node.spec.name == leg.toNode;
        const double width = draft.sketch.widthOf(node.podCidr, boldText) + words,
                     height = draft.size(1.4, 1.9);
        const Box box{card.entry.x - 0.8 * words - width, card.box.y - (above + height) / 2, width,
                      height};
        draft.sketch.addLabel({isTarget ? Form::Pill : Form::Words, box, Look::Strong},
                              node.podCidr, isTarget ? boldText : softText);
    }
}

void addPodAddresses(TrafficDraft& draft, const ToldRequest& told) {
    const cluster::RequestLeg& leg = *told.leg;
    const auto show = [&](std::int32_t pod) {
        if (pod < 0 || base::isAmong(std::uint32_t(pod), draft.traffic.litPods)) return;
        draft.traffic.litPods.push_back(std::uint32_t(pod));
        addPodLabel(draft, pod, draft.picture.podAt(pod)->ip, boldText);
    };

    const std::int32_t sender = draft.picture.podIndex(leg.ns, leg.pod);
    if (told.event >= Event::Picked) show(draft.picture.podIndex(leg.toNs, leg.toPod));
    show(sender);
    if (const PodSlot* slot = slotOfPod(draft, sender))
        draft.sketch.add(
            DrawnShape{Form::Ring, squareAround(slot->at, slot->radius + fenceRoom), Look::Strong});
    if (!told.isOfName() && !told.isOfRule()) return;

    for (const WorkerCard& card : draft.layout.workers)
        for (const PodSlot& slot : card.pods)
            if (base::isAmong(draft.picture.pods[slot.pod].ip,
                              told.isOfName() ? leg.records : leg.endpoints))
                show(std::int32_t(slot.pod));
}

void addPickedMark(TrafficDraft& draft, const cluster::RequestLeg& leg) {
    const PodSlot* slot = slotOfPod(draft, draft.picture.podIndex(leg.toNs, leg.toPod));
    if (!slot || leg.endpointCount == 0) return;

    const std::string word = draft.sketch.say({MAQUETA_TEXT("Traffic", "picked")});
    const double width = draft.sketch.widthOf(word, boldText) + 0.6 * draft.sketch.words(),
                 height = draft.size(1.3, 1.7);
    const Box box{slot->at.x - width / 2, slot->at.y - slot->radius - height - draft.size(0.1, 0.4),
                  width, height};
    draft.sketch.addLabel(
        {.form = Form::Pill, .box = box, .look = Look::Strong, .aboveLines = true}, word, boldText);
}

} // namespace

void addRequest(TrafficDraft& draft, const ToldRequest& told) {
    const WayFinder ways(draft, addOutsider(draft, told));
    Road road = ways.between(told.from, told.to);
    if (told.goesOutside) {
        const Road onward = ways.between(told.to, {});
        road.to({onward.points.front().x, road.points.back().y});
        road.to(onward);
    }
    if (isFailure(told.event) && told.leg->cause == "cut") endAtCut(draft.layout, road);
    draft.traffic.litMachines = {told.from.machine, told.to.machine};

    addRulesOnWay(draft, told);
    addPodAddresses(draft, told);
    if (told.isOfPacket() || told.event == Event::NoSuchAddress) addRanges(draft, *told.leg);

    std::vector<DrawnShape>& shapes = draft.layout.shapes.shapes;
    const std::size_t firstResult = shapes.size();
    if (told.isOfRule()) addPickedMark(draft, *told.leg);
    addCloseUp(draft, told, road);
    addPacketWay(draft, told, road);
    for (DrawnShape& result : std::span(shapes).subspan(firstResult))
        result.awaitsPacket = road.points.size() > 1;
}

} // namespace maqueta::diagram
