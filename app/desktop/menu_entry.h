// Maqueta's entry in the applications menu of one person, with its icon and its file types. These
// are three files under XDG_DATA_HOME, so no root is needed.
//
// Adding and removing wait for the desktop's own tools: a window calls them on another thread.
#pragma once

#include "base/result.h"

namespace maqueta::app {

enum class MenuEntry {
    Missing, // or it starts another copy of the program
    Added,
    OfSystem, // a package has installed this program and its entry for everybody
};
MenuEntry menuEntry();

// The entry starts the running program from where it lies now, and replaces an earlier entry.
base::Status addMenuEntry();
base::Status removeMenuEntry();

} // namespace maqueta::app
