#include "views/canvas/canvas_scene.h"
#include "views/canvas/view_items.h"

namespace maqueta::views {

void addView(SceneItems& items, const diagram::WorkerLayout&) {
    addMachines(items, items.scene.layout().workers);
}

} // namespace maqueta::views
