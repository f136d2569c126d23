// The page of one of the four views. It has the window's own layout, made for the room that the
// page leaves, so a smaller page gives way as a smaller window does.
#pragma once

#include "views/canvas/frame.h"
#include "views/export/figure/figure_page.h"

namespace maqueta::views {

// Returns the frame with the layout options of the whole page.
Frame frameOnPage(const Frame& frame, const PictureOptions& options);
// The frame comes from frameOnPage().
std::unique_ptr<FigurePage> viewPage(const Frame& frame, const PictureOptions& options);

} // namespace maqueta::views
