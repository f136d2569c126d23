#pragma once

#include "base/places.h"

namespace maqueta::base {
using LineTable = Places;
} // namespace maqueta::base
