// Warnings shared by pods, volumes and claims.
#pragma once

#include "api/validation/field.h"

namespace maqueta::api::validation {

void warnAt(Complaints& warnings, const Field& place, const std::string& text);
void warnOfAddress(Complaints& warnings, const Field& ip);
void warnOfNodeLabel(Complaints& warnings, const Field& key);
void warnOfClaimSize(Complaints& warnings, const Field& spec);

} // namespace maqueta::api::validation
