// Many workers stand as tiles: zones are columns, and pools are rows.
#pragma once

#include "diagram/layout/band.h"
#include "diagram/layout/fleet/groups.h"
#include "diagram/layout/workers/worker_card.h"

namespace maqueta::diagram {

// More workers than these always stand as tiles.
inline constexpr std::size_t mostCards = 24;

// These are pixels. Smaller tiles become a bar, and a tile of the larger size has a name.
inline constexpr double smallestTile = 12;
inline constexpr double namedTileWidth = 52, namedTileHeight = 32;

struct FleetZone {
    FleetGroup group;
    Box box;
    Box power;  // Paper has no switch.
    Box title;  // The name stands here, and the counts behind it unless they have a line.
    Box counts; // Only a narrow zone has this line.
};

struct FleetPool {
    FleetGroup group;
    Box side;        // Its words stand here, left of the zones. The row is as high.
    double top = 0;  // Its tiles begin at this y. A caption may stand above them.
    double body = 0; // They take this much height.
    double tileW = 0, tileH = 0, gap = 0;
    std::size_t across = 1; // So many tiles stand side by side in a zone.
    bool bars = false;      // Its tiles are too small to be seen until a person zooms in.

    // At this scale a tile is as large as a worker's card.
    double scaleOfCards() const;
    bool showsCardsAt(double scale) const { return scale >= 0.7 * scaleOfCards(); }
};

struct Fleet {
    Box box;           // It holds all of the fleet.
    double unit = 1;   // A pixel has so many scene units.
    double margin = 0; // A zone keeps so much free at both sides.
    FleetLabels labels;
    std::vector<FleetZone> zones;
    std::vector<FleetPool> pools;
    // These have an entry for each of Layout::workers.
    std::vector<std::uint32_t> zoneOf, poolOf;
    bool captions = false; // Each zone says what is requested of each pool. Else the pool does.
    Box corner;            // Nothing stands here, above the pools and left of the zones.
    Box legend;            // It may be empty.

    // Returns the room of a pool's tiles in a zone.
    Box bodyOf(std::size_t zone, std::size_t pool) const;
    // A view must be able to zoom in so far.
    double largestScale() const;
};

// `band.onPaper` means a page.
Fleet placeFleet(const FleetGroups& groups, const Band& band, bool legend = true);
// Their roads begin at the upper edge of their zone and end at `highway`, which is a y.
std::vector<WorkerCard> tilesOf(const cluster::Picture& picture, const FleetGroups& groups,
                                const Fleet& fleet, double highway);

} // namespace maqueta::diagram
