// A volume's name says where its files come from, so whoever shows or saves them can tell.
#pragma once

#include "base/text.h"

namespace maqueta::node {

// --- A pod has these in its sandbox. Each prefix is followed by the name in the pod's spec.

// Its containers write to these: an emptyDir, or a sort of volume that the model lacks.
inline constexpr std::string_view scratchVolumes = "scratch/";
// The kubelet makes these of ConfigMaps and the downward API.
inline constexpr std::string_view configVolumes = "config/";
// It makes these in the same way, and a Secret or a token is among their sources.
inline constexpr std::string_view secretVolumes = "secret/";
// This one holds the files of /etc, and each container's termination message.
inline constexpr std::string_view kubeletVolume = "kubelet";

inline std::string messagePathOf(std::string_view container) {
    return std::string("/messages/").append(container);
}

// --- These outlive pods.

inline base::Text persistentVolumeName(std::string_view uid) {
    return std::string("volume/").append(uid);
}
// Every hostPath of a machine of the model lies in this one.
inline base::Text machineVolumeName(std::string_view machine) {
    return std::string("machine/").append(machine);
}

} // namespace maqueta::node
