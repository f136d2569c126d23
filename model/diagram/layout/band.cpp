#include "diagram/layout/band.h"

#include <algorithm>

namespace maqueta::diagram {

CardGrid gridAcross(double width, std::size_t cells, double least, double gap) {
    constexpr double mostStretch = 1.7;
    const std::size_t n = std::max<std::size_t>(cells, 1);
    CardGrid grid{.rowGap = gap, .columnGap = gap};
    grid.columns =
        std::max<std::size_t>(1, static_cast<std::size_t>((width + gap) / (least + gap)));
    grid.columns = (n + grid.rows(n) - 1) / grid.rows(n);
    grid.cellW =
        std::min((width + gap) / static_cast<double>(grid.columns) - gap, mostStretch * least);
    return grid;
}

} // namespace maqueta::diagram
