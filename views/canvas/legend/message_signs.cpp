#include "views/canvas/legend/message_signs.h"

#include "views/style/glyphs.h"

#include <cmath>

namespace maqueta::views {
namespace {

Tone toneOfMessage(cluster::TransitKind kind) {
    using cluster::TransitKind;
    switch (kind) {
    case TransitKind::Request:
    case TransitKind::Reply: return Tone::InkSoft;
    case TransitKind::Heartbeat:
    case TransitKind::HealthCheck: return Tone::Running;
    case TransitKind::Replication:
    case TransitKind::Vote:
    case TransitKind::Watch: return Tone::Leader;
    case TransitKind::Reset: return Tone::Failed;
    }
    return Tone::InkSoft;
}

} // namespace

void drawMessage(Drawing& d, QPointF at, const MessageSign& sign) {
    const double scale = sign.scale;
    const QPainterPath shape = tokenShape(sign.kind);
    const QColor ink = d(toneOfMessage(sign.kind));
    if (sign.several) {
        const QPointF behind = at + QPointF(3.5, -3.5) * scale;
        d.fillAt(behind, shape, d(Tone::Canvas), scale);
        d.strokeAt(behind, shape, ink, 1.6, scale);
    }
    if (sign.dashed) {
        constexpr double width = 2.4;
        d.fillAt(at, shape, d(Tone::Canvas), scale);
        d.within(at, scale, d.look()).stroke(shape, ink, width, {4, 2.6});
    } else if (tokenIsRing(sign.kind)) {
        d.fillAt(at, shape, d(Tone::Canvas), scale);
        d.strokeAt(at, shape, ink, 3, scale);
    } else {
        // A thin rim keeps it apart from the road.
        d.strokeAt(at, shape, d(Tone::Canvas), 2.4, scale);
        d.fillAt(at, shape, ink, scale);
    }
}

void drawLostMessage(Drawing& d, QPointF at, double burst) {
    const Look& look = d.look();
    const QColor ink = look(Tone::Partitioned, 1 - burst);
    for (int i = 0; i < 8; ++i) {
        const double a = i * 0.785398 + 0.3;
        const QPointF ray(std::cos(a), std::sin(a));
        d.stroke(polyline({at + ray * (4 + 8 * burst), at + ray * (8 + 12 * burst)}), ink,
                 look.stroke(2.2));
    }
}

void drawMissedHeartbeat(Drawing& d, QPointF at, double scale) {
    const QPainterPath shape = tokenShape(cluster::TransitKind::Heartbeat);
    d.fillAt(at, shape, d(Tone::Canvas), 1.2 * scale);
    d.strokeAt(at, shape, d(Tone::NotReady), 2, scale);
}

void drawEmptyingRing(Drawing& d, QPointF at, double radius, double left, const QColor& ink) {
    constexpr double width = 3;
    d.dot(at, radius, {}, d(Tone::Line), width);
    QPainterPath arc;
    const QRectF circle = squareAround(at, radius);
    arc.arcMoveTo(circle, 90);
    arc.arcTo(circle, 90, -360 * left);
    d.stroke(arc, ink, width);
}

void drawHourglass(Drawing& d, QPointF at, double left, double scale) {
    const Look& look = d.look();
    d.fillAt(at, hourglassGlyph(), look(Tone::Canvas), scale);
    d.fillAt(at, hourglassSand(std::round(left * 24) / 24), look(Tone::Pending), scale);
    d.strokeAt(at, hourglassGlyph(), look(Tone::Ink), look.stroke(1.5), scale);
}

void drawCrownOrKey(Drawing& d, QPointF at, bool crown, const QColor& ink, double scale) {
    if (crown)
        d.fillAt(at, crownGlyph(), ink, scale);
    else
        d.strokeAt(at, keyGlyph(), ink, d.look().stroke(2.2), scale);
}

} // namespace maqueta::views
