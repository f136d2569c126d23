// Where each action stands in the menus, and by which other words the search finds it.
#pragma once

#include "app/window/actions/action_registry.h"

namespace maqueta::app {

// The menus, and the keys that the canvas and the timeline handle themselves.
std::vector<Action> menuTable();
// Synonyms, earlier names and words of Kubernetes, in English and in the window's language.
QString keywordsOf(std::string_view id);
// Whether the action also makes sense while a page, such as the course, hides the picture.
bool leavesPageOpen(std::string_view id);

} // namespace maqueta::app
