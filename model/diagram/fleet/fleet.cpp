// Everything here is reckoned in pixels, because the fleet is made of words and of tiles that have
// a least size on screen. Only the result is turned into scene units.
#include "diagram/fleet/fleet.h"

#include "diagram/text/label_width.h"

#include <algorithm>
#include <cmath>

namespace maqueta::diagram {
namespace {

// The fleet gives way in this order.
struct FleetStep {
    Fold fold;   // The fleet comes to this step only when it is folded so far.
    double tile; // Tiles are at least so wide. With 0 they may become bars.
    bool legend;
    bool sizes; // Each pool has room for the size and the number of its nodes.
    bool captions;
};
constexpr FleetStep fleetSteps[] = {{Fold::None, 26, true, true, true},
                                    {Fold::None, 18, true, true, true},
                                    {Fold::None, 18, false, true, true},
                                    {Fold::None, 18, false, false, true},
                                    {Fold::Low, smallestTile, false, false, true},
                                    {Fold::Low, smallestTile, false, false, false},
                                    {Fold::Line, 0, true, true, true},
                                    {Fold::Line, 0, false, true, true},
                                    {Fold::Line, 0, false, false, true},
                                    {Fold::Line, 0, false, false, false}};

constexpr double widestTile = 84, widestTileOnPaper = 64, highestBar = 36, lowestBar = 16;
constexpr double fleetLine = 17, fleetCaption = 20, fleetLegend = 26;
constexpr double narrowestZone = 64, zoneWithOneLine = 250;

struct TileSize {
    double w = 0, h = 0, gap = 0;
    std::size_t across = 1;

    double heightOf(std::size_t tiles) const {
        const std::size_t rows = (tiles + across - 1) / across;
        return static_cast<double>(rows) * (h + gap) - gap;
    }
};

class FleetPlacer {
public:
    FleetPlacer(const FleetGroups& groups, const Band& band)
        : groups_(groups), band_(band), unit_(band.words / smallWords), width_(band.width / unit_) {
        constexpr double leastSide = 112, mostOfWidth = 0.2, besideName = 14;
        for (const FleetGroup& pool : groups.pools.groups)
            names_ = std::max(names_, labelWidth(pool.name, 15, Typeface::Bold) + besideName);
        names_ = std::max(leastSide, std::min(names_, mostOfWidth * width_));
        zones_ = groups.zones.atMost(
            static_cast<std::size_t>(std::max(1.0, (width_ - names_) / narrowestZone)));
        const bool narrow = (width_ - names_) / static_cast<double>(zones_.groups.size()) < 160;
        apart_ = narrow ? 4 : 10;
        margin_ = narrow ? 6 : 12;
        setPools(groups.pools);
    }

    Fleet place(bool legend) {
        if (band_.height <= 0) return placeUnlimited(legend);
        const double free = band_.height / unit_;
        // The band above need not fold for tiles that would find no room anyway.
        constexpr double mostOfPicture = 0.65;
        const FleetStep& smallest = *std::find_if(std::begin(fleetSteps), std::end(fleetSteps),
                                                  [](const auto& s) { return !s.captions; });
        const bool hopeless = leastHeight(smallest) > mostOfPicture * (band_.y / unit_ + free);
        const FleetStep* last = fleetSteps;
        for (const FleetStep& step : fleetSteps) {
            if (step.fold > band_.fold && !hopeless) break;
            if (step.legend && !legend) continue;
            if (leastHeight(step) <= free) return placed(step, free);
            last = &step;
        }
        // Pools give way last. Beyond a dozen, that is better than a picture that is all folded.
        constexpr double manyPools = 12;
        const double rows = std::floor((free - headOf(*last)) / (lowestBar + belowOf(*last)));
        if (band_.fold == Fold::Least || (last->tile == 0 && rows >= manyPools))
            setPools(groups_.pools.atMost(static_cast<std::size_t>(std::max(1.0, rows))));
        return placed(*last, std::max(free, leastHeight(*last)));
    }

private:
    // Where nothing limits the height, no word gives way. The fleet is about half as high as wide,
    // and has bars where tiles would make it higher than wide.
    Fleet placeUnlimited(bool legend) const {
        FleetStep step{Fold::None, 0, legend, true, true};
        for (const double tile : {18.0, smallestTile, 0.0}) {
            step.tile = tile;
            if (leastHeight(step) <= width_) break;
        }
        return placed(step, std::max(0.5 * width_, leastHeight(step)));
    }

    void setPools(FleetAxis pools) {
        pools_ = std::move(pools);
        std::vector<std::size_t> cells(pools_.groups.size() * zones_.groups.size());
        most_.assign(pools_.groups.size(), 0);
        for (std::size_t i = 0; i < pools_.groupOf.size(); ++i) {
            const std::size_t pool = pools_.groupOf[i];
            most_[pool] =
                std::max(most_[pool], ++cells[pool * zones_.groups.size() + zones_.groupOf[i]]);
        }
    }

