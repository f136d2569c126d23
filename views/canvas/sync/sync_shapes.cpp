#include "views/canvas/items/shape_items.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/sync/scene_sync.h"

namespace maqueta::views {

void syncShapes(SceneSync& sync) {
    const diagram::Layout& layout = sync.scene.layout();
    for (std::size_t i = 0; i < layout.shapes.shapes.size(); ++i) {
        const diagram::DrawnShape& shape = layout.shapes.shapes[i];
        const api::ObjectId& id = shape.object;
        Part part;
        if (!id.empty()) part = id.kind == "Visitors" ? visitorsPart(id.name) : partOf(id);
        if (id.kind == "Tray") part = {.kind = Part::Kind::Tray};
        if (id.kind == "etcd")
            part = {.kind = Part::Kind::Process,
                    .machine = toQString(id.name),
                    .process = cluster::ProcessKind::Etcd};
        sync.placeNth<ShapeItem>("traffic:" + std::to_string(i) + ':' + id.text(), part, i,
                                 shape.box);
    }
    if (!layout.shapes.lines.empty()) sync.single<ShapeLinesItem>("traffic lines", layout.bounds);
}

} // namespace maqueta::views
