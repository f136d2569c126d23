#include "diagram/machine/pod_grid.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace maqueta::diagram {
namespace {

constexpr double visitsWidth = 3.9; // In units of the small font size, as is the next.
constexpr double longVisits = 5.8;
constexpr double shortName = 7; // A name this short stays on one line below a pod.
constexpr double beforePodName = 5;
constexpr double betweenPodColumns = 12; // A request passes there.

std::size_t timesIn(double room, double size) {
    return static_cast<std::size_t>(std::max(0.0, room / size + 0.001));
}

// Two lines help only a name that is whole in them.
bool wantsTwoLines(double name, double room) {
    return name > room + 0.01 && name < 2 * room;
}

// Lets the pods follow one another like words, and returns their height. A long name widens only
// its own cell.
double flowLarge(const LargePods& size, const PodSet& set, const Box& area, std::size_t count,
                 std::vector<PodSlot>* out) {
    const double line = linePitch * size.words, apart = 0.5 * size.words;
    const double least = 2 * size.radius + besideLargePod;
    const double pitch =
        area.w / static_cast<double>(std::max<std::size_t>(1, timesIn(area.w, least)));
    const double above = 1;
    const double below = std::max(1.2 * size.radius, size.radius + above);
    const auto cellOf = [&](double name) { return std::max(least, name * size.words + apart); };
    // A name takes two lines where one would push its neighbours aside.
    const auto widthOf = [&](std::size_t i) {
        if (i >= set.pods.size()) return least;
        const NamedPod& pod = set.pods[i];
        const double name =
            cellOf(pod.name > shortName && cellOf(pod.name) > 1.2 * pitch ? pod.broken : pod.name);
        return std::min(area.w, name);
    };
    count = std::max(count, set.pods.size());
    double y = area.y;
    std::size_t rows = 0;
    for (std::size_t first = 0, end = 0; first < count; first = end) {
        double taken = 0, wanted = 0;
        for (; end < count && taken + widthOf(end) <= area.w + 0.01; ++end) taken += widthOf(end);
        end = std::max(end, first + 1);
        const std::size_t last = std::min(end, set.pods.size());
        // Cells grow to the same pitch as far as the row has room, so that pods stand in columns.
        for (std::size_t i = first; i < end; ++i) wanted += std::max(0.0, pitch - widthOf(i));
        const double growth = wanted > 0 ? std::min(1.0, (area.w - taken) / wanted) : 0;
        double x = area.x, lines = 1;
        for (std::size_t i = first; i < last; ++i) {
            const double width = widthOf(i) + growth * std::max(0.0, pitch - widthOf(i));
            const double own = wantsTwoLines(set.pods[i].name * size.words, width - 2) ? 2 : 1;
            lines = std::max(lines, own);
            if (out && !set.pods[i].isGap) {
                PodSlot& slot = out->emplace_back(set.pods[i].slot);
                slot.at = {x + width / 2, y + above + size.radius};
                slot.radius = size.radius;
                slot.nameBox = {x + 1, slot.at.y + below, width - 2, own * line};
            }
            x += width;
        }
        y += above + size.radius + below + lines * line;
        if (end < count) y += apart / 2;
        if (first < last) ++rows;
    }
    // Rows are tidier than many long names, and their pods are about as large as small ones here.
    const auto isLong = [](const NamedPod& pod) {
        return std::min(pod.name, pod.broken) > shortName;
    };
    const bool untidy = std::count_if(set.pods.begin(), set.pods.end(), isLong) > 2 ||
                        (rows > 2 && size.radius < 1.3 * size.words);
    return untidy ? std::numeric_limits<double>::infinity() : y - area.y;
}

double rowRadius(const PodRows& size) {
    return 0.42 * size.line;
}

double podRowPitch(const PodRows& size) {
    return 2 * rowRadius(size) + 1;
}

// Returns the width of a row without its pods.
double wordsWidth(const PodRows& size, const PodRow& row, double longestName) {
    return beforePodName + std::min(row.name, longestName) * size.words;
}

double podRowWidth(const PodRows& size, const PodRow& row, double longestName) {
    return podRowPitch(size) * static_cast<double>(row.slots.size()) +
           wordsWidth(size, row, longestName);
}

// Rows fill the cells of equal columns as one reads. A long row takes several cells, and follows
// the short ones, so that the ways between the columns stay free above it.
struct RowCell {
    std::size_t span = 1;
    std::size_t row = 0;
    std::size_t line = 0;
    std::size_t column = 0;
};

double columnPitch(double width, std::size_t columns) {
    return (width + betweenPodColumns) / static_cast<double>(columns);
}

std::size_t mostColumns(const PodRows& size, double width) {
    constexpr double narrowest = 3.5; // In units of the small font size.
    return std::max<std::size_t>(
        1, timesIn(width + betweenPodColumns, narrowest * size.words + betweenPodColumns));
}

// Returns the number of lines. It counts `spare` more rows with short names.
std::size_t fillCells(const PodRows& size, const std::vector<PodRow>& rows, double width,
                      std::size_t columns, std::size_t spare, std::vector<RowCell>& cells) {
    const auto spanOf = [&](double wanted) {
        const double span = std::ceil((wanted + betweenPodColumns) / columnPitch(width, columns));
        return std::min(columns, static_cast<std::size_t>(span));
    };
    cells.assign(spare, {spanOf(podRowPitch(size) + beforePodName + leastName * size.words)});
    for (std::size_t r = 0; r < rows.size(); ++r)
        cells.push_back({spanOf(podRowWidth(size, rows[r], size.longestName)), r});
    std::sort(cells.begin(), cells.end(), [](const RowCell& a, const RowCell& b) {
        return std::pair(a.span, a.row) < std::pair(b.span, b.row);
    });
    std::size_t lines = 0, column = columns;
    for (RowCell& cell : cells) {
        if (column + cell.span > columns) ++lines, column = 0;
        cell.line = lines - 1;
        cell.column = column;
        column += cell.span;
    }
    return lines;
}

void placeRow(const PodRows& size, const PodRow& row, const Box& cell, std::vector<PodSlot>& out) {
    const double pitch = podRowPitch(size);
    const double text = std::min(size.line, linePitch * size.words);
    double x = cell.x;
    for (const PodSlot& each : row.slots) {
        PodSlot& slot = out.emplace_back(each);
        slot.at = {x + pitch / 2, cell.centre().y};
        slot.radius = rowRadius(size);
        x += pitch;
    }
    const double behind = cell.right() - x - beforePodName;
    const double spare = (behind - beforePodName) / size.words - row.name;
    const bool counted = row.visited && spare >= visitsWidth;
    const double figure = counted ? std::clamp(spare, visitsWidth, longVisits) * size.words : 0;
    const double room = behind - figure;
    const double height =
        cell.h >= 2 * text && wantsTwoLines(row.name * size.words, room) ? 2 * text : text;
    PodSlot& last = out.back();
    last.name = PodName::Behind;
    last.nameBox = {x + beforePodName, last.at.y - height / 2,
                    counted ? std::min(room, row.name * size.words + beforePodName) : room, height};
    if (counted) last.figure = {last.nameBox.right(), last.at.y - text / 2, figure, text};
}

} // namespace

