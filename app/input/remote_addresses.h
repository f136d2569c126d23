// What kustomize or helm would fetch for a folder, found without running them.
#pragma once

#include "base/result.h"

#include <filesystem>
#include <set>
#include <string>

namespace maqueta::app {

// kustomize reads the files and URLs that these members name, in any case of letters.
inline constexpr std::string_view kustomizePathMembers =
    "bases components configurations crds env envs files generators patchesstrategicmerge path "
    "paths resources targetfilepath transformers validators";

// The addresses that building the folder would fetch, also for its bases, plugins and schemas.
// Fails for a kustomization that cannot be read, because nobody knows what that one fetches.
base::Result<std::set<std::string>> remoteAddressesOf(const std::filesystem::path& folder);

} // namespace maqueta::app
