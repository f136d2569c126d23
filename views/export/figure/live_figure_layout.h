// Lays out the figure that animations, slides, storyboards and presenting show of an application
// (diagram/figure/live_figure.h).
#pragma once

#include "views/canvas/frame.h"
#include "views/export/picture_format.h"
#include "views/export/picture_options.h"

namespace maqueta::views {

// A panel is a storyboard's. A document has the still figure, whatever its height.
enum class LiveRoom : std::uint8_t { Film, Panel, Presented, Document };

// Returns what liveBoardOf() needs. A layout that the user has corrected stays as it is. Otherwise
// the figure takes the shape of its room.
Frame liveFigureFrame(const Frame& frame, FigureOptions figure, LiveRoom room);
// Returns whether a presented slide holds the figure with letters that a class can read.
bool canBePresented(const diagram::Board& figure);
// It works on any thread. Returns null when there is nothing to draw.
std::shared_ptr<const diagram::Board> liveBoardOf(const Frame& still,
                                                  const std::atomic<bool>* stop = nullptr);

// Sets PictureOptions::liveBoard, and gives a film without a size one in which it can be read. A
// GIF then has the figure of a document, because it goes into one.
void fixLiveFigure(const Frame& frame, PictureOptions& options, PictureFormat format);

} // namespace maqueta::views
