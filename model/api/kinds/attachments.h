// The simulated fields of VolumeAttachments, CSIDrivers and CSINodes. The controllers, the kubelet
// and Picture share the functions here, which say which storage drivers run, which volumes must be
// attached before a pod can mount them, and whether they are (pkg/volume/csi/csi_attacher.go).
#pragma once

#include "api/codec/field_list.h"
#include "api/object.h"

#include <functional>

namespace maqueta::api {

// Finds an object wherever the caller keeps them; nullptr when there is none.
using ObjectLookup = std::function<const Object*(Kind kind, const Text& ns, const Text& name)>;

// A provisioner that works without a CSIDriver object, because local clusters or clouds ship it.
struct KnownDriver {
    enum class Makes : std::uint8_t { Folder, Disk, Share };
    std::string_view name;
    Makes makes = Makes::Disk;
    std::string_view folder = {}; // Parent of the volumes' folders on a node.
};
// Returns nullptr for an unknown name. An in-tree plugin is known by its CSI driver.
const KnownDriver* knownDriver(std::string_view provisioner);
// Returns the CSI driver that has taken over a plugin such as kubernetes.io/aws-ebs, or an empty
// text (csi-translation-lib).
std::string_view migratedDriverOf(std::string_view plugin);
// Returns the plugin of a volume that a CSI driver has taken over, or an empty text.
std::string_view migratedPluginOf(const Object& volume);
// Returns the CSI driver of a PersistentVolume, or an empty text.
Text csiDriverOf(const Object& volume);

// The CSI driver that attaches a PersistentVolume. Empty when it needs no attaching: it is a folder
// of a node or a share, or its CSIDriver says `attachRequired: false`.
Text attacherOf(const Object& volume, const ObjectLookup& find);

struct CsiDriver {
    bool attachRequired = true;
};
MAQUETA_FIELDS(CsiDriver, ("spec.attachRequired", attachRequired))

struct CsiNodeDriver {
    Text name;
    std::optional<std::int64_t> allocatableCount;
};
MAQUETA_FIELDS(CsiNodeDriver, name, ("allocatable.count", allocatableCount))

struct CsiNode {
    std::vector<CsiNodeDriver> drivers;
};
MAQUETA_FIELDS(CsiNode, ("spec.drivers", drivers))
const CsiNode& readCsiNode(const Object& csiNode);

struct VolumeAttachment {
    Text persistentVolumeName, nodeName;
    bool attached = false; // False while the volume is being detached.
};
MAQUETA_FIELDS(VolumeAttachment, ("spec.source.persistentVolumeName", persistentVolumeName),
               ("spec.nodeName", nodeName), ("status.attached", attached))
VolumeAttachment readAttachment(const Object& attachment);
const Text& attachedVolumeOf(const Object& attachment);
// "csi-" and 64 digits.
Text attachmentName(std::string_view volume, std::string_view node);

// Whether the claim has its volume, and that one is attached to the node or needs no attaching.
bool canMount(const Text& ns, const Text& claim, const Text& node, const ObjectLookup& find);

} // namespace maqueta::api
