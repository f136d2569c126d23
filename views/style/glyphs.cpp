#include "views/style/glyphs.h"

#include <cmath>
#include <numbers>

namespace maqueta::views {

QPainterPath polyline(const QList<QPointF>& points) {
    return polylines({points});
}

QPainterPath polylines(std::initializer_list<QList<QPointF>> lines) {
    QPainterPath path;
    for (const QList<QPointF>& line : lines) path.addPolygon(QPolygonF(line));
    return path;
}

QPainterPath polygon(const QList<QPointF>& corners) {
    QPainterPath path = polyline(corners);
    path.closeSubpath();
    return path;
}

QPainterPath hexagon(QPointF centre, double radius) {
    QList<QPointF> corners;
    for (int i = 0; i < 6; ++i) {
        const double a = std::numbers::pi / 6 + i * std::numbers::pi / 3;
        corners << centre + QPointF(radius * std::cos(a), radius * std::sin(a));
    }
    return polygon(corners);
}

QPainterPath crownGlyph() {
    return polygon({{-7.5, 5.5},
                    {-9.5, -4.5},
                    {-4.1, -0.5},
                    {0.5, -7.1},
                    {5.1, -0.5},
                    {10.5, -4.5},
                    {8.5, 5.5}});
}

QPainterPath keyGlyph() {
    QPainterPath path;
    path.addEllipse(QPointF(-4.7, 0), 3.8, 3.8);
    path.addPath(polylines({{{-0.7, 0}, {8.3, 0}}, {{5.3, 0}, {5.3, 4}}, {{8.3, 0}, {8.3, 3}}}));
    return path;
}

QPainterPath powerGlyph() {
    constexpr double radius = 6.3;
    const QPointF centre(0, 0.9);
    QPainterPath path;
    const QRectF circle(centre.x() - radius, centre.y() - radius, 2 * radius, 2 * radius);
    path.arcMoveTo(circle, 135.6);
    path.arcTo(circle, 135.6, 268.8);
    path.moveTo(0, -8);
    path.lineTo(0, -2);
    return path;
}

QPainterPath earGlyph() {
    QPainterPath path(QPointF(0, -3));
    path.arcTo(QRectF(0, -8, 10, 10), 180, -180);
    path.cubicTo(10, 1, 6, 1, 6, 5);
    path.arcTo(QRectF(3.19 - 3, 3.95 - 3, 6, 6), -20.5, -116.4);
    path.moveTo(3, -3);
    path.arcTo(QRectF(3, -5, 4, 4), 180, -180);
    return path;
}

QPainterPath cameraGlyph() {
    QPainterPath path;
    path.addRoundedRect(QRectF(-11, -8, 22, 16), 3, 3);
    path.addEllipse(QPointF(0, 0), 4.6, 4.6);
    path.addPath(polyline({{-5, -8}, {-3, -11}, {3, -11}, {5, -8}}));
    return path;
}

QPainterPath boltGlyph() {
    return polygon({{1, 0}, {-5, 9}, {0, 9}, {-2, 17}, {6, 6}, {1, 6}});
}

QPainterPath crossGlyph(double radius) {
    return polylines(
        {{{-radius, -radius}, {radius, radius}}, {{radius, -radius}, {-radius, radius}}});
}

QPainterPath tickGlyph(double radius) {
    return polyline({{-radius, 0}, {-radius * 0.25, radius * 0.75}, {radius, -radius * 0.75}});
}

QPainterPath hourglassGlyph() {
    QPainterPath path(QPointF(-5, -7));
    path.lineTo(5, -7);
    path.cubicTo(5, -3, 1, -2, 1, 0);
    path.cubicTo(1, 2, 5, 3, 5, 7);
    path.lineTo(-5, 7);
    path.cubicTo(-5, 3, -1, 2, -1, 0);
    path.cubicTo(-1, -2, -5, -3, -5, -7);
    return path;
}

QPainterPath hourglassSand(double left) {
    constexpr double height = 5.5;
    QPainterPath path;
    // A cone above, standing on its tip, and a heap below.
    path.addPath(polygon(
        {{0, -0.5}, {-3.4 * left, -0.5 - height * left}, {3.4 * left, -0.5 - height * left}}));
    const double heap = 1 - left;
    path.addPath(polygon({{-3.6, 6.2}, {0, 6.2 - height * heap}, {3.6, 6.2}}));
    return path;
}

QPainterPath handGlyph() {
    QPainterPath path(QPointF(-5, 1));
    path.lineTo(-5, -2);
    path.moveTo(-5, 1);
    path.cubicTo(-5, 8, 6, 9, 6, 1);
    path.lineTo(6, -3);
    for (const double x : {-2.0, 1.0, 3.8}) {
        path.moveTo(x, -1);
        path.lineTo(x, x == 1.0 ? -8 : -6.5);
    }
    return path;
}

QPainterPath promptGlyph() {
    return polylines({{{-6, -4}, {-1, 0}, {-6, 4}}, {{1, 4}, {7, 4}}});
}

QPainterPath tokenShape(cluster::TransitKind kind) {
    using cluster::TransitKind;
    QPainterPath path;
    switch (kind) {
    case TransitKind::Request: path.addEllipse(QPointF(), 8, 8); break;
    case TransitKind::Reply:
    case TransitKind::Reset: path.addEllipse(QPointF(), 6.5, 6.5); break;
    case TransitKind::Heartbeat:
    case TransitKind::HealthCheck:
        path = polygon({{0, -8.5}, {8.5, 0}, {0, 8.5}, {-8.5, 0}});
        break;
    case TransitKind::Replication: path.addRoundedRect(QRectF(-7, -7, 14, 14), 1, 1); break;
    case TransitKind::Vote: // a ballot: a square with its corner folded
        path = polygon({{-7, -7}, {3, -7}, {7, -3}, {7, 7}, {-7, 7}});
        break;
    case TransitKind::Watch: path = polygon({{-8, 6.5}, {0, -7.5}, {8, 6.5}}); break;
    }
    return path;
}

bool tokenIsRing(cluster::TransitKind kind) {
    return kind == cluster::TransitKind::Reply || kind == cluster::TransitKind::Reset;
}

} // namespace maqueta::views
