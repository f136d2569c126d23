#include "diagram/layout/flow.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

struct FlowRow {
    std::size_t count = 0;
    double width = 0;
};

std::vector<FlowRow> breakRows(const std::vector<double>& widths, double room, double gap) {
    std::vector<FlowRow> rows;
    for (const double width : widths) {
        if (rows.empty() || rows.back().width + gap + width > room) rows.push_back({0, -gap});
        ++rows.back().count;
        rows.back().width += gap + width;
    }
    return rows;
}

} // namespace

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

std::size_t Flow::rowsFor(const std::vector<double>& widths) const {
    return breakRows(widths, firstRow.w, gap).size();
}

std::vector<Box> Flow::place(const std::vector<double>& widths) const {
    constexpr double step = 20;
    const std::size_t count = rowsFor(widths);
    double room = firstRow.w;
    while (room > step && breakRows(widths, room - step, gap).size() == count) room -= step;
    const std::vector<FlowRow> rows = breakRows(widths, room, gap);
    double growth = mostGrowth;
    for (const FlowRow& row : rows)
        growth = std::min(growth, (firstRow.w - row.width) / static_cast<double>(row.count));
    std::vector<Box> boxes;
    double y = firstRow.y;
    for (const FlowRow& row : rows) {
        for (std::size_t i = 0; i < row.count; ++i)
            boxes.push_back({i == 0 ? firstRow.x : boxes.back().right() + gap, y,
                             std::min(widths[boxes.size()] + std::max(growth, 0.0), firstRow.w),
                             firstRow.h});
        y += pitch;
    }
    return boxes;
}

} // namespace maqueta::diagram
