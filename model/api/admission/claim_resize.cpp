// PersistentVolumeClaimResize lets a claim grow only when it is bound and its class can expand
// (plugin/pkg/admission/storage/persistentvolume/resize).
#include "api/admission/plugins.h"
#include "api/admission/quota_evaluator.h"
#include "api/kinds/volumes.h"
#include "api/registry/refusals.h"

namespace maqueta::api::admission {

std::optional<Failure> validateClaimResize(const Attributes& attributes) {
    const ObjectSource* source = attributes.context.source;
    if (attributes.kind() != Kind::PersistentVolumeClaim || !attributes.oldObject || !source)
        return std::nullopt;
    const auto sizeOf = [](const Object& claim) {
        const ResourceList requests = claimRequests(claim);
        const base::Quantity* size = requests.find("storage");
        return size ? *size : base::Quantity();
    };
    if (sizeOf(attributes.object) <= sizeOf(*attributes.oldObject)) return std::nullopt;
    const Text name = readClaim(*attributes.oldObject).className;
    const Versioned found = source->find(Kind::StorageClass, {}, name);
    if (found && readStorageClass(*found.object).allowVolumeExpansion) return std::nullopt;
    return registering::forbid(attributes.object,
                               "only dynamically provisioned pvc can be resized and the "
                               "storageclass that provisions the pvc must support resize");
}

} // namespace maqueta::api::admission
