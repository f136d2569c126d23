#include "diagram/layout/subjects/plate_grid.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace maqueta::diagram {
namespace {

constexpr double noHeight = std::numeric_limits<double>::infinity();

// Places blocks on a grid with a given number of columns.
class ColumnPacker {
public:
    ColumnPacker(const PlateGrid& grid, std::vector<PlateBlock>& blocks, int columns)
        : grid_(grid)
        , blocks_(blocks)
        , columns_(columns)
        , pitch_(std::min((grid.width - 2 * grid.inset + grid.gap) / columns,
                          grid.mostColumn + grid.gap)) {
        for (const PlateBlock& block : blocks) {
            int least = spanOf(block.heading.need);
            for (const PlateCell& cell : block.cells) least = std::max(least, spanOf(cell.need));
            std::vector<double>& heights = heights_.emplace_back(columns + 1, noHeight);
            for (int c = least; c <= columns; ++c) heights[at(c)] = heightOf(block, c);
        }
    }

    // Breaks the blocks into the shelves that are lowest together, with little unused room. Returns
    // their height.
    double place() {
        const std::size_t n = blocks_.size();
        std::vector<double> below(n + 1, noHeight);
        std::vector<Shelf> shelfAt(n);
        below[n] = 0;
        for (std::size_t from = n; from-- > 0;)
            for (std::size_t to = from + 1; to <= n; ++to) {
                Shelf shelf = shelfOf(from, to);
                if (shelf.height == noHeight) break;
                const double all = shelf.height + shelf.unused / 3 + grid_.rowGap + below[to];
                if (all > below[from]) continue;
                below[from] = all;
                shelfAt[from] = std::move(shelf);
            }
        double y = grid_.at.y;
        for (std::size_t from = 0; from < n; from += shelfAt[from].spans.size()) {
            int column = 0;
            for (std::size_t i = 0; i < shelfAt[from].spans.size(); ++i) {
                const int span = shelfAt[from].spans[i];
                placeBlock(blocks_[from + i], column, span, y, shelfAt[from].height);
                column += span;
            }
            y += shelfAt[from].height + grid_.rowGap;
        }
        return y - grid_.at.y - grid_.rowGap;
    }

    // A penalty for cut names, holes and unequal cells, to rank grids of equal height.
    double blemishes() const {
        double sum = 0;
        for (const PlateBlock& block : blocks_) {
            sum += std::max(0.0, block.heading.wish - block.heading.box.w);
            for (const PlateCell& cell : block.cells)
                sum += std::max(0.0, cell.wish - cell.box.w) +
                       (cell.box.w > pitch_ ? grid_.leastColumn / 8 : 0);
        }
        return sum + (holes_ * pitch_ + grid_.width - columns_ * pitch_) / 8;
    }

private:
    struct Row {
        int used = 0;
        double height = 0;
    };
    struct Shelf {
        std::vector<int> spans; // Each of its blocks has so many columns.
        double height = noHeight;
        double unused = 0; // Mean height that the blocks leave empty.
    };

    static std::size_t at(int span) { return static_cast<std::size_t>(span); }
    double widthOf(int span) const { return span * pitch_ - grid_.gap; }
    int spanOf(double width) const {
        return std::clamp(static_cast<int>(std::ceil((width + grid_.gap) / pitch_)), 1, columns_);
    }

    // A cell goes into the first row that has room for it. Returns that row.
    std::size_t enter(std::vector<Row>& rows, const PlateCell& cell, int columns) const {
        const int span = spanOf(cell.need);
        std::size_t row = 0;
        while (row < rows.size() && rows[row].used + span > columns) ++row;
        if (row == rows.size()) rows.emplace_back();
        rows[row].used += span;
        rows[row].height = std::max(rows[row].height, cell.height);
        return row;
    }

    double heightOf(const PlateBlock& block, int columns) const {
        std::vector<Row> rows;
        for (const PlateCell& cell : block.cells) enter(rows, cell, columns);
        double height = block.heading.height;
        for (const Row& row : rows) height += row.height + grid_.rowGap;
        return rows.empty() ? height : height - grid_.rowGap + grid_.inset;
    }

