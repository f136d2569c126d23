#include "views/canvas/items/motion.h"
#include "views/canvas/items/workloads/column_item.h"
#include "views/canvas/sync/scene_sync.h"
#include "views/canvas/workloads/grid_items.h"

namespace maqueta::views {
namespace {

void syncZoneColumns(SceneSync& sync, const diagram::WorkloadsLayout& grid) {
    sync.single<ZoneColumnsItem>("zone columns", sync.scene.layout().bounds);
    for (const diagram::PodSlot& slot : grid.podsInZones) sync.pod(slot, false);
    if (grid.zones.pools.front().bars) return;

    for (const diagram::WorkerCard& tile : grid.tiles)
        if (!sync.scene.layout().worker(tile.machine))
            sync.machine<GridTileItem>(tile.machine, tile.box, "grid tile:");
}

} // namespace

void syncWorkloads(SceneSync& sync, const diagram::WorkloadsLayout& workloads) {
    const diagram::Layout& layout = sync.scene.layout();
    sync.single<GridRemarksItem>("grid remarks", layout.bounds);
    if (!workloads.showsNetwork) {
        sync.single<HiddenNetworkItem>("hidden network", layout.highway);
        sync.single<GlyphsItem>("glyphs", layout.bounds);
    }

    for (const diagram::PodSlot& slot : workloads.tray.waiting) sync.pod(slot, false);
    for (const diagram::WorkerCard& card : layout.workers) {
        // The stripes of the rows lie between all columns and all pods.
        sync.machine<ColumnItem>(card.machine, card.box, "column:")
            ->setZValue(static_cast<double>(Level::Card));
        for (const diagram::PodSlot& slot : card.pods) sync.pod(slot, false);
    }
    if (!workloads.tiles.empty()) syncZoneColumns(sync, workloads);
}

} // namespace maqueta::views
