#include "diagram/layout/frame_builder.h"

#include "base/strings.h"
#include "diagram/figure/part_blocks.h"
#include "diagram/fleet/what_if_marks.h"
#include "diagram/layout/areas.h"
#include "diagram/layout/gaps.h"
#include "diagram/layout/named_parts.h"
#include "diagram/machine/card_plan.h"
#include "diagram/machine/card_words.h"
#include "diagram/machine/folding.h"
#include "diagram/text/picture_names.h"
#include "diagram/traffic/service_band.h"

#include <algorithm>
#include <cmath>

namespace maqueta::diagram {
namespace {

constexpr double baseWidth = 1088;
constexpr double leastWidth = 400;
constexpr double frameTop = 8;
constexpr double cableHeight = 24;
constexpr double frameMargin = 12;
constexpr double belowLegend = 3;
constexpr std::size_t alwaysCards = 6;  // So many workers never become tiles.
constexpr std::size_t usuallyCards = 8; // Nor do these, unless the room is crowded.
constexpr double buttonWords = 24;      // the width of the buttons in the lower right corner

void addGutters(const Box& box, std::vector<double>& out) {
    out.push_back(box.x - cardGap / 2);
    out.push_back(box.right() + cardGap / 2);
}

// A card that a person has put beside the network is reached around its upper corner.
Road cableFromBeside(const WorkerCard& card, const Box& network) {
    const double y = card.box.y - cardGap / 2;
    const double x = card.box.centre().x < network.centre().x
                         ? std::max(card.box.right() + cardGap / 2, network.x + cardGap / 2)
                         : std::min(card.box.x - cardGap / 2, network.right() - cardGap / 2);
    return {{card.entry, {card.entry.x, y}, {x, y}, {x, network.centre().y}}};
}

bool hasSpareCell(const CardGrid& grid, std::size_t cards, double width) {
    return cards % grid.columns > 0 && grid.cellW + cardGap >= width;
}

// The button "Add a worker" gives up its words where that helps the cards to stay in one row.
double addButtonColumn(std::size_t cards, const Band& band) {
    constexpr double withWords = 9;
    constexpr double bare = 3;
    constexpr double roomyCard = 15;
    constexpr double leastCard = 12;
    const auto cardBeside = [&](double button) {
        return ((band.width - button * band.words) / double(cards) - cardGap) / band.words;
    };

    const bool narrows = cardBeside(withWords) < roomyCard && cardBeside(bare) >= leastCard;
    return (narrows ? bare : withWords) * band.words + cardGap;
}

// A Node object without a machine gets a card, too. That card has no switch and no cable.
bool hasWorkerCard(const cluster::Picture& picture, std::uint32_t machine, WorkerRows rows) {
    const cluster::MachinePicture& node = picture.machines[machine];
    if (!node.exists || node.spec.role == cluster::Role::Worker || hasUsersPod(picture, machine))
        return true;

    // A control plane needs room for pods only where its taints let any pod in. Those that
    // Kubernetes sets for a while do not count.
    const auto letsIn = [](std::string_view taint) {
        return taint.starts_with("node.kubernetes.io/") || taint.ends_with(":PreferNoSchedule");
    };
    return node.spec.servesPods() && (!rows.kubelet || std::ranges::all_of(node.taints, letsIn));
}

std::vector<std::uint32_t> machinesWithCards(const cluster::Picture& picture, WorkerRows rows) {
    std::vector<std::uint32_t> all;
    for (std::uint32_t i = 0; i < picture.machines.size(); ++i)
        if (hasWorkerCard(picture, i, rows)) all.push_back(i);
    return all;
}

// Counted keeps one value of each type.
struct ComparedContents : CardContents {};
struct InsideContents : CardContents {};
struct NamePrefix {
    std::string text;
};

} // namespace

FrameBuilder::FrameBuilder(const cluster::Picture& of, const LayoutOptions& with, const Fit& fit,
                           Counted& kept)
    : picture(of), options(with), words(fit.words), counted(kept), width_(baseWidth) {
    layout.fit = fit;
    layout.namePrefix = counted.once<NamePrefix>([&] { return NamePrefix{namePrefixOf(of)}; }).text;
    if (!with.room.empty())
        width_ = std::max(leastWidth,
                          std::floor(with.room.w / fit.scale) - 2 * (frameMargin + networkEnd));
}

void FrameBuilder::widenTo(double least) {
    if (options.room.empty()) width_ = std::max(width_, least);
}

double FrameBuilder::legendHeight() const {
    if (asTiles()) return 0; // The fleet has a legend of its own.
    if (options.room.buttons) return layout.fit.legend ? words + 12 : 0; // Buttons share its row.
    // A wide picture has room for its signs in one row.
    constexpr double widthOfOneRow = 76;
    const double rows = width_ >= widthOfOneRow * words && picture.faults.size() < 2 ? 1 : 2;
    // The badges of faults stay explained for as long as the workers have room for their names.
    const bool explains = !picture.faults.empty() && layout.fit.workers != Fold::Least;
    return options.legend && (layout.fit.legend || explains) ? rows * (words + 7) + 5 : 0;
}

double FrameBuilder::lowest() const {
    if (options.room.empty()) return 0;
    const double legend = legendHeight();
    const double below = belowCards() + (legend > 0 ? legend + belowLegend : 0);
    return frameTop - frameMargin + options.room.h / layout.fit.scale - below - recordsHeight_;
}

Fitting FrameBuilder::fitting() const {
    return bottom_ > lowest() + 0.5 ? Fitting::TooHigh : std::min(above_, cards_);
}

const CardContents& FrameBuilder::contents() const {
    return counted.once<CardContents>(
        [&] { return contentsOf(picture, workers_, options.order, layout.namePrefix); });
}

bool FrameBuilder::manyWorkers() const {
    return workers_.size() > mostCards || rows_.tiles;
}

bool FrameBuilder::asTiles() const {
    const std::size_t cards = layout.fit.isCrowded ? alwaysCards : usuallyCards;
    return manyWorkers() || (layout.fit.workers == Fold::Least && workers_.size() > cards);
}

void FrameBuilder::sizeWorkers(WorkerRows rows) {
    workers_ =
        counted.once<std::vector<std::uint32_t>>([&] { return machinesWithCards(picture, rows); });
    rows_ = rows;
    // A tile says nothing without the others, so the workers that are named keep their cards.
    if (!options.only.empty() && asTiles()) {
        const std::vector<std::uint32_t> named = namedMachinesOf(picture, options);
        std::erase_if(workers_,
                      [&](std::uint32_t i) { return !std::ranges::binary_search(named, i); });
    }

    if (rows.kubelet && workers_.size() <= usuallyCards) {
        const auto isPlane = [&](std::uint32_t i) {
            return picture.machines[i].exists &&
                   picture.machines[i].spec.role == cluster::Role::ControlPlane;
        };
        std::ranges::copy_if(workers_, std::back_inserter(inside_), isPlane);
        std::erase_if(workers_, isPlane);
    }

    if (workers_.empty() || asTiles() || !options.room.empty()) return;
    const CardGrid usual = workerGridOf(contents(), rows, {left, 0, baseWidth, words});
    widenTo(usual.width(std::min(workers_.size(), usual.columns)));
}

bool FrameBuilder::hasCardInside(std::uint32_t machine) const {
    return std::ranges::binary_search(inside_, machine);
}

double FrameBuilder::heightOfCardsInside(double width) const {
    if (inside_.empty()) return 0;

    const auto& contents = counted.once<InsideContents>([&] {
        return InsideContents{contentsOf(picture, inside_, options.order, layout.namePrefix)};
    });
    WorkerCard like = workerCardAt(inside_.front(), {0, 0, width, 0}, rows_);
    like.isInside = true;
    like.words = words;
    return CardPlan(contents, like, layout.fit.workers).leastHeight();
}

void FrameBuilder::addCardInside(std::uint32_t machine, const Box& box) {
    WorkerCard& card = cardsInside_.emplace_back(workerCardAt(machine, box, rows_));
    card.isInside = true;
}

void FrameBuilder::placeNetwork(const Box& box) {
    layout.network = box;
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
    if (at == options.positions.end()) return box;
    const Point corner = layout.stretch.shown(at->second, !picture.machines[machine].exists ||
                                                              picture.machines[machine].spec.role ==
                                                                  cluster::Role::Worker);
    return {corner.x, corner.y, box.w, box.h};
}

// Both sides of a comparison take the grid of the side that needs more.
CardGrid FrameBuilder::gridIn(const Band& band) const {
    const CardGrid own = workerGridOf(contents(), rows_, band);
    if (!options.compared || !inside_.empty()) return own;

    const std::vector<std::uint32_t> others = machinesWithCards(*options.compared, rows_);
    if (others.size() > mostCards) return own;
    const auto& otherContents = counted.once<ComparedContents>([&] {
        return ComparedContents{
            contentsOf(*options.compared, others, options.order, layout.namePrefix)};
    });
    const CardGrid other = workerGridOf(otherContents, rows_, band);

    const auto need = [](const CardGrid& grid, std::size_t cards) {
        return std::tuple(cards, grid.height(cards), grid.cellW, -int(grid.fitting));
    };
    return need(other, others.size()) > need(own, workers_.size()) ? other : own;
}

// The button "Add a worker" takes a column of its own, unless the last row has a cell to spare.
CardGrid FrameBuilder::gridBeside(double button, const Band& band) const {
    Band narrow = band;
    narrow.width -= button;
    const CardGrid grid = gridIn(narrow);
    if (button == 0 || grid.rows(workers_.size()) < 2) return grid;
    const CardGrid whole = gridIn(band);
    return hasSpareCell(whole, workers_.size(), button) ? whole : grid;
}

// Returns the y below the cards.
double FrameBuilder::placeCards(const Band& band) {
    const bool adds = options.room.addWorker && layout.fit.band == Fold::None && !workers_.empty();
    const double button = adds ? addButtonColumn(workers_.size(), band) : 0;
    const CardGrid grid = gridBeside(button, band);
    cards_ = grid.fitting;
    measured.pitch = {grid.cellW + grid.columnGap, grid.cellH + grid.rowGap};
    const double bottom =
        band.y + std::max(grid.height(workers_.size()), inside_.empty() ? 40.0 : 0.0);
    if (measuring) return bottom;
    auto boxes = block(grid, workers_.size(), band.y);
    if (adds) {
        const bool column = !hasSpareCell(grid, workers_.size(), button);
        for (Box& box : boxes)
            if (column || box.y == boxes.back().y) box.x -= button / 2;
        const Box& last = boxes.back();
        layout.addWorker = {last.right() + cardGap, last.y, button - cardGap, last.h};
    }
    for (std::size_t i = 0; i < workers_.size(); ++i) {
        // Among many workers a control plane has a second card, and is moved by its upper one.
        const Box box = layout.controlPlane(workers_[i]) ? boxes[i] : placed(boxes[i], workers_[i]);
        layout.workers.push_back(workerCardAt(workers_[i], box, rows_));
    }
    placeCables();
    return bottom;
}

void FrameBuilder::placeCables() {
    for (WorkerCard& card : layout.workers) {
        if (!picture.machines[card.machine].exists) continue;
        const bool above = card.box.bottom() <= layout.network.y;
        if (above) card.entry.y = card.box.bottom();
        if (!above && card.box.y < layout.network.bottom()) {
            card.cable = cableFromBeside(card, layout.network);
            continue;
        }
        card.cable =
            vertical(card.entry, above ? layout.network.y : layout.network.bottom(), card.box);
    }
}

// Only what belongs to a Gateway.
TrafficRecords FrameBuilder::recordsBelow() const {
    const bool hasGateway = base::findBy(picture.routers, &cluster::RouterPicture::kind, "Gateway");
    if (roadless() || !hasGateway) return {};

    const auto& all =
        counted.once<TrafficRecords>([&] { return trafficRecordsOf(picture, graph); });
    return behindGateways(all, picture);
}

double FrameBuilder::placeRecordsBelow(double y) {
    const Box box{left, y + cableHeight, width_, recordsHeight_ - cableHeight};
    const TrafficRecords records = recordsBelow();
    const ServiceBand band{picture, records, &records.front()};
    ShapeSketch sketch(layout.shapes, words, options.local);
    addServiceBand(sketch, band, box);
    return box.bottom();
}

void FrameBuilder::placeWorkers() {
    if (!recordsBelow().empty()) recordsHeight_ = cableHeight + 3.6 * words;
    const double y = layout.network.bottom() + (roadless()  ? 0
                                                : asTiles() ? cableHeight / 2
                                                            : cableHeight);
    const double free = options.room.empty() ? 0 : std::max(1.0, lowest() - y);
    const Band band{left, y, width_, words, layout.fit.workers, free};
    measured = {width_, y};
    if (asTiles()) {
        const auto& groups = counted.once<FleetGroups>([&] {
            return groupsOf(picture, workers_, options.fleet,
                            options.whatIf ? options.whatIf->today.get() : nullptr);
        });
        layout.fleet = placeFleet(groups, band, options.legend);
        if (options.room.buttons) layout.fleet->legend.w -= buttonWords * words;
        if (!measuring)
            layout.workers = tilesOf(picture, groups, *layout.fleet, layout.network.bottom());
    }
    bottom_ = layout.fleet ? layout.fleet->box.bottom() : placeCards(band);
    if (const double height = legendHeight(); height > 0)
        layout.legend = {left, bottom_ + belowCards(), width_, height};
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
    const auto isFree = [&](double x) { return x > layout.network.x && free(x, from.y, toY, own); };
    if (std::none_of(gutters.begin(), gutters.end(), isFree)) {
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
    if (measuring) return;
    layout.workers.insert(layout.workers.end(), cardsInside_.begin(), cardsInside_.end());
    std::ranges::sort(layout.workers, {}, &WorkerCard::machine);
    if (!layout.fleetAlone()) layout.gaps = gapsOf(picture, layout);
    placeCardsFor(picture, words, layout, options.order);
    if (!workers_.empty() && !layout.fleet) layout.zones = areasOf(picture, layout);
    Box all = united(layout.network, {left, frameTop, width_, 40});
    if (layout.fleet) all = united(all, layout.fleet->box);
    const auto include = [&](const Box& box) {
        all = united(all, box);
        if (box.intersects(layout.addWorker)) layout.addWorker = {}; // Somebody moved a card there.
    };
    for (const ZoneArea& zone : layout.zones) include(zone.box);
    for (const auto& card : layout.controlPlanes()) include(card.box);
    for (const auto& card : layout.workers) include(card.box);
    all = united(all, layout.addWorker);
    if (recordsHeight_ > 0) all.h = placeRecordsBelow(all.bottom()) - all.y;
    // The legend also stays below whatever the user has moved down.
    if (!layout.legend.empty())
        layout.legend.y = std::max(layout.legend.y, all.bottom() + belowCards());
    const double bottom =
        layout.legend.empty() ? all.bottom() + belowCards() : layout.legend.bottom() + belowLegend;
    layout.bounds = {all.x - frameMargin, all.y - frameMargin, all.w + 2 * frameMargin,
                     bottom - all.y + frameMargin};
}

} // namespace maqueta::diagram
