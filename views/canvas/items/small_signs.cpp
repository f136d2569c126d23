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

void drawScaleButton(Drawing& d, QPointF at, double radius, bool adds) {
    const double arm = radius / 2;
    d.dot(at, radius, d(Tone::Panel), d(Tone::Border));
    d.strokeAt(at, polyline({{-arm, 0}, {arm, 0}}), d(Tone::Ink), 0.16 * radius);
    if (adds) d.strokeAt(at, polyline({{0, -arm}, {0, arm}}), d(Tone::Ink), 0.16 * radius);
}

void drawCylinder(Drawing& d, const QRectF& box, const Cylinder& cylinder) {
    const QRectF top(box.topLeft(), QSizeF(box.width(), cylinder.lidHeight));
    QPainterPath side({box.left(), top.center().y()});
    side.arcTo(top.translated(0, box.height() - top.height()), 180, 180);
    side.lineTo(box.right(), top.center().y());
    QPainterPath lid;
    lid.addEllipse(top);

    if (cylinder.side.isValid()) {
        d.fill(side, cylinder.side);
        d.fill(lid, cylinder.lid);
    }
    for (const QPainterPath& line : {side, lid})
        d.stroke(line, cylinder.ink, cylinder.width,
                 cylinder.isDashed ? QVector<double>{3, 3} : QVector<double>());
}

void drawVolume(Drawing& d, const QRectF& box, const QColor& hue) {
    const double lid = 0.3 * box.height() * std::min(1.0, box.height() / box.width());
    d.record(PaintedShape::Kind::OpaqueBox, polygon(QPolygonF(box)));
    drawCylinder(d, box,
                 {lid, d(Tone::Panel), mixed(d(Tone::Panel), hue, 0.35), d(Tone::Ink), 1.4});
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
