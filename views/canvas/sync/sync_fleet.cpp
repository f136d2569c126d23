#include "views/canvas/fleet/fleet_item.h"
#include "views/canvas/sync/scene_sync.h"

namespace maqueta::views {

void syncFleet(SceneSync& sync, const diagram::Fleet& fleet) {
    auto* all = sync.keep<FleetItem>(QStringLiteral("fleet"));
    all->follow();
    const CloseUp& closeUp = all->closeUp();
    for (const auto& [part, box] : closeUp.parts())
        sync.keep<StandInItem>(QStringLiteral("near:%1:").arg(part.fault) + SceneSync::keyOf(part),
                               part, &closeUp)
            ->place({box.x(), box.y(), box.width(), box.height()});
    const std::vector<diagram::WorkerCard>& tiles = sync.scene.layout().workers;
    for (std::size_t i = 0; i < tiles.size(); ++i) {
        const Part part = sync.machinePart(tiles[i].machine);
        auto* item = sync.keep<TileItem>(TileItem::keyOf(part.machine), part);
        item->setMachine(tiles[i].machine);
        item->setCell(fleet.zoneOf[i], fleet.poolOf[i]);
        item->place(tiles[i].box);
        item->setPower(closeUp.powerOf(tiles[i].machine));
    }
}

} // namespace maqueta::views
