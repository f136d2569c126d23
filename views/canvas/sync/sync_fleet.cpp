#include "views/canvas/items/fleet_item.h"
#include "views/canvas/sync/scene_sync.h"

namespace maqueta::views {

void syncFleet(SceneSync& sync, const diagram::Fleet&) {
    sync.single<FleetItem>("fleet", sync.scene.layout().bounds);
}

} // namespace maqueta::views
