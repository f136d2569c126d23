// Converts objects of old API versions to the version that Kubernetes stores today.
#pragma once

#include "api/kind.h"
#include "base/json.h"

#include <string_view>

namespace maqueta::dump::reading {

// Like api::findKind(), but also accepts the group "extensions".
api::Kind builtInKind(std::string_view apiVersion, std::string_view kind);

// Old fields are recognised by name where possible, since some dumps give no version.
void makeServed(api::Kind kind, base::Json& object);

} // namespace maqueta::dump::reading