double LargePods::height(const PodSet& set, double width, std::size_t count) const {
    return flowLarge(*this, set, {0, 0, width, 0}, count, nullptr);
}

void LargePods::place(const PodSet& set, const Box& area, std::vector<PodSlot>& out) const {
    flowLarge(*this, set, area, 0, &out);
}

std::size_t PodRows::lines(const std::vector<PodRow>& rows, double width, std::size_t count) const {
    const std::size_t spare = count - std::min(count, rows.size());
    std::size_t least = rows.size() + spare;
    std::vector<RowCell> cells;
    for (std::size_t columns = mostColumns(*this, width); columns > 1 && least > 1; --columns)
        least = std::min(least, fillCells(*this, rows, width, columns, spare, cells));
    return least;
}

std::vector<PodRow> PodRows::wrapped(const std::vector<PodRow>& rows, double width) const {
    std::vector<PodRow> out;
    for (const PodRow& row : rows) {
        const double name = std::min(wordsWidth(*this, row, longestName), 0.8 * width);
        const std::size_t most =
            std::max<std::size_t>(1, timesIn(width - name, podRowPitch(*this)));
        for (std::size_t i = 0; i < row.slots.size(); ++i) {
            if (i % most == 0) out.push_back({{}, row.name, row.troubled, row.visited});
            out.back().slots.push_back(row.slots[i]);
        }
    }
    return out;
}

