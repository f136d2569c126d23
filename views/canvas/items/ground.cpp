#include "views/canvas/items/ground.h"

#include "diagram/layout/route.h"
#include "picture/quorum_picture.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/legend/machine_signs.h"
#include "views/canvas/words.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr double gapRoom = 24;  // from the middle of a gap in the highway
constexpr double rampRoom = 14; // from the middle of a ramp, for what travels on it

// What crosses a line of text: from, to.
using Crossings = QVector<QPair<double, double>>;
// Where so long a text is clear of all of them: at `from` or as near behind it as can be.
double clearOf(Crossings crossings, double from, double length) {
    std::sort(crossings.begin(), crossings.end());
    for (const auto& [begin, end] : std::as_const(crossings))
        if (begin < from + length && end > from) from = end;
    return from;
}

} // namespace

// --- zones

// "zone a", "disk: ssd", "without disk"; of a key what follows its prefix.
QString ZonesItem::areaName(const diagram::ZoneArea& area) {
    if (area.label.empty()) return CanvasText::tr("zone %1").arg(toQString(area.name));
    const QString key = toQString(area.label).section('/', -1);
    if (area.name.empty()) return CanvasText::tr("without %1").arg(key);
    return QStringLiteral("%1: %2").arg(key, toQString(area.name));
}

void ZonesItem::draw(Drawing& d) {
    const Look& look = d.look();
    for (const diagram::ZoneArea& zone : canvas().layout().zones) {
        const QRectF b = toQt(zone.box);
        d.box(b, 16, look(Tone::Road), look(Tone::Line), look.stroke(1.2));
        const Words words{.px = 13, .weight = semiBold, .ink = look(Tone::InkSoft)};
        const double line = b.y() + 18 + look.px(13) * 0.1;
        Crossings ramps;
        for (const diagram::WorkerCard& card : canvas().layout().workers)
            for (std::size_t i = 1; i < card.ramp.points.size(); ++i)
                if (const diagram::Point p = card.ramp.points[i - 1], q = card.ramp.points[i];
                    std::min(p.y, q.y) < line && std::max(p.y, q.y) > line - look.px(13))
                    ramps.append({std::min(p.x, q.x) - rampRoom, std::max(p.x, q.x) + rampRoom});
        const QString name = areaName(zone);
        d.text({clearOf(ramps, b.x() + 14, d.width(name, words)), line}, name, words);
    }
}

// --- roads

void RoadsItem::draw(Drawing& d) {
    const diagram::Layout& layout = canvas().layout();
    const cluster::Picture& picture = canvas().picture();
    const auto broken = [&](std::uint32_t machine) {
        return picture.machines[machine].exists && !picture.machines[machine].plugged;
    };
    const auto cutOff = [&](std::uint32_t machine) {
        return std::ranges::any_of(layout.gaps, [&](const diagram::Gap& g) {
            return std::find(g.ramps.begin(), g.ramps.end(), machine) != g.ramps.end();
        });
    };
    if (!layout.fleet) {
        for (const auto& card : layout.workers)
            drawRamp(d, card.ramp, 6, broken(card.machine) || cutOff(card.machine));
    }
    if (const auto* traffic = layout.as<diagram::TrafficLayout>();
        traffic && !traffic->folded.empty()) {
        const diagram::Box& box = traffic->foldedBox;
        drawRamp(d, {{{box.centre().x, box.y}, {box.centre().x, layout.highway.bottom()}}}, 6,
                 false);
    }
    for (const auto& card : layout.controlPlanes())
        drawRamp(d, card.ramp, 6, broken(card.machine) || cutOff(card.machine));
}

// --- highway

