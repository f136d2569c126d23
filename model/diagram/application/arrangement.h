// Places each piece and routes each line. Pieces are always placed at their full size, and only
// those places are saved. A diagram that is zoomed out keeps their corners, and takes the first
// UnitFold that fits between them. Laying folded units out anew would move them whenever the window
// is resized.
//
// If even the last fold does not fit, each group becomes one card, but only above 25 units, and not
// while something in a group is selected. Otherwise the view scrolls.
#pragma once

#include "diagram/application/piece.h"
#include "diagram/layered/layered.h"

namespace maqueta::diagram {

// Above this many units only the calls of the selection and the broken ones are drawn.
inline constexpr std::size_t mostUnitsWithCalls = 25;

// The input and the result of the layered layout, kept so that the next board can reuse them.
struct Arrangement {
    struct Solved {
        layered::Input input;
        layered::Placement placement;
    };

    Solved whole; // Unfolded.
    Solved shown; // With text at its natural size, so smaller than the scene by `larger`.
    std::vector<layered::Route> routes; // One per link of `shown`.
    Point asked = {};                   // `wider` and `larger` of the options.
    UnitFold fold = UnitFold::Nothing;
    double larger = 1;
    bool crowded = false; // Even the last fold leaves no room for the requested text size.
};

// The composed pieces of a board, the lines between them, and their positions.
struct Arranged {
    // A line from one piece to another.
    struct Tie {
        std::size_t from = 0;
        std::size_t to = 0;
        Piece::Exit exit = {};
        Piece::Entry entry = {};
    };

    std::vector<Piece> pieces;           // One per block.
    std::map<std::string, Piece> frames; // The heading of each group, by the group's key.
    std::vector<Tie> ties;               // One per route.
    std::size_t hiddenCalls = 0;
    bool overview = false; // The pieces are groups.
    std::shared_ptr<const Arrangement> arrangement;
};

// `before` is the arrangement of the previous board, or null.
Arranged arrange(const Survey& survey, const Arrangement* before);

} // namespace maqueta::diagram
