// Which volumes must be attached to a node before a pod there can mount them, and whether they are
// (pkg/volume/csi/csi_attacher.go). The controller, the kubelet and the picture all decide by this.
#pragma once

#include "api/object.h"

#include <functional>

namespace maqueta::api {

// Finds an object wherever the caller keeps them; nullptr when there is none.
using ObjectLookup = std::function<const Object*(Kind kind, const Text& ns, const Text& name)>;

// The CSI driver that attaches a PersistentVolume. Empty when it needs no attaching: it is a folder
// of a node or a share, or its CSIDriver says `attachRequired: false`.
Text attacherOf(const Object& volume, const ObjectLookup& find);

struct VolumeAttachment {
    Text volume, node;
    bool attached = false; // and not being detached
};
VolumeAttachment readAttachment(const Object& attachment);
// "csi-" and 64 digits.
Text attachmentName(std::string_view volume, std::string_view node);

// Whether the claim has its volume, and that one is attached to the node or needs no attaching.
bool canMount(const Text& ns, const Text& claim, const Text& node, const ObjectLookup& find);

} // namespace maqueta::api
