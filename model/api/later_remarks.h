// The remarks on fields that the oldest version drops or lacks. Each has one unless it is listed as
// simulated, so that a new release's fields are not ignored in silence.
#pragma once

#include "api/treatment.h"
#include "api/version.h"

#include <functional>
#include <optional>
#include <vector>

namespace maqueta::api {

// remarksOn() includes these.
std::vector<Remark> remarksOnLaterFields(const base::Json& object, std::optional<Version> sentTo);
// The oldest version after `own` that `accepts` the object, and drops no field of it that another
// version keeps.
std::optional<Version> laterVersionThatKeeps(const base::Json& object, Version own,
                                             const std::function<bool(Version)>& accepts);

} // namespace maqueta::api