// Whole, or in pieces with jagged ends; each side of a cut in its colour.
void HighwayItem::drawRoad(Drawing& d) {
    const Look& look = d.look();
    const QRectF b = box();
    const auto& gaps = canvas().layout().gaps;
    const auto first = std::ranges::find_if(gaps, [](const diagram::Gap& g) { return bool(g.x); });
    if (first == gaps.end()) {
        d.box(b, std::min(28.0, b.height() / 2), look(Tone::Road), look(Tone::RoadLine),
              look.stroke(1.6));
        return;
    }
    constexpr int teeth = 6;
    const auto edge = [&](double x) {
        QPolygonF line;
        for (int i = 0; i <= teeth; ++i)
            line << QPointF(x + (i % 2 == 0 ? -5 : 5), b.top() + b.height() * i / teeth);
        return line;
    };
    QPainterPath road, ends;
    const double round = std::min(28.0, b.height() / 2);
    road.addRoundedRect(b, round, round);
    for (const diagram::Gap& gap : gaps) {
        if (!gap.x) continue;
        const QPolygonF left = edge(*gap.x - 11);
        const QPolygonF right = edge(*gap.x + 11);
        ends.addPolygon(left);
        ends.addPolygon(right);
        QPolygonF band = left;
        band << left.back() + QPointF(0, 4) << right.back() + QPointF(0, 4);
        for (auto p = right.crbegin(); p != right.crend(); ++p) band << *p;
        band << right.front() - QPointF(0, 4) << left.front() - QPointF(0, 4);
        QPainterPath hole;
        hole.addPolygon(band);
        hole.closeSubpath();
        road = road.subtracted(hole);
    }
    d.fill(road, look(Tone::Road));
    QPainterPath left; // of several cuts the first one's sides
    left.addRect(QRectF(b.topLeft(), QPointF(*first->x, b.bottom())));
    d.fill(road.intersected(left), look(sideTone(first->leftIsA), 0.13));
    d.fill(road.subtracted(left), look(sideTone(!first->leftIsA), 0.13));
    d.stroke(road, look(Tone::RoadLine), look.stroke(1.6));
    d.stroke(ends, look(Tone::Partitioned), look.stroke(2.4));
}

void HighwayItem::count() {
    workersReady_ = podsRunning_ = {};
    const diagram::Layout& layout = canvas().layout();
    // Tiles have their figures on their zones, and one lane has no room for words.
    if (layout.fleet || layout.machineLane == layout.podLane) return;
    int workers = 0, ready = 0;
    for (const cluster::MachinePicture& m : canvas().picture().machines)
        if (m.spec.servesPods()) ++workers, ready += m.ready;
    workersReady_ = CanvasText::tr("Workers %1 of %2 Ready").arg(ready).arg(workers);
    const auto running = canvas().picture().podCounts().running;
    podsRunning_ = running == 1 ? CanvasText::tr("1 pod running")
                                : CanvasText::tr("%1 pods running").arg(running);
}

QString HighwayItem::spoken() const {
    QStringList said{partName(part()), workersReady_, podsRunning_};
    if (const auto* traffic = canvas().layout().as<diagram::TrafficLayout>())
        said << toQString(traffic->spoken).simplified();
    said.removeAll(QString());
    return said.join(", ");
}

namespace {

constexpr double aroundSign = 8;
Words signWords(const Look& look) {
    return {.px = 15, .weight = semiBold, .ink = look(Tone::Ink)};
}

// The network's name stands at the right then.
bool visitorsComeFromTheLeft(const CanvasScene& scene) {
    return !scene.picture().visitors.empty();
}

void writeSign(Drawing& d, const NetworkSign& sign) {
    d.label({sign.box.x() + aroundSign, sign.box.center().y()}, sign.text, signWords(d.look()));
}

} // namespace

