#include "diagram/layout/fleet/fleet.h"

namespace maqueta::diagram {

Fleet placeFleet(const cluster::Picture&, std::span<const std::uint32_t> workers,
                 const FleetLabels&, const Band& band, std::vector<WorkerCard>& tiles) {
    constexpr double pitch = 16, side = 14;
    const auto columns = static_cast<std::size_t>(band.width / pitch);
    Fleet fleet{{band.x, band.y, band.width, side}};
    for (std::size_t i = 0; i < workers.size(); ++i) {
        const std::size_t row = i / columns;
        WorkerCard& tile = tiles.emplace_back();
        tile.machine = workers[i];
        tile.look = WorkerLook::Tiles;
        tile.box = {band.x + pitch * static_cast<double>(i % columns),
                    band.y + pitch * static_cast<double>(row), side, side};
        tile.entry = tile.ear = tile.box.centre();
        tile.ramp.points = {tile.entry, {tile.entry.x, band.y}};
        fleet.box = united(fleet.box, tile.box);
    }
    return fleet;
}

} // namespace maqueta::diagram
