#include "diagram/layout/frame_builder.h"

#include "diagram/layout/areas.h"
#include "diagram/layout/card_words.h"
#include "diagram/layout/gaps.h"
#include "diagram/layout/pod_grid.h"
#include "diagram/layout/word_width.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

constexpr double baseWidth = 1088;
constexpr double cardEdge = 6; // Tokens pass there, above what is written on a card.
constexpr double rampHeight = 24;
constexpr double aboveLegend = 10;
constexpr double legendHeight = 43; // It has two rows.

void addGutters(const Box& box, std::vector<double>& out) {
    out.push_back(box.x - cardGap / 2);
    out.push_back(box.right() + cardGap / 2);
}

} // namespace

FrameBuilder::FrameBuilder(const cluster::Picture& of, const LayoutOptions& with, double wordSize)
    : picture(of)
    , options(with)
    , words(wordSize)
    , width_(onPage() ? with.pageWidth : wide(baseWidth)) {}

void FrameBuilder::sizeWorkers(WorkerRows rows) {
    // A Node object without a machine gets a card, too. That card has no switch and no ramp.
    for (std::uint32_t i = 0; i < picture.machines.size(); ++i)
        if (!picture.machines[i].exists || picture.machines[i].spec.role == cluster::Role::Worker)
            workers_.push_back(i);
    rows_ = rows;
    look_ = lookFor(workers_.size(), options);
    workerGrid_ = onPage() ? workerGridOnPage(picture, workers_, look_, rows, width_)
                           : workerGridOf(picture, workers_, look_, rows, words);
    workerGrid_.cellW = wide(workerGrid_.cellW);
    if (!workers_.empty())
        widenTo(workerGrid_.width(std::min(workers_.size(), workerGrid_.columns)));
}

double FrameBuilder::placeTray(Tray& tray, double y) const {
    const auto waits = [](const cluster::PodPicture& pod) {
        return pod.look == cluster::PodLook::Waiting || pod.look == cluster::PodLook::Assigned;
    };
    if (onPage() && std::none_of(picture.pods.begin(), picture.pods.end(), waits)) return y;
    tray.box = {centre() - 155, y, 310, 32};
    return tray.box.bottom() + cardGap;
}

void FrameBuilder::placeHighway(const Box& box) {
    layout.highway = box;
    layout.machineLane = layout.podLane = box.centre().y;
}

std::vector<Box> FrameBuilder::block(const CardGrid& grid, std::size_t n, double y) const {
    std::vector<Box> out;
    for (std::size_t i = 0; i < n; ++i) {
        const std::size_t row = i / grid.columns;
        const std::size_t inRow = std::min(grid.columns, n - row * grid.columns);
        const double x = centre() - grid.width(inRow) / 2 +
                         static_cast<double>(i % grid.columns) * (grid.cellW + grid.columnGap);
        out.push_back(
            {x, y + static_cast<double>(row) * (grid.cellH + grid.rowGap), grid.cellW, grid.cellH});
    }
    return out;
}

Box FrameBuilder::placed(Box box, std::uint32_t machine) const {
    const auto at = options.positions.find(picture.machines[machine].spec.name);
    return at == options.positions.end() ? box
                                         : Box{wide(at->second.x), at->second.y, box.w, box.h};
}

WorkerCard FrameBuilder::workerCard(std::uint32_t machine, const Box& cell) const {
    WorkerCard card;
    card.machine = machine;
    card.look = look_;
    card.box = placed(cell, machine);
    const Box& b = card.box;
    card.entry = {b.centre().x, b.y};
    if (look_ == WorkerLook::Cards && rows_.proxyRow && !onPage()) {
        // A request goes into the card there: behind the name.
        constexpr double beside = 14;
        const double name = titleWidth(hostOf(picture.machines[card.machine].spec.name), 16, words);
        card.entry.x =
            std::min(std::max(b.centre().x, b.x + nameAt + name + beside), b.right() - beside);
    }
    if (look_ == WorkerLook::Cards) {
        card.power = {b.x + 6, b.y + 8, 40, 32};
        card.ear = {b.right() - earInside, b.y + cardEdge};
        const double floor = haveFloor(picture) && !onPage() ? floorHeight : 0;
        // Nothing stands between the rules of a node and its pods: a request passes there.
        const bool proxy = rows_.proxyRow;
        const double bars = proxy ? b.bottom() - floor - 40 : b.y + 46;
        card.cpu = {b.x + 68, bars, b.w - 124, 10};
        card.memory = {b.x + 68, bars + 17, b.w - 124, 10};
        if (proxy) card.proxy = {b.x + 8, b.y + 42, b.w - 16, 27};
        card.dns = proxy && picture.machines[card.machine].dns;
        card.podArea = {b.x + 10, b.y + 82, b.w - 20,
                        proxy ? bars - 8 - (b.y + 82) : b.h - 88 - floor};
        if (floor > 0) card.floor = {b.x, b.bottom() - floor, b.w, floor};
    } else if (look_ == WorkerLook::Compact) {
        card.power = {b.x + 2, b.y + 2, 32, 24};
        card.ear = card.entry; // its name fills the card
        card.podArea = {b.x + 8, b.y + 28, b.w - 16, b.h - 34};
    } else {
        card.ear = b.centre();
    }
    if (!picture.machines[card.machine].exists) card.power = {};
    return card;
}

