#include "api/codec/parts.h"
#include "api/validation/objects/objects.h"
#include "api/validation/workloads/pod_checks.h"

namespace maqueta::api::validation {
namespace {

// Kubernetes reports the errors of such a file at its source, without the index.
void checkDownwardFile(const Field& item, const Field& source) {
    const Field file = item.under(source);
    checkFilePath(file["path"]);
    if (const Field reference = file["fieldRef"]) {
        checkFieldReference(reference, {"metadata.annotations", "metadata.labels", "metadata.name",
                                        "metadata.namespace", "metadata.uid"});
        if (file["resourceFieldRef"])
            file.invalidAs("\"resource\"",
                           "fieldRef and resourceFieldRef can not be specified simultaneously");
    } else if (file["resourceFieldRef"]) {
        checkResourceReference(file["resourceFieldRef"], true);
    } else {
        file.required("one of fieldRef and resourceFieldRef is required");
    }
    checkFileMode(file["mode"]);
}

// Kubernetes looks at them in this order, and takes the first that is there.
// clang-format off
constexpr const char* podVolumeTypes[] = {
    "emptyDir", "hostPath", "gitRepo", "gcePersistentDisk", "awsElasticBlockStore", "secret", "nfs",
    "iscsi", "glusterfs", "flocker", "persistentVolumeClaim", "rbd", "cinder", "cephfs", "quobyte",
    "downwardAPI", "fc", "flexVolume", "configMap", "azureFile", "vsphereVolume",
    "photonPersistentDisk", "portworxVolume", "azureDisk", "storageos", "projected", "scaleIO",
    "csi", "ephemeral", "image"};
// clang-format on

std::string claimNameOf(const Field& volume, std::string_view podName) {
    return std::string(podName) + "-" + volume["name"].text();
}

void checkOneSource(const Field& volume, std::string_view podName) {
    const Field name = volume["name"];
    bool found = false;
    for (const char* field : podVolumeTypes) {
        if (!volume.json().contains(field)) continue;
        const std::string_view type = field;
        const Field source = volume[field];
        if (std::exchange(found, true)) {
            // Kubernetes misspells two of them here.
            volume[type == "downwardAPI" ? "downwarAPI"
                   : type == "cephfs"    ? "cephFS"
                                         : field]
                .forbidden("may not specify more than 1 volume type");
        } else {
            checkVolumeSource(source, type, "Volume");
            if (type == "ephemeral" && !podName.empty() && !name.empty()) {
                const std::string claim = claimNameOf(volume, podName);
                for (const std::string& wrong : dns1123SubdomainErrors(claim))
                    name.invalid("PVC name " + goQuoted(claim) + ": " + wrong);
            }
        }
        if (source["initiatorName"] &&
            name.text().size() + source["targetPortal"].text().size() >= 64)
            name.invalid("Total length of <volume name>:<iscsi.targetPortal> must be under 64 "
                         "characters if iscsi.initiatorName is specified.");
    }
    if (!found) volume.required("must specify a volume type");
}

} // namespace

void checkFileMode(const Field& mode) {
    if (mode.number() < 0 || mode.number() > 0777)
        mode.invalid("must be a number between 0 and 0777 (octal), both inclusive");
}

void checkFilePath(const Field& path) {
    path.need();
    checkDescendingPath(path);
    // "..data" and its like belong to the kubelet.
    if (path.text().starts_with("..") && !path.text().starts_with("../"))
        path.invalid("must not start with '..'");
}

void checkProjected(const Field& projected) {
    NameSet paths;
    const auto occupy = [&](const Field& path, const Field& shown) {
        if (!path.empty() && !paths.insert(path.text()).second)
            shown.under(projected).invalid("conflicting duplicate paths");
    };
    for (const Field& source : projected["sources"].items()) {
        int count = 0;
        for (const char* type : {"secret", "configMap"})
            if (const Field keys = source[type]) {
                ++count;
                keys["name"].need();
                for (const Field& item : keys["items"].items()) {
                    item.check("KeyToPath");
                    occupy(item["path"], keys["name"]);
                }
            }
        if (const Field downward = source["downwardAPI"]) {
            ++count;
            for (const Field& item : downward["items"].items()) {
                checkDownwardFile(item, downward);
                occupy(item["path"], item["path"]);
            }
        }
        if (const Field token = source["serviceAccountToken"]) {
            ++count;
            token.check("ServiceAccountTokenProjection");
            checkFilePath(token["path"].under(projected["path"]));
        }
        if (count > 1) source.forbidden("may not specify more than 1 volume type per source");
    }
}

// Kubernetes misspells the field.
void checkNoUid(const Field& meta) {
    meta["uid"].under(meta["uID"]).forbid("cannot be set");
}

void checkInlineCsi(const Field& source) {
    const Field secret = source["nodePublishSecretRef"];
    if (secret && secret["name"].need())
        secret["name"].under(source["name"]).follows(dns1123SubdomainErrors);
}

void checkSizeLimit(const Field& limit) {
    if (limit.text().starts_with('-'))
        limit.forbidden("SizeLimit field must be a valid resource quantity");
}

void checkDownwardFiles(const Field& source) {
    for (const Field& item : source["items"].items()) checkDownwardFile(item, source);
}

SoundVolumes checkVolumes(const Field& volumes, std::string_view podName) {
    const std::vector<Field> all = volumes.items();
    NameSet ownClaims;
    for (const Field& volume : all)
        if (volume["ephemeral"] && !podName.empty()) ownClaims.insert(claimNameOf(volume, podName));
    SoundVolumes sound;
    for (const Field& volume : all) {
        const std::size_t errors = volumes.checks().count();
        const Field name = volume["name"], claim = volume["persistentVolumeClaim"];
        checkOneSource(volume, podName);
        volume.check("Volume");
        if (sound.contains(name.text())) name.duplicate();
        if (volumes.checks().count() == errors) sound[name.text()] = claim || volume["ephemeral"];
        if (ownClaims.contains(claim["claimName"].text()))
            claim["claimName"].invalid(
                "must not reference a PVC that gets created for an ephemeral volume");
    }
    return sound;
}

} // namespace maqueta::api::validation
