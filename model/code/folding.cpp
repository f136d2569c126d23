#include "code/folding.h"

#include "base/strings.h"
#include "base/utf8.h"

#include <algorithm>
#include <set>

namespace maqueta::code {
namespace {

using LineSet = std::set<std::size_t>;

// The items of a list stand below their key without further indentation.
std::size_t depthOfLine(const std::string& line) {
    const std::size_t indent = line.find_first_not_of(' ');
    if (indent == line.npos) return line.npos;
    return indent + (line.compare(indent, 2, "- ") == 0 ? 1 : 0);
}

// Returns the first line of each block from `first` to `end` that is not shown yet.
std::vector<std::size_t> hiddenBlocks(const Panel& panel, const LineSet& shown, std::size_t first,
                                      std::size_t end) {
    std::vector<std::size_t> hidden;
    for (std::size_t line = first; line < end; line = endOfBlock(panel.lines, line))
        if (!shown.contains(line)) hidden.push_back(line);
    return hidden;
}

std::vector<std::size_t> hiddenBelow(const Panel& panel, const LineSet& shown, std::size_t line) {
    return hiddenBlocks(panel, shown, line + 1, endOfBlock(panel.lines, line));
}

bool hasMarkIn(const Panel& panel, std::size_t line) {
    const auto mark = std::ranges::lower_bound(panel.marked, line);
    return mark != panel.marked.end() && *mark < endOfBlock(panel.lines, line);
}

// A mark means little without the keys that lead to it. The outer ones give way first.
LineSet linesOfMarks(const Panel& panel, std::size_t most) {
    LineSet shown;
    for (const std::size_t line : panel.marked)
        if (shown.size() < most) shown.insert(line);
    for (std::size_t line = shown.empty() ? 0 : *shown.rbegin(); line-- > 0 && shown.size() < most;)
        if (hasMarkIn(panel, line)) shown.insert(line);
    return shown;
}

// Opens one block, and returns false if none fits. Those with marks come first. Of the others, a
// manifest has the most telling ones at its end, but for its name.
bool unfoldOne(const Panel& panel, std::size_t most, LineSet& shown) {
    std::vector<std::size_t> candidates(shown.rbegin(), shown.rend());
    std::stable_partition(candidates.begin(), candidates.end(), [&](std::size_t line) {
        return hasMarkIn(panel, line) || depthOfLine(panel.lines[line]) == 0;
    });

    for (const std::size_t line : candidates) {
        const std::vector<std::size_t> hidden = hiddenBelow(panel, shown, line);
        if (hidden.empty() || shown.size() + hidden.size() > most) continue;

        shown.insert(hidden.begin(), hidden.end());
        return true;
    }
    return false;
}

// Returns where each column begins. kubectl writes headings in capitals, and three spaces apart.
std::vector<std::size_t> columnsOfHeading(const std::string& heading) {
    if (std::ranges::any_of(heading, base::isLower)) return {0};

    std::vector<std::size_t> starts{0};
    for (std::size_t i = 2; i < heading.size(); ++i)
        if (heading[i] != ' ' && heading.compare(i - 2, 2, "  ") == 0) starts.push_back(i);
    return starts;
}

void dropColumns(const Panel& table, std::size_t mostCharacters, Excerpt& out) {
    std::vector<std::size_t> starts = columnsOfHeading(table.lines.front());
    const auto isTooWide = [&](const ShownLine& line) {
        return std::size_t(base::characters(base::trimmed(line.text))) > mostCharacters;
    };
    const auto cellOf = [&](const std::string& line, std::size_t column) {
        const std::size_t end = column + 1 < starts.size() ? starts[column + 1] : line.npos;
        return std::pair(std::min(starts[column], line.size()), end - starts[column]);
    };
    const auto isEmpty = [&](std::size_t column) {
        return std::all_of(table.lines.begin() + 1, table.lines.end(), [&](const auto& line) {
            const auto [from, size] = cellOf(line, column);
            return base::trimmed(std::string_view(line).substr(from, size)) == "<none>";
        });
    };

    std::vector<std::size_t> order;
    for (std::size_t column = starts.size(); column-- > 1;) order.push_back(column);
    const auto firstFilled = std::stable_partition(order.begin(), order.end(), isEmpty);

    std::set<std::size_t, std::greater<>> dropped;
    for (auto next = order.begin();
         next != order.end() && std::ranges::any_of(out.lines, isTooWide); ++next) {
        dropped.insert(*next);
        out.onlyEmptyColumns = next < firstFilled;
        for (ShownLine& line : out.lines) {
            line.text = table.lines[line.number - 1];
            for (const std::size_t column : dropped) {
                const auto [from, size] = cellOf(line.text, column);
                line.text.erase(from, size);
            }
        }
    }
    out.columnsLeftOut = dropped.size();
}

ShownLine shownLineOf(const Panel& panel, std::size_t line) {
    return {line + 1, panel.lines[line], std::ranges::binary_search(panel.marked, line)};
}

} // namespace

std::size_t endOfBlock(const std::vector<std::string>& lines, std::size_t first) {
    std::size_t end = first + 1;
    while (end < lines.size() && depthOfLine(lines[end]) > depthOfLine(lines[first])) ++end;
    return end;
}

Excerpt foldedManifest(const Panel& manifest, std::size_t mostLines) {
    LineSet shown = linesOfMarks(manifest, mostLines);
    for (const std::size_t line : hiddenBlocks(manifest, shown, 0, manifest.lines.size()))
        if (shown.size() < mostLines) shown.insert(line);
    while (unfoldOne(manifest, mostLines, shown)) {
    }

    Excerpt out;
    out.linesLeftOut = hiddenBlocks(manifest, shown, 0, manifest.lines.size()).size();
    for (const std::size_t line : shown) {
        out.lines.push_back(shownLineOf(manifest, line));
        out.lines.back().hidesMore = !hiddenBelow(manifest, shown, line).empty();
    }
    return out;
}

Excerpt fittedOutput(const Panel& command, std::size_t mostLines, std::size_t mostCharacters) {
    LineSet shown;
    const auto show = [&](std::size_t line) {
        if (shown.size() < mostLines && line < command.lines.size()) shown.insert(line);
    };
    show(0);
    std::ranges::for_each(command.marked, show);
    for (std::size_t line = 1; line < command.lines.size(); ++line) show(line);

    Excerpt out{.linesLeftOut = command.lines.size() - shown.size()};
    for (const std::size_t line : shown) out.lines.push_back(shownLineOf(command, line));
    if (!out.lines.empty()) dropColumns(command, mostCharacters, out);
    return out;
}

} // namespace maqueta::code
