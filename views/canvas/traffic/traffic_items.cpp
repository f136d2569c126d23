#include "views/canvas/canvas_scene.h"
#include "views/canvas/scene_items.h"
#include "views/canvas/view_items.h"

namespace maqueta::views {

void addView(SceneItems& items, const diagram::TrafficLayout&) {
    addNetwork(items);
    addMachines(items, items.scene.layout().workers);
}

} // namespace maqueta::views
