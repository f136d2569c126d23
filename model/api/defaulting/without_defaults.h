// This is the inverse of defaulting: an object without the fields that the API would fill in.
#pragma once

#include "api/kind.h"
#include "base/json.h"

namespace maqueta::api {

// `object` is a stored one, as it is printed. A field goes only if applyDefaults() gives it the
// same value again. Fields that `written` has stay: a person wrote those down. It may be null.
base::Json withoutDefaults(Kind kind, const base::Json& object, const base::Json& written);

} // namespace maqueta::api
