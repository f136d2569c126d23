#include "diagram/layout/workers/pod_grid.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace maqueta::diagram {
namespace {

constexpr double visitsWidth = 3.9; // It counts small words, as the next does.
constexpr double longVisits = 5.8;
constexpr double besideLargePod = 8;
constexpr double beforePodName = 5;
constexpr double betweenPodColumns = 12; // A request passes there.

std::size_t timesIn(double room, double size) {
    return static_cast<std::size_t>(std::max(0.0, room / size + 0.001));
}

// Lets the pods follow one another like words, and returns their height. A long name widens only
// its own cell.
double flowLarge(const LargePods& size, const PodSet& set, const Box& area, std::size_t count,
                 std::vector<PodSlot>* out) {
    const double line = linePitch * size.words, apart = 0.5 * size.words;
    const double least = 2 * size.radius + besideLargePod + (size.fences ? fenceRoom : 0);
    const double pitch =
        area.w / static_cast<double>(std::max<std::size_t>(1, timesIn(area.w, least)));
    const double above = size.fences ? fenceRoom + 1 : 1;
    const double below = std::max(1.2 * size.radius, size.radius + above);
    const auto cellOf = [&](double name) { return std::max(least, name * size.words + apart); };
    const auto hasFigure = [&](std::size_t i) { return size.figures && set.pods[i].visited; };
    // A name takes two lines where one would push its neighbours aside.
    const auto widthOf = [&](std::size_t i) {
        if (i >= set.pods.size()) return least;
        const NamedPod& pod = set.pods[i];
        const double name = cellOf(cellOf(pod.name) > 1.2 * pitch ? pod.broken : pod.name);
        return std::min(area.w, std::max(name, hasFigure(i) ? visitsWidth * size.words : 0));
    };
    count = std::max(count, set.pods.size());
    double y = area.y;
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
            const double own = cellOf(set.pods[i].name) > width + 0.01 ? 2 : 1;
            lines = std::max(lines, own + (hasFigure(i) ? 1 : 0));
            if (out) {
                PodSlot& slot = out->emplace_back(set.pods[i].slot);
                slot.at = {x + width / 2, y + above + size.radius};
                slot.radius = size.radius;
                slot.nameBox = {x + 1, slot.at.y + below, width - 2, own * line};
                if (hasFigure(i)) slot.figure = {x + 1, slot.nameBox.bottom(), width - 2, line};
            }
            x += width;
        }
        y += above + size.radius + below + lines * line;
        if (end < count) y += apart / 2;
    }
    return y - area.y;
}

double rowRadius(const PodRows& size) {
    return 0.42 * size.line;
}

double podRowPitch(const PodRows& size) {
    return 2 * rowRadius(size) + (size.fences ? 4 : 1);
}

// Returns the width of a row without its pods.
double wordsWidth(const PodRows& size, const PodRow& row, double longestName) {
    const double figure = size.figures && row.visited ? visitsWidth : 0;
    return beforePodName + (std::min(row.name, longestName) + figure) * size.words;
}

double podRowWidth(const PodRows& size, const PodRow& row, double longestName) {
    return podRowPitch(size) * static_cast<double>(row.slots.size()) +
           wordsWidth(size, row, longestName);
}

// The rows run down one column after the other.
std::vector<double> columnWidths(const PodRows& size, const std::vector<PodRow>& rows,
                                 std::size_t lines, double longestName) {
    std::vector<double> widths((rows.size() + lines - 1) / lines);
    for (std::size_t r = 0; r < rows.size(); ++r)
        widths[r / lines] = std::max(widths[r / lines], podRowWidth(size, rows[r], longestName));
    return widths;
}

double widthOfAll(const std::vector<double>& columns) {
    return std::accumulate(columns.begin(), columns.end(), -betweenPodColumns,
                           [](double sum, double one) { return sum + one + betweenPodColumns; });
}

// Returns the length of the columns when they are as few as the height allows, and equally long.
std::size_t linesFor(std::size_t rows, std::size_t most) {
    const std::size_t columns = (rows + most - 1) / most;
    return (rows + columns - 1) / columns;
}

