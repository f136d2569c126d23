// The kubelet makes the files of a configMap, secret, downwardAPI or projected volume
// (pkg/volume/projected, pkg/volume/util/atomic_writer.go).
#pragma once

#include "node/inside/sources.h"
#include "shell/files/tree.h"

namespace maqueta::node {

// The files lie in the folder to which this link leads, and the volume's root has links to them.
inline constexpr std::string_view dataLink = "/..data";

bool isProjected(const api::Volume& volume);
bool holdsSecret(const api::Volume& volume);
bool shows(const api::Volume& volume, const api::Object& configMapOrSecret);
// Admission gives a pod this volume, and keeps only its name.
api::Volume tokenVolumeOf(const api::Pod& pod);

// Returns nothing when `old` may stay: it has the same files, or a source has gone.
std::optional<shell::Tree> project(const api::Volume& volume, const Sources& sources,
                                   const shell::Tree* old);

} // namespace maqueta::node
