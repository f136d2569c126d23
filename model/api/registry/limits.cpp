#include "api/registry/limits.h"

#include "api/codec/parts.h"
#include "api/kinds/deployment.h"
#include "api/kinds/replica_set.h"
#include "api/registry/refusals.h"
#include "api/view/workloads.h"

namespace maqueta::api {
namespace {

std::int64_t wantedReplicas(const Object& object) {
    return info(object.kind).workload.scales() ? countsOf(object).wanted : 0;
}

} // namespace

Failure tooLarge() {
    return registering::refuse(413, "RequestEntityTooLarge",
                               "Request entity too large: limit is " +
                                   std::to_string(mostObjectBytes));
}

std::optional<Failure> checkSize(const base::Json& tree) {
    const base::JsonSize size = base::sizeOf(tree);
    if (size.bytes > mostObjectBytes) return tooLarge();
    if (size.depth <= base::maxJsonDepth) return std::nullopt;
    return badRequest("the object is " + base::tooDeep().text());
}

std::optional<Failure> checkLimits(const Object& object, bool whole) {
    if (const std::int64_t replicas = wantedReplicas(object); replicas > mostReplicas)
        return registering::refuseInvalid(
            object, {{FieldError::Type::Invalid, "spec.replicas", std::to_string(replicas),
                      "must be less than or equal to " + std::to_string(mostReplicas) +
                          ": a model holds no more pods"}});
    return whole ? checkSize(encode(object, 0)) : std::nullopt;
}

} // namespace maqueta::api
