// Clients live in their own time: what they read of the shown moment has to look as if it were now.
#pragma once

#include "api/schema/schema.h"
#include "base/json.h"
#include "sim/time.h"

namespace maqueta::api::http {

// Moves every time in an object that many nanoseconds; whole seconds, so that what was printed
// without a fraction stays so.
void shiftDates(base::Json& tree, const schema::Struct& type, sim::Duration by);
// Of an object of that kind; of custom resources only the metadata are known.
void shiftDates(base::Json& object, Kind kind, sim::Duration by);

} // namespace maqueta::api::http
