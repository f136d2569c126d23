// Boxes stand in columns of one width that fill a row. A box that needs much more than the others
// takes several columns, so one long name does not widen them all. A short box moves up into a
// hole that a long one has left in the row before.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

namespace maqueta::diagram {

struct SignColumns {
    // No box moves up past one that begins a group or a row.
    enum class Begins : std::uint8_t { Nothing, Group, Row };
    struct Need {
        double width = 0;
        Begins begins = Begins::Nothing;
    };
    struct Cell {
        std::size_t row = 0;
        double x = 0, width = 0;
    };
    std::vector<Cell> cells; // One per need.
    std::size_t rows = 0;
};

// Returns as few rows as can be, and for these the widest columns. At most one box in
// `oneLongIn` takes several.
SignColumns signColumnsFor(const std::vector<SignColumns::Need>& needs, double width, double gap,
                           int oneLongIn);

} // namespace maqueta::diagram
