// Boxes stand in columns of one width that fill a row. A box that needs much more than the others
// takes several columns, so one long name does not widen them all.
#pragma once

#include <cstddef>
#include <vector>

namespace maqueta::diagram {

struct SignColumns {
    struct Need {
        double width = 0;
        bool beginsRow = false;
    };
    struct Cell {
        std::size_t row = 0;
        double x = 0, width = 0;
    };
    std::vector<Cell> cells;

    std::size_t rows() const { return cells.empty() ? 0 : cells.back().row + 1; }
};

// Returns as few rows as can be, and for these the widest columns.
SignColumns signColumnsFor(const std::vector<SignColumns::Need>& needs, double width, double gap);

} // namespace maqueta::diagram
