// A volume's name says where its files come from, so whoever shows or saves them can tell.
#pragma once

#include "base/text.h"

namespace maqueta::node {

// --- Volumes in a pod's sandbox. Each prefix is followed by the name in the pod's spec.

// Writable: an emptyDir, or a sort of volume that the model lacks.
inline constexpr std::string_view scratchVolumes = "scratch/";
// Made from ConfigMaps and the downward API.
inline constexpr std::string_view configVolumes = "config/";
// The same, with a Secret or a token among the sources.
inline constexpr std::string_view secretVolumes = "secret/";
// The files of /etc, and each container's termination message.
inline constexpr std::string_view kubeletVolume = "kubelet";

inline std::string messagePathOf(std::string_view container) {
    return std::string("/messages/").append(container);
}

// --- Volumes that outlive pods.

inline base::Text persistentVolumeName(std::string_view uid) {
    return std::string("volume/").append(uid);
}
// The volume that holds every hostPath of a simulated machine.
inline base::Text machineVolumeName(std::string_view machine) {
    return std::string("machine/").append(machine);
}

} // namespace maqueta::node
