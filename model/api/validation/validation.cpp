#include "api/validation/validation.h"

#include "api/codec/parts.h"
#include "api/validation/kind_checks.h"

namespace maqueta::api {

using namespace validation;

FieldErrors validateCreate(const Object& object, const Json* tree) {
    Checks checks;
    checkMeta(checks, object.kind, object.meta);
    asItsKind(object, [&](const auto& typed) { check(checks, typed, tree); });
    return checks.take();
}

FieldErrors validateUpdate(const Object& before, const Object& now, const Json* treeBefore,
                           const Json* tree) {
    Checks checks;
    checkMetaUpdate(checks, before.meta, now.meta);
    // Most kinds check their metadata themselves again; the causes then name an error twice, the
    // message once.
    if (checks.any() && now.kind != Kind::Lease) checkMetaUpdate(checks, before.meta, now.meta);
    asItsKind(now, [&]<class T>(const T& typed) {
        checkUpdate(checks, objectAs<T>(before), typed, treeBefore, tree);
    });
    return checks.take();
}

FieldErrors validateEphemeralUpdate(const Json& treeBefore, const Json& tree) {
    Checks checks;
    checkEphemeralContainers(checks, codec::at(treeBefore, "spec"), codec::at(tree, "spec"));
    return checks.take();
}

FieldErrors validateStatusUpdate(const Object& before, const Object& now) {
    Checks checks;
    checkMetaUpdate(checks, before.meta, now.meta);
    if (checks.any()) checkMetaUpdate(checks, before.meta, now.meta);
    if (now.kind == Kind::ReplicaSet) checkStatus(checks, objectAs<ReplicaSet>(now));
    if (now.kind == Kind::Job && now.rest)
        checkJobStatus(checks, codec::at(now.rest->value, "status"));
    if (now.kind == Kind::Deployment)
        checkStatus(checks, objectAs<Deployment>(before), objectAs<Deployment>(now));
    return checks.take();
}

} // namespace maqueta::api
