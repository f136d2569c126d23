// One person's applications menu can have an entry for Maqueta, with its icon and its file types.
// It needs no administrator. Each system defines these functions in its own folder.
//
// Adding and removing wait for the desktop's own tools: a window calls them on another thread.
//
// Windows reads the file types from the Linux files in packaging/, so each is described once. Their
// names are Spanish when Windows is. A snapshot gets a name and an icon, but no double click opens
// it. Removing the entry leaves other programs' registry values and shortcuts alone.
#pragma once

#include "base/result.h"

namespace maqueta::app {

enum class MenuEntry {
    Missing, // or it starts another copy of the program
    Added,
    OfSystem, // a package or macOS's bundle provides the entry
};
MenuEntry menuEntry();
// True on Windows, where the menu is called the Start menu.
bool menuIsStartMenu();

// The entry starts the running program from where it lies now, and replaces an earlier entry.
base::Status addMenuEntry();
base::Status removeMenuEntry();

} // namespace maqueta::app
