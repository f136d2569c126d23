// Paging decides which pages a figure has. Where FigureOptions::splits() says so, an application
// that is higher than its page becomes an overview of its groups, and a page for each group. A
// group that is still too high is dealt out to several pages. The other subjects always have one
// page.
//
// Callers come first, and a call to another page ends at its Service. The drawing is never shrunk,
// and never cut into strips, whose lines would end at the edge.
#pragma once

#include "views/canvas/frame.h"
#include "views/export/picture_options.h"
#include "views/export/sheet.h"

#include <memory>
#include <vector>

namespace maqueta::views {

// The frame comes from figureFrame(). Only the first pages are there when `progress` cancelled
// the work.
std::vector<std::unique_ptr<Sheet>> figurePages(const Frame& frame, const PictureOptions& options,
                                                const Progress& progress);

} // namespace maqueta::views
