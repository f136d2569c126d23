// Reads and writes durations such as "90s", "1h30m", "500ms" and "2.5s".
#pragma once

#include "base/fields.h"
#include "sim/time.h"

namespace maqueta::sim {

base::Result<Duration> parseDuration(std::string_view text);
// Errors are recorded in `f`.
Duration readDuration(base::Fields& f, const char* name);
std::string durationText(Duration length);

} // namespace maqueta::sim
