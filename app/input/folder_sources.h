// What kustomize or helm would read and fetch for a folder, found without running them.
#pragma once

#include "base/result.h"

#include <filesystem>
#include <set>
#include <string>
#include <vector>

namespace maqueta::app {

// kustomize reads the files and URLs that these members name, in any case of letters.
inline constexpr std::string_view kustomizePathMembers =
    "bases components configurations crds env envs files generators patchesstrategicmerge path "
    "paths resources targetfilepath transformers validators";

// The addresses that building the folder would fetch, also for its bases, plugins and schemas.
// Fails for a kustomization that cannot be read, because nobody knows what that one fetches.
base::Result<std::set<std::string>> remoteAddressesOf(const std::filesystem::path& folder);

// What reading this file or folder reads beside its own manifests: the targets of its links, and
// the bases and files of its kustomizations.
std::vector<std::string> pathsBehind(const std::filesystem::path& input);

} // namespace maqueta::app
