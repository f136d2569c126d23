// These functions take out of an object what must not or cannot go into a document.
#pragma once

#include "api/kind.h"
#include "base/json.h"

#include <cstddef>
#include <map>
#include <string>

namespace maqueta::dump::reading {

// It counts things by their names.
using Tally = std::map<std::string, std::size_t>;

// Empties the values of a Secret, and of each Secret that lies inside an object of another kind.
// It returns how many it found.
std::size_t dropSecretValues(base::Json& tree);

// Tools put words such as ***HIDDEN*** in the place of addresses. It returns whether it found one.
bool dropHiddenAddresses(api::Kind kind, base::Json& object);

// It counts each field under a name such as "Pod.status.observedGeneration".
void dropUnknownFields(api::Kind kind, base::Json& object, Tally& dropped);

} // namespace maqueta::dump::reading
