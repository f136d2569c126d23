#include "views/canvas/items/workloads/sign_item.h"
#include "views/canvas/sync/scene_sync.h"

namespace maqueta::views {

void syncSigns(SceneSync& sync, const diagram::SignBand& band) {
    for (std::size_t i = 0; i < band.signs.size(); ++i) {
        const diagram::Sign& sign = band.signs[i];
        const Part part = sign.kind == diagram::Sign::Kind::Visitors
                              ? visitorsPart(sign.name)
                              : objectPart(sign.kindName(), sign.ns, sign.name);
        sync.placeNth<SignItem>("sign:" + sign.kindName() + ":" + sign.ns + "/" + sign.name, part,
                                i, sign.box);
    }
}

} // namespace maqueta::views
