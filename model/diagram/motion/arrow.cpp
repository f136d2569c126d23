#include "diagram/motion/arrow.h"

#include "base/strings.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using cluster::ProcessKind;
using cluster::ProcessPicture;
using story::DiagramPart;

constexpr double labelRoom = 17; // Beside a kubelet, in small words.

class ArrowMaker {
public:
    ArrowMaker(const cluster::Picture& picture, const Layout& layout,
               const ControlPlaneLayout& plane, bool trayHasRecord)
        : picture_(picture), layout_(layout), plane_(plane), trayHasRecord_(trayHasRecord) {}

    void add(story::Way way) {
        // A cluster may have no load balancer.
        std::erase_if(way, [&](const DiagramPart& place) {
            return place.process == ProcessKind::LoadBalancer && !processAt(place, picture_);
        });
        Road road;
        std::vector<Point> stops;
        std::vector<double> rests;
        for (std::size_t i = 1; i < way.size(); ++i) {
            const Road leg = between(way[i - 1], way[i]);
            const bool lacksRecord = way[i].kind == DiagramPart::Kind::Record && leg.points.empty();
            if (lacksRecord) break; // The arrow ends at etcd.
            if (leg.points.empty()) return;
            road.to(leg);
            if (i + 1 == way.size() || way[i].process == ProcessKind::LoadBalancer) continue;

            stops.push_back(leg.points.back());
            rests.push_back(road.length());
        }
        if (road.points.size() < 2) return;
        if (out_.roads.empty()) {
            placeLabel(road, way);
            for (const double length : rests) out_.rests.push_back(length / road.length());
        }
        out_.roads.push_back(std::move(road));
        out_.stops.insert(out_.stops.end(), stops.begin(), stops.end());
    }
    void addConfirmation(const DiagramPart& member) {
        const ControlPlaneCard* card = layout_.controlPlane(processAt(member, picture_)->machine);
        if (card && !card->chip(Chip::Etcd).empty())
            out_.confirmations.push_back(card->chip(Chip::Etcd).corner());
    }

    Arrow take() { return std::move(out_); }

private:
    // From a place to the lane below the records. `inside`: from the middle of a member's chip.
    Road toLane(const DiagramPart& place, bool inside) const {
        const double lane = plane_.records.lane;
        if (place.kind == DiagramPart::Kind::Process) {
            const ProcessPicture* member = processAt(place, picture_);
            const ControlPlaneCard* card = member ? layout_.controlPlane(member->machine) : nullptr;
            if (!card || card->riser.points.empty() || member->kind != ProcessKind::Etcd) return {};
            const Box& chip = card->chip(Chip::Etcd);
            Road road{{{card->innerRoad, inside ? chip.centre().y : chip.y}}};
            road.to(card->riser);
            road.points.back().y = lane;
            return road;
        }
        if (place.kind == DiagramPart::Kind::Snapshot)
            return plane_.snapshotCard.empty()
                       ? Road{}
                       : Road{{{plane_.snapshotCard.centre().x, plane_.snapshotCard.y},
                               {plane_.snapshotCard.centre().x, lane}}};
        if (const Box& reported = plane_.records.reported; place.reported && !reported.empty()) {
            const double x = reported.x + 0.6 * reported.w;
            return {{{x, plane_.tray.box.bottom()}, {x, lane}}};
        }
        // The tray stands for a record without a card only while it shows that record.
        const RecordCard* card = plane_.records.cardOf(place);
        if (!card && !trayHasRecord_) return {};
        const Box& box = card ? card->box : plane_.tray.box;
        // Pods that are stuck begin the tray, and the record stands at its end.
        const double x =
            card ? box.centre().x : box.x + (plane_.tray.notes.empty() ? 0.3 : 0.95) * box.w;
        return {{{x, box.bottom()}, {x, lane}}};
    }

    // Messages end at a card's upper edge. An arrow goes around the name to the kubelet's word.
    Road ledToKubelet(Road road, const ProcessPicture& process) const {
        constexpr double besideCard = 6;
        const WorkerCard* card = layout_.worker(process.machine);
        if (!card || card->kubelet.empty() || layout_.controlPlane(process.machine)) return road;

        const Box around = grown(card->box, besideCard);
        const double edge = card->entry.y > card->box.y ? around.bottom() : around.y;
        while (road.points.size() > 1 && around.contains(road.points.back()))
            road.points.pop_back();

        const double y = card->kubelet.centre().y;
        road.to(Road{
            {{road.points.back().x, edge}, {around.x, edge}, {around.x, y}, {card->kubelet.x, y}}});
        return road;
    }

    Road overNetwork(const ProcessPicture& sender, const ProcessPicture& receiver) const {
        const Road route = Router(picture_, layout_).route(sender.id, receiver.id).road;
        if (route.points.empty()) return {};

        return ledToKubelet(ledToKubelet(route.reversed(), sender).reversed(), receiver);
    }

