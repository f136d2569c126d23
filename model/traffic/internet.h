// Which names and addresses count as being on the internet. The model has none, but a program must
// not fail because of that. Only programs in pods resolve such names.
#pragma once

#include "sim/time.h"
#include "traffic/rules.h"

namespace maqueta::traffic {

inline constexpr sim::Duration internetRoundTrip = sim::milliseconds(20);

bool isPublic(Ip address);
// Returns an address of a range for documentation. A name has none unless it ends in a well-known
// top-level domain that is not also a namespace.
Ip addressOnInternet(const Rules& rules, std::string_view name);

} // namespace maqueta::traffic
