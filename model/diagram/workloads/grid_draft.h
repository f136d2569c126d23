// The grid of the Workloads view under construction, and the functions that add its parts. An em is
// the small font size.
#pragma once

#include "diagram/machine/machine_forms.h"
#include "diagram/shapes/shape_sketch.h"
#include "diagram/workloads/record_needs.h"

#include <algorithm>

namespace maqueta::diagram {

// With less, a record has no room for its kind beside its count. In ems.
inline constexpr double narrowestRecords = 15.5;
// The room for faults' badges above the columns, even while there is none. In ems.
inline constexpr double badgeRow = 1.75;

// From the left: "No node", the workers that have a column of their own, and the zones.
struct GridColumns {
    std::vector<std::uint32_t> workers; // Indices into Picture::machines.
    std::size_t zones = 0;
    ColumnStyle style;
    double leastColumn = 0;             // It holds any mark of a machine, in ems.
    std::vector<std::size_t> ofMachine; // The column of each machine's pods.
    std::vector<Box> boxes;

    std::size_t count() const { return 1 + workers.size() + zones; }
    std::size_t of(std::int32_t machine) const {
        return machine < 0 ? 0 : ofMachine[std::size_t(machine)];
    }
    bool isOwn(std::uint32_t machine) const { return std::ranges::binary_search(workers, machine); }
    // Widths of the whole grid, in ems.
    double leastWidth(double records) const;
    double widthWithWholeNames(double records) const;
    double roomyWidth() const;
};

struct GridDraft {
    const cluster::Picture& picture;
    const LayoutOptions& options;
    Layout& layout;
    WorkloadsLayout& grid;
    ShapeSketch sketch;
    GridColumns columns;
    RecordNeeds needs;
    bool isLow = false;                          // Not every owner has the height for two lines.
    Box band = {};                               // The background of the rows' records.
    std::map<std::uint32_t, PodSlot> slots = {}; // By the index of their pod.

    double em(double count) const { return count * sketch.words(); }
    // Returns where a row and a column intersect, without the gap below the row.
    Box cell(const GridRow& row, const Box& column) const {
        const double gap = std::clamp(0.12 * row.height, 0.2, 0.7);
        return {column.x, row.top, column.w, em(row.height - gap)};
    }
    DrawnShape::Look lookOf(const GridRow& row) const {
        const auto& lit = options.grid.lit;
        const bool isLit = lit.empty() || !row.owner || namesObject(lit, row.owner->id);
        return isLit ? DrawnShape::Look::Plain : DrawnShape::Look::Pale;
    }
};

inline ShapeHue hueOfRow(const GridRow& row) {
    return row.owner ? ShapeHue{row.owner->id.ns, row.owner->id.name} : ShapeHue{};
}

// Shortens an image name that does not fit to its ":tag". Returns any other text unchanged.
inline std::string imageThatFits(const std::string& image, const TextRow& line,
                                 const DrawnText::Style& style) {
    const std::size_t tag = image.rfind(':');
    const bool isImage = tag != std::string::npos && image.find(' ') == std::string::npos;
    return isImage && !line.fits(image, style) ? image.substr(tag) : image;
}

// columns.cpp

GridColumns chooseColumns(const cluster::Picture& picture, const LayoutOptions& options,
                          WorkloadsLayout& grid);
// Whether the records are wide enough for all their required facts in one line.
bool holdsRecordsInOneLine(const GridDraft& draft, double width);
double badgeHeightOf(const GridDraft& draft, double width);
double headHeightOf(const GridDraft& draft, double width);
double footHeightOf(const GridDraft& draft, double height);
void placeColumns(GridDraft& draft, const Box& room, double foot);

// Each of these has a file of its own.
void addRecords(GridDraft& draft, std::span<const GridRow> rows);
void addReplicaSets(GridDraft& draft, const Box& deployment, std::span<const GridRow> sets);
void addCells(GridDraft& draft, std::span<const GridRow> rows);
void addDisks(GridDraft& draft, std::span<const GridRow> rows);

} // namespace maqueta::diagram
