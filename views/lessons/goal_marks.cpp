#include "views/lessons/goal_marks.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"

#include <QMouseEvent>

namespace maqueta::views {

void drawGoalSign(Drawing& d, QPointF centre, double radius, const GoalSign& sign) {
    using enum GoalSign::Shape;
    const double unit = radius / 12;
    const double inner = radius - unit;
    const QRectF ring(centre - QPointF(inner, inner), QSizeF(2 * inner, 2 * inner));
    QPainterPath path;
    switch (sign.shape) {
    case Met:
        d.dot(centre, radius, d(Tone::Running));
        return d.strokeAt(centre, tickGlyph(radius * 0.45), d(Tone::Panel), 2.4 * unit);
    case Broken:
        d.dot(centre, inner, d(Tone::Panel), d(Tone::Failed), 2.2 * unit);
        return d.strokeAt(centre, crossGlyph(radius * 0.34), d(Tone::Failed), 2 * unit);
    case Solid: d.dot(centre, radius, d(Tone::Ink)); break;
    case Later:
        d.dot(centre, inner, d(Tone::Panel));
        path.addEllipse(ring);
        d.stroke(path, d(Tone::InkFaint), 1.6 * unit, {2, 3});
        break;
    case Open:
        if (sign.part <= 0) {
            d.dot(centre, inner, d(Tone::Panel), d(Tone::InkFaint), 1.6 * unit);
            break;
        }
        d.dot(centre, inner, d(Tone::Panel), d(Tone::Border), 2.6 * unit);
        path.arcMoveTo(ring, 90);
        path.arcTo(ring, 90, -360 * std::min(sign.part, 1.0));
        d.stroke(path, d(Tone::Ink), 2.6 * unit);
        break;
    }
    if (sign.number == 0) return;
    const double px = std::max(12.0, 13 * unit);
    QPainter& p = d.painter();
    p.setFont(textFont(px, semiBold));
    p.setPen(d(sign.shape == Solid ? Tone::Panel : Tone::Ink));
    p.drawText(ring, Qt::AlignCenter | Qt::TextDontClip, QString::number(sign.number));
}

void drawChosenRing(Drawing& d, QPointF centre, double radius) {
    d.dot(centre, radius + 3.5, d(Tone::Panel), d(Tone::Leader), 2);
}

void GoalMarks::setMarks(const QVector<GoalMark>& marks) {
    if (marks == marks_) return;
    marks_ = marks;
    view().viewport()->update();
}

// The marks of one part stand in a row.
QRectF GoalMarks::boxOf(int id) const {
    const auto mark = std::ranges::find(marks_, id, &GoalMark::id);
    if (mark == marks_.end() || !mark->part || scene().empty()) return {};
    const QRectF onScene = view().boxOf(mark->part);
    if (onScene.isNull()) return {};
    const double radius = 12 * boxScale();
    const auto alike = [&](const GoalMark& other) { return other.part == mark->part; };
    const double step = 2.5 * radius;
    const double before = step * double(std::count_if(marks_.begin(), mark, alike));
    const double behind = step * double(std::count_if(mark + 1, marks_.end(), alike));
    const QRectF row = placeOfRow(view().mapFromScene(onScene).boundingRect(),
                                  {before + 2 * radius + behind, 2 * radius});
    return {row.x() + before, row.y(), 2 * radius, 2 * radius};
}

// The first place that covers nothing, or else the one that covers least. The upper edge
// comes first, from the right; then come the sides and the lower edge.
QRectF GoalMarks::placeOfRow(const QRectF& card, QSizeF size) const {
    const double radius = size.height() / 2;
    const QSizeF viewport = view().viewport()->size();
    QVector<QPointF> corners;
    const auto along = [&](double y) {
        double x = card.right() - size.width() + (card.width() > 8 * radius ? -1.2 : 1) * radius;
        do corners << QPointF(x, y);
        while ((x -= radius / 2) > card.left() - radius);
    };
    const double highest = card.top() < 0 ? card.top() - size.height() : 2;
    along(std::max(card.top() - 1.25 * radius, highest));
    const double beside = std::max(card.top(), highest);
    corners << QPointF(card.right() - radius / 2, beside)
            << QPointF(card.left() + radius / 2 - size.width(), beside);
    along(card.bottom() - 0.75 * radius);

    constexpr QMarginsF clearance(3, 2, 3, 2);
    const QTransform toView = view().viewportTransform(), toScene = toView.inverted();
    QList<QRectF> places;
    for (const QPointF& corner : std::as_const(corners))
        if (const QRectF row(corner, size); row.left() >= 0 && row.right() <= viewport.width())
            places << toScene.mapRect(row + clearance);
    if (places.isEmpty()) return {corners.first(), size};

    // A mark above or below a snapshot would seem to point at it.
    Placer placer = scene().placer();
    if (const auto* plane = scene().layout().as<diagram::ControlPlaneLayout>())
        placer.take(toQt(plane->snapshotCard).adjusted(0, -radius, 0, radius));
    placer.take(toScene.mapRect(QRectF(QPointF(0, viewport.height()), viewport)));
    return toView.mapRect(placer.bestOf(places)) - clearance;
}

const GoalMark* GoalMarks::markAt(QPoint at) const {
    for (const GoalMark& mark : marks_)
        if (boxOf(mark.id).contains(at)) return &mark;
    return nullptr;
}

bool GoalMarks::press(const QMouseEvent& event) {
    const GoalMark* mark = markAt(event.position().toPoint());
    if (!mark) return false;
    Q_EMIT clicked(mark->id);
    return true;
}

QString GoalMarks::tipAt(QPoint at) const {
    const GoalMark* mark = markAt(at);
    return mark ? mark->says : QString();
}

std::optional<Qt::CursorShape> GoalMarks::cursorAt(QPoint at) const {
    return markAt(at) ? std::optional(Qt::PointingHandCursor) : std::nullopt;
}

QString GoalMarks::hintFor(const Part& part) const {
    QStringList said;
    for (const GoalMark& mark : marks_)
        if (mark.part == part) said.append(mark.says);
    return said.join(' ');
}

void GoalMarks::drawView(Drawing& d) const {
    for (const GoalMark& mark : marks_) {
        const QRectF box = boxOf(mark.id);
        if (box.isNull()) continue;
        const double radius = box.width() / 2;
        if (mark.chosen)
            drawChosenRing(d, box.center(), radius);
        else
            d.dot(box.center(), radius + 3, d(Tone::Panel));
        drawGoalSign(d, box.center(), radius, mark.sign);
    }
}

} // namespace maqueta::views
