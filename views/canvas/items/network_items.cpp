#include "views/canvas/items/network_items.h"

#include "diagram/layout/route.h"
#include "diagram/text/picture_names.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/legend/machine_signs.h"
#include "views/canvas/view_items.h"
#include "views/canvas/words.h"
#include "views/style/drawing.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr double gapRoom = 24; // from the middle of a gap in the network

constexpr double cableRoom = 14; // from the middle of a cable, for what travels on it

// What crosses a line of text: from, to.
using Crossings = QVector<QPair<double, double>>;

// Where so long a text is clear of all of them: at `from` or as near behind it as can be.
double clearOf(Crossings crossings, double from, double length) {
    std::sort(crossings.begin(), crossings.end());
    for (const auto& [begin, end] : std::as_const(crossings))
        if (begin < from + length && end > from) from = end;
    return from;
}

constexpr double aroundSign = 8;

Words signWords(const Look& look) {
    return {.px = 15, .weight = semiBold, .ink = look(Tone::Ink)};
}

void writeSign(Drawing& d, const NetworkSign& sign) {
    d.label({sign.box.x() + aroundSign, sign.box.center().y()}, sign.text, signWords(d.look()));
}

void drawZones(Drawing& d, const Item& item) {
    const Look& look = d.look();
    for (const diagram::ZoneArea& zone : item.layout().zones) {
        const QRectF b = toQt(zone.box);
        d.box(b, 16, look(Tone::Road), look(Tone::Line), look.stroke(1.2));
        const Words words{.px = 13, .weight = semiBold, .ink = look(Tone::InkSoft)};
        const double line = b.y() + 18 + look.px(13) * 0.1;
        Crossings cables;
        for (const diagram::WorkerCard& card : item.layout().workers)
            for (std::size_t i = 1; i < card.cable.points.size(); ++i)
                if (const diagram::Point p = card.cable.points[i - 1], q = card.cable.points[i];
                    std::min(p.y, q.y) < line && std::max(p.y, q.y) > line - look.px(13))
                    cables.append({std::min(p.x, q.x) - cableRoom, std::max(p.x, q.x) + cableRoom});
        const QString name = toQString(diagram::titleOfGroup(zone.label, zone.name, modelText));
        d.text({clearOf(cables, b.x() + 14, d.width(name, words)), line}, name, words);
    }
}

// By the index of their machines.
std::vector<std::pair<std::uint32_t, const diagram::Road*>>
cablesOf(const diagram::Layout& layout) {
    std::vector<std::pair<std::uint32_t, const diagram::Road*>> cables;
    const auto add = [&](const auto& cards) {
        for (const auto& card : cards)
            if (card.cable.points.size() > 1) cables.emplace_back(card.machine, &card.cable);
    };
    if (!layout.fleet) add(layout.workers);
    add(layout.controlPlanes());
    return cables;
}

void drawCables(Drawing& d, const Item& item) {
    const diagram::Layout& layout = item.layout();
    const cluster::Picture& picture = item.picture();
    const auto broken = [&](std::uint32_t machine) {
        return picture.machines[machine].exists && !picture.machines[machine].plugged;
    };
    const auto cutOff = [&](std::uint32_t machine) {
        return std::ranges::any_of(layout.gaps, [&](const diagram::Gap& g) {
            return std::find(g.cables.begin(), g.cables.end(), machine) != g.cables.end();
        });
    };
    for (const auto& [machine, road] : cablesOf(layout)) {
        drawCable(d, *road, 6, broken(machine) || cutOff(machine));
        if (d.look().controls && item.frame().switches && !broken(machine))
            drawPlug(d, toQt(road->points.front()), road->points.front().y > road->points.back().y,
                     Tone::InkSoft);
    }
    if (const auto* traffic = layout.as<diagram::TrafficLayout>();
        traffic && !traffic->folded.empty()) {
        const diagram::Box& box = traffic->foldedBox;
        drawCable(d, {{{box.centre().x, box.y}, {box.centre().x, layout.network.bottom()}}}, 6,
                  false);
    }
}

QPolygonF jaggedEdgeAt(double x, const QRectF& road) {
    constexpr int teeth = 6;
    QPolygonF line;
    for (int i = 0; i <= teeth; ++i)
        line << QPointF(x + (i % 2 == 0 ? -5 : 5), road.top() + road.height() * i / teeth);
    return line;
}

// It reaches beyond the road, so that no sliver of the border stays.
QPainterPath holeBetween(const QPolygonF& left, QPolygonF right) {
    constexpr QPointF beyond(0, 4);
    std::ranges::reverse(right);
    QPolygonF around = left;
    around << left.back() + beyond << right.front() + beyond << right << right.back() - beyond
           << left.front() - beyond;

    QPainterPath hole;
    hole.addPolygon(around);
    hole.closeSubpath();
    return hole;
}

