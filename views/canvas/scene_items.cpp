#include "views/canvas/scene_items.h"

#include "diagram/application/board.h"
#include "views/canvas/application/board_items.h"
#include "views/canvas/fleet/fleet_item.h"
#include "views/canvas/notes/note_item.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/sync/scene_sync.h"

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr double smallestTarget = 32; // of what is clicked, in units

} // namespace

Part SceneItems::partAt(QPointF at) const {
    const PartItem* best = nullptr;
    for (const PartItem* item : byKey) {
        if (!item->part() || !item->hits(at)) continue;
        if (!best || item->zValue() > best->zValue()) best = item;
    }
    if (!best) return {};
    // The ear on a worker's card is its kubelet.
    if (best->part().kind == Part::Kind::Machine)
        for (const diagram::WorkerCard& card : scene_.layout().workers) {
            if (card.look != diagram::WorkerLook::Cards ||
                !scene_.layout().as<diagram::ControlPlaneLayout>() ||
                scene_.picture().machines[card.machine].spec.name !=
                    best->part().machine.toStdString())
                continue;
            const double end = card.power.empty() ? card.box.right() - 10 : card.power.x;
            const QRectF inHead(card.ear.x - 10, card.box.y + 6, end - card.ear.x + 10, 32);
            const QRectF ear = card.kubelet.empty() ? inHead : toQt(card.kubelet);
            if (ear.contains(at) && scene_.picture().machines[card.machine].ready)
                return {.kind = Part::Kind::Process,
                        .machine = best->part().machine,
                        .process = cluster::ProcessKind::Kubelet};
        }
    return best->part();
}

Part SceneItems::dropPartAt(QPointF at, double least) const {
    const Part here = partAt(at);
    if (here && scene_.verdictFor(here).accepted) return here;
    // A little beside something that takes it is meant for that.
    const PartItem* nearest = nullptr;
    double best = 0;
    for (const PartItem* item : byKey) {
        if (!item->part() || (scene_.board() && !item->walkable())) continue;
        const QRectF box = item->target();
        const double growX = std::max(0.0, least - box.width()) / 2;
        const double growY = std::max(0.0, least - box.height()) / 2;
        if (growX + growY == 0 || !box.adjusted(-growX, -growY, growX, growY).contains(at))
            continue;
        if (!scene_.verdictFor(item->part()).accepted) continue;
        const double distance = QLineF(box.center(), at).length();
        if (nearest && distance >= best) continue;
        nearest = item;
        best = distance;
    }
    if (nearest) return nearest->part();
    // What lies on a card does not hide it: a crash is not for a pod, but for its node.
    for (const PartItem* item : byKey) {
        const QRectF box = item->target();
        if (!item->part() || !item->hits(at) || !scene_.verdictFor(item->part()).accepted) continue;
        const double area = box.width() * box.height();
        if (nearest && area >= best) continue;
        nearest = item;
        best = area;
    }
    return nearest ? nearest->part() : here;
}

QString SceneItems::powerSwitchAt(QPointF at) const {
    if (scene_.empty()) return {};
    const auto hit = [&](const diagram::Box& box) {
        const double growX = std::max(0.0, smallestTarget - box.w) / 2;
        const double growY = std::max(0.0, smallestTarget - box.h) / 2;
        return toQt(box).adjusted(-growX, -growY, growX, growY).contains(at);
    };
    if (const auto* tile =
            scene_.layout().fleet ? dynamic_cast<const TileItem*>(itemOf(partAt(at))) : nullptr;
        tile && tile->target().contains(at))
        return tile->power().contains(at) ? tile->part().machine : QString();
    for (const WorkerLine::Pill& pill : scene_.workerLine().pills)
        if (hit({pill.box.x, pill.box.y, pill.box.h + 18 * scene_.workerLine().larger, pill.box.h}))
            return toQString(scene_.picture().machines[pill.machine].spec.name);
    for (const auto& card : scene_.layout().controlPlanes())
        if (hit(card.power)) return toQString(scene_.picture().machines[card.machine].spec.name);
    for (const auto& card : scene_.layout().workers)
        if (!card.power.empty() && hit(card.power))
            return toQString(scene_.picture().machines[card.machine].spec.name);
    return {};
}

QVector<Part> SceneItems::partsIn(const QRectF& area) const {
    QVector<Part> parts;
    if (scene_.board() && scene_.board()->isFigure) {
        for (const diagram::Unit& unit : scene_.board()->units)
            if (area.intersects(toQt(unit.box))) parts << partOf(unit.id);
        return parts;
    }

    for (const Part& part : walk())
        if ((part.kind == Part::Kind::Machine || part.kind == Part::Kind::Pod) &&
            area.intersects(boxOf(part)))
            parts.append(part);
    // Inside one card: its pods; around cards: the cards.
    const auto pod = [](const Part& p) { return p.kind == Part::Kind::Pod; };
    for (const Part& part : parts)
        if (part.kind == Part::Kind::Machine && boxOf(part).contains(area)) {
            parts.removeIf([&](const Part& p) { return !pod(p); });
            return parts;
        }
    parts.removeIf(pod);
    return parts;
}

