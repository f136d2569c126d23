#include "views/canvas/items/traffic/traffic_items.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/traffic/traffic_painter.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {
namespace {

QColor colourOfHue(const CanvasScene& scene, const diagram::TrafficHue& hue) {
    if (hue.workload.empty()) return scene.look()(Tone::InkSoft);
    return workloadHue(scene.hueOf(hue.ns, hue.workload), scene.look().theme);
}

} // namespace

const diagram::TrafficShape& TrafficShapeItem::drawn() const {
    return canvas().layout().shapes.shapes[index_];
}

// Shapes lie above all cards, in their order.
void TrafficShapeItem::setIndex(std::size_t index) {
    constexpr double besideLines = 1e-5, step = 1e-9;
    prepareGeometryChange();
    index_ = index;
    const diagram::TrafficShape& shown = drawn();
    tail_ = toQt(diagram::squareAround(shown.tail.value_or(shown.box.centre()), 4));
    setZValue(static_cast<double>(Level::Token) + (shown.aboveLines ? besideLines : -besideLines) +
              step * static_cast<double>(index));
}

QString TrafficShapeItem::spoken() const {
    return toQString(drawn().spoken);
}

bool TrafficShapeItem::walkable() const {
    return part() && !drawn().spoken.empty();
}

bool TrafficShapeItem::inFocus() const {
    return drawn().look != diagram::TrafficShape::Look::Pale;
}

QRectF TrafficShapeItem::boundingRect() const {
    return PartItem::boundingRect() | tail_;
}

double TrafficShapeItem::corner() const {
    return drawn().form == diagram::TrafficShape::Form::Pill ? box().height() / 2 : 1;
}

void TrafficShapeItem::draw(Drawing& d) {
    drawTrafficShape(d, drawn(), colourOfHue(canvas(), drawn().hue), canvas().layout().fit.words);
}

void TrafficLinesItem::draw(Drawing& d) {
    const Frame& frame = canvas().frame();
    const double words = canvas().layout().fit.words;
    for (diagram::TrafficLine line : canvas().layout().shapes.lines) {
        const double part = canvas().pose().arrow.drawn;
        if (line.kind == diagram::TrafficLine::Kind::Packet && part < 1)
            line.road = line.road.upTo(part);
        drawTrafficLine(d, line, colourOfHue(canvas(), line.hue), words);
    }

    if (!frame.film || frame.reducedMotion) return;
    for (const diagram::TrafficLine& line : canvas().layout().shapes.lines)
        drawStreamDots(d, line, colourOfHue(canvas(), line.hue), words,
                       frame.movieMs / std::max(1.0, frame.speed));
}

} // namespace maqueta::views
