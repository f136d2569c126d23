// DefaultStorageClass gives the default class to a new claim that names none
// (plugin/pkg/admission/storage/storageclass/setdefault).
#include "api/admission/plugins.h"
#include "api/kinds/volumes.h"

namespace maqueta::api::admission {

std::optional<Failure> setDefaultStorageClass(const MutableAttributes& attributes, PodSpecEdits&) {
    const ObjectSource* source = attributes.context.source;
    Object& claim = attributes.object;
    if (!attributes.creates(Kind::PersistentVolumeClaim) || !source || readClaim(claim).hasClass)
        return std::nullopt;
    const Object* best = nullptr;
    source->forEach(Kind::StorageClass, {},
                    [&](const Versioned& each) { best = betterDefault(best, *each.object); });
    if (!best) return std::nullopt;
    base::Json content = claim.rest ? claim.rest->value : base::Json::object();
    content["spec"]["storageClassName"] = best->meta.name.view();
    claim.rest = base::shareJson(std::move(content));
    return std::nullopt;
}

} // namespace maqueta::api::admission
