#include "views/canvas/fleet/fleet_item.h"
#include "views/canvas/items/fault_item.h"
#include "views/canvas/sync/scene_sync.h"

namespace maqueta::views {
namespace {

// A tile has no room for badges. They stand above it while it alone is selected.
void syncFaultsOfTile(SceneSync& sync, const diagram::Fleet& fleet,
                      const diagram::WorkerCard& tile) {
    const cluster::Picture& picture = sync.scene.picture();
    const Look& look = sync.scene.look();
    const double height = FaultItem::height(look);
    double y = tile.box.y - 2;
    for (std::uint32_t i = 0; i < picture.faults.size(); ++i) {
        const cluster::FaultPicture& fault = picture.faults[i];
        if (!fault.others.empty() || fault.machines != std::vector{tile.machine}) continue;
        const double width = FaultItem::width(look, FaultItem::words(fault, picture));
        const double x = std::min(tile.box.centre().x - width / 2, fleet.box.right() - width);
        y -= height + 2;
        sync.keep<FaultItem>(QStringLiteral("fault:%1").arg(i),
                             Part{.kind = Part::Kind::Fault, .fault = i})
            ->place({x, y, width, height});
    }
}

} // namespace

void syncFleet(SceneSync& sync, const diagram::Fleet& fleet) {
    auto* all = sync.keep<FleetItem>(QStringLiteral("fleet"));
    all->follow();
    const CloseUp& closeUp = all->closeUp();
    for (const auto& [part, box] : closeUp.parts())
        sync.keep<StandInItem>(QStringLiteral("near:%1:").arg(part.fault) + SceneSync::keyOf(part),
                               part, &closeUp)
            ->place({box.x(), box.y(), box.width(), box.height()});
    const std::vector<diagram::WorkerCard>& tiles = sync.scene.layout().workers;
    const QVector<Part>& selected = sync.scene.marks().selected;
    for (std::size_t i = 0; i < tiles.size(); ++i) {
        const Part part = sync.machinePart(tiles[i].machine);
        auto* item = sync.keep<TileItem>(TileItem::keyOf(part.machine), part);
        item->setMachine(tiles[i].machine);
        item->setCell(fleet.zoneOf[i], fleet.poolOf[i]);
        item->place(tiles[i].box);
        item->setPower(closeUp.powerOf(tiles[i].machine));
        if (selected.size() == 1 && selected.first() == part && !closeUp.shows(tiles[i].machine))
            syncFaultsOfTile(sync, fleet, tiles[i]);
    }
}

} // namespace maqueta::views
