// Tells a client that what it has written would act in a real cluster, and does not here.
#pragma once

#include "api/object.h"
#include "store/value.h"

#include <vector>

namespace maqueta::app {

// Empty when there is nothing to say. In English, like the API server's own warnings.
std::string modelWarning(const api::Object& stored, const store::Table& objects);
// Of the fields of later versions that the cluster drops, or only stores.
std::vector<std::string> fieldWarnings(const base::Json& sent, api::Version version);

} // namespace maqueta::app
