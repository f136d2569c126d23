#include "views/canvas/items/shape_items.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/shape_painter.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {
namespace {

QColor colourOfHue(const CanvasScene& scene, const diagram::ShapeHue& hue) {
    if (hue.workload.empty()) return scene.look()(Tone::InkSoft);
    return workloadHue(scene.hueOf(hue.ns, hue.workload), scene.look().theme);
}

} // namespace

const diagram::DrawnShape& ShapeItem::drawn() const {
    return canvas().layout().shapes.shapes[index_];
}

// Shapes lie above all cards, in their order. The grounds of pods lie below those.
void ShapeItem::setIndex(std::size_t index) {
    constexpr double besideLines = 1e-5, step = 1e-9;
    prepareGeometryChange();
    index_ = index;
    const diagram::DrawnShape& shown = drawn();
    tail_ = toQt(diagram::squareAround(shown.tail.value_or(shown.box.centre()), 4));
    using enum diagram::DrawnShape::Form;
    const bool holdsPods = shown.form == Stripe || shown.form == Column || shown.form == PodBox;
    const Level level = holdsPods ? Level::Chip : Level::Token;
    setZValue(static_cast<double>(level) + (shown.aboveLines ? besideLines : -besideLines) +
              step * static_cast<double>(index));
}

QString ShapeItem::spoken() const {
    return toQString(drawn().spoken);
}

bool ShapeItem::walkable() const {
    return part() && !drawn().spoken.empty();
}

// What is written on a machine's card, such as a count of its pods, is shown with the machine.
bool ShapeItem::shown() const {
    const auto isOnShownCard = [&](const diagram::WorkerCard& card) {
        const std::string& name = canvas().picture().machines[card.machine].spec.name;
        return liesWhollyIn(drawn().box, card.box) &&
               canvas().shows({.kind = Part::Kind::Machine, .machine = toQString(name)});
    };
    return PartItem::shown() || std::ranges::any_of(canvas().layout().workers, isOnShownCard);
}

bool ShapeItem::isPointedAt() const {
    const Frame& frame = canvas().frame();
    return frame.teaches && frame.focus.contains(part()) && frame.spokenOf.contains(part());
}

bool ShapeItem::inFocus() const {
    return drawn().look != diagram::DrawnShape::Look::Pale || isPointedAt();
}

QRectF ShapeItem::boundingRect() const {
    return PartItem::boundingRect() | tail_;
}

double ShapeItem::corner() const {
    return drawn().form == diagram::DrawnShape::Form::Pill ? box().height() / 2 : 1;
}

void ShapeItem::draw(Drawing& d) {
    using Shape = diagram::DrawnShape;
    const auto drawShape = [&](const Shape& shape) {
        drawListedShape(d, shape, colourOfHue(canvas(), shape.hue), canvas().layout().fit.words);
    };
    if (!isPointedAt()) return drawShape(drawn());

    // A warning keeps its colour.
    Shape marked = drawn();
    if (marked.look < Shape::Look::Strong) marked.look = Shape::Look::Strong;
    drawShape(marked);
    if (marked.form == Shape::Form::Column) d.box(box(), 8, {}, d(Tone::Ink), d.look().stroke(1.5));
}

void ShapeLinesItem::draw(Drawing& d) {
    const Frame& frame = canvas().frame();
    const double words = canvas().layout().fit.words;
    for (diagram::DrawnLine line : canvas().layout().shapes.lines) {
        const double part = canvas().pose().arrow.drawn;
        if (line.kind == diagram::DrawnLine::Kind::Packet && part < 1)
            line.road = line.road.upTo(part);
        drawListedLine(d, line, colourOfHue(canvas(), line.hue), words);
    }

    if (!frame.film || frame.reducedMotion) return;
    for (const diagram::DrawnLine& line : canvas().layout().shapes.lines)
        drawStreamDots(d, line, colourOfHue(canvas(), line.hue), words,
                       frame.movieMs / std::max(1.0, frame.speed));
}

} // namespace maqueta::views
