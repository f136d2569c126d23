// Paints the code panels of a lesson's step, for the window and for exports. `px` is the size of
// the code, and decides all other lengths.
#pragma once

#include "code/code.h"
#include "views/style/drawing.h"

namespace maqueta::views {

inline constexpr double presentedCodePx = 18;

// The manifest stands at the left of the diagram, and the command below both. Their gaps count.
QMarginsF marginsFor(const code::Room& room, double px);
// Returns the height of a panel with so many lines below its title.
double heightOfPanel(std::size_t lines, double px);

// Each paints into the area of its margin.
void drawManifest(Drawing& d, const code::Panel& manifest, const QRectF& area, double px);
void drawCommand(Drawing& d, const code::Panel& command, const QRectF& area, double px);

// Returns all of the panel, also what was left out.
QString textOf(const code::Panel& panel, bool withTitle);

} // namespace maqueta::views
