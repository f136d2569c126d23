// The model has no internet, but a program must not fail because of that. These functions say which
// names and addresses lie out there.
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
