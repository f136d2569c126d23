// Which files of a folder are manifests, and which folders another program has to build first.
#pragma once

#include "base/json.h"
#include "base/result.h"

#include <filesystem>
#include <vector>

namespace maqueta::manifest {

// The program that makes manifests of a folder's files, told by the file that it begins with:
// kustomization.yaml, kustomization.yml or Kustomization; Chart.yaml.
enum class FolderKind { Plain, Kustomization, HelmChart };
FolderKind folderKind(const std::filesystem::path& folder);
// The kind of folder that this file marks; Plain for any other file.
FolderKind kindBeginningWith(const std::filesystem::path& file);

struct FolderFiles {
    std::vector<std::filesystem::path> manifests;  // as a walk by name meets them
    std::vector<std::filesystem::path> passedOver; // folders that have to be built
};

// The manifests below a folder: *.yaml, *.yml and *.json, in capitals, too; hidden files and
// folders are left out.
base::Result<FolderFiles> findManifests(const std::filesystem::path& folder);
// The same, but it looks into the folder even if that is a chart or a kustomization.
base::Result<FolderFiles> findManifestsBelow(const std::filesystem::path& folder);

// The warning for a file that holds something else.
base::Error skippedFile(const std::string& file);

// Why the files of a folder that has to be built are not read.
base::Sentence mustBeBuilt(FolderKind kind);

} // namespace maqueta::manifest
