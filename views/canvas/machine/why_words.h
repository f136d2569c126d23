// Draws the explanation of a problem, in one format for worker cards and the tray: "report ·
// Pending: no node has 8 CPUs free".
#pragma once

#include "picture/pod_picture.h"
#include "views/style/drawing.h"

namespace maqueta::views {

// Wraps the name `who`, the status and the explanation into the box. If they do not fit, the name
// is shortened first and the explanation last. Any of the three may be empty.
void drawWhy(Drawing& d, const QRectF& box, const QString& who, const cluster::Trouble& trouble);

} // namespace maqueta::views