// Whole, or in pieces with jagged ends; each side of a cut in its colour.
void drawNetworkGround(Drawing& d, const Item& item) {
    constexpr double halfGap = 11;
    const Look& look = d.look();
    const QRectF b = item.box;
    const double round = std::min(28.0, b.height() / 2);
    const auto& gaps = item.layout().gaps;
    const auto first = std::ranges::find_if(gaps, [](const diagram::Gap& g) { return bool(g.x); });
    if (first == gaps.end())
        return d.box(b, round, look(Tone::Road), look(Tone::RoadLine), look.stroke(1.6));

    QPainterPath road = roundedOutline(b, round), ends;
    for (const diagram::Gap& gap : gaps) {
        if (!gap.x) continue;
        const QPolygonF left = jaggedEdgeAt(*gap.x - halfGap, b),
                        right = jaggedEdgeAt(*gap.x + halfGap, b);
        ends.addPolygon(left);
        ends.addPolygon(right);
        road = road.subtracted(holeBetween(left, right));
    }

    d.fill(road, look(Tone::Road));
    QPainterPath left; // of several cuts the first one's sides
    left.addRect(QRectF(b.topLeft(), QPointF(*first->x, b.bottom())));
    d.fill(road.intersected(left), look(sideTone(first->leftIsA), 0.13));
    d.fill(road.subtracted(left), look(sideTone(!first->leftIsA), 0.13));
    d.stroke(road, look(Tone::RoadLine), look.stroke(1.6));
    d.stroke(ends, look(Tone::Partitioned), look.stroke(2.4));
}

void drawFaultyWays(Drawing& d, const Item& item) {
    const diagram::Router router(item.picture(), item.layout());
    for (const cluster::FaultPicture& fault : item.picture().faults) {
        if (!fault.isWay()) continue;
        const diagram::Road road = router.between(fault.machines[0], fault.others[0]);
        if (road.points.size() >= 2) drawFaultyWay(d, road, fault.oneWay);
    }
}

bool isNetworkInFocus(const Item& item) {
    const QVector<Part>& focus = item.frame().focus;
    return focus.isEmpty() || focus.contains(Part{.kind = Part::Kind::Network});
}

QString spokenNetwork(const Item& item) {
    const auto* traffic = item.layout().as<diagram::TrafficLayout>();
    const QString request = traffic ? toQString(traffic->spoken).simplified() : QString();
    return partName(item.part) + (request.isEmpty() ? request : ", " + request);
}

void drawNetwork(Drawing& d, const Item& item) {
    drawNetworkGround(d, item);
    if (const NetworkSign sign = networkSign(item.scene(), d.look()); !sign.onRoad)
        writeSign(d, sign);
}

void drawNetworkSign(Drawing& d, const Item& item) {
    const NetworkSign sign = networkSign(item.scene(), d.look());
    if (!sign.onRoad) return;
    d.box(sign.box, 6, d(Tone::Road));
    writeSign(d, sign);
}

} // namespace

NetworkSign networkSign(const CanvasScene& scene, const Look& look) {
    if (scene.layout().as<diagram::TrafficLayout>()) return {}; // Traffic has its own sign.
    const diagram::Layout& layout = scene.layout();
    const QRectF b = toQt(layout.network);
    double firstCable = b.right();
    const auto cable = [&](const diagram::Road& road) {
        if (!road.points.empty()) firstCable = std::min(firstCable, road.points.back().x);
    };
    for (const auto& card : layout.controlPlanes()) cable(card.cable);
    for (const auto& card : layout.workers) cable(card.cable);
    const QString text = CanvasText::tr("Virtual network");
    const double w = textWidth(look, text, signWords(look)) + 2 * aroundSign;
    const double h = std::max(19.0, look.px(15) * 1.15) + 4;

    QRectF box(!scene.picture().visitors.empty() ? b.right() - 18 - w : b.x() + 18,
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
    // Only messages would cross its name.
    const bool crossed = layout.as<diagram::ControlPlaneLayout>();
    return {text, box, crossed && box.right() > firstCable - cableRoom};
}

const diagram::Road* cableOf(const CanvasScene& scene, const QString& machine) {
    const std::int32_t index = scene.picture().machineIndex(machine.toStdString());
    for (const auto& [its, road] : cablesOf(scene.layout()))
        if (std::cmp_equal(its, index)) return road;
    return nullptr;
}

QString machineOfCableAt(const CanvasScene& scene, QPointF at) {
    if (scene.empty()) return {};

    const double reach = 12 / scene.look().scale;
    for (const auto& [machine, road] : cablesOf(scene.layout()))
        for (std::size_t i = 1; i < road->points.size(); ++i) {
            const QRectF piece =
                QRectF(toQt(road->points[i - 1]), toQt(road->points[i])).normalized();
            if (piece.adjusted(-reach, -reach / 3, reach, reach / 3).contains(at))
                return toQString(scene.picture().machines[machine].spec.name);
        }
    return {};
}

void addNetwork(SceneItems& items) {
    items.addLayer("zones", level::roads, drawZones);
    items.addLayer("ramps", level::roads, drawCables, isNetworkInFocus);
    items.add({.key = "network",
               .part = {.kind = Part::Kind::Network},
               .box = toQt(items.scene.layout().network),
               .draw = drawNetwork,
               .spoken = spokenNetwork,
               .corner = 28});
    items.addLayer("network's sign", level::bridge, drawNetworkSign, isNetworkInFocus);
    items.addLayer("faulty ways", level::ground, drawFaultyWays, isNetworkInFocus);
    addMessages(items);
    addGlyphs(items);
}

} // namespace maqueta::views
