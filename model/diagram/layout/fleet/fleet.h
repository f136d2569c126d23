// Many workers stand as tiles: zones are columns, and pools are rows.
#pragma once

#include "cluster/picture/picture.h"
#include "diagram/layout/flow.h"
#include "diagram/layout/workers/worker_card.h"

#include <span>
#include <string>

namespace maqueta::diagram {

// More workers than these always stand as tiles.
inline constexpr std::size_t mostCards = 24;

// A person may choose the labels. The usual ones count where these are empty.
struct FleetLabels {
    std::string columns = {};
    std::string rows = {};
    friend bool operator==(const FleetLabels&, const FleetLabels&) = default;
};

struct Fleet {
    Box box; // It holds all of the fleet.
};

// Appends a tile for each of `workers`, which are indices into Picture::machines, in their order.
// `band.onPaper` means a page, which has no limit of height.
Fleet placeFleet(const cluster::Picture& picture, std::span<const std::uint32_t> workers,
                 const FleetLabels& labels, const Band& band, std::vector<WorkerCard>& tiles);

} // namespace maqueta::diagram