NetworkSign networkSign(const CanvasScene& scene, const Look& look) {
    if (scene.layout().as<diagram::TrafficLayout>()) return {}; // It is one of its shapes.
    const diagram::Layout& layout = scene.layout();
    const QRectF b = toQt(layout.highway);
    double firstRamp = b.right();
    const auto ramp = [&](const diagram::Road& road) {
        if (!road.points.empty()) firstRamp = std::min(firstRamp, road.points.back().x);
    };
    for (const auto& card : layout.controlPlanes()) ramp(card.ramp);
    for (const auto& card : layout.workers) ramp(card.ramp);
    const QString text = CanvasText::tr("Virtual network");
    const double w = textWidth(look, text, signWords(look)) + 2 * aroundSign;
    const double h = std::max(19.0, look.px(15) * 1.15) + 4;
    const bool oneLane = layout.machineLane == layout.podLane;
    if (!oneLane && h > 0.7 * b.height()) return {}; // Large letters must not fill the road.
    QRectF box(visitorsComeFromTheLeft(scene) ? b.right() - 18 - w : b.x() + 18,
               b.center().y() - h / 2, w, h);
    if (const auto* plane = layout.as<diagram::ControlPlaneLayout>()) {
        // It gives way to what stands on the network, and to an arrow.
        box.moveLeft(b.x() + plane->client.w + 14);
        if (box.intersects(toQt(plane->loadBalancer)) || !scene.pose().arrow.roads.empty() ||
            std::ranges::any_of(layout.gaps, [&](const auto& gap) {
                return gap.x && *gap.x < box.right() + gapRoom;
            }))
            return {};
    }
    // On one lane only messages would cross its name.
    const bool crossed = !oneLane || layout.as<diagram::ControlPlaneLayout>();
    return {text, box, crossed && box.right() > firstRamp - rampRoom};
}

void NetworkSignItem::draw(Drawing& d) {
    const NetworkSign sign = networkSign(canvas(), d.look());
    if (!sign.onRoad) return;
    d.box(sign.box, 6, d(Tone::Road));
    writeSign(d, sign);
}

// Writes in the left half of a lane, where no ramp, no gap of a cut and no badge is, or not at all.
// As near behind one of the places as can be, the first before the others. Returns where it begins.
double HighwayItem::writeLane(Drawing& d, const QString& name, const QVector<double>& places,
                              double baseline, bool above) {
    const Words words = softWords(d);
    const diagram::Layout& layout = canvas().layout();
    Crossings crossings;
    const auto crossing = [&](double x, double room) { // The tiles of a zone share their ramp.
        if (!crossings.contains(qMakePair(x - room, x + room)))
            crossings.append({x - room, x + room});
    };
    const auto ramp = [&](const diagram::Road& road) {
        if (!road.points.empty() && (road.points.back().y < layout.highway.centre().y) == above)
            crossing(road.points.back().x, rampRoom);
    };
    for (const auto& card : layout.controlPlanes()) ramp(card.ramp);
    for (const auto& card : layout.workers) ramp(card.ramp);
    for (const diagram::Gap& gap : layout.gaps)
        if (gap.x) crossing(*gap.x, gapRoom);
    const double height = d.look().px(words.px);
    const auto& faults = canvas().picture().faults;
    for (std::size_t i = 0; i < faults.size(); ++i) {
        if (!faults[i].isWay()) continue;
        const QRectF badge =
            canvas().boxOf({.kind = Part::Kind::Fault, .fault = static_cast<quint32>(i)});
        if (badge.bottom() > baseline - height && badge.top() < baseline)
            crossing(badge.center().x(), badge.width() / 2 + 4);
    }
    const double length = d.width(name, words);
    for (const double from : places) {
        const double x = clearOf(crossings, from, length);
        if (x + length > box().center().x()) continue;
        d.text({x, baseline}, name, words);
        return x;
    }
    return places.last();
}

