// The texts around a print layout's drawing: its heading, its problems and its footer. All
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
    QString briefFoot = {}; // For where only this fits beside the legend.
};

// The board is that of the whole figure, and null for a view of the machines.
FigureWords figureWords(const Frame& frame, const diagram::Board* board,
                        const FigureOptions& options);
QString figureTitle(const Frame& frame, const FigureOptions& options);
// Returns "8 roles and bindings are not drawn", or nothing when every object is drawn.
QString notDrawnText(const application::Graph& graph, const FigureOptions& options);
// Counts the calls between a chosen namespace and another one, or returns nothing. Takes the whole
// graph, because the figure's graph no longer has these calls.
QString crossingCallsText(const application::Graph& whole, const FigureOptions& options);

} // namespace maqueta::views
