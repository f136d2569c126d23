#include "views/canvas/items/visits_item.h"
#include "views/canvas/sync/scene_sync.h"

namespace maqueta::views {

// A figure on a page tells how things are joined, and nothing moves in it.
void syncVisitors(SceneSync& sync) {
    if (sync.scene.frame().options().pageWidth == 0)
        sync.single<VisitsItem>("visits", sync.scene.layout().bounds);
}

} // namespace maqueta::views
