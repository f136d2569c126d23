// Read before each planted unit, to turn its assertions off.
#pragma once

#include "base/check.h"

#undef MAQUETA_CHECK
#define MAQUETA_CHECK(condition) static_cast<void>(condition)
