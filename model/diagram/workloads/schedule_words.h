// The times of a CronJob, as people say them.
#pragma once

#include "base/sentence.h"
#include "sim/time.h"

namespace maqueta::diagram {

// "12:40", "3 h 05 min", "2 d 4 h"
std::string countdownText(sim::Duration left);
// "every hour", "every 5 min", "every day at 3:00", or else the five fields as they are.
base::Sentence scheduleInWords(const std::string& schedule);

} // namespace maqueta::diagram
