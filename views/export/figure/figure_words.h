// These are the words around a figure's drawing: its head, what is wrong in it, and its foot. All
// functions take a frame that figureFrame() made.
#pragma once

#include "application/graph.h"
#include "views/canvas/frame.h"
#include "views/export/figure/figure_options.h"

namespace maqueta::views {

struct FigureWords {
    QString title;
    QString counts;
    QStringList troubles; // The drawing has no room for these reasons.
    QStringList remarks;
    QString foot;
};

FigureWords figureWords(const Frame& frame, const FigureOptions& options);
QString figureTitle(const Frame& frame, const FigureOptions& options);
// Returns "8 roles and bindings are not drawn", or nothing when every object is drawn.
QString notDrawnText(const application::Graph& graph, const FigureOptions& options);
// Counts the calls that join a chosen namespace with another one. It alone takes the whole graph,
// because that of the figure has lost them. It returns nothing when there is no such call.
QString crossingCallsText(const application::Graph& whole, const FigureOptions& options);

} // namespace maqueta::views