bool PodRows::fit(const std::vector<PodRow>& rows, const Box& area) const {
    const std::size_t most = timesIn(area.h, line);
    return rows.size() <= most || lines(rows, area.w, 0) <= most;
}

std::size_t PodRows::place(std::vector<PodRow> rows, const Box& area, std::vector<PodSlot>& out,
                           Box& more) const {
    // The longest names are shortened first, and only as far as they must be.
    PodRows size = *this;
    for (const double name : {wholeName, 24.0, 18.0, 14.0, 11.0, 9.0, 7.0, 5.5, leastName}) {
        // A few names that can be read, and a number, tell more than a card full of stumps.
        constexpr double readable = 9;
        constexpr std::ptrdiff_t mostStumps = 6;
        const auto isStump = [&](const PodRow& row) {
            return row.name > std::max(readable, 1.5 * name);
        };
        if (name < readable && std::ranges::count_if(rows, isStump) > mostStumps) break;
        size.longestName = name;
        if (size.fit(rows, area)) break;
    }
    std::size_t unseen = 0;
    if (!size.fit(rows, area)) {
        // Troubles stay in sight. A row without pods keeps a place for the number.
        std::stable_partition(rows.begin(), rows.end(), [](const auto& r) { return r.troubled; });
        rows.push_back({{}, leastName});
        while (rows.size() > 1 && !size.fit(rows, area)) {
            for (const PodSlot& slot : rows[rows.size() - 2].slots) unseen += slot.standsFor;
            rows.erase(rows.end() - 2);
        }
        if (!size.fit(rows, area)) return unseen;
    }
    std::vector<RowCell> cells;
    std::size_t columns = 0, taken = 0;
    do {
        taken = fillCells(size, rows, area.w, ++columns, 0, cells);
    } while (taken > timesIn(area.h, line));
    if (unseen > 0) { // The number stands last.
        const auto number = std::find_if(cells.begin(), cells.end(), [&](const RowCell& c) {
            return rows[c.row].slots.empty();
        });
        if (number->span == cells.back().span) std::swap(number->row, cells.back().row);
    }
    const double pitch = columnPitch(area.w, columns);
    const double second = std::max(0.0, 2 * linePitch * words + 0.01 - line);
    double y = area.y, spare = area.h - line * static_cast<double>(taken);
    for (std::size_t i = 0; i < cells.size(); ++i) {
        const PodRow& row = rows[cells[i].row];
        const bool last = i + 1 == cells.size() || cells[i + 1].line != cells[i].line;
        Box cell{area.x + pitch * static_cast<double>(cells[i].column), y,
                 pitch * static_cast<double>(cells[i].span) - betweenPodColumns, line};
        if (last) cell.w = area.right() - cell.x;
        if (last && cells[i].column == 0 && spare >= second &&
            wantsTwoLines(row.name * words, cell.w - podRowWidth(*this, row, 0))) {
            cell.h += second;
            spare -= second;
        }
        if (row.slots.empty())
            more = cell;
        else
            placeRow(*this, row, cell, out);
        if (last) y += cell.h;
    }
    return unseen;
}

} // namespace maqueta::diagram
