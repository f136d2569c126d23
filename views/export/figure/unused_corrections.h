// Tells which corrections of a side file a figure does not show. Each text is empty when there is
// nothing to tell.
#pragma once

#include "views/canvas/frame.h"
#include "views/export/picture_options.h"

namespace maqueta::views {

// The names that no object has. Places count only `withPlaces`, and once a box was moved.
QString unmatchedText(const Frame& frame, const PictureOptions& options, bool withPlaces = true);
// Those, and the corrections of objects that exist, but have no such box or call in this figure.
QString unusedCorrectionsText(const Frame& frame, const PictureOptions& options);

} // namespace maqueta::views
