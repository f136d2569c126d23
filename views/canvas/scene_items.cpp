#include "views/canvas/scene_items.h"

#include "diagram/application/board.h"
#include "views/canvas/application/board_items.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/fleet/tile_sheet.h"
#include "views/canvas/items/network_items.h"
#include "views/canvas/notes/note_item.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/view_items.h"

#include <algorithm>

namespace maqueta::views {
namespace {

bool isHit(const Item& item, QPointF at) {
    return item.hits ? item.hits(item, at) : item.target().contains(at);
}

} // namespace

SceneItems::SceneItems(const CanvasScene& of)
    : scene(of), tileSheet(std::make_unique<TileSheet>()) {}

SceneItems::~SceneItems() = default;

void SceneItems::remake(const diagram::LayoutOptions& options) {
    all_.clear();
    cards_.clear();
    notes.clear();
    if (!options.notes.empty())
        notes = diagram::placeNotes(scene.picture(), scene.layout(), options,
                                    scene.look().px(diagram::noteWords));

    std::visit([&](const auto& view) { addView(*this, view); }, scene.layout().subject);
    addShapes(*this);
    for (const diagram::PodSlot& slot : scene.layout().podsApart) addPod(*this, slot);
    if (scene.board()) {
        addWorkerLine(*this, options);
    } else {
        if (scene.frame().whatIf && !scene.layout().fleet) addRanks(*this);
        addFaults(*this);
    }
    addNotes(*this);
    addLessonLabels(*this);
    addLegend(*this);
}

void SceneItems::add(Item item) {
    machines_.clear();
    item.units = units;
    item.owner = &scene;
    all_.push_back(std::move(item));
}

void SceneItems::addLayer(const char* key, double level,
                          std::function<void(Drawing&, const Item&)> draw, Item::Question inFocus) {
    add({.key = key,
         .box = toQt(scene.layout().bounds),
         .level = level,
         .draw = std::move(draw),
         .inFocus = std::move(inFocus),
         .change = Change::Fades});
}

void SceneItems::addMotion(const char* key, double level,
                           std::function<void(Drawing&, const Item&)> draw) {
    addLayer(key, level, std::move(draw));
    all_.back().change = Change::Cuts;
}

double SceneItems::levelOn(std::uint32_t machine, double level) const {
    const auto& all = scene.picture().machines;
    const bool isMoved = scene.frame().options().positions.contains(all[machine].spec.name);
    const auto order = double(machine + (isMoved ? all.size() : 0));
    return level::card +
           ((level::token - level::card) * order + level - level::card) / double(2 * all.size());
}

Look SceneItems::look() const {
    return units.lookOf(scene.look());
}

void SceneItems::followView(QPointF by) {
    for (Item& item : all_)
        if (item.units.followsView) item.units.origin += by;
}

std::optional<DrawnParts> SceneItems::draw(const QRectF& area, const Progress& progress) const {
    const double around = 2 * scene.look().px(12);
    std::vector<const Item*> seen;
    for (const Item& item : all_) {
        if (!item.draw || !(item.isShown ? item.isShown(item) : scene.shows(item.part))) continue;
        if (item.units.toScene(item.box | item.beyond)
                .adjusted(-around, -around, around, around)
                .intersects(area))
            seen.push_back(&item);
    }
    std::ranges::stable_sort(seen, {}, &Item::level);

    DrawnParts parts;
    parts.reserve(seen.size());
    for (const Item* item : seen) {
        if (progress && !progress(double(parts.size()) / double(seen.size()))) return std::nullopt;
        parts.push_back(drawnPartOf(*item));
    }
    return parts;
}

Part SceneItems::partAt(QPointF at) const {
    const Item* best = nullptr;
    for (const Item& item : all_)
        if (item.part && (!best || item.level >= best->level) && isHit(item, at)) best = &item;
    if (best) return best->part;

    // A cable stands for its machine, with its menu and the faults that it takes.
    const QString machine = machineOfCableAt(scene, at);
    return machine.isEmpty() ? Part() : machinePart(machine);
}

QString SceneItems::powerSwitchAt(QPointF at) const {
    constexpr double smallestTarget = 32;
    for (const Item& item : all_) {
        QRectF box({}, item.power.size().expandedTo({smallestTarget, smallestTarget}));
        box.moveCenter(item.power.center());
        if (!item.power.isEmpty() && item.units.toScene(box).contains(at)) return item.part.machine;
    }
    return {};
}

// A part of a board may have several items. The smallest one that Tab stops at stands for it.
const Item* SceneItems::itemOf(const Part& part) const {
    if (part.kind == Part::Kind::Machine) {
        if (machines_.isEmpty())
            for (const Item& item : all_)
                if (item.part.kind == part.kind && item.isStop &&
                    !machines_.contains(item.part.machine))
                    machines_[item.part.machine] = &item;
        return machines_.value(part.machine);
    }

    const auto rank = [](const Item& item) {
        return std::tuple(!item.isStop, item.box.height(), item.box.y(), item.box.x());
    };
    const Item* best = nullptr;
    for (const Item& item : all_) {
        if (!part || item.part.kind != part.kind || item.part != part) continue;
        if (!scene.board() && item.isStop) return &item;
        if (!best || rank(item) < rank(*best)) best = &item;
    }
    return best;
}

Part SceneItems::dropPartAt(QPointF at, double least) const {
    const Part here = partAt(at);
    if (here && scene.verdictFor(here).accepted) return here;
    // A little beside something that takes it is meant for that.
    const Item* nearest = nullptr;
    double best = 0;
    for (const Item& item : all_) {
        if (!item.part || (scene.board() && !item.isStop)) continue;
        const QRectF box = item.target();
        const double growX = std::max(0.0, least - box.width()) / 2;
        const double growY = std::max(0.0, least - box.height()) / 2;
        if (growX + growY == 0 || !box.adjusted(-growX, -growY, growX, growY).contains(at))
            continue;
        if (!scene.verdictFor(item.part).accepted) continue;
        const double distance = QLineF(box.center(), at).length();
        if (nearest && distance >= best) continue;
        nearest = &item;
        best = distance;
    }
    if (nearest) return nearest->part;
    // What lies on a card does not hide it: a crash is not for a pod, but for its node.
    for (const Item& item : all_) {
        const QRectF box = item.target();
        if (!item.part || !isHit(item, at) || !scene.verdictFor(item.part).accepted) continue;
        const double area = box.width() * box.height();
        if (nearest && area >= best) continue;
        nearest = &item;
        best = area;
    }
    return nearest ? nearest->part : here;
}

QVector<Part> SceneItems::partsIn(const QRectF& area) const {
    QVector<Part> parts;
    if (scene.board() && scene.board()->isFigure) {
        for (const diagram::Unit& unit : scene.board()->units)
            if (area.intersects(toQt(unit.box))) parts << partOf(unit.id);
        return parts;
    }

    for (const Part& part : walk())
        if ((part.kind == Part::Kind::Machine || part.kind == Part::Kind::Pod) &&
            area.intersects(scene.boxOf(part)))
            parts.append(part);
    // Inside one card: its pods; around cards: the cards.
    const auto pod = [](const Part& p) { return p.kind == Part::Kind::Pod; };
    for (const Part& part : parts)
        if (part.kind == Part::Kind::Machine && scene.boxOf(part).contains(area)) {
            parts.removeIf([&](const Part& p) { return !pod(p); });
            return parts;
        }
    parts.removeIf(pod);
    return parts;
}

bool SceneItems::hasPartsBeyond(const QRectF& area) const {
    return std::ranges::any_of(all_, [&](const Item& item) {
        return item.part && !item.target().isEmpty() && !area.contains(item.target());
    });
}

QVector<Part> SceneItems::walk() const {
    if (scene.board()) return walkBoard();
    struct Stop {
        QRectF box;
        Part part;
    };
    QVector<Stop> stops;
    for (const Item& item : all_)
        if (item.part && item.isStop) stops.append({item.target(), item.part});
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
        if (!isMachine(stop) || scene.layout().controlPlanes().empty() ||
            scene.boxOf(stop.part) == stop.box)
            out.append(stop.part);
        for (const Stop& s : others)
            if (inside(s, stop) && !out.contains(s.part)) out.append(s.part);
    }
    return out;
}

// Units follow one another column by column, each with its parts and the arrows that leave it.
QVector<Part> SceneItems::walkBoard() const {
    const diagram::Board& all = *scene.board();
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
        if (const QString key = keyOf(part); !known.contains(key)) {
            known.insert(key);
            parts << part;
        }
    for (const diagram::Note& note : scene.frame().options().notes)
        if (itemOf(notePart(note.id))) parts << notePart(note.id);
    for (const Item& item : all_)
        if (item.units.followsView && item.part) parts << item.part;
    return parts;
}

} // namespace maqueta::views
