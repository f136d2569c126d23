// Whatever is wrong says why in the same way, on a card and in the tray:
// "report · Pending: no node has 8 CPUs free".
#pragma once

#include "picture/pod_picture.h"
#include "views/style/drawing.h"

namespace maqueta::views {

// Wraps the text into the box. Where they are too long, it shortens `who` first and the plain words
// last. Any of the three may be empty.
void drawWhy(Drawing& d, const QRectF& box, const QString& who, const cluster::Trouble& trouble);

} // namespace maqueta::views
