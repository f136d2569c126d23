// Small signs that several views draw.
#pragma once

#include "views/style/drawing.h"

namespace maqueta::views {

// Draws the handle that expands or collapses a row.
void drawHandle(Drawing& d, QPointF at, double side, bool open);
// Draws the button − or +.
void drawScaleButton(Drawing& d, QPointF at, double radius, bool adds);

// A disk, a volume or a database. Without a `side`, it is not filled.
struct Cylinder {
    double lidHeight = 0;
    QColor side, lid, ink;
    double width = 1.3; // Of its lines.
    bool isDashed = false;
};
void drawCylinder(Drawing& d, const QRectF& box, const Cylinder& cylinder);
// A cylinder whose lid has a tint of that colour.
void drawVolume(Drawing& d, const QRectF& box, const QColor& hue);
// Draws the used share of a quota. A full bar is red, and has a stop line at its end.
void drawQuotaBar(Drawing& d, const QRectF& bar, double share);

// Draws the tick which says that a member of etcd has an entry on its disk.
void drawConfirmation(Drawing& d, QPointF at, double radius);
// Draws the no-entry sign that marks where requests are not let through.
void drawNoEntry(Drawing& d, QPointF at, double radius);
// Returns "99.8 %" for 998.
QString shareText(std::int64_t ofThousand);

} // namespace maqueta::views
