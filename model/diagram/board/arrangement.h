// An arrangement gives each piece a place and each line a way. Pieces are always placed at their
// full size. A board that is zoomed out keeps their corners, and folds the pieces until they fit.
#pragma once

#include "diagram/board/piece.h"
#include "diagram/layered/layered.h"

namespace maqueta::diagram {

// Above so many units only the calls of the selection and the broken ones are drawn.
inline constexpr std::size_t mostUnitsWithCalls = 25;

// The next board reuses what it can of this.
struct Arrangement {
    struct Step {
        layered::Input input;
        layered::Placement placement;
    };

    Step whole; // Nothing has given way in it.
    Step shown; // Words have their own size in it, so it is smaller than the scene by `larger`.
    std::vector<layered::Route> routes; // They are in the order of the links of `shown`.
    Point asked = {};                   // These are `wider` and `larger` of the options.
    UnitFold fold = UnitFold::Nothing;
    double larger = 1;
    bool crowded = false; // Not even the last fold gave the words the size that was asked.
};

struct Arranged {
    // This is a line from one piece to another.
    struct Tie {
        std::size_t from = 0;
        std::size_t to = 0;
        Piece::Exit exit = {};
        Piece::Entry entry = {};
    };

    std::vector<Piece> pieces; // They are in the order of the blocks.
    std::map<std::string, Piece> frames;
    std::vector<Tie> ties; // They are in the order of the routes.
    std::size_t hiddenCalls = 0;
    bool overview = false; // The pieces are groups.
    std::shared_ptr<const Arrangement> arrangement;
};

Arranged arrange(const Survey& survey, const Arrangement* before);

} // namespace maqueta::diagram
