// The name of a machine, as its card shows it.
#pragma once

#include <string_view>

namespace maqueta::diagram {

// A card shows a machine's name without the domain that a cloud puts behind it.
inline std::string_view hostOf(std::string_view machine) {
    return machine.substr(0, machine.find('.'));
}

// Returns the width of the name in bold. Every digit counts as the widest, so that worker-1 and
// worker-4 are fitted alike.
double machineNameWidth(std::string_view name, double px);

} // namespace maqueta::diagram
