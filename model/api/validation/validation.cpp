#include "api/validation/validation.h"

#include "api/validation/kind_checks.h"
#include "api/validation/workloads/workloads.h"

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

FieldErrors validateEphemeralUpdate(const Object& pod, const Json& treeBefore, const Json& tree) {
    Checks checks;
    checkEphemeralUpdate(checks, objectAs<Pod>(pod), treeBefore, tree);
    return checks.take();
}

FieldErrors validateStatusUpdate(const Object& before, const Object& now, const Json* treeBefore,
                                 const Json* tree) {
    Checks checks;
    checkMetaUpdate(checks, before.meta, now.meta);
    if (checks.any()) checkMetaUpdate(checks, before.meta, now.meta);
    checkWorkloadStatus(checks, before, now, treeBefore, tree);
    return checks.take();
}

} // namespace maqueta::api
