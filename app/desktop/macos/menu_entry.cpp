// macOS reads the program's name, icon and file types from the Info.plist of its bundle.
#include "app/desktop/menu_entry.h"

namespace maqueta::app {

bool menuIsStartMenu() {
    return false;
}

MenuEntry menuEntry() {
    return MenuEntry::OfSystem;
}

base::Status addMenuEntry() {
    return base::Error{.message = "macOS needs no entry: move Maqueta.app into Applications, and "
                                  "the Finder lists it and opens its files with it"};
}

base::Status removeMenuEntry() {
    return base::Error{.message = "macOS keeps no entry: move Maqueta.app to the Trash, and its "
                                  "file types go with it"};
}

} // namespace maqueta::app