void HighwayItem::draw(Drawing& d) {
    const Look& look = d.look();
    const QRectF b = box();
    drawRoad(d);
    const NetworkSign sign = networkSign(canvas(), look);
    if (!sign.onRoad) writeSign(d, sign);
    if (canvas().layout().machineLane == canvas().layout().podLane) return; // one lane, no names
    const bool visited = visitorsComeFromTheLeft(canvas());
    const double w = sign.text.isEmpty() || visited ? 0 : sign.box.width() - 2 * aroundSign;
    const double x = b.x() + 26 + w + 22;
    const double between = (canvas().layout().machineLane + canvas().layout().podLane) / 2;
    if (look.detail() == Detail::Full && !canvas().frame().asks) {
        const double upper = writeLane(d, workersReady_, {x}, b.y() + look.px(12) * 0.72 + 7, true);
        if (!visited) // They travel on that lane.
            writeLane(d, podsRunning_, {upper, x}, canvas().layout().podLane + look.px(12) * 0.36,
                      false);
    }
    d.stroke(
        polyline({{x, between},
                  {visited && !sign.text.isEmpty() ? sign.box.x() - 8 : b.right() - 28, between}}),
        look(Tone::RoadLine), look.stroke(1.4), {12, 10});
}

// --- etcd rail

bool RoadsItem::inFocus() const {
    const QVector<Part>& focus = canvas().frame().focus;
    return focus.isEmpty() || focus.contains(Part{.kind = Part::Kind::Network});
}

bool WaysItem::inFocus() const {
    const QVector<Part>& focus = canvas().frame().focus;
    return focus.isEmpty() || focus.contains(Part{.kind = Part::Kind::Network});
}

void WaysItem::draw(Drawing& d) {
    const diagram::Router router(canvas().picture(), canvas().layout());
    for (const cluster::FaultPicture& fault : canvas().picture().faults) {
        if (!fault.isWay()) continue;
        const diagram::Road road = router.between(fault.machines[0], fault.others[0]);
        if (road.points.size() >= 2) drawFaultyWay(d, road, fault.oneWay);
    }
}

bool RailItem::inFocus() const {
    const QVector<Part>& focus = canvas().frame().focus;
    return focus.isEmpty() || std::ranges::any_of(focus, [](const Part& part) {
               return part.kind == Part::Kind::Process &&
                      part.process == cluster::ProcessKind::Etcd;
           });
}

namespace {

bool isVotingMemberUp(const cluster::Picture& picture, const cluster::ProcessPicture& process) {
    if (process.kind != cluster::ProcessKind::Etcd) return false;
    if (process.membership == cluster::Membership::Learner) return false;
    return picture.etcdLeader < 0 ? process.running : cluster::leaderReaches(picture, process);
}

} // namespace

std::size_t votingMembersUp(const cluster::Picture& picture) {
    return std::size_t(std::ranges::count_if(picture.processes, [&](const auto& process) {
        return isVotingMemberUp(picture, process);
    }));
}

