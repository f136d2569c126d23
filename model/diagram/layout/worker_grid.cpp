#include "diagram/layout/worker_grid.h"

#include "diagram/layout/flow.h"
#include "diagram/layout/pod_grid.h"
#include "diagram/layout/word_width.h"

#include <algorithm>
#include <cmath>

namespace maqueta::diagram {
namespace {

constexpr double workerWidth = 260;
constexpr double widestWorker = 520;
constexpr double widestRowOfWorkers = 1900; // beyond it a projector has no room for words
constexpr double workerHeight = 166;
constexpr double usualPodArea = 78;
constexpr double secondPodRow = 94; // that cards have room for below plates, and larger pods
constexpr double proxyRow = 37;

// How many columns make the block about `aspect` times as wide as high.
std::size_t columnsFor(std::size_t n, double w, double h, double space, double aspect) {
    const double ideal = std::sqrt(static_cast<double>(n) * aspect * (h + space) / (w + space));
    return std::max<std::size_t>(4, static_cast<std::size_t>(std::lround(ideal)));
}

double workerCardHeight(const cluster::Picture& picture, WorkerRows extra, double forRows,
                        bool oneRow) {
    const double height = workerHeight + (haveFloor(picture) ? floorHeight : 0);
    const double lacking = forRows - usualPodArea;
    if (extra.proxyRow) return height + proxyRow + std::max(0.0, lacking + 5);
    return height + std::max(extra.secondPodRow && oneRow ? secondPodRow : 0, lacking);
}

} // namespace

WorkerLook lookFor(std::size_t workers, const LayoutOptions& options) {
    if (workers >= options.tilesFrom) return WorkerLook::Tiles;
    return workers >= options.compactFrom ? WorkerLook::Compact : WorkerLook::Cards;
}

CardGrid workerGridOf(const cluster::Picture& picture, const std::vector<std::uint32_t>& workers,
                      WorkerLook look, WorkerRows extra, double words) {
    const std::size_t n = workers.size();
    if (look == WorkerLook::Tiles)
        return {.columns = columnsFor(n, 14, 14, 2, 2.4),
                .cellW = 14,
                .cellH = 14,
                .rowGap = 2,
                .columnGap = 2};
    if (look == WorkerLook::Compact)
        return {.columns = std::max<std::size_t>(8, columnsFor(n, 124, 78, 12, 2.4)),
                .cellW = 124,
                .cellH = 78,
                .rowGap = 12,
                .columnGap = 12};
    constexpr double behindName = 8, besidePods = 20;
    const RowDemand rows = rowDemandOf(picture);
    double width = std::max(workerWidth, rows.width(words) + besidePods);
    for (const std::uint32_t m : workers)
        width = std::max(width, nameAt + behindName + earInside +
                                    titleWidth(hostOf(picture.machines[m].spec.name), 12, words));
    CardGrid grid{.columns = 4, .cellW = std::min(width, widestWorker)};
    // Up to six in a row: a second row would cost a small window more of its scale.
    if (n == 5 || n == 6) grid.columns = grid.width(n) <= widestRowOfWorkers ? n : 3;
    if (n > 8) grid.columns = columnsFor(n, grid.cellW, workerHeight, cardGap, 2);
    grid.cellH = workerCardHeight(picture, extra, rows.height(words), n <= grid.columns);
    return grid;
}

CardGrid workerGridOnPage(const cluster::Picture& picture,
                          const std::vector<std::uint32_t>& workers, WorkerLook look,
                          WorkerRows extra, double width) {
    constexpr double leastCard = 210, badge = 100, besidePods = 20, podsAt = 88;
    const bool cards = look == WorkerLook::Cards;
    const RowDemand rows = rowDemandOf(picture, true);
    double least = cards ? std::max(leastCard, rows.width(pageWords) + besidePods) : 112;
    for (const std::uint32_t index : workers) {
        const cluster::MachinePicture& m = picture.machines[index];
        const double name = wordWidth(m.spec.name, cards ? 15 : pageWords, cards ? 1 : 1.12);
        // Beside a badge the zone does without the word.
        const bool calm = m.ready && m.on && !m.unschedulable;
        const double zone = wordWidth(
            calm && !m.spec.zone.empty() ? "zone " + m.spec.zone : m.spec.zone, pageWords, 1);
        const double last = !calm ? badge : extra.kubelet ? earInside : pageNameAt;
        least = std::max(least, cards ? pageNameAt + name + zone + last + 12 : name + 32);
    }
    const bool tiles = look == WorkerLook::Tiles;
    CardGrid grid =
        tiles ? gridAcross(width, workers.size(), 14, 2) : gridAcross(width, workers.size(), least);
    grid.cellH = tiles ? grid.cellW : 78;
    if (cards)
        grid.cellH = podsAt + std::max(usualPodArea - 14, rows.height(pageWords)) +
                     (extra.proxyRow ? proxyRow + 5 : 0);
    return grid;
}

} // namespace maqueta::diagram
