#include "views/canvas/items/workloads/plate_area.h"
#include "views/canvas/items/workloads/plate_item.h"
#include "views/canvas/sync/scene_sync.h"

namespace maqueta::views {

void syncWorkloads(SceneSync& sync, const diagram::WorkloadsLayout& workloads) {
    for (std::size_t i = 0; i < workloads.namespaces.size(); ++i) {
        const diagram::NamespaceArea& area = workloads.namespaces[i];
        const std::string quota =
            area.quota < 0 ? "" : sync.scene.picture().quotas[std::size_t(area.quota)].name;
        const Part part = quota.empty() ? Part{} : objectPart("ResourceQuota", area.name, quota);
        sync.placeNth<NamespaceItem>("namespace:" + area.name + "/" + quota, part, i, area.box);
    }
    for (std::size_t i = 0; i < workloads.plates.size(); ++i) {
        const diagram::WorkloadPlate& plate = workloads.plates[i];
        // A pod that nobody owns is selected on its worker's card.
        const Part part =
            plate.kind == "Pod" ? Part{} : objectPart(plate.kind, plate.ns, plate.name);
        sync.placeNth<PlateItem>("plate:" + plate.kind + ":" + plate.ns + "/" + plate.name, part, i,
                                 plate.box);
    }
}

} // namespace maqueta::views
