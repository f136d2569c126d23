// The difference between two versions of a manifest can be made in a third one, as in a rebase.
#pragma once

#include "api/kind.h"
#include "base/json.h"

namespace maqueta::api {

// Returns `target` with what differs between `before` and `after`. All else in it stays. Lists
// merge by their keys, as in a strategic merge patch. The three may have any type at any place.
base::Json withChanges(Kind kind, const base::Json& target, const base::Json& before,
                       const base::Json& after);

} // namespace maqueta::api
