// The canvas for screen readers: every part of the picture as a child with a name, a role, a
// description and a place. Children come and go with the picture; nothing is kept but their ids.
#pragma once

#include <QString>

namespace maqueta::views {

class CanvasView;

// Tells screen readers what a gesture would do, or what it has done.
void announce(QWidget& widget, const QString& text);

// Called by the first canvas.
void installCanvasAccess();

} // namespace maqueta::views
