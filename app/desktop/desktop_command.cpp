// maqueta desktop: adds the program to the person's applications menu, or takes it out.
#include "app/console/arguments.h"
#include "app/console/commands.h"
#include "app/desktop/menu_entry.h"

#include <cstdio>

namespace maqueta::app {
namespace {

constexpr const char* desktopHelp = R"(Usage: maqueta desktop add
       maqueta desktop remove

add puts Maqueta into your applications menu and associates it with .maqueta files. The entry starts
this copy of the program, so run add again if you move it. remove undoes these changes. Neither
command needs administrator rights.

  Linux    Only $XDG_DATA_HOME changes, which is usually ~/.local/share.
  Windows  Only your Start menu and HKEY_CURRENT_USER\Software\Classes change.
  macOS    Nothing changes, because the Finder reads this information from Maqueta.app.
)";

} // namespace

int desktopCommand(const std::vector<std::string>& words) {
    const auto arguments = Arguments::parse(words, {{"--help", false}});
    if (!arguments) return complainUsage("desktop", arguments.error().message);
    if (arguments->has("--help")) return std::fputs(desktopHelp, stdout), success;
    const bool add = words == std::vector<std::string>{"add"};
    if (!add && words != std::vector<std::string>{"remove"})
        return complainUsage("desktop", "choose add or remove");
    if (const base::Status done = add ? addMenuEntry() : removeMenuEntry(); !done)
        return complain(done.error(), workFailed);
    const char* menu = menuIsStartMenu() ? "Start menu" : "applications menu";
    if (add)
        std::printf("Maqueta is in your %s and opens .maqueta files.\n", menu);
    else
        std::printf("Your entry for Maqueta was removed from the %s.\n", menu);
    return success;
}

} // namespace maqueta::app
