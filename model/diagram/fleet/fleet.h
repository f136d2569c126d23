// The fleet shows many workers as tiles: zones are columns, and pools are rows. 9 to 24 workers
// become tiles, too, when their cards do not fit. Places depend on labels and on the order of the
// machines, never on what fails.
//
// When room is short, the band above folds first, if that helps. Then the legend goes, then the
// nodes' sizes. Then tiles shrink and become bars, and last, small pools merge into "4 more pools".
// Every node keeps a tile under its bar, so zooming in moves nothing.
//
// No frame may read every pod: use picture/pod_table.h. Messages, visitors and moving pods
// do not enter the cards of a close-up.
#pragma once

#include "diagram/fleet/groups.h"
#include "diagram/layout/band.h"
#include "diagram/machine/worker_card.h"

namespace maqueta::diagram {

// More workers than this are always tiles.
inline constexpr std::size_t mostCards = 24;

// In pixels. Smaller tiles become a bar, and a tile of the larger size has a name.
inline constexpr double smallestTile = 12;
inline constexpr double namedTileWidth = 52, namedTileHeight = 32;

struct FleetZone {
    FleetGroup group;
    Box box;
    Box power;  // Empty on paper.
    Box title;  // The name, followed by the counts unless they have their own line.
    Box counts; // Only a narrow zone has this line.
};

struct FleetPool {
    FleetGroup group;
    Box side;        // The pool's label, left of the zones and as high as the row.
    double top = 0;  // The y of its first tiles. A caption may stand above.
    double body = 0; // Height of the tiles.
    double tileW = 0, tileH = 0, gap = 0;
    std::size_t across = 1; // Tiles per row in a zone.
    bool bars = false;      // Its tiles are too small to be seen until a person zooms in.

    // At this scale a tile is as large as a worker's card.
    double scaleOfCards() const;
    bool showsCardsAt(double scale) const { return scale >= 0.7 * scaleOfCards(); }
};

struct Fleet {
    Box box;
    double unit = 1;   // Scene units per pixel.
    double margin = 0; // At both sides of a zone.
    FleetLabels labels;
    std::vector<FleetZone> zones;
    std::vector<FleetPool> pools;
    // One per Layout::workers.
    std::vector<std::uint32_t> zoneOf, poolOf;
    bool captions = false; // Requested resources are shown per zone and pool, not just per pool.
    Box corner;            // The empty area above the pools and left of the zones.
    Box legend;            // May be empty.

    // Returns the room of a pool's tiles in a zone.
    Box bodyOf(std::size_t zone, std::size_t pool) const;
    // The scale up to which a view must be able to zoom.
    double largestScale() const;
};

// Lays out the zones and pools within the band.
Fleet placeFleet(const FleetGroups& groups, const Band& band, bool legend = true);
// A tile's link runs from the upper edge of its zone to the y `network`, so that nothing travels
// over tiles or text.
std::vector<WorkerCard> tilesOf(const cluster::Picture& picture, const FleetGroups& groups,
                                const Fleet& fleet, double network);

} // namespace maqueta::diagram
