// A quota that refuses a workload's pods leaves no trace but a condition or an event of the
// workload. The problem is read from there, in the API's own words.
#pragma once

#include "application/finding/entry.h"
#include "store/value.h"

namespace maqueta::application::finding {

// Returns nothing once the workload has its pods, or the quota has room for the next one.
std::optional<Problem> quotaRefusalOf(const Entry& workload, const Entries& entries,
                                      const store::Table& table);

} // namespace maqueta::application::finding
