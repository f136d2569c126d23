#include "api/kinds/attachments.h"

#include "api/codec/parts.h"
#include "api/codec/typed.h"
#include "api/kinds/volumes.h"
#include "base/hash.h"

#include <cinttypes>
#include <cstdio>

namespace maqueta::api {
namespace {

using Makes = KnownDriver::Makes;

constexpr KnownDriver knownDrivers[] = {
    {names::localProvisioner, Makes::Folder, "/var/local-path-provisioner"}, // kind, k3s
    {"k8s.io/minikube-hostpath", Makes::Folder, "/tmp/hostpath-provisioner"},
    {"hostpath.csi.k8s.io", Makes::Folder, "/var/lib/csi-hostpath-data"}, // minikube's add-on
    {"docker.io/hostpath", Makes::Folder, "/var/lib/k8s-pvs"},
    {"microk8s.io/hostpath", Makes::Folder, "/var/snap/microk8s/common/default-storage"},
    {"kubevirt.io.hostpath-provisioner", Makes::Folder, "/var/lib/csi-hostpath-data"}, // CRC
    {"openebs.io/local", Makes::Folder, "/var/openebs/local"},                         // k0s
    {"ebs.csi.aws.com"},
    {"ebs.csi.eks.amazonaws.com"},
    {"pd.csi.storage.gke.io"},
    {"disk.csi.azure.com"},
    {"cinder.csi.openstack.org"},
    {"csi.vsphere.vmware.com"},
    {"dobs.csi.digitalocean.com"},
    {"linodebs.csi.linode.com"},
    {"csi.hetzner.cloud"},
    {"blockvolume.csi.oraclecloud.com"},
    {"efs.csi.aws.com", Makes::Share},
    {"filestore.csi.storage.gke.io", Makes::Share},
    {"file.csi.azure.com", Makes::Share},
};

struct Migration {
    std::string_view plugin;
    const char* source; // A volume of the plugin has this field in its spec.
    std::string_view driver;
};
constexpr Migration migrations[] = {
    {"kubernetes.io/aws-ebs", "awsElasticBlockStore", "ebs.csi.aws.com"},
    {"kubernetes.io/gce-pd", "gcePersistentDisk", "pd.csi.storage.gke.io"},
    {"kubernetes.io/azure-disk", "azureDisk", "disk.csi.azure.com"},
    {"kubernetes.io/azure-file", "azureFile", "file.csi.azure.com"},
    {"kubernetes.io/cinder", "cinder", "cinder.csi.openstack.org"},
    {"kubernetes.io/vsphere-volume", "vsphereVolume", "csi.vsphere.vmware.com"},
    {"kubernetes.io/portworx-volume", "portworxVolume", "pxd.portworx.com"},
};

} // namespace

const KnownDriver* knownDriver(std::string_view provisioner) {
    const std::string_view migrated = migratedDriverOf(provisioner);
    for (const KnownDriver& driver : knownDrivers)
        if (driver.name == provisioner || driver.name == migrated) return &driver;
    return nullptr;
}

std::string_view migratedDriverOf(std::string_view plugin) {
    for (const Migration& migration : migrations)
        if (migration.plugin == plugin) return migration.driver;
    return {};
}

std::string_view migratedPluginOf(const Object& volume) {
    const base::Json& spec = codec::at(codec::valueOf(volume.rest), "spec");
    for (const Migration& migration : migrations)
        if (spec.contains(migration.source)) return migration.plugin;
    return {};
}

Text csiDriverOf(const Object& volume) {
    const auto& csi = codec::readCached<PersistentVolume>(volume.rest).csi;
    return csi ? csi->driver : Text(migratedDriverOf(migratedPluginOf(volume)));
}

Text attacherOf(const Object& volume, const ObjectLookup& find) {
    const Text name = csiDriverOf(volume);
    if (name.empty()) return {};
    if (const Object* driver = find(Kind::CSIDriver, {}, name))
        return codec::readCached<CsiDriver>(driver->rest).attachRequired ? name : Text();
    const KnownDriver* known = knownDriver(name);
    return !known || known->makes == Makes::Disk ? name : Text();
}

const CsiNode& readCsiNode(const Object& csiNode) {
    return codec::readCached<CsiNode>(csiNode.rest);
}

VolumeAttachment readAttachment(const Object& attachment) {
    VolumeAttachment result = codec::readCached<VolumeAttachment>(attachment.rest);
    if (attachment.meta.terminating()) result.attached = false;
    return result;
}

const Text& attachedVolumeOf(const Object& attachment) {
    return codec::readCached<VolumeAttachment>(attachment.rest).persistentVolumeName;
}

Text attachmentName(std::string_view volume, std::string_view node) {
    std::string name = "csi-";
    for (std::uint64_t quarter = 1; quarter <= 4; ++quarter) {
        char digits[17];
        std::snprintf(digits, sizeof digits, "%016" PRIx64,
                      base::hashBytes(node, base::hashBytes(volume, quarter)));
        name += digits;
    }
    return name;
}

bool canMount(const Text& ns, const Text& claim, const Text& node, const ObjectLookup& find) {
    const Object* object = find(Kind::PersistentVolumeClaim, ns, claim);
    const Text name = object ? readClaim(*object).volumeName : Text();
    const Object* volume = name.empty() ? nullptr : find(Kind::PersistentVolume, {}, name);
    if (!volume) return false;
    if (attacherOf(*volume, find).empty()) return true;
    const Object* attachment = find(Kind::VolumeAttachment, {}, attachmentName(name, node));
    return attachment && readAttachment(*attachment).attached;
}

} // namespace maqueta::api
