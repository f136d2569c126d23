// Attaches the volumes of CSI drivers to the nodes of the pods that mount them, and detaches them
// afterwards (pkg/controller/volume/attachdetach). It also does the driver's part, which takes time
// (kubernetes-csi/external-attacher).
//
// An unreachable node may still write to its disk. It keeps the disk for six minutes, unless a
// person puts the node out of service.
#pragma once

#include "controllers/loop/registry.h"
#include "sim/persistent_map.h"

namespace maqueta::controllers {

// Since when no pod needs an attachment.
struct DetachRequest {
    sim::Time since;
    std::int64_t leaseVersion = 0; // of its node, at that time
};
using DetachRequests = sim::PersistentMap<api::Text, DetachRequest>; // by the attachment's name

// A digest of the name of the attached volume.
std::uint64_t volumeDigestOfAttachment(const api::Object& attachment);

void onChangeForAttachments(Step& step, api::Kind kind, const api::Versioned& before,
                            const api::Versioned& now);
// The key is a claim: asks for an attachment on each node where a pod mounts it.
Outcome reconcileAttaching(Sync& sync);
// The key is a VolumeAttachment: completes it, and ends it when no pod needs it.
Outcome reconcileAttachment(Sync& sync);

// Returns the manifest of the attachment of a volume to a node.
base::Json attachmentFor(const Text& volume, const Text& node, const Text& driver);

} // namespace maqueta::controllers
