// Has helm render a chart, or kubectl build a kustomization, and reads what it prints.
#pragma once

#include "app/input/manifests.h"
#include "manifest/folder.h"

namespace maqueta::app {

// `hear` gets the program's messages, and `input` the warnings.
base::Result<std::vector<manifest::ManifestObject>>
buildFolder(const std::filesystem::path& folder, manifest::FolderKind kind,
            const InputOptions& options, const std::stop_token& stop,
            const platform::HearErrors& hear, ManifestInput& input);

} // namespace maqueta::app
