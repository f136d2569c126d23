// Removes from an object what must not or cannot go into a document.
#pragma once

#include "api/kind.h"
#include "base/json.h"

#include <cstddef>
#include <map>
#include <string>

namespace maqueta::dump::reading {

// Counts by name.
using Tally = std::map<std::string, std::size_t>;

// Empties the values of a Secret, also of one nested in an object of another kind, and returns how
// many Secrets it found. Several tools copy the values into annotations, so only those that name
// the ServiceAccount are kept. ConfigMaps and environment variables are not touched.
std::size_t dropSecretValues(base::Json& tree);

// Removes placeholders such as ***HIDDEN*** that tools write for addresses. True if there was one.
bool dropHiddenAddresses(api::Kind kind, base::Json& object);

// Counts each dropped field under a name such as "Pod.status.observedGeneration".
void dropUnknownFields(api::Kind kind, base::Json& object, Tally& dropped);

} // namespace maqueta::dump::reading
