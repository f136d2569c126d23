// Saves and restores the layout of a figure. The user's first correction saves every position, so
// that a correction moves nothing else. From then on, only lines that no longer fit are rerouted.
#pragma once

#include "application/figure/side_file.h"
#include "diagram/application/board.h"
#include "diagram/figure/arranged_parts.h"

namespace maqueta::diagram {

// Returns null if the figure is too large to save, or has boxes that only count other parts.
std::shared_ptr<const application::SavedLayout>
savedLayoutOf(const FigureParts& figure, const ArrangedParts& arranged, const Board& board);

// Simplifies the parts as they were when the layout was saved. Returns nothing if the layout does
// not suit them.
std::optional<FigureParts> partsAsSaved(FigureParts whole, const application::SavedLayout& saved,
                                        const Survey& survey);
// `figure` must come from partsAsSaved().
ArrangedParts arrangeAsSaved(const FigureParts& figure, const application::SavedLayout& saved,
                             const Survey& survey);
Says wordsAsSaved(const application::SavedLayout& saved, const Survey& survey);

// saved_places.cpp. Each block's key names its saved box, and its size is a minimum. No lines are
// routed.
layered::Placement placeAsSaved(const layered::Input& input, const application::SavedLayout& saved);

// window_arrangement.cpp. Returns an empty layout if LayoutOptions::arrangement is empty, or does
// not fit the page.
application::SavedLayout layoutOfArrangement(const FigureParts& whole, const Survey& survey);

} // namespace maqueta::diagram