void RailItem::draw(Drawing& d) {
    const Look& look = d.look();
    const cluster::Picture& picture = canvas().picture();
    const QRectF b = box();
    const std::size_t running = votingMembersUp(picture);
    int learners = 0;
    int votes = 0;
    std::uint64_t staleTerm = 0; // of one that still believes that it leads
    for (const auto& p : picture.processes) {
        if (p.kind != cluster::ProcessKind::Etcd) continue;
        learners += p.membership == cluster::Membership::Learner ? 1 : 0;
        if (p.mistaken()) staleTerm = std::max(staleTerm, p.term);
        if (p.running && (p.state == "StateCandidate" || p.state == "StatePreCandidate"))
            votes = std::max(votes, p.votes);
    }
    const bool electing = picture.etcdLeader < 0 && votes > 0;
    // What counts comes first, up to the line that it has to reach: the quorum.
    using Lamp = MemberLamp;
    QVector<Lamp> lamps;
    for (const auto& p : picture.processes) {
        if (p.kind != cluster::ProcessKind::Etcd) continue;
        const bool lit = p.healthy && !p.mistaken() && isVotingMemberUp(picture, p);
        lamps.append(!p.running ? Lamp::Dark : lit ? Lamp::Lit : Lamp::Waiting);
    }
    std::sort(lamps.begin(), lamps.end());
    if (electing)
        for (int i = 0; i < std::min(votes, static_cast<int>(lamps.size())); ++i)
            lamps[i] = Lamp::Voted;
    const int quorum = static_cast<int>(picture.etcdQuorum);
    const int members = static_cast<int>(picture.etcdMembers);
    // Where words are large for the picture, only what is new.
    const QString up = CanvasText::tr("%1 of %2 up").arg(running).arg(members);
    QStringList ways{CanvasText::tr("%1 · %2 must agree").arg(up).arg(quorum),
                     CanvasText::tr("%1 of %2 · %3 needed").arg(running).arg(members).arg(quorum),
                     CanvasText::tr("%1 · %2 must agree").arg(running).arg(quorum), up};
    if (static_cast<int>(running) == members) ways = {up};
    if (static_cast<int>(running) == members && learners > 0)
        ways = {CanvasText::tr("%1 vote, %2 learning · %3 must agree")
                    .arg(members)
                    .arg(learners)
                    .arg(quorum),
                CanvasText::tr("%1 vote, %2 learning").arg(members).arg(learners),
                CanvasText::tr("%1 + %2 · %3 must agree").arg(members).arg(learners).arg(quorum),
                CanvasText::tr("%1 + %2").arg(members).arg(learners)};
    if (electing)
        ways = {CanvasText::tr("%1 of %2 votes · %3 needed").arg(votes).arg(members).arg(quorum),
                CanvasText::tr("%1 of %2 · %3 needed").arg(votes).arg(members).arg(quorum),
                CanvasText::tr("%1 of %2 votes").arg(votes).arg(members)};
    else if (running == 0)
        ways = {CanvasText::tr("%1 of %2 · %3 needed").arg(running).arg(members).arg(quorum)};
    else if (running < picture.etcdQuorum)
        ways = {CanvasText::tr("only %1 of %2 · %3 needed").arg(running).arg(members).arg(quorum),
                CanvasText::tr("%1 of %2 · %3 needed").arg(running).arg(members).arg(quorum),
                CanvasText::tr("only %1 of %2").arg(running).arg(members)};
    else if (picture.etcdLeader < 0)
        ways = {CanvasText::tr("no leader · %1 must agree").arg(quorum),
                CanvasText::tr("no leader")};
    else if (staleTerm > 0)
        ways = {CanvasText::tr("two believe they lead · term %1 does").arg(picture.etcdTerm),
                CanvasText::tr("two crowns · term %1 leads").arg(picture.etcdTerm),
                CanvasText::tr("two crowns")};
    if (canvas().frame().asks)
        ways = {members == 1 ? CanvasText::tr("1 member")
                             : CanvasText::tr("%1 members").arg(members)};
    constexpr double apart = 18;
    const double x = b.x() + 20, textX = x + apart * static_cast<double>(lamps.size()) - 2;
    const Words words{.px = 12, .weight = medium, .ink = look(Tone::Ink)};
    const QString name = QStringLiteral("etcd: ");
    const QString text =
        name + d.firstThatFits(ways, words, b.right() - 10 - textX - d.width(name, words));
    d.pill({b.topLeft(), QPointF(textX + d.width(text, words) + 10, b.bottom())},
           look(Tone::Canvas));
    d.label({textX, b.center().y()}, text, words);
    for (qsizetype i = 0; i < lamps.size(); ++i)
        drawMemberLamp(d, {x + apart * static_cast<double>(i), b.center().y()}, lamps[i]);
    if (picture.etcdQuorum > 0 && static_cast<qsizetype>(picture.etcdQuorum) <= lamps.size()) {
        const double line = x + apart * (static_cast<double>(picture.etcdQuorum) - 0.5);
        d.stroke(polyline({{line, b.y() + 8}, {line, b.bottom() - 8}}), look(Tone::InkSoft),
                 look.stroke(1.4));
    }
}

} // namespace maqueta::views
