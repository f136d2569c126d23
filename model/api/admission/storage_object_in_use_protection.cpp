// StorageObjectInUseProtection gives new claims and volumes the finalizer that keeps them while
// they are used (plugin/pkg/admission/storage/storageobjectinuseprotection).
#include "api/admission/plugins.h"
#include "api/kinds/volumes.h"

namespace maqueta::api::admission {

std::optional<Failure> addProtectionFinalizer(const MutableAttributes& attributes, PodSpecEdits&) {
    const bool claim = attributes.creates(Kind::PersistentVolumeClaim);
    if (!claim && !attributes.creates(Kind::PersistentVolume)) return std::nullopt;
    const std::string_view finalizer = claim ? names::claimProtection : names::volumeProtection;
    ObjectMeta& meta = attributes.object.meta;
    if (!meta.hasFinalizer(finalizer)) meta.finalizers.write().emplace_back(finalizer);
    return std::nullopt;
}

} // namespace maqueta::api::admission
