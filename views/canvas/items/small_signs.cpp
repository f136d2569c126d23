#include "views/canvas/items/small_signs.h"

#include "views/style/glyphs.h"

#include <QLocale>

#include <algorithm>

namespace maqueta::views {

void drawHandle(Drawing& d, QPointF at, double side, bool open) {
    const double arm = 0.34 * side;
    const QPainterPath chevron = open ? polyline({{-arm, -arm / 2}, {0, arm / 2}, {arm, -arm / 2}})
                                      : polyline({{-arm / 2, -arm}, {arm / 2, 0}, {-arm / 2, arm}});
    d.strokeAt(at, chevron, d(Tone::InkSoft), side / 8);
}

void drawVolume(Drawing& d, const QRectF& box, QColor lid) {
    const QRectF top(
        box.topLeft(),
        QSizeF(box.width(), 0.3 * box.height() * std::min(1.0, box.height() / box.width())));
    QPainterPath body({box.left(), top.center().y()}), rim;
    body.arcTo(top.translated(0, box.height() - top.height()), 180, 180);
    body.arcTo(top, 0, 180);
    rim.addEllipse(top);

    lid.setAlphaF(0.35F);
    d.record(PaintedShape::Kind::OpaqueBox, body);
    d.fill(body, d(Tone::Panel));
    d.fill(rim, lid);
    d.stroke(body, d(Tone::Ink), 1.4);
    d.stroke(rim, d(Tone::Ink), 1.4);
}

void drawQuotaBar(Drawing& d, const QRectF& bar, double share) {
    const double high = bar.height();
    d.pill(bar, d(Tone::Panel), d(Tone::Border));
    if (share > 0)
        d.pill({bar.x(), bar.y(), std::clamp(share * bar.width(), high, bar.width()), high},
               d(share >= 1 ? Tone::Failed : Tone::Bar));
    if (share >= 1)
        d.box({bar.right() - high / 3, bar.y() - high / 3, high / 3, 5 * high / 3}, 1,
              d(Tone::Ink));
}

void drawConfirmation(Drawing& d, QPointF at, double radius) {
    d.dot(at, radius, d(Tone::Running), d(Tone::Panel));
    d.strokeAt(at, tickGlyph(0.5 * radius), d(Tone::Panel), 0.22 * radius);
}

void drawNoEntry(Drawing& d, QPointF at, double radius) {
    d.dot(at, radius, d(Tone::Failed), d(Tone::Panel), 1);
    d.box({at.x() - radius * 0.6, at.y() - radius * 0.2, radius * 1.2, radius * 0.4}, radius * 0.1,
          d(Tone::Panel));
}

QString shareText(std::int64_t ofThousand) {
    const QString digits = ofThousand % 10 == 0
                               ? QString::number(ofThousand / 10)
                               : QLocale().toString(double(ofThousand) / 10, 'f', 1);
    return digits + " %";
}

} // namespace maqueta::views