    // Each block begins as narrow as it can be, and the tallest one gets the next column.
    Shelf shelfOf(std::size_t from, std::size_t to) const {
        Shelf shelf{.spans = std::vector<int>(to - from, 1)};
        if (to - from > at(columns_)) return shelf;
        const auto height = [&](std::size_t i) { return heights_[from + i][at(shelf.spans[i])]; };
        // A block that one row holds has no use for more columns.
        const auto claim = [&](std::size_t i) {
            return std::pair(height(i) > heights_[from + i].back() ? height(i) : 0,
                             blocks_[from + i].heading.wish - widthOf(shelf.spans[i]));
        };
        for (std::size_t given = to - from; given < at(columns_); ++given) {
            std::size_t tallest = 0;
            for (std::size_t i = 1; i < shelf.spans.size(); ++i)
                if (claim(i) > claim(tallest)) tallest = i;
            ++shelf.spans[tallest];
        }
        shelf.height = 0;
        for (std::size_t i = 0; i < shelf.spans.size(); ++i)
            shelf.height = std::max(shelf.height, height(i));
        for (std::size_t i = 0; i < shelf.spans.size() && shelf.height != noHeight; ++i)
            shelf.unused += (shelf.height - height(i)) * shelf.spans[i] / columns_;
        return shelf;
    }

    void placeBlock(PlateBlock& block, int column, int columns, double y, double height) {
        const double x = grid_.at.x + (grid_.width - widthOf(columns_)) / 2 + column * pitch_;
        block.box = {x - grid_.inset, y, widthOf(columns) + 2 * grid_.inset, height};
        block.heading.box = {x, y, widthOf(columns), block.heading.height};
        std::vector<Row> rows;
        std::vector<std::size_t> rowOf;
        for (const PlateCell& cell : block.cells) rowOf.push_back(enter(rows, cell, columns));
        std::vector<Point> next;
        y += block.heading.height;
        for (const Row& row : rows) {
            next.push_back({x, y});
            y += row.height + grid_.rowGap;
        }
        for (std::size_t i = 0; i < block.cells.size(); ++i) {
            PlateCell& cell = block.cells[i];
            Row& row = rows[rowOf[i]];
            const int more =
                std::clamp(spanOf(cell.wish) - spanOf(cell.need), 0, columns - row.used);
            row.used += more;
            Point& corner = next[rowOf[i]];
            cell.box = {corner.x, corner.y, widthOf(spanOf(cell.need) + more), cell.height};
            corner.x += cell.box.w + grid_.gap;
        }
        for (const Row& row : rows) holes_ += columns - row.used;
    }

    const PlateGrid& grid_;
    std::vector<PlateBlock>& blocks_;
    const int columns_;
    const double pitch_;
    std::vector<std::vector<double>> heights_; // A block is so high with so many columns.
    int holes_ = 0;
};

} // namespace

double PlateGrid::place(std::vector<PlateBlock>& blocks) const {
    if (blocks.empty()) return 0;
    const int most = std::max(1, static_cast<int>((width - 2 * inset + gap) / (leastColumn + gap)));
    double widest = 0;
    for (const PlateBlock& block : blocks)
        for (const PlateCell& cell : block.cells) widest = std::max(widest, cell.need);
    int best = most;
    std::pair<double, double> lowest{noHeight, 0};
    for (int columns = most; columns >= 1; --columns) {
        if (columns < most && columns * (mostColumn + gap) - gap < widest) break;
        ColumnPacker packer(*this, blocks, columns);
        const double height = std::round(packer.place());
        // Fewer columns will not make it lower again.
        if (height > 1.5 * lowest.first) break;
        if (const std::pair tried{height, packer.blemishes()}; tried < lowest) {
            lowest = tried;
            best = columns;
        }
    }
    return ColumnPacker(*this, blocks, best).place();
}

} // namespace maqueta::diagram
