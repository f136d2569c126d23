// What may not change of an object that is there: the Validate...Update functions of
// pkg/apis/*/validation.
#include "api/codec/parts.h"
#include "api/validation/kept_checks.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace {

using codec::at;
using codec::textAt;

constexpr const char* whileImmutable = "field is immutable when `immutable` is set";

void checkSealed(Checks& checks, const Json& before, const Json& now) {
    if (at(before, "immutable") != true) return;
    if (at(now, "immutable") != true) checks.forbidden("immutable", whileImmutable);
    for (const char* field : {"data", "binaryData"})
        if (at(before, field) != at(now, field)) checks.forbidden(field, whileImmutable);
}

void checkSame(Checks& checks, const Path& path, const Json& before, const Json& now) {
    if (before != now) checks.immutable(path, now.is_string() ? now.dump() : "{}");
}

void checkFixedClaim(Checks& checks, Json before, Json now) {
    const bool bound = !textAt(before, "volumeName").empty();
    for (Json* spec : {&before, &now}) {
        if (spec->contains("resources")) (*spec)["resources"].erase("requests");
        spec->erase("volumeAttributesClassName");
        if (!bound) spec->erase("volumeName");
    }
    if (before != now)
        checks.forbidden("spec", "spec is immutable after creation except resources.requests and "
                                 "volumeAttributesClassName for bound claims");
}

void checkVolumeSpec(Checks& checks, Json before, Json now) {
    checkSame(checks, "spec.volumeMode", at(before, "volumeMode"), at(now, "volumeMode"));
    for (Json* spec : {&before, &now})
        for (const char* free :
             {"capacity", "accessModes", "claimRef", "persistentVolumeReclaimPolicy",
              "storageClassName", "mountOptions", "volumeMode", "nodeAffinity",
              "volumeAttributesClassName"})
            spec->erase(free);
    if (before != now)
        checks.forbidden("spec.persistentvolumesource",
                         "spec.persistentvolumesource is immutable after creation");
}

void checkAddressOf(Checks& checks, const Json& before, const Json& now) {
    const Text old = textAt(before, "clusterIP"), address = textAt(now, "clusterIP");
    const bool named =
        textAt(before, "type") == "ExternalName" || textAt(now, "type") == "ExternalName";
    if (!named && !old.empty() && old != address)
        checks.invalid(Path("spec.clusterIPs").index(0), "[]string{" + goQuoted(address) + "}",
                       "may not change once set");
}

void checkClass(Checks& checks, const Json& before, const Json& now) {
    for (const char* field : {"parameters", "provisioner", "reclaimPolicy"})
        if (at(before, field) != at(now, field))
            checks.forbidden(field, std::string("updates to ") + field + " are forbidden.");
}

} // namespace

void checkFixedParts(Checks& checks, Kind kind, const Json& before, const Json& now) {
    const Json &old = at(before, "spec"), &spec = at(now, "spec");
    switch (kind) {
    case Kind::ConfigMap: return checkSealed(checks, before, now);
    case Kind::Secret:
        checkSame(checks, "type", at(before, "type"), at(now, "type"));
        return checkSealed(checks, before, now);
    case Kind::PriorityClass:
        if (at(before, "value") != at(now, "value"))
            checks.forbidden("value", "may not be changed in an update.");
        return checkSame(checks, "preemptionPolicy", at(before, "preemptionPolicy"),
                         at(now, "preemptionPolicy"));
    case Kind::PersistentVolumeClaim: return checkFixedClaim(checks, old, spec);
    case Kind::PersistentVolume: return checkVolumeSpec(checks, old, spec);
    case Kind::Service: return checkAddressOf(checks, old, spec);
    case Kind::StorageClass: return checkClass(checks, before, now);
    case Kind::RoleBinding:
    case Kind::ClusterRoleBinding:
        if (at(before, "roleRef") != at(now, "roleRef"))
            checks.invalid("roleRef", "rbac.RoleRef{}", "cannot change roleRef");
        return;
    default: return;
    }
}

} // namespace maqueta::api::validation