    Road between(const DiagramPart& from, const DiagramPart& to) const {
        const auto *sender = processAt(from, picture_), *receiver = processAt(to, picture_);
        // Members talk past their API servers, so their arrow does not take the inner roads.
        if (sender && receiver &&
            (from.process != ProcessKind::Etcd || to.process != ProcessKind::Etcd))
            return overNetwork(*sender, *receiver);
        const auto isRecord = [](const DiagramPart& place) {
            return place.kind == DiagramPart::Kind::Record ||
                   place.kind == DiagramPart::Kind::Records;
        };
        const Road end = toLane(to, isRecord(from)).reversed();
        if (end.points.empty()) return {};
        Road road = from.kind == DiagramPart::Kind::Records
                        ? Road{{{end.points.front().x, plane_.records.box.bottom()}}}
                        : toLane(from, isRecord(to));
        if (!road.points.empty()) road.to(end);
        return road;
    }

    // Near the kubelet that hears, and else below the records.
    void placeLabel(const Road& road, const story::Way& way) {
        const bool toKubelet = way.back().process == ProcessKind::Kubelet;
        const WorkerCard* card =
            toKubelet ? layout_.workerOrNone(picture_.machineIndex(way.back().machine)) : nullptr;
        if (card && card->isInside) {
            out_.labelFrom = {card->kubelet.right(), card->kubelet.centre().y};
            out_.labelTo = out_.labelFrom + Point{labelRoom * card->words, 0};
            return;
        }

        const std::vector<Point>& points = road.points;
        for (std::size_t i = 1; i < points.size(); ++i) {
            const Point a = points[i - 1], b = points[i];
            if (toKubelet && a.y <= layout_.network.bottom() && b.y > layout_.network.bottom())
                out_.labelFrom = out_.labelTo = {a.x, layout_.network.bottom() + 6};
            else if (!toKubelet && b.y == plane_.records.lane)
                out_.labelFrom = a.y == b.y ? a : b, out_.labelTo = b;
        }
    }

    const cluster::Picture& picture_;
    const Layout& layout_;
    const ControlPlaneLayout& plane_;
    const bool trayHasRecord_;
    Arrow out_;
};

DiagramPart placeOfProcess(const ProcessPicture& process, const cluster::Picture& picture) {
    return {.kind = DiagramPart::Kind::Process,
            .machine = picture.machines[process.machine].spec.name,
            .process = process.kind};
}

// Null unless the way ends with a write to etcd, and that has a leader.
const ProcessPicture* leaderOnWay(const story::Way& way, const cluster::Picture& picture) {
    const bool writes = way.size() > 1 && way.back().kind == DiagramPart::Kind::Record &&
                        way[way.size() - 2].process == ProcessKind::Etcd;
    return writes && picture.etcdLeader >= 0 ? &picture.processes[std::size_t(picture.etcdLeader)]
                                             : nullptr;
}

} // namespace

std::vector<story::Way> waysOf(const story::Step& step, const cluster::Picture& picture) {
    std::vector<story::Way> ways;
    for (story::Way way : step.ways) {
        if (const ProcessPicture* leader = leaderOnWay(way, picture);
            leader && leader != processAt(way[way.size() - 2], picture))
            way.insert(way.end() - 1, placeOfProcess(*leader, picture));

        if (way.back().kind != DiagramPart::Kind::Process || !way.back().machine.empty()) {
            ways.push_back(std::move(way));
            continue;
        }

        for (const ProcessPicture& each : picture.processes)
            if (each.kind == way.back().process && picture.machines[each.machine].on)
                ways.emplace_back(way).back() = placeOfProcess(each, picture);
    }
    return ways;
}

std::vector<DiagramPart> confirmersOf(const story::Step& step, const cluster::Picture& picture) {
    const ProcessPicture* leader =
        step.ways.empty() ? nullptr : leaderOnWay(step.ways.front(), picture);
    if (!leader || picture.etcdMembers == 1) return {};

    std::vector<DiagramPart> members;
    for (const ProcessPicture& each : picture.processes)
        if (each.membership == cluster::Membership::Voter && each.term == leader->term &&
            each.lastIndex >= leader->commitIndex)
            members.push_back(placeOfProcess(each, picture));
    return members;
}

Road roadBetween(const ProcessPicture& from, const ProcessPicture& to,
                 const cluster::Picture& picture, const Layout& layout) {
    const auto* plane = layout.as<ControlPlaneLayout>();
    if (!plane) return {};

    ArrowMaker maker(picture, layout, *plane, false);
    maker.add({placeOfProcess(from, picture), placeOfProcess(to, picture)});
    const Arrow arrow = maker.take();
    return arrow.roads.empty() ? Road() : arrow.roads.front();
}

const ProcessPicture* processAt(const DiagramPart& place, const cluster::Picture& picture) {
    if (place.kind != DiagramPart::Kind::Process) return nullptr;
    if (place.machine.empty())
        return base::findBy(picture.processes, &ProcessPicture::kind, place.process);
    return picture.processOn(picture.machine(place.machine), place.process);
}

Arrow arrowOf(const story::Step& step, const cluster::Picture& picture, const Layout& layout) {
    const auto* plane = layout.as<ControlPlaneLayout>();
    if (!plane || plane->records.box.empty()) return {};
    ArrowMaker maker(picture, layout, *plane, !step.record.empty());
    for (const story::Way& way : waysOf(step, picture)) maker.add(way);
    for (const DiagramPart& member : confirmersOf(step, picture)) maker.addConfirmation(member);
    return maker.take();
}

} // namespace maqueta::diagram
