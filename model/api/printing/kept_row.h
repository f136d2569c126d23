// The rows of kinds that are kept as JSON.
#pragma once

#include "api/printing/print.h"

namespace maqueta::api::printing {

// Without columns of its own a kind has its name and its age.
std::span<const Column> keptColumnsOf(Kind kind);
std::vector<base::Json> keptCellsOf(const Object& object, sim::Time now);

} // namespace maqueta::api::printing