void FrameBuilder::placeWorkers() {
    const double y = layout.highway.bottom() + rampHeight;
    // On a page the last row keeps to the columns, so that its ramps find their gutters.
    const std::size_t full = workerGrid_.rows(workers_.size()) * workerGrid_.columns;
    const auto boxes = block(workerGrid_, onPage() ? full : workers_.size(), y);
    for (std::size_t i = 0; i < workers_.size(); ++i)
        layout.workers.push_back(workerCard(workers_[i], boxes[i]));
    for (WorkerCard& card : layout.workers) {
        if (!picture.machines[card.machine].exists) continue;
        if (card.look == WorkerLook::Tiles) {
            card.ramp.points = {card.entry, {card.entry.x, layout.highway.bottom()}};
            continue;
        }
        const bool above = card.box.bottom() <= layout.highway.y;
        if (above) card.entry.y = card.box.bottom();
        card.ramp =
            vertical(card.entry, above ? layout.highway.y : layout.highway.bottom(), card.box);
    }
    const double height = std::max(workerGrid_.height(workers_.size()), 40.0);
    if (options.legend) layout.legend = {left, y + height + aboveLegend, width_, legendHeight};
}

bool FrameBuilder::free(double x, double y0, double y1, const Box& own) const {
    const Box lane{x - 4, std::min(y0, y1), 8, std::abs(y1 - y0)};
    const auto hits = [&](const Box& b) { return !(b == own) && b.intersects(lane); };
    const auto planes = layout.controlPlanes();
    return std::none_of(planes.begin(), planes.end(), [&](const auto& c) { return hits(c.box); }) &&
           std::none_of(layout.workers.begin(), layout.workers.end(),
                        [&](const auto& c) { return hits(c.box); });
}

Road FrameBuilder::vertical(Point from, double toY, const Box& own) const {
    Road road;
    road.to(from);
    if (free(from.x, from.y, toY, own)) {
        road.to({from.x, toY});
        return road;
    }
    const double step = (toY > from.y ? 1 : -1) * cardGap / 2;
    std::vector<double> gutters{own.x - cardGap / 2, own.right() + cardGap / 2};
    const auto isFree = [&](double x) { return x > layout.highway.x && free(x, from.y, toY, own); };
    if (look_ == WorkerLook::Cards && std::none_of(gutters.begin(), gutters.end(), isFree)) {
        for (const auto& card : layout.controlPlanes()) addGutters(card.box, gutters);
        for (const auto& card : layout.workers) addGutters(card.box, gutters);
        std::stable_sort(gutters.begin(), gutters.end(), [&](double a, double b) {
            return std::abs(a - from.x) < std::abs(b - from.x);
        });
    }
    auto x = std::find_if(gutters.begin(), gutters.end(), isFree);
    if (x == gutters.end()) x = gutters.begin();
    road.to({from.x, from.y + step});
    road.to({*x, from.y + step});
    road.to({*x, toY});
    return road;
}

void FrameBuilder::finish() {
    layout.gaps = gapsOf(picture, layout);
    placeCardsFor(picture, smallWords, layout);
    if (!workers_.empty() && look_ == WorkerLook::Cards) layout.zones = areasOf(picture, layout);
    Box all = united(layout.highway, {left, 8, width_, 40});
    for (const ZoneArea& zone : layout.zones) all = united(all, zone.box);
    for (const auto& card : layout.controlPlanes()) all = united(all, card.box);
    for (const auto& card : layout.workers) all = united(all, card.box);
    if (onPage()) {
        layout.bounds = all;
        return;
    }
    const bool haveSigns = !picture.services.empty() || !picture.ingresses.empty();
    if (options.onPaper && !layout.signs() && haveSigns) {
        layout.paperSigns = placeSigns(picture, bandAt(all.bottom() + rampHeight), layout.more);
        all.h = layout.paperSigns->bottom - all.y;
    }
    // It stands below all that somebody put farther down, too.
    if (!layout.legend.empty())
        layout.legend.y = std::max(layout.legend.y, all.bottom() + aboveLegend);
    constexpr double margin = 12;
    constexpr double belowLegend = 3;
    const double bottom =
        layout.legend.empty() ? all.bottom() + margin : layout.legend.bottom() + belowLegend;
    layout.bounds = {all.x - margin, all.y - margin, all.w + 2 * margin, bottom - all.y + margin};
}

} // namespace maqueta::diagram
