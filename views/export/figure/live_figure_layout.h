// Lays out the figure that animations, slides, storyboards and presenting show of an application
// (diagram/figure/live_figure.h).
#pragma once

#include "views/canvas/frame.h"
#include "views/export/picture_options.h"

namespace maqueta::views {

// Returns what liveBoardOf() needs. A layout that the user has corrected stays as it is. Otherwise
// the figure takes the shape of a screen, or with `isPanel` that of a storyboard's panel.
Frame liveFigureFrame(const Frame& frame, FigureOptions figure, bool isPanel);
// It works on any thread. Returns null when there is nothing to draw.
std::shared_ptr<const diagram::Board> liveBoardOf(const Frame& still,
                                                  const std::atomic<bool>* stop = nullptr);

// Sets PictureOptions::liveBoard, and gives a film without a size one in which it can be read.
void fixLiveFigure(const Frame& frame, PictureOptions& options);

} // namespace maqueta::views
