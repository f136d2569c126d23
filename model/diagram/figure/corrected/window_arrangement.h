// Makes a figure's first layout from the user's arrangement in the window. The window's cards are
// larger than a figure's boxes, so only their order is kept: the same columns and the same rows.
#pragma once

#include "application/figure/side_file.h"
#include "diagram/figure/parts.h"

namespace maqueta::diagram {

// Returns an empty layout if LayoutOptions::arrangement is empty, or does not fit the page.
application::SavedLayout layoutOfArrangement(const FigureParts& whole, const Survey& survey);

} // namespace maqueta::diagram
