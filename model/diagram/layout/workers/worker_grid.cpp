#include "diagram/layout/workers/worker_grid.h"

#include "diagram/layout/flow.h"
#include "diagram/layout/word_width.h"
#include "diagram/layout/workers/pod_grid.h"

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

CardGrid workerGridOf(const cluster::Picture& picture, const std::vector<std::uint32_t>& workers,
                      WorkerRows extra, const Band& band) {
    const std::size_t n = workers.size();
    const double words = band.words;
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
                          const std::vector<std::uint32_t>& workers, WorkerRows extra,
                          double width) {
    constexpr double leastCard = 210, badge = 100, besidePods = 20, podsAt = 88;
    const RowDemand rows = rowDemandOf(picture, true);
    double least = std::max(leastCard, rows.width(pageWords) + besidePods);
    for (const std::uint32_t index : workers) {
        const cluster::MachinePicture& m = picture.machines[index];
        const double name = wordWidth(m.spec.name, 15, 1);
        // Beside a badge the zone does without the word.
        const bool calm = m.ready && m.on && !m.unschedulable;
        const double zone = wordWidth(
            calm && !m.spec.zone.empty() ? "zone " + m.spec.zone : m.spec.zone, pageWords, 1);
        const double last = !calm ? badge : extra.kubelet ? earInside : pageNameAt;
        least = std::max(least, pageNameAt + name + zone + last + 12);
    }
    CardGrid grid = gridAcross(width, workers.size(), least);
    grid.cellH = podsAt + std::max(usualPodArea - 14, rows.height(pageWords)) +
                 (extra.proxyRow ? proxyRow + 5 : 0);
    return grid;
}

WorkerCard workerCardAt(const cluster::Picture& picture, std::uint32_t machine, const Box& box,
                        WorkerRows rows, const Band& band) {
    constexpr double cardEdge = 6; // Tokens pass there, above what is written on a card.
    WorkerCard card;
    card.machine = machine;
    card.box = box;
    const Box& b = card.box;
    card.entry = {b.centre().x, b.y};
    if (rows.proxyRow && !band.onPaper) {
        // A request goes into the card there: behind the name.
        constexpr double beside = 14;
        const double name =
            titleWidth(hostOf(picture.machines[card.machine].spec.name), 16, band.words);
        card.entry.x =
            std::min(std::max(b.centre().x, b.x + nameAt + name + beside), b.right() - beside);
    }
    card.power = {b.x + 6, b.y + 8, 40, 32};
    card.ear = {b.right() - earInside, b.y + cardEdge};
    const double floor = haveFloor(picture) && !band.onPaper ? floorHeight : 0;
    // Nothing stands between the rules of a node and its pods: a request passes there.
    const bool proxy = rows.proxyRow;
    const double bars = proxy ? b.bottom() - floor - 40 : b.y + 46;
    card.cpu = {b.x + 68, bars, b.w - 124, 10};
    card.memory = {b.x + 68, bars + 17, b.w - 124, 10};
    if (proxy) card.proxy = {b.x + 8, b.y + 42, b.w - 16, 27};
    card.dns = proxy && picture.machines[card.machine].dns;
    card.podArea = {b.x + 10, b.y + 82, b.w - 20, proxy ? bars - 8 - (b.y + 82) : b.h - 88 - floor};
    if (floor > 0) card.floor = {b.x, b.bottom() - floor, b.w, floor};
    if (!picture.machines[card.machine].exists) card.power = {};
    return card;
}

} // namespace maqueta::diagram
