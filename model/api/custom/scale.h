// A definition names the fields of its objects that the subresource `scale` reads and writes
// (apiextensions-apiserver/pkg/registry/customresource/{etcd,validator}.go).
#pragma once

#include "api/custom/keywords.h"
#include "api/object.h"

#include <optional>

namespace maqueta::api::custom {

// In the functions below, `version` is an entry of `spec.versions`.
struct ScaleFields {
    std::optional<std::int32_t> wanted;
    std::int32_t have = 0;
    std::string selector;
};
ScaleFields readScale(const Object& object, const Json& version);
void setReplicas(Json& object, const Json& version, std::int64_t replicas);
// A write of the status is not judged by the replicas in the spec.
FieldErrors checkScaleFields(const Json& object, const Json& version, bool ofStatus);
// Returns the words that begin a refusal: `the spec replicas field ".spec.replicas"`.
std::string replicasFieldOf(const Json& version);

} // namespace maqueta::api::custom
