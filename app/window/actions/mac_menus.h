// The window's menus stand in its top bar on every system. macOS also has a bar at the top of the
// screen, where people look for a few things.
//
// The menus stay in the window because many of their keys are plain letters and arrows, and
// providers refill them as they open.
#pragma once

#include "app/window/actions/action_registry.h"

namespace maqueta::app {

// Puts About and Preferences into the application's menu, where Qt has Hide and Quit, and adds a
// menu that minimizes the window. It does nothing on other systems.
void addMacMenus(const ActionRegistry& registry, QWidget* window);

} // namespace maqueta::app
