// A figure is drawn from a frame in which nothing moves, and whose graph has only what was asked
// for.
#pragma once

#include "application/graph.h"
#include "diagram/application/board.h"
#include "views/canvas/frame.h"
#include "views/export/picture_options.h"

namespace maqueta::views {

// The options must have a figure. The result always has a picture, a graph and a layout.
Frame figureFrame(const Frame& frame, const PictureOptions& options);
// A figure that is no view. The frame comes from figureFrame().
diagram::Board ownFigure(const Frame& frame, const FigureOptions& options);
diagram::Layout frameLayout(const Frame& frame);
// Returns the namespaces in which the graph has objects, sorted by name.
std::vector<std::string> namespacesIn(const application::Graph& graph);

// Says that the figure does not keep the window's arrangement. It is empty when it does, or need
// not.
QString lostArrangementText(const Frame& frame, const PictureOptions& options);

} // namespace maqueta::views
