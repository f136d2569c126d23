#include "views/lessons/exercise/goal_row.h"

#include "views/chrome/widgets.h"
#include "views/style/drawing.h"
#include "views/style/text_wrap.h"

#include <cmath>

namespace maqueta::views {
namespace {

constexpr int goalRowAir = 8;

} // namespace

void drawPanelGlyph(Drawing& d, QPointF centre, PanelGlyph glyph, double scale) {
    QPainterPath path;
    switch (glyph) {
    case PanelGlyph::Person:
        path.addEllipse(QPointF(0, -3.8), 3.2, 3.2);
        path.moveTo(-6.5, 7.5);
        path.cubicTo(-6.5, 0.5, 6.5, 0.5, 6.5, 7.5);
        break;
    case PanelGlyph::Shield:
        path.moveTo(0, -8);
        path.lineTo(6.5, -5.5);
        path.cubicTo(6.5, 2, 4.5, 5.5, 0, 8);
        path.cubicTo(-4.5, 5.5, -6.5, 2, -6.5, -5.5);
        path.closeSubpath();
        break;
    case PanelGlyph::Bulb:
        path.moveTo(-2.5, 4.5);
        path.cubicTo(-2.5, 2, -5.2, 1.2, -5.2, -2.3);
        path.arcTo(QRectF(-5.2, -7.5, 10.4, 10.4), 180, -180);
        path.cubicTo(5.2, 1.2, 2.5, 2, 2.5, 4.5);
        path.closeSubpath();
        path.moveTo(-2, 7.5);
        path.lineTo(2, 7.5);
        break;
    }
    d.strokeAt(centre, path, d(Tone::Ink), 1.6, scale);
}

GoalRow::GoalRow(QWidget* parent, double larger) : QAbstractButton(parent), larger_(larger) {
    QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    setClickable(this);
}

void GoalRow::setContent(const Content& content) {
    if (content == content_) return;
    const int before = heightForWidth(width());
    content_ = content;
    if (heightForWidth(width()) != before) updateGeometry();
    update();
}

double GoalRow::unit() const {
    return larger_ * boxScale();
}

int GoalRow::indent() const {
    return goalRowAir + qRound(36 * unit());
}

std::pair<GoalRow::Lines, GoalRow::Lines> GoalRow::linesIn(int width) const {
    const auto lines = [&](const QFont& font, const QString& text) {
        const QStringList all = wrapText(text.simplified(), font, width - indent() - goalRowAir);
        return Lines{font, all, int(all.size()) * int(std::ceil(QFontMetricsF(font).height()))};
    };
    return {lines(panelFont(14 * larger_, content_.chosen || content_.strong ? semiBold : regular),
                  content_.text),
            lines(panelFont(12 * larger_), content_.tight ? QString() : content_.now)};
}

int GoalRow::heightForWidth(int width) const {
    const auto [text, now] = linesIn(width);
    return std::max(text.height + now.height + qRound((content_.tight ? 6 : 13) * unit()),
                    qRound(29 * unit()));
}

void GoalRow::paintEvent(QPaintEvent*) {
    SmoothPainter p(this);
    Drawing d(p, panelLook());
    const QRectF box = QRectF(rect()).adjusted(0.75, 0.75, -0.75, -0.75);
    if (content_.chosen) d.box(box, 9, d(Tone::Hover));
    if (hasFocus()) d.box(box, 9, {}, d(Tone::Leader), 1.5);
    const QPointF centre(goalRowAir + 13 * unit(), height() / 2.0);
    if (content_.glyph)
        drawPanelGlyph(d, centre, *content_.glyph, 1.1 * unit());
    else
        drawGoalSign(d, centre, 12 * unit(), content_.sign);
    const auto [text, now] = linesIn(width());
    int top = (height() - text.height - now.height) / 2;
    const auto write = [&](const Lines& lines, Tone tone) {
        p.setFont(lines.font);
        p.setPen(d(tone));
        for (const QString& line : lines.lines) {
            p.drawText(QPointF(indent(), top + QFontMetricsF(lines.font).ascent()), line);
            top += lines.height / int(lines.lines.size());
        }
    };
    write(text, Tone::Ink);
    write(now, content_.chosen ? Tone::Ink : Tone::InkSoft);
}

} // namespace maqueta::views
