// Places the boxes of a figure and routes its lines. Tries several layouts, and keeps the one that
// suits the page best.
#pragma once

#include "diagram/figure/face.h"
#include "diagram/layered/layered.h"

namespace maqueta::diagram {

// The key of the frame around the parts that have no known call.
inline constexpr const char* noCallGroup = "No known call/";

struct ArrangedParts {
    Says says = Says::Exceptions;
    std::vector<Box> boxes = {};             // One per part.
    std::vector<layered::Route> routes = {}; // One per call.
    std::vector<layered::Frame> frames = {};
    std::vector<Label> words = {}; // Texts below the figure, placed as by Sketch::write().
    Box bounds = {};
    bool fits = false;       // The figure fits its page.
    bool isSaved = false;    // The positions come from a side file.
    bool rightwards = false; // As layered::Input::rightwards.
    bool wrapped = false;    // As layered::Placement::wrapped.
    bool entryPorts = false; // Only the lines to entries are labelled with ports.
};

// Arranges the parts in layers. Without FigureParts::knowsCalls, they stand in three frames
// instead, whose titles are also their keys: Entry, Inside and Data.
ArrangedParts arrangeParts(const FigureParts& figure, Says says, const Survey& survey);
// Drops details until the figure fits, or none is left to drop. Updates `figure` to match the
// result: its parts may become narrow, or be merged.
ArrangedParts arrangeWithMostDetail(FigureParts& figure, const Survey& survey);

// A quick test that may be wrong in favour of the figure.
bool mayFit(const FigureParts& figure, const Survey& survey);

// Returns the possible labels for a call's paths, the most complete first.
std::vector<std::string> pathTexts(const FigureCall& call);

// figure_drawer.cpp. Returns the indices of the calls whose paths did not fit beside their lines.
std::vector<std::size_t> drawParts(const Survey& survey, const FigureParts& figure,
                                   const ArrangedParts& arranged, Board& board);

} // namespace maqueta::diagram
