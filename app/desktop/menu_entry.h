// One person's applications menu can have an entry for Maqueta, with its icon and its file types.
// It needs no administrator. Each system defines these functions in its own folder.
//
// Adding and removing wait for the desktop's own tools: a window calls them on another thread.
#pragma once

#include "base/result.h"

namespace maqueta::app {

enum class MenuEntry {
    Missing, // or it starts another copy of the program
    Added,
    OfSystem, // a package or macOS's bundle provides the entry
};
MenuEntry menuEntry();
// Windows has that name for its menu.
bool menuIsStartMenu();

// The entry starts the running program from where it lies now, and replaces an earlier entry.
base::Status addMenuEntry();
base::Status removeMenuEntry();

} // namespace maqueta::app
