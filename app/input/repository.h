// Reads what can be read of a folder that is to be drawn, and warns of the rest. Charts and
// kustomizations in its subfolders are built, and of several variants one is taken.
#pragma once

#include "app/input/manifests.h"
#include "app/input/releases.h"
#include "manifest/folder.h"

#include <functional>

namespace maqueta::app {

// Reads a file, or builds a folder.
using ReadPath = std::function<base::Result<std::vector<manifest::ManifestObject>>(
    const std::filesystem::path&, const Release&)>;

// Adds its warnings and its variants to `input`.
std::vector<manifest::ManifestObject> readRepository(const std::filesystem::path& root,
                                                     const manifest::FolderFiles& files,
                                                     const InputOptions& options,
                                                     const ReadPath& read, ManifestInput& input);

// Whether a file is worth a try as a manifest.
bool mayHoldManifests(const std::filesystem::path& file);

} // namespace maqueta::app
