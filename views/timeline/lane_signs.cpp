#include "views/timeline/lane_signs.h"

#include "views/style/fonts.h"
#include "views/style/glyphs.h"

#include <cmath>

namespace maqueta::views {

void paintForkSign(QPainter& p, QPointF at) {
    QPainterPath path(at + QPointF(0, 5));
    path.lineTo(at + QPointF(0, -5));
    path.moveTo(at + QPointF(0, 2));
    path.cubicTo(at + QPointF(0, -1), at + QPointF(5, 1), at + QPointF(5, -4));
    p.setBrush(Qt::NoBrush);
    p.setPen(QPen(panelColour(Tone::Ink), 1.4, Qt::SolidLine, Qt::RoundCap));
    p.drawPath(path);
}

void paintMarkSign(QPainter& p, const MarkStyle& style, double x, int y, bool fiveLanes) {
    p.setPen(Qt::NoPen);
    p.setBrush(panelColour(style.tone));
    switch (style.sign) {
    case MarkStyle::Sign::Dot: break;
    case MarkStyle::Sign::Act: p.drawEllipse(QPointF(x, y), 4, 4); break;
    case MarkStyle::Sign::Fault:
        p.setPen(QPen(panelColour(Tone::Panel), 1));
        p.drawPath(boltGlyph().translated(x, y - (fiveLanes ? 9 : 19)));
        break;
    case MarkStyle::Sign::Snapshot: {
        const double top = y - (fiveLanes ? 6 : 18);
        p.setPen(QPen(panelColour(Tone::Ink), 1.4));
        p.setBrush(panelColour(Tone::Panel));
        p.drawRoundedRect(QRectF(x - 8, top, 16, 12), 2.5, 2.5);
        p.drawEllipse(QPointF(x, top + 6), 3, 3);
        break;
    }
    }
}

void paintRulerLabels(QPainter& p, const std::vector<RulerLabel>& labels, double top) {
    p.setFont(monoFont(12));
    for (const RulerLabel& label : labels) {
        const QRectF box(label.left, top, label.width, lanePillHeight);
        if (label.kind == RulerLabel::Kind::Fork) {
            p.setPen(QPen(panelColour(Tone::Border), 1));
            p.setBrush(panelColour(Tone::Hover));
            p.drawRoundedRect(box.adjusted(.5, .5, -.5, -.5), 8, 8);
            paintForkSign(p, {label.left + 9, top + lanePillHeight / 2});
            p.drawText(box.adjusted(18, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter, label.text);
            continue;
        }
        p.setPen(panelColour(Tone::InkSoft));
        p.drawText(box, Qt::AlignCenter, label.text);
        if (label.kind != RulerLabel::Kind::Moment) continue;
        const double x = std::floor(label.at) + 0.5;
        p.drawLine(QPointF(x, top - 6), QPointF(x, top));
    }
}

} // namespace maqueta::views
