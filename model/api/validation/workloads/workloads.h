// These check the kinds that hold a pod template and that the API keeps as JSON.
#pragma once

#include "api/kinds/all.h"
#include "api/validation/checks.h"

namespace maqueta::api::validation {

bool isWorkload(Kind kind);
// An object of another kind passes.
void checkWorkload(Checks& checks, const Kept& object);
void checkWorkloadUpdate(Checks& checks, const Kept& before, const Kept& now,
                         const Json* treeBefore, const Json* tree);

} // namespace maqueta::api::validation
