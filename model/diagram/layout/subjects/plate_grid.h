// Plates stand in columns of one width, and a plate that needs more takes several columns. The
// plates of a namespace form one rectangular block. Small blocks stand side by side on a shelf.
#pragma once

#include "diagram/layout/geometry.h"

#include <vector>

namespace maqueta::diagram {

struct PlateCell {
    double need = 0; // Least width, unless the whole grid is narrower.
    double wish = 0; // Preferred width, if columns are left over.
    double height = 0;
    Box box = {};
};

struct PlateBlock {
    std::vector<PlateCell> cells = {};
    PlateCell heading = {}; // No height when the block has no name.
    Box box = {};
};

struct PlateGrid {
    Point at;
    double width = 0;
    double leastColumn = 0, mostColumn = 0;
    double gap = 0, rowGap = 0;
    double inset = 0; // Padding around a block's cells.

    // Gives blocks and cells their boxes, with the number of columns that makes them lowest.
    // Returns their height.
    double place(std::vector<PlateBlock>& blocks) const;
};

} // namespace maqueta::diagram