    // Without captions a pool has its load behind its name.
    double sideOf(const FleetStep& step) const { return names_ + (step.captions ? 0 : 76); }
    double zoneOf(const FleetStep& step) const {
        return (width_ - sideOf(step) + apart_) / static_cast<double>(zones_.groups.size()) -
               apart_;
    }
    double innerOf(const FleetStep& step) const { return zoneOf(step) - 2 * margin_; }
    double titleOf(const FleetStep& step) const {
        return step.sizes ? 44 : step.captions ? 34 : 28;
    }
    bool countsBelow(const FleetStep& step) const {
        return zoneOf(step) < zoneWithOneLine && step.captions;
    }
    double headOf(const FleetStep& step) const {
        return titleOf(step) + (countsBelow(step) ? fleetLine : 0);
    }
    static double belowOf(const FleetStep& step) {
        return step.sizes ? 14 : step.captions ? 10 : 6;
    }
    static double rowOf(const FleetStep& step, double body) {
        const double words = step.sizes ? 3 * fleetLine + 4 : lowestBar;
        return std::max(words, (step.captions ? fleetCaption : 0) + body) + belowOf(step);
    }

    // So many squares fill the width of a zone.
    TileSize squares(const FleetStep& step, std::size_t across) const {
        const double pitch = innerOf(step) / static_cast<double>(across);
        const double gap = std::min({std::max(2.0, 0.11 * pitch), 6.0, 0.2 * pitch});
        const double side = (innerOf(step) + gap) / static_cast<double>(across) - gap;
        return {side, side, gap, across};
    }
    // Returns the smallest tiles that the step allows.
    TileSize leastTiles(const FleetStep& step) const {
        auto across = static_cast<std::size_t>(std::max(1.0, innerOf(step) / step.tile));
        while (across > 1 && squares(step, across).w < step.tile) --across;
        TileSize size = squares(step, across);
        size.h = step.tile;
        return size;
    }

    template <class Body>
    double heightWith(const FleetStep& step, const Body& bodyOf) const {
        double height = headOf(step) + (step.legend ? fleetLegend : 0);
        for (const std::size_t tiles : most_) height += rowOf(step, bodyOf(tiles));
        return height;
    }
    double heightOf(const FleetStep& step, const TileSize& size) const {
        return heightWith(step, [&](std::size_t tiles) { return size.heightOf(tiles); });
    }
    double leastHeight(const FleetStep& step) const {
        if (step.tile > 0) return heightOf(step, leastTiles(step));
        return heightWith(step, [](std::size_t) { return lowestBar; });
    }

    // Tiles stand upright. Those that are wide enough for a name may lie down for it.
    TileSize largestTiles(const FleetStep& step, double free) const {
        constexpr double upright = 1.27;
        const TileSize least = leastTiles(step);
        TileSize best = least;
        const double widest = band_.height > 0 ? widestTile : widestTileOnPaper;
        for (auto across = static_cast<std::size_t>(std::ceil(innerOf(step) / widest));
             across <= least.across; ++across) {
            TileSize size = squares(step, across);
            const bool named = size.w >= namedTileWidth;
            const double lowest = named ? namedTileHeight : std::max(step.tile, 0.85 * size.w);
            for (size.h = named && band_.height <= 0 ? 0.7 * size.w : upright * size.w;
                 size.h >= lowest; size.h -= 1)
                if (heightOf(step, size) <= free) break;
            if (size.h < lowest) continue;
            if (named) return size;
            if (size.w * size.h > best.w * best.h) best = size;
        }
        return best;
    }
    // Returns the largest squares of which so many fit into the height.
    TileSize tilesWithin(const FleetStep& step, std::size_t tiles, double height) const {
        auto across = static_cast<std::size_t>(innerOf(step) / height) + 1;
        while (squares(step, across).heightOf(tiles) > height) ++across;
        return squares(step, across);
    }

    Box scene(double x, double y, double w, double h) const {
        return {band_.x + x * unit_, band_.y + y * unit_, w * unit_, h * unit_};
    }

