// An object as a person would write it: without what the API server, admission and controllers
// wrote into it. A default stays only where the annotation of the last apply has it, so an object
// that was never applied, such as one of Helm, loses all defaults. Edits keep that annotation up to
// date. It cannot be shown instead, because it misses `kubectl scale` and `kubectl patch`.
#pragma once

#include "api/object.h"
#include "base/json.h"

namespace maqueta::manifest {

base::Json asManifest(const api::Object& object);

} // namespace maqueta::manifest
