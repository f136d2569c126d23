// The choice of a column for each vertex, before the columns are ordered.
#pragma once

#include "diagram/layered/columns.h"

#include <algorithm>

namespace maqueta::diagram::layered {

// Vertices that stand right below each other are laid out as one.
struct Piles {
    Digraph graph;
    std::vector<std::size_t> pileOf; // Each vertex is in this pile,
    std::vector<double> offset;      // and stands so far below its top.
};

struct Plan {
    Piles piles;
    std::vector<Arc> arcs; // Acyclic.
    std::vector<std::size_t> ranks;

    std::size_t columns() const { return 1 + *std::ranges::max_element(ranks); }
};

// Moves piles between so many columns until the page is evenly filled and most lines run to the
// right. Returns the cost of the result, in units of height.
double balance(Plan& plan, std::size_t columns, Point page);

} // namespace maqueta::diagram::layered
