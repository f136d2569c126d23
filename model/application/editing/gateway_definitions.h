// Kubernetes comes without the Gateway API, so the palette brings short definitions of its own.
#pragma once

#include "base/json.h"

#include <vector>

namespace maqueta::application {

// They check the fields that the model reads, and keep all others.
std::vector<base::Json> gatewayDefinitions();

} // namespace maqueta::application
