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

// The marks of one part stand in a row that ends at its corner.
QRectF GoalMarks::boxOf(int id) const {
    const auto mark = std::ranges::find(marks_, id, &GoalMark::id);
    if (mark == marks_.end() || !mark->part || scene().empty()) return {};
    const QRectF onScene = view().boxOf(mark->part);
    if (onScene.isNull()) return {};
    const QRectF box = view().mapFromScene(onScene).boundingRect();
    const double radius = 12 * (scene().look().presenting ? 4.0 / 3 : 1) * boxScale();
    const auto behind = std::count_if(
        mark + 1, marks_.end(), [&](const GoalMark& other) { return other.part == mark->part; });
    double inset = box.width() > 8 * radius ? 2.2 * radius : 0;
    // A flat card has words at both ends of its upper edge.
    if (inset > 0 && box.height() < 5 * radius) inset = box.width() * 0.4;
    const QPointF centre(box.right() - inset - double(behind) * 2.5 * radius,
                         box.top() < 0 ? box.top() : std::max(box.top() - radius / 4, radius + 2));
    return {centre - QPointF(radius, radius), QSizeF(2 * radius, 2 * radius)};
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
