#include "manifest/cluster_objects.h"

#include "api/codec.h"
#include "api/patch.h"
#include "api/system_objects.h"
#include "api/walk.h"
#include "manifest/as_manifest.h"

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <string_view>

namespace maqueta::manifest {
namespace {

using api::Kind;
using base::Json;

constexpr std::string_view registry = "/registry/"; // where keys of objects begin
constexpr std::array<std::string_view, 4> systemsNamespaces = {"default", "kube-system",
                                                               "kube-public", "kube-node-lease"};
// Others may name these.
constexpr Kind namedByOthers[] = {
    Kind::Namespace,    Kind::CustomResourceDefinition, Kind::PriorityClass,  Kind::RuntimeClass,
    Kind::StorageClass, Kind::PersistentVolume,         Kind::ServiceAccount, Kind::ConfigMap,
    Kind::Secret,       Kind::PersistentVolumeClaim};

std::size_t rankOf(Kind kind) {
    return std::size_t(std::find(std::begin(namedByOthers), std::end(namedByOthers), kind) -
                       std::begin(namedByOthers));
}

bool isProvisioned(const api::Object& object) {
    return object.kind == Kind::PersistentVolume &&
           object.meta.annotations.contains("pv.kubernetes.io/provisioned-by");
}

// What a new cluster has, unless somebody applied one of the same name.
bool isTheClustersOwn(const api::Object& object) {
    const bool brought = api::isSystemObject(object.meta.ns, object.meta.name) ||
                         (object.kind == Kind::StorageClass && object.meta.name == "standard");
    return brought && !object.meta.annotations.contains(api::lastAppliedAnnotation);
}

bool isAskedFor(const api::Object& object) {
    const std::string_view name = object.meta.name.view();
    switch (object.kind) {
    case Kind::Node:
    case Kind::Lease:
    case Kind::Event:
    case Kind::VolumeAttachment:
    case Kind::EndpointSlice:
    case Kind::Endpoints: return false;
    case Kind::Namespace:
        if (std::find(systemsNamespaces.begin(), systemsNamespaces.end(), name) !=
            systemsNamespaces.end())
            return false;
        break;
    case Kind::PriorityClass:
        if (name.starts_with("system-")) return false;
        break;
    // The provisioner made it for a claim.
    case Kind::PersistentVolume:
        if (isProvisioned(object)) return false;
        break;
    default: break;
    }
    return !isTheClustersOwn(object) && !object.meta.controller() && !object.meta.terminating();
}

// Where a StatefulSet makes its claims, and what they are called up to the pod's number.
void addClaimNames(const api::Object& set, std::set<std::string>& names) {
    const Json json = api::encode(set, 0);
    const auto claims = json["spec"].find("volumeClaimTemplates");
    if (claims == json["spec"].end()) return;
    for (const Json& claim : *claims)
        names.insert(set.meta.ns.str() + '/' + claim["metadata"].value("name", "") + '-' +
                     set.meta.name.str() + '-');
}

bool isMadeBySet(const api::Object& claim, const std::set<std::string>& names) {
    const std::string name = claim.meta.ns.str() + '/' + claim.meta.name.str();
    const std::size_t number = name.find_last_not_of("0123456789") + 1;
    return number < name.size() && names.contains(name.substr(0, number));
}

} // namespace

std::vector<Json> objectsToApply(const store::Root& root) {
    std::vector<const api::Object*> found;
    std::set<std::string> claimNames, provisioned;
    api::forEachKey(root.table, registry, [&](const base::Text&, const store::KeyValue& entry) {
        const auto* object = static_cast<const api::Object*>(entry.value.get());
        if (object->kind == Kind::StatefulSet) addClaimNames(*object, claimNames);
        if (isProvisioned(*object)) provisioned.insert(object->meta.name.str());
        if (isAskedFor(*object)) found.push_back(object);
    });
    std::erase_if(found, [&](const api::Object* object) {
        return object->kind == Kind::PersistentVolumeClaim && isMadeBySet(*object, claimNames);
    });
    std::stable_sort(found.begin(), found.end(), [](const api::Object* a, const api::Object* b) {
        return rankOf(a->kind) < rankOf(b->kind);
    });
    std::vector<Json> out;
    for (const api::Object* object : found) {
        out.push_back(asManifest(*object));
        // Where it is applied, the provisioner makes another volume.
        if (object->kind == Kind::PersistentVolumeClaim && out.back().contains("spec") &&
            provisioned.contains(out.back()["spec"].value("volumeName", "")))
            out.back()["spec"].erase("volumeName");
    }
    return out;
}

} // namespace maqueta::manifest
