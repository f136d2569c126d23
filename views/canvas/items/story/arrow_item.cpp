#include "views/canvas/items/story/arrow_item.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/small_signs.h"
#include "views/style/glyphs.h"
#include "views/style/trace_words.h"

namespace maqueta::views {
namespace {

constexpr double lineWidth = 4, headLength = 13, headWidth = 17;

} // namespace

void ArrowItem::draw(Drawing& d) {
    const diagram::Arrow& arrow = canvas().pose().arrow;
    if (arrow.roads.empty()) return;
    const bool missing = canvas().frame().step->missing;
    const QColor ink = d(missing ? Tone::Failed : Tone::Ink);
    for (const diagram::Road& whole : arrow.roads) {
        const diagram::Road road = whole.upTo(arrow.drawn);
        const double length = road.length();
        if (length <= headLength) continue;
        const diagram::Road shaft = road.upTo(1 - 0.8 * headLength / length);
        const QPainterPath path = toQt(shaft, 8);
        d.record(PaintedShape::Kind::Arrow, path);
        // The rim keeps it visible on an actor, which has the same ink.
        d.stroke(path, d(Tone::Panel), lineWidth + 2.5);
        d.stroke(path, ink, lineWidth, missing ? QVector<double>{4, 8} : QVector<double>{});
        const QPointF tip = toQt(road.points.back());
        const QLineF last = QLineF(toQt(road.at(1 - 2 / length)), tip).unitVector();
        if (missing)
            d.strokeAt(toQt(shaft.points.back()), crossGlyph(7), ink, lineWidth);
        else
            d.arrowhead(tip, {last.dx(), last.dy()}, {headLength, headWidth}, ink);
    }
    if (arrow.drawn < 1) return;
    for (const diagram::Point stop : arrow.stops) d.dot(toQt(stop), 6, d(Tone::Panel), ink, 3);
    for (const diagram::Point at : arrow.confirmations) drawConfirmation(d, toQt(at), 9);
}

void ArrowLabelItem::draw(Drawing& d) {
    const diagram::Arrow& arrow = canvas().pose().arrow;
    if (arrow.roads.empty() || arrow.drawn < 0.5) return;
    const story::Step& step = *canvas().frame().step;
    const QString text = sentenceText(step.label);
    if (text.isEmpty()) return;
    const QColor ink = d(step.missing ? Tone::Failed : Tone::Ink);
    const Words words{
        .px = 18, .weight = semiBold, .ink = ink, .align = Qt::AlignHCenter, .above = true};
    const QSizeF size(d.width(text, words) + 22, d.look().px(18) + 10);
    const auto [left, right] = std::minmax(arrow.labelFrom.x, arrow.labelTo.x);
    double x = (left + right - size.width()) / 2;
    if (right - left < size.width() + 3 * headLength) {
        x = left - headLength - size.width();
        if (x < box().left()) x = right + headLength;
    }

    const QRectF wanted(QPointF(x, arrow.labelTo.y - size.height() / 2), size);
    const QRectF near =
        wanted + QMarginsF(2 * size.width(), size.height(), 2 * size.width(), size.height());
    const QRectF pill = canvas().placer().takeNear("arrow", wanted, near & box());
    d.pill(pill, d(Tone::Panel), ink, 2);
    d.label(pill.center(), text, words);
}

} // namespace maqueta::views
