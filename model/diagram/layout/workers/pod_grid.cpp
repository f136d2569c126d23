#include "diagram/layout/workers/pod_grid.h"

#include "diagram/layout/word_width.h"
#include "diagram/layout/workers/card_words.h"

#include <algorithm>
#include <map>
#include <string_view>

namespace maqueta::diagram {
namespace {

// A pod with its name below it.
struct LargePods {
    double radius;
    double middle; // from the area's top
    double row;    // with the names
    double pitch;
    std::size_t most; // on a card
};
constexpr LargePods largePods[] = {
    {26, 32, 82, 80, 6}, {19, 28, 62, 48, 5}, {19, 28, 62, 60, 5}, {19, 28, 62, 80, 5}};
constexpr std::size_t largestRows = 2; // the largest stand only where a second row has room

constexpr double usualRow = 19;
constexpr double ofRowPitch = 0.4; // a pod's radius: two keep apart also in a small picture
constexpr double rowRadius = ofRowPitch * usualRow;
constexpr double widestRowPitch = 19;
constexpr double leastRowPitch = 10;
constexpr double beforeName = 5;
constexpr double leastColumn = 110;  // of rows
constexpr std::size_t mostInRow = 4; // before they may become one with a number
constexpr std::size_t mostRowLines = 12;
constexpr double shortName = 48; // two of them stand side by side

constexpr double widestGridPitch = 39;
constexpr double widestCellPitch = 20;
constexpr double smallestPitch = 11;

// Of a name that is drawn in small words of that size.
double nameWidth(const std::string& name, double words) {
    constexpr double usuallyLarger = 1.35; // a layout has room for that much anyway
    constexpr double guessed = 1.08;       // letters may be wider than wordWidth() has them
    return wordWidth(name, smallWords, std::max(usuallyLarger, guessed * words / smallWords));
}

bool placeLarge(const Box& area, double words, const std::vector<std::uint32_t>& pods,
                double widestName, std::vector<PodSlot>& out) {
    for (const LargePods& size : largePods) {
        const double nameBelow = 1.3 * size.radius + 1.05 * words; // from a pod's middle
        if (size.radius + 1 + nameBelow > area.h) continue;
        const double height = std::max(size.row, size.radius + nameBelow + 3);
        const double middle = std::min(size.middle, area.h - nameBelow);
        const auto rows = static_cast<std::size_t>(std::max(1.0, area.h / height));
        const auto inRow = static_cast<std::size_t>((area.w + 0.01) / size.pitch);
        if (&size == largePods && rows < largestRows) continue;
        if (pods.size() > size.most || widestName >= size.pitch || pods.size() > rows * inRow)
            continue;
        for (std::size_t i = 0; i < pods.size(); ++i) {
            const std::size_t row = i / inRow;
            out.push_back({.pod = pods[i],
                           .at = {area.x + size.pitch * (0.5 + static_cast<double>(i % inRow)),
                                  area.y + middle + height * static_cast<double>(row)},
                           .radius = size.radius,
                           .name = PodName::Below,
                           .nameRoom = size.pitch - 1});
        }
        return true;
    }
    return false;
}

// The pods of one workload, in order of age.
struct Row {
    std::string_view workload;
    std::vector<std::uint32_t> pods;
    std::size_t lastStandsFor = 1;
};

// Leaves a few that are not Ready, and one for all others.
void shortenRow(const cluster::Picture& picture, Row& row) {
    if (row.pods.size() <= mostInRow) return;
    const auto ready = std::stable_partition(row.pods.begin(), row.pods.end(), [&](auto pod) {
        return picture.pods[pod].look != cluster::PodLook::Ready;
    });
    const auto single = std::min(static_cast<std::size_t>(ready - row.pods.begin()), mostInRow - 1);
    row.lastStandsFor = row.pods.size() - single;
    row.pods.resize(single + 1);
}

double lineHeight(double words) {
    return std::max(usualRow, 1.1 * words);
}

bool placeRows(const Box& area, double words, const std::vector<Row>& rows, double widestName,
               std::vector<PodSlot>& out) {
    const double rowHeight = lineHeight(words);
    const auto high = static_cast<std::size_t>(area.h / rowHeight);
    const std::size_t columns = (rows.size() + high - 1) / high;
    const double width = area.w / static_cast<double>(columns);
    if (columns > 2 && width < std::max(leastColumn, widestName + widestRowPitch + 2 * beforeName))
        return false;
    std::size_t longest = 0;
    for (const Row& row : rows) longest = std::max(longest, row.pods.size());
    // Where a name is very long it is cut, so that each pod can still be seen.
    const double pitch = std::clamp((std::min(width - widestName, width / 2) - beforeName) /
                                        static_cast<double>(longest),
                                    leastRowPitch, widestRowPitch);
    const double forPods = pitch * static_cast<double>(longest) + beforeName;
    if (forPods > width / 2 + 0.01) return false;
    const std::size_t inColumn = (rows.size() + columns - 1) / columns;
    for (std::size_t r = 0; r < rows.size(); ++r) {
        const std::size_t column = r / inColumn;
        const double x = area.x + width * static_cast<double>(column);
        const double y = area.y + rowHeight * (0.5 + static_cast<double>(r % inColumn));
        const std::vector<std::uint32_t>& pods = rows[r].pods;
        for (std::size_t i = 0; i < pods.size(); ++i) {
            PodSlot slot{.pod = pods[i],
                         .at = {x + rowRadius + pitch * static_cast<double>(i), y},
                         .radius = ofRowPitch * pitch};
            if (i + 1 == pods.size()) {
                slot.name = PodName::Behind;
                slot.standsFor = rows[r].lastStandsFor;
                slot.nameRoom = x + width - slot.at.x - slot.radius - 2 * beforeName;
            }
            out.push_back(slot);
        }
    }
    return true;
}

struct Fit {
    double pitch = 0;
    std::size_t columns = 0;
    std::size_t rows = 0;
};

Fit fitAt(const Box& area, double pitch) {
    return {pitch, static_cast<std::size_t>(area.w / pitch),
            static_cast<std::size_t>(area.h / pitch)};
}

std::size_t placeGrid(const Box& area, const std::vector<std::uint32_t>& pods, double widestPitch,
                      std::vector<PodSlot>& out) {
    if (pods.empty()) return 0;
    Fit fit = fitAt(area, widestPitch);
    while (fit.columns * fit.rows < pods.size() && fit.pitch > smallestPitch)
        fit = fitAt(area, std::max(smallestPitch, fit.pitch - 0.5));
    const std::size_t room = fit.columns * fit.rows;
    // The last place is the sign that there are more.
    const std::size_t seen =
        pods.size() <= room ? pods.size() : room - std::min<std::size_t>(room, 3);
    const double startY = area.y + (area.h - static_cast<double>(fit.rows) * fit.pitch) / 2;
    for (std::size_t i = 0; i < seen; ++i) {
        const std::size_t column = i % fit.columns, row = i / fit.columns;
        out.push_back({.pod = pods[i],
                       .at = {area.x + fit.pitch * (0.5 + static_cast<double>(column)),
                              startY + fit.pitch * (0.5 + static_cast<double>(row))},
                       .radius = fit.pitch * 0.42});
    }
    return pods.size() - seen;
}

} // namespace

const std::string& labelOf(const cluster::PodPicture& pod) {
    return pod.workloadKind == "StatefulSet" ? pod.name : pod.workload;
}

std::string labelOf(const cluster::PodPicture& pod, const PodSlot& slot) {
    if (slot.name == PodName::Below) return labelOf(pod);
    return slot.standsFor > 1 ? pod.workload + " × " + std::to_string(slot.standsFor)
                              : pod.workload;
}

double RowDemand::width(double words) const {
    return widestName * words / smallWords + 2 * widestRowPitch + beforeName;
}

double RowDemand::height(double words) const {
    // The bars above the rows move apart for larger words, too.
    const double rows = lineHeight(words) * static_cast<double>(lines);
    return rows + lineHeight(words) - barsApart + 1;
}

RowDemand rowDemandOf(const cluster::Picture& picture, bool onPage) {
    constexpr std::size_t mostMachines = 50; // more have small cards, without names
    constexpr double countWidth = 30;        // " × 12"
    RowDemand demand;
    if (picture.machines.size() > mostMachines) return demand;
    std::vector<std::map<std::string_view, std::size_t>> rows(picture.machines.size());
    for (const cluster::PodPicture& pod : picture.pods) {
        const auto machine = static_cast<std::size_t>(pod.machine);
        if (pod.machine >= 0 && (onPage || pod.workloadKind != "DaemonSet") &&
            picture.machines[machine].spec.role == cluster::Role::Worker)
            ++rows[machine][pod.workload];
    }
    for (const auto& ofCard : rows) {
        double widest = 0;
        for (const auto& [name, pods] : ofCard)
            widest = std::max(widest,
                              wordWidth(name, smallWords, 1) + (pods > mostInRow ? countWidth : 0));
        const std::size_t lines = widest <= shortName ? (ofCard.size() + 1) / 2 : ofCard.size();
        demand.lines = onPage ? std::max(ofCard.size(), demand.lines)
                              : std::clamp(lines, demand.lines, mostRowLines);
        demand.widestName = std::max(demand.widestName, widest);
    }
    return demand;
}

bool haveFloor(const cluster::Picture& picture) {
    return std::any_of(picture.workloads.begin(), picture.workloads.end(),
                       [](const auto& each) { return each.kind == "DaemonSet"; });
}

std::size_t placeOnFloor(const cluster::Picture& picture, const Box& floor,
                         const std::vector<std::uint32_t>& pods, std::vector<PodSlot>& out) {
    if (pods.empty()) return 0;
    // In the order of their names, and not of their age: so each has the same place on every card.
    std::vector<std::uint32_t> ordered = pods;
    std::stable_sort(ordered.begin(), ordered.end(), [&](std::uint32_t a, std::uint32_t b) {
        return picture.pods[a].workload < picture.pods[b].workload;
    });
    constexpr double radius = 8, edge = 6, leastCell = 2 * radius + 4;
    const double room = floor.w - 2 * edge;
    const std::size_t seen = std::min(ordered.size(), static_cast<std::size_t>(room / leastCell));
    const double cell = room / static_cast<double>(std::max<std::size_t>(seen, 1));
    for (std::size_t i = 0; i < seen; ++i)
        out.push_back(
            {.pod = ordered[i],
             .at = {floor.x + edge + radius + cell * static_cast<double>(i), floor.centre().y},
             .radius = radius,
             .name = cell > 3 * leastCell / 2 ? PodName::Behind : PodName::None,
             .nameRoom = cell - 2 * radius - beforeName - 3});
    return ordered.size() - seen;
}

std::size_t placePods(const cluster::Picture& picture, const Box& area,
                      const std::vector<std::uint32_t>& pods, std::vector<PodSlot>& out) {
    return placePodsFor(picture, smallWords, area, pods, out);
}

std::size_t placePodsFor(const cluster::Picture& picture, double words, const Box& area,
                         const std::vector<std::uint32_t>& pods, std::vector<PodSlot>& out) {
    std::vector<Row> rows;
    double widestName = 0;
    double widestLabel = 0;
    for (const std::uint32_t pod : pods) {
        const std::string& workload = picture.pods[pod].workload;
        widestLabel = std::max(widestLabel, nameWidth(labelOf(picture.pods[pod]), words));
        auto row = std::find_if(rows.begin(), rows.end(),
                                [&](const Row& r) { return r.workload == workload; });
        if (row == rows.end()) {
            widestName = std::max(widestName, nameWidth(workload, words));
            row = rows.insert(rows.end(), Row{workload, {}});
        }
        row->pods.push_back(pod);
    }
    if (pods.empty() || placeLarge(area, words, pods, widestLabel, out)) return 0;
    const auto isCut = [&](const PodSlot& slot) {
        return slot.name != PodName::None &&
               slot.nameRoom < wordWidth(picture.pods[slot.pod].workload, words, 1);
    };
    const auto before = static_cast<std::ptrdiff_t>(out.size());
    if (placeRows(area, words, rows, widestName, out) &&
        std::none_of(out.begin() + before, out.end(), isCut))
        return 0;
    out.erase(out.begin() + before, out.end());
    for (Row& row : rows) shortenRow(picture, row);
    // Of a cut name in very large words too little would be left.
    if (placeRows(area, words, rows, widestName, out) &&
        (words <= largestCardWords || std::none_of(out.begin() + before, out.end(), isCut)))
        return 0;
    out.erase(out.begin() + before, out.end());
    return placeGrid(area, pods, widestGridPitch, out);
}

std::size_t placeCells(const Box& area, const std::vector<std::uint32_t>& pods,
                       std::vector<PodSlot>& out) {
    return placeGrid(area, pods, widestCellPitch, out);
}

} // namespace maqueta::diagram
