// Exports the user's objects as manifests. The journal holds the original text of their files.
#pragma once

#include "history/history.h"
#include "manifest/cluster_objects.h"

#include <set>

namespace maqueta::document {

manifest::Originals originalsOf(const history::History& history,
                                const std::set<std::uint64_t>& ignoredActs = {});

// Returns the objects at the cursor. Save as manifests and the YAML export both write this.
manifest::ClusterYaml manifestsOf(const history::History& history);

// Returns the text that the object had in its file, or nothing when it has changed since.
std::string originalText(const api::Object& object, const history::History& history);

} // namespace maqueta::document
