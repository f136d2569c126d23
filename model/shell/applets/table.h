// Every program that any image may have is one row of a table. An image says which of them it has.
#pragma once

#include "shell/process/program.h"

namespace maqueta::shell {

// Returns nullptr when the model has no such program.
const Applet* findApplet(std::string_view name);
// Returns all rows in the order of their names.
const std::vector<Applet>& allApplets();

// The table's parts, by folder.
std::span<const Applet> shellApplets();   // sh/
std::span<const Applet> toolApplets();    // applets/
std::span<const Applet> networkApplets(); // net/

} // namespace maqueta::shell
