#include "views/canvas/part_places.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/fleet/fleet_item.h"
#include "views/canvas/object_ids.h"

namespace maqueta::views {

bool hasPlaceFor(const CanvasScene& scene, const Part& part) {
    // The grid gives what is selected a row or a column.
    if (const diagram::WorkloadsLayout* grid = scene.layout().grid()) {
        const cluster::MachinePicture* machine =
            scene.picture().machine(part.machine.toStdString());
        const bool isWorker =
            part.kind == Part::Kind::Machine && machine && machine->spec.servesPods();
        if (isWorker || part.kind == Part::Kind::Pod ||
            std::ranges::count(grid->folded, idOf(part.object)) > 0)
            return true;
    }

    return !scene.boxOf(part).isNull() || tileBelow(scene, part) ||
           (scene.layout().fleetAlone() && part.kind == Part::Kind::Object);
}

} // namespace maqueta::views
