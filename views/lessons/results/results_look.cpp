#include "views/lessons/results/results_look.h"

#include "views/style/drawing.h"
#include "views/style/glyphs.h"

namespace maqueta::views {

void drawVerdict(QPainter& painter, QPointF centre, GoalStatus verdict) {
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(centre);
    painter.scale(scaled(20) / 20.0, scaled(20) / 20.0);
    Drawing d(painter, panelLook());
    switch (verdict) {
    case GoalStatus::Met: d.stroke(tickGlyph(5.5), d(Tone::Running), 2.4); break;
    case GoalStatus::NotMet: d.pill({-5, -1, 10, 2}, d(Tone::InkFaint)); break;
    case GoalStatus::Broken:
        d.dot({}, 8.5, d(Tone::Panel), d(Tone::Failed), 2);
        d.stroke(crossGlyph(3.2), d(Tone::Failed), 2);
        break;
    case GoalStatus::None: break;
    }
    painter.restore();
}

int drawTextLine(QPainter& painter, const QRect& box, const QString& text, const QFont& letters,
                 Tone tone, Qt::Alignment align) {
    const QFontMetrics metrics(letters);
    const QString shown = metrics.elidedText(text.simplified(), Qt::ElideRight, box.width() + 1);
    painter.setFont(letters);
    painter.setPen(panelColour(tone));
    painter.drawText(box, int(align | Qt::AlignVCenter) | Qt::TextDontClip, shown);
    return metrics.horizontalAdvance(shown);
}

} // namespace maqueta::views
