// Small signs that several views draw.
#pragma once

#include "views/style/drawing.h"

namespace maqueta::views {

// Draws the handle that expands or collapses a row.
void drawHandle(Drawing& d, QPointF at, double side, bool open);
// A cylinder that fills the box, with a lid of that colour.
void drawVolume(Drawing& d, const QRectF& box, QColor lid);
// Draws the used share of a quota. A full bar is red, and has a stop line at its end.
void drawQuotaBar(Drawing& d, const QRectF& bar, double share);

// Draws the tick which says that a member of etcd has an entry on its disk.
void drawConfirmation(Drawing& d, QPointF at, double radius);
// Draws the no-entry sign that marks where requests are not let through.
void drawNoEntry(Drawing& d, QPointF at, double radius);
// Returns "99.8 %" for 998.
QString shareText(std::int64_t ofThousand);

} // namespace maqueta::views