bool SceneItems::hasPartsBeyond(const QRectF& area) const {
    return std::ranges::any_of(byKey, [&](const PartItem* item) {
        return item->part() && !item->target().isEmpty() && !area.contains(item->target());
    });
}

QVector<Part> SceneItems::walk() const {
    if (scene_.board()) return walkBoard();
    struct Stop {
        QRectF box;
        Part part;
    };
    QVector<Stop> stops;
    for (const PartItem* item : byKey)
        if (item->walkable()) stops.append({item->target(), item->part()});
    // By rows, a card before what is on it.
    std::ranges::sort(stops, [](const Stop& a, const Stop& b) {
        if (a.box.y() != b.box.y()) return a.box.y() < b.box.y();
        return a.box.x() != b.box.x() ? a.box.x() < b.box.x() : a.box.width() > b.box.width();
    });
    // Chips and pods follow their machine.
    QVector<Part> out;
    const auto inside = [](const Stop& inner, const Stop& outer) {
        return outer.part.kind == Part::Kind::Machine && inner.part.kind != Part::Kind::Machine &&
               outer.box.contains(inner.box.center());
    };
    const auto isMachine = [](const Stop& s) { return s.part.kind == Part::Kind::Machine; };
    QVector<Stop> others = stops; // There may be thousands of machines.
    others.removeIf(isMachine);
    for (const Stop& stop : stops) {
        const auto owns = [&](const Stop& s) { return inside(stop, s); };
        if (!isMachine(stop) && std::ranges::any_of(stops, owns)) continue;
        // A control plane that takes workloads has two cards, and is one stop.
        if (!isMachine(stop) || scene_.layout().controlPlanes().empty() ||
            boxOf(stop.part) == stop.box)
            out.append(stop.part);
        for (const Stop& s : others)
            if (inside(s, stop) && !out.contains(s.part)) out.append(s.part);
    }
    return out;
}

// A part of a board may have several items. The smallest one that Tab stops at stands for it.
const PartItem* SceneItems::itemOf(const Part& part) const {
    if (part.kind == Part::Kind::Machine)
        for (const QString& key :
             {TileItem::keyOf(part.machine), QStringLiteral("machine:") + part.machine})
            if (const PartItem* item = byKey.value(key)) return item;
    const auto rank = [](const PartItem* item) {
        const QRectF box = item->target();
        return std::tuple(!item->walkable(), box.height(), box.y(), box.x());
    };
    const PartItem* best = nullptr;
    for (const PartItem* item : byKey) {
        if (!(item->part() == part)) continue;
        if (!scene_.board() && item->walkable()) return item;
        if (!best || rank(item) < rank(best)) best = item;
    }
    return best;
}

QRectF SceneItems::boxOf(const Part& part) const {
    const PartItem* item = itemOf(part);
    return item ? item->target() : QRectF();
}

QString SceneItems::spoken(const Part& part) const {
    const PartItem* item = itemOf(part);
    return item ? item->spoken() : QString();
}

QRectF SceneItems::upperEdgeOf(std::uint32_t machine) const {
    QRectF edge = toQt(scene_.layout().boxOf(machine));
    for (const PartItem* item : byKey)
        if (const QRectF badge = item->target();
            item->part().kind == Part::Kind::Fault && badge.top() < edge.top() &&
            badge.bottom() > edge.top() && badge.left() >= edge.left() &&
            badge.left() < edge.right())
            edge.setLeft(std::min(edge.right(), badge.right() + 6));
    return edge;
}

// Units follow one another column by column, each with its parts and the arrows that leave it.
QVector<Part> SceneItems::walkBoard() const {
    const diagram::Board& all = *scene_.board();
    std::multimap<std::pair<double, double>, Part> stops;
    const auto add = [&](const diagram::Element& element, const Part& part) {
        const diagram::Box& box = element.unit ? all.units[*element.unit].box : element.box;
        if (part) stops.emplace(std::pair(box.x, box.y), part);
    };
    for (const diagram::Element& element : all.elements)
        if (!element.folded) add(element, partOf(all, element));
    for (const diagram::Connector& connector : all.connectors)
        if (connector.edge || all.isFigure)
            add(all.elements[connector.from], partOf(all, connector));
    QVector<Part> parts;
    QSet<QString> known;
    for (const auto& [corner, part] : stops)
        if (const QString key = SceneSync::keyOf(part); !known.contains(key)) {
            known.insert(key);
            parts << part;
        }
    for (const diagram::Note& note : scene_.frame().options().notes)
        if (itemOf(notePart(note.id))) parts << notePart(note.id);
    if (!scene_.workerLine().road.empty()) parts << Part{.kind = Part::Kind::Network};
    for (const WorkerLine::Pill& pill : scene_.workerLine().pills)
        parts << Part{.kind = Part::Kind::Machine,
                      .machine = toQString(scene_.picture().machines[pill.machine].spec.name)};
    return parts;
}

} // namespace maqueta::views