    // Returns the y below the rows.
    double placePools(const FleetStep& step, double free, Fleet& fleet) const {
        const TileSize common = step.tile > 0 ? largestTiles(step, free) : TileSize{};
        double bar = highestBar;
        while (bar > lowestBar && heightWith(step, [&](std::size_t) { return bar; }) > free) --bar;
        double y = headOf(step);
        for (std::size_t i = 0; i < most_.size(); ++i) {
            const TileSize size = step.tile > 0 ? common : tilesWithin(step, most_[i], bar);
            const double body = step.tile > 0 ? size.heightOf(most_[i]) : bar;
            const Box side = scene(0, y, sideOf(step) - 10, rowOf(step, body) - belowOf(step));
            fleet.pools.push_back({.group = pools_.groups[i],
                                   .side = side,
                                   .top = side.y + (step.captions ? fleetCaption : 0) * unit_,
                                   .body = body * unit_,
                                   .tileW = size.w * unit_,
                                   .tileH = size.h * unit_,
                                   .gap = size.gap * unit_,
                                   .across = size.across,
                                   .bars = size.w < smallestTile});
            y += rowOf(step, body);
        }
        return y;
    }

    void placeZones(const FleetStep& step, double bottom, Fleet& fleet) const {
        const double title = titleOf(step);
        const double power = zoneOf(step) < zoneWithOneLine ? 20 : 40;
        for (std::size_t i = 0; i < zones_.groups.size(); ++i) {
            const double x = sideOf(step) + static_cast<double>(i) * (zoneOf(step) + apart_);
            fleet.zones.push_back(
                {.group = zones_.groups[i],
                 .box = scene(x, 0, zoneOf(step), bottom),
                 .power = power > 0 ? scene(x, 0, margin_ + power, title) : Box{},
                 .title = scene(x + margin_ + power, 0, innerOf(step) - power, title),
                 .counts = countsBelow(step)
                               ? scene(x + margin_, title - 6, innerOf(step), fleetLine)
                               : Box{}});
        }
    }

    Fleet placed(const FleetStep& step, double free) const {
        Fleet fleet;
        fleet.unit = unit_;
        fleet.margin = margin_ * unit_;
        fleet.labels = groups_.labels;
        fleet.zoneOf = zones_.groupOf;
        fleet.poolOf = pools_.groupOf;
        fleet.captions = step.captions;
        fleet.corner = scene(0, 0, sideOf(step) - 10, titleOf(step));
        const double bottom = placePools(step, free, fleet);
        placeZones(step, bottom, fleet);
        if (step.legend)
            fleet.legend = scene(sideOf(step), bottom + 6, width_ - sideOf(step), fleetLegend - 6);
        fleet.box = scene(0, 0, width_, bottom + (step.legend ? fleetLegend : 0));
        return fleet;
    }

    const FleetGroups& groups_;
    const Band& band_;
    const double unit_, width_;
    double names_ = 0, apart_ = 0, margin_ = 0;
    FleetAxis zones_, pools_;
    std::vector<std::size_t> most_; // No zone has more tiles of each pool.
};

} // namespace

Box Fleet::bodyOf(std::size_t zone, std::size_t pool) const {
    const Box& column = zones[zone].box;
    return {column.x + margin, pools[pool].top, column.w - 2 * margin, pools[pool].body};
}

double FleetPool::scaleOfCards() const {
    constexpr double cardWidth = 280, cardHeight = 190;
    return std::max(cardWidth / tileW, cardHeight / tileH);
}

double Fleet::largestScale() const {
    constexpr double largestCard = 3; // A card of this size has room for a hundred pods.
    double scale = 0;
    for (const FleetPool& pool : pools) scale = std::max(scale, largestCard * pool.scaleOfCards());
    return scale;
}

Fleet placeFleet(const FleetGroups& groups, const Band& band, bool legend) {
    return FleetPlacer(groups, band).place(legend);
}

std::vector<WorkerCard> tilesOf(const cluster::Picture& picture, const FleetGroups& groups,
                                const Fleet& fleet, double network) {
    std::vector<WorkerCard> tiles(groups.workers.size());
    std::vector<std::size_t> taken(fleet.zones.size() * fleet.pools.size());
    for (std::size_t i = 0; i < tiles.size(); ++i) {
        const std::size_t zone = fleet.zoneOf[i];
        const FleetPool& pool = fleet.pools[fleet.poolOf[i]];
        const std::size_t nth = taken[fleet.poolOf[i] * fleet.zones.size() + zone]++;
        const std::size_t row = nth / pool.across;
        const Box body = fleet.bodyOf(zone, fleet.poolOf[i]);
        WorkerCard& tile = tiles[i];
        tile.machine = groups.workers[i];
        tile.form = MachineForm::Tile;
        tile.box = {body.x + static_cast<double>(nth % pool.across) * (pool.tileW + pool.gap),
                    body.y + static_cast<double>(row) * (pool.tileH + pool.gap), pool.tileW,
                    pool.tileH};
        tile.entry = {body.centre().x, fleet.box.y};
        if (picture.machines[tile.machine].exists)
            tile.cable.points = {tile.entry, {tile.entry.x, network}};
    }
    return tiles;
}

} // namespace maqueta::diagram
