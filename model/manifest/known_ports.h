// The ports on which a pod's programs are known to listen, whatever its containers declare.
#pragma once

#include "base/json.h"

#include <string>
#include <string_view>
#include <vector>

namespace maqueta::manifest {

struct KnownPort {
    std::uint16_t port = 0;
    std::string image;
};
using KnownPorts = std::vector<KnownPort>; // One for each container, or none.

// A false warning costs more trust than a missing one. So a port counts as known only where no
// command, variable or file can have changed it, in any container of the pod.
KnownPorts knownPortsOf(const base::Json& podSpec);

// Whether an element of `list` has a text `field` that contains `part`.
bool anyHas(const base::Json& list, const char* field, std::string_view part);

} // namespace maqueta::manifest
