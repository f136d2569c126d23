// What the window needs from the system's desktop.
#pragma once

#include <string>

namespace maqueta::platform {

bool hasDisplay();
// Returns whether the person has asked the system for less motion.
bool systemReducesMotion();

bool canOpenTerminal();
// Opens a terminal in the home folder, with this variable set. It outlives the program. Returns
// whether it started.
bool openTerminal(const std::string& name, const std::string& value);

} // namespace maqueta::platform
