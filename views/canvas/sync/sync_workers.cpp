#include "views/canvas/control_plane/tray_item.h"
#include "views/canvas/items/worker_item.h"
#include "views/canvas/sync/scene_sync.h"

namespace maqueta::views {

void syncWorkers(SceneSync& sync) {
    const diagram::Layout& layout = sync.scene.layout();
    if (!layout.fleet)
        for (const diagram::WorkerCard& card : layout.workers) {
            // A control plane that takes workloads has an item of each sort.
            auto* item = sync.machine<WorkerItem>(card.machine, card.box, "worker:");
            if (card.isInside) sync.stack(item, Level::Chip, card.machine);
            for (const diagram::PodSlot& slot : card.pods) sync.pod(slot, false);
        }
    if (const diagram::Tray* tray = layout.tray()) {
        sync.single<TrayItem>("tray", tray->box);
        for (const diagram::PodSlot& slot : tray->waiting) sync.pod(slot, true);
    }
}

} // namespace maqueta::views
