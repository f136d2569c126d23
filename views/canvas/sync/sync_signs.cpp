#include "views/canvas/items/workloads/sign_item.h"
#include "views/canvas/sync/scene_sync.h"

namespace maqueta::views {

void syncSigns(SceneSync& sync, const diagram::SignBand& band) {
    for (std::size_t i = 0; i < band.signs.size(); ++i) {
        const diagram::Sign& sign = band.signs[i];
        sync.placeNth<SignItem>("sign:" + sign.kindName() + ":" + sign.ns + "/" + sign.name,
                                partOfSign(sign), i, sign.box);
    }
    for (std::size_t i = 0; i < band.policies.size(); ++i) {
        const diagram::PolicySign& policy = band.policies[i];
        sync.placeNth<PolicyItem>("policy:" + policy.ns + "/" + policy.name,
                                  objectPart("NetworkPolicy", policy.ns, policy.name), i,
                                  policy.box);
    }
}

} // namespace maqueta::views
