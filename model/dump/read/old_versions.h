// An object of a version that Kubernetes 1.32 does not store becomes one of the version that it
// does.
#pragma once

#include "api/kind.h"
#include "base/json.h"

#include <string_view>

namespace maqueta::dump::reading {

// It is api::findKind(), and also knows the group "extensions".
api::Kind builtInKind(std::string_view apiVersion, std::string_view kind);

// Old fields are told by their names where that is possible, since some dumps name no version.
void makeServed(api::Kind kind, base::Json& object);

} // namespace maqueta::dump::reading
