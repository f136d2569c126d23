// Carries changes of a stored object over to the manifest that it came from.
//
// The API server drops, fills in and respells fields. So a manifest is never compared with a stored
// object, only its stored form is. What the two do not differ in stays as it was written.
#pragma once

#include "api/version.h"
#include "base/json.h"
#include "store/value.h"

namespace maqueta::manifest {

// Returns what asManifest() would give right after `written` was applied, or null if it is no
// object. The cluster only supplies the definitions of custom kinds.
base::Json storedForm(const base::Json& written, const store::Root& cluster, api::Version version);

// Returns `written` with the changes that lead from `before` to `after`.
base::Json withChanges(const base::Json& written, base::Json before, base::Json after);

// Returns whether `result` lacks a value that `changed` has gained since `before`.
bool losesChanges(const base::Json& before, const base::Json& changed, const base::Json& result);

// Returns `before` with those of the changes to `edited` that `live` has, too.
base::Json changesInEffect(const base::Json& before, const base::Json& edited,
                           const base::Json& live);

} // namespace maqueta::manifest
