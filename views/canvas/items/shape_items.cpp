// The items for Layout::shapes.
#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/shape_painter.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/view_items.h"
#include "views/style/texts.h"

#include <algorithm>
#include <cmath>

namespace maqueta::views {
namespace {

QColor colourOfHue(const CanvasScene& scene, const diagram::ShapeHue& hue) {
    if (hue.workload.empty()) return scene.look()(Tone::InkSoft);
    return workloadHue(scene.hueOf(hue.ns, hue.workload), scene.look().theme);
}

const diagram::DrawnShape& shapeOf(const Item& item) {
    return item.layout().shapes.shapes[item.index];
}

// What is written on a machine's card, such as a count of its pods, is shown with the machine.
bool isShapeShown(const Item& item) {
    const auto isOnShownCard = [&](const diagram::WorkerCard& card) {
        const std::string& name = item.picture().machines[card.machine].spec.name;
        return liesWhollyIn(shapeOf(item).box, card.box) && item.scene().shows(machinePart(name));
    };
    return item.scene().shows(item.part) ||
           std::ranges::any_of(item.layout().workers, isOnShownCard);
}

bool isShapePointedAt(const Item& item) {
    const Frame& frame = item.frame();
    return frame.teaches && frame.focus.contains(item.part) && frame.spokenOf.contains(item.part);
}

bool isShapeInFocus(const Item& item) {
    return shapeOf(item).look != diagram::DrawnShape::Look::Pale || isShapePointedAt(item);
}

void drawShapeItem(Drawing& d, const Item& item) {
    using Shape = diagram::DrawnShape;
    if (shapeOf(item).awaitsPacket && item.pose().arrow.drawn < 1) return;

    const auto drawShape = [&](const Shape& shape) {
        drawListedShape(d, shape, colourOfHue(item.scene(), shape.hue), item.layout().fit.words);
    };
    if (!isShapePointedAt(item)) return drawShape(shapeOf(item));

    // A warning keeps its colour.
    Shape marked = shapeOf(item);
    if (marked.look < Shape::Look::Strong) marked.look = Shape::Look::Strong;
    drawShape(marked);
    if (marked.form == Shape::Form::Column)
        d.box(item.box, 8, {}, d(Tone::Ink), d.look().stroke(1.5));
}

void drawShapeLines(Drawing& d, const Item& item) {
    const double words = item.layout().fit.words;
    for (diagram::DrawnLine line : item.layout().shapes.lines) {
        const double part = item.pose().arrow.drawn;
        const bool travels = line.kind == diagram::DrawnLine::Kind::Packet && part < 1;
        if (travels) line.road = line.road.upTo(part);

        drawListedLine(d, line, colourOfHue(item.scene(), line.hue), words);
        if (travels && part > 0 && !line.road.points.empty())
            d.dot(toQt(line.road.points.back()), words / 2, d(Tone::Panel), d(Tone::Ink), 3);
    }
}

void drawDotsOnLines(Drawing& d, const Item& item) {
    const Frame& frame = item.frame();
    const double words = item.layout().fit.words;
    if (!frame.film || frame.reducedMotion) return;

    for (const diagram::DrawnLine& line : item.layout().shapes.lines)
        drawStreamDots(d, line, colourOfHue(item.scene(), line.hue), words,
                       frame.movieMs / std::max(1.0, frame.speed));
}

Part partOfShape(const api::ObjectId& id) {
    if (id.kind == "Visitors") return visitorsPart(id.name);
    if (id.kind == "Tray") return {.kind = Part::Kind::Tray};
    if (id.kind == "Machine") return machinePart(id.name);
    if (id.kind == "etcd" || id.kind == "kubelet")
        return processPart(id.kind == "etcd" ? cluster::ProcessKind::Etcd
                                             : cluster::ProcessKind::Kubelet,
                           toQString(id.name));
    return id.empty() ? Part() : partOf(id);
}

// Shapes lie above all cards. The grounds of pods lie below those.
double levelOfShape(const diagram::DrawnShape& shape) {
    constexpr double besideLines = 1e-5;
    using enum diagram::DrawnShape::Form;
    if (shape.form == PodBox) return level::ground;
    if (shape.form == Stripe || shape.form == Column) return level::chip;
    return level::token + (shape.aboveLines ? besideLines : -besideLines);
}

} // namespace

// A shape without an object is known by what it says, or else by its form and its colour.
void addShapes(SceneItems& items) {
    const diagram::ShapeList& list = items.scene.layout().shapes;
    QHash<QString, int> alike;
    for (std::size_t i = 0; i < list.shapes.size(); ++i) {
        const diagram::DrawnShape& shape = list.shapes[i];
        const bool goesByText = shape.object.empty() && !shape.texts.empty();
        const QString sort =
            QString::number(int(shape.form)) +
            toQString(goesByText ? shape.texts[0].text : shape.object.text() + shape.hue.workload);
        items.add({.key = "shape " + QString::number(alike[sort]++) + ' ' + sort,
                   .part = partOfShape(shape.object),
                   .box = toQt(shape.box),
                   .level = levelOfShape(shape),
                   .index = i,
                   .draw = drawShapeItem,
                   .spoken = [](const Item& item) { return toQString(shapeOf(item).spoken); },
                   .inFocus = isShapeInFocus,
                   .isShown = isShapeShown,
                   .corner = shape.form == diagram::DrawnShape::Form::Pill ? shape.box.h / 2 : 1,
                   .dimmed = paleStrength,
                   .beyond = squareAround(toQt(shape.tail.value_or(shape.box.centre())), 4),
                   .isStop = !shape.spoken.empty()});
    }
    if (list.lines.empty()) return;

    items.addMotion("lines", std::nextafter(level::dots, 0.0), drawShapeLines);
    items.addMotion("dots on lines", level::token, drawDotsOnLines);
}

} // namespace maqueta::views
