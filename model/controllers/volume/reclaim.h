// The persistent volume controller carries out the reclaim policy of a volume whose claim has gone
// (pkg/controller/volume/persistentvolume/pv_controller.go, reclaimVolume).
#pragma once

#include "controllers/loop/kept.h"

namespace maqueta::controllers {

// The message is written only when the phase changes.
Written updateVolumePhase(Sync& sync, const api::Versioned& volume, std::string_view phase,
                          const std::string& message = {});
// Makes the volume Available. One that a person kept for a claim stays kept for it.
Outcome unbindVolume(Sync& sync, const api::Versioned& volume);
// Marks the volume as Released, and retains, deletes or recycles it.
Outcome releaseVolume(Sync& sync, const api::Versioned& volume);
// Writes the annotation and the finalizer that say who has to delete a provisioned volume.
Written markDeleter(Sync& sync, const api::Versioned& volume);
// Returns the volume that this pod empties, or an empty text.
Text recycledBy(const api::Object& pod);

} // namespace maqueta::controllers
