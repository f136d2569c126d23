// ValidatePersistentVolume and ValidatePersistentVolumeClaim (pkg/apis/core/validation).
#include "api/codec/parts.h"
#include "api/validation/kept_checks.h"
#include "base/quantity.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace {

using codec::at;
using codec::textAt;

constexpr const char* onlyOnce = "ReadWriteOncePod";

void checkModes(Checks& checks, const Json& modes) {
    const Path path("spec.accessModes");
    bool once = false, others = false;
    for (const Json& mode : modes) {
        const std::string name = mode.get<std::string>();
        constexpr std::string_view known[] = {"ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce",
                                              "ReadWriteOncePod"};
        if (std::find(std::begin(known), std::end(known), name) == std::end(known))
            checks.notSupported(
                path, goQuoted(name),
                {"ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"});
        (name == onlyOnce ? once : others) = true;
    }
    if (once && others)
        checks.forbidden(path, "may not use ReadWriteOncePod with other access modes");
}

void checkPositive(Checks& checks, const Path& path, const Json& amount) {
    const auto read = base::Quantity::parse(amount.is_string() ? amount.get<std::string>() : "0");
    if (read && read->sign() <= 0)
        checks.invalidText(path, read->text(), "must be greater than zero");
}

void checkVolumeMode(Checks& checks, const Json& spec) {
    if (const Json& mode = at(spec, "volumeMode"); !mode.is_null())
        checkOneOf(checks, "spec.volumeMode", mode, {"Block", "Filesystem"});
    const Text storage = textAt(spec, "storageClassName");
    if (!storage.empty())
        checks.invalidText("spec.storageClassName", storage, dns1123SubdomainErrors(storage));
}

constexpr std::string_view volumeSources[] = {"hostPath",
                                              "gcePersistentDisk",
                                              "awsElasticBlockStore",
                                              "glusterfs",
                                              "flocker",
                                              "nfs",
                                              "rbd",
                                              "quobyte",
                                              "cephfs",
                                              "iscsi",
                                              "cinder",
                                              "fc",
                                              "flexVolume",
                                              "azureFile",
                                              "vsphereVolume",
                                              "photonPersistentDisk",
                                              "portworxVolume",
                                              "azureDisk",
                                              "scaleIO",
                                              "local",
                                              "storageos",
                                              "csi"};

void requireParts(Checks& checks, const Path& path, const Json& source,
                  std::initializer_list<const char*> parts) {
    for (const char* part : parts)
        if (textAt(source, part).empty()) checks.required(path.child(part));
}

void checkVolumeSource(Checks& checks, const Json& spec, std::string_view name) {
    const Json& source = at(spec, std::string(name).c_str());
    const Path path = Path("spec").child(name);
    if (name == "hostPath") requireParts(checks, path, source, {"path"});
    if (name == "nfs") {
        requireParts(checks, path, source, {"server", "path"});
        const Text place = textAt(source, "path");
        if (!place.empty() && !place.view().starts_with("/"))
            checks.invalidText(path.child("path"), place, "must be an absolute path");
    }
    if (name == "csi") requireParts(checks, path, source, {"driver", "volumeHandle"});
    if (name != "local") return;
    requireParts(checks, path, source, {"path"});
    if (at(at(spec, "nodeAffinity"), "required").is_null())
        checks.required("spec.nodeAffinity", "Local volume requires node affinity");
}

} // namespace

void checkVolume(Checks& checks, const Json& tree) {
    const Json& spec = at(tree, "spec");
    const Json& modes = at(spec, "accessModes");
    if (modes.empty()) checks.required("spec.accessModes");
    checkModes(checks, modes);
    const Json& capacity = at(spec, "capacity");
    const Path capacityPath("spec.capacity");
    if (capacity.empty()) checks.required(capacityPath);
    if (at(capacity, "storage").is_null() || capacity.size() > 1)
        checks.notSupported(capacityPath, "core.ResourceList{}", {"storage"});
    if (capacity.is_object())
        for (const auto& [name, amount] : capacity.items())
            checkPositive(checks, capacityPath.key(name), amount);
    const Text policy = textAt(spec, "persistentVolumeReclaimPolicy");
    if (!policy.empty())
        checkOneOf(checks, "spec.persistentVolumeReclaimPolicy", policy.view(),
                   {"Delete", "Recycle", "Retain"});
    bool found = false;
    for (const std::string_view name : volumeSources) {
        if (at(spec, std::string(name).c_str()).is_null()) continue;
        if (found)
            checks.forbidden(Path("spec").child(name), "may not specify more than 1 volume type");
        else
            checkVolumeSource(checks, spec, name);
        found = true;
    }
    if (!found) checks.required("spec", "must specify a volume type");
    if (policy == "Recycle" && textAt(at(spec, "hostPath"), "path") == "/")
        checks.forbidden("spec.persistentVolumeReclaimPolicy",
                         "may not be 'recycle' for a hostPath mount of '/'");
    checkVolumeMode(checks, spec);
}

void checkVolumeClaim(Checks& checks, const Json& tree) {
    checkClaimSpec(checks, "spec", at(tree, "spec"));
}

void checkClaimSpec(Checks& checks, const Path&, const Json& spec) {
    const Json& modes = at(spec, "accessModes");
    if (modes.empty()) checks.required("spec.accessModes", "at least 1 access mode is required");
    if (const Json& selector = at(spec, "selector"); !selector.is_null())
        checkLabelSelector(checks, "spec.selector", selector);
    checkModes(checks, modes);
    const Json& storage = at(at(at(spec, "resources"), "requests"), "storage");
    const Path storagePath = Path("spec.resources").key("storage");
    if (storage.is_null())
        checks.required(storagePath);
    else
        checkPositive(checks, storagePath, storage);
    checkVolumeMode(checks, spec);
}

} // namespace maqueta::api::validation
