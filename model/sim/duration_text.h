// These functions read and write a length of time as people do: "90s", "1h30m", "500ms", "2.5s".
#pragma once

#include "base/fields.h"
#include "sim/time.h"

namespace maqueta::sim {

base::Result<Duration> parseDuration(std::string_view text);
// `f` remembers what is wrong.
Duration readDuration(base::Fields& f, const char* name);
std::string durationText(Duration length);

} // namespace maqueta::sim