// The longest names are shortened first, and only as far as they must be.
std::vector<double> fittedColumns(const PodRows& size, const std::vector<PodRow>& rows,
                                  std::size_t lines, double width) {
    double fits = 0, tooLong = 128;
    for (int step = 0; step < 12; ++step) {
        const double name = (fits + tooLong) / 2;
        (widthOfAll(columnWidths(size, rows, lines, name)) <= width ? fits : tooLong) = name;
    }
    std::vector<double> widths = columnWidths(size, rows, lines, fits);
    const double spare = (width - widthOfAll(widths)) / static_cast<double>(widths.size());
    for (double& each : widths) each += spare;
    return widths;
}

void placeRow(const PodRows& size, const PodRow& row, const Box& cell, std::vector<PodSlot>& out) {
    const double pitch = podRowPitch(size), text = linePitch * size.words;
    double x = cell.x;
    for (const PodSlot& each : row.slots) {
        PodSlot& slot = out.emplace_back(each);
        slot.at = {x + pitch / 2, cell.centre().y};
        slot.radius = rowRadius(size);
        x += pitch;
    }
    const double behind = cell.right() - x - beforePodName;
    const double spare = (behind - beforePodName) / size.words - row.name;
    const bool counted = row.visited && (size.figures || spare >= visitsWidth);
    const double figure = counted ? std::clamp(spare, visitsWidth, longVisits) * size.words : 0;
    const double room = behind - figure;
    const double height = cell.h >= 2 * text && row.name * size.words > room ? 2 * text : text;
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

std::size_t PodRows::columns(const std::vector<PodRow>& rows, double width) const {
    double widest = podRowPitch(*this) + beforePodName + leastName * words;
    for (const PodRow& row : rows) widest = std::max(widest, podRowWidth(*this, row, longestName));
    return std::max<std::size_t>(1, timesIn(width + betweenPodColumns, widest + betweenPodColumns));
}

std::vector<PodRow> PodRows::wrapped(const std::vector<PodRow>& rows, double width) const {
    std::vector<PodRow> out;
    for (const PodRow& row : rows) {
        const double name = std::min(wordsWidth(*this, row, longestName), 0.6 * width);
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
    if (rows.empty() || most == 0) return rows.empty();
    return rows.size() <= most || widthOfAll(columnWidths(*this, rows, linesFor(rows.size(), most),
                                                          longestName)) <= area.w;
}

std::size_t PodRows::place(std::vector<PodRow> rows, const Box& area, std::vector<PodSlot>& out,
                           Box& more) const {
    PodRows tight = *this;
    tight.longestName = leastName;
    std::size_t unseen = 0;
    if (!tight.fit(rows, area)) {
        // Troubles stay in sight. A row without pods keeps the last place for the number.
        std::stable_partition(rows.begin(), rows.end(), [](const auto& r) { return r.troubled; });
        rows.push_back({{}, leastName / 2});
        while (rows.size() > 1 && !tight.fit(rows, area)) {
            for (const PodSlot& slot : rows[rows.size() - 2].slots) unseen += slot.standsFor;
            rows.erase(rows.end() - 2);
        }
    }
    const std::size_t most = timesIn(area.h, line);
    if (rows.empty() || most == 0) return unseen;
    const std::size_t lines = linesFor(rows.size(), most);
    const std::vector<double> widths = fittedColumns(*this, rows, lines, area.w);
    const double second = std::max(0.0, 2 * linePitch * words + 0.01 - line);
    double x = area.x;
    for (std::size_t column = 0; column < widths.size(); ++column) {
        const std::size_t first = column * lines, end = std::min(rows.size(), first + lines);
        double y = area.y, spare = area.h - line * static_cast<double>(end - first);
        for (std::size_t r = first; r < end; ++r) {
            // A name that would be cut takes a second line while the column has one to spare.
            const bool twice =
                podRowWidth(*this, rows[r], rows[r].name) > widths[column] + 1 && spare >= second;
            const Box cell{x, y, widths[column], line + (twice ? second : 0)};
            spare -= cell.h - line;
            y += cell.h;
            if (rows[r].slots.empty())
                more = cell;
            else
                placeRow(*this, rows[r], cell, out);
        }
        x += widths[column] + betweenPodColumns;
    }
    return unseen;
}

} // namespace maqueta::diagram
