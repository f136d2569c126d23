// The inverse of defaulting: an object without the fields that the API would fill in.
#pragma once

#include "api/kind.h"
#include "base/json.h"

namespace maqueta::api {

// `object` is a stored object, as printed. A field is removed only if applyDefaults() restores the
// same value. Fields in `written`, the user's own manifest or null, are kept.
base::Json withoutDefaults(Kind kind, const base::Json& object, const base::Json& written);

} // namespace maqueta::api
