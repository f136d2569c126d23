// maqueta desktop: adds the program to the person's applications menu, or takes it out.
#include "app/console/arguments.h"
#include "app/console/commands.h"
#include "app/desktop/menu_entry.h"

#include <cstdio>

namespace maqueta::app {
namespace {

constexpr const char* desktopHelp = R"(Usage: maqueta desktop add
       maqueta desktop remove

add puts Maqueta into your applications menu and lets it open .maqueta files. The entry starts
this copy of the program, so add it again after you move the program. remove takes all of that
out. Neither needs an administrator.

  Linux    They change only $XDG_DATA_HOME, which is usually ~/.local/share.
  Windows  They change only your Start menu and HKEY_CURRENT_USER\Software\Classes.
  macOS    They change nothing, because Maqueta.app itself tells the Finder all of that.
)";

} // namespace

int desktopCommand(const std::vector<std::string>& words) {
    const auto arguments = Arguments::parse(words, {{"--help", false}});
    if (!arguments) return complainUsage("desktop", arguments.error().message);
    if (arguments->has("--help")) return std::fputs(desktopHelp, stdout), success;
    const bool add = words == std::vector<std::string>{"add"};
    if (!add && words != std::vector<std::string>{"remove"})
        return complainUsage("desktop", "say add or remove");
    if (const base::Status done = add ? addMenuEntry() : removeMenuEntry(); !done)
        return complain(done.error(), workFailed);
    const char* menu = menuIsStartMenu() ? "Start menu" : "applications menu";
    if (add)
        std::printf("Maqueta is in your %s and opens .maqueta files.\n", menu);
    else
        std::printf("Your own entry for Maqueta is out of the %s.\n", menu);
    return success;
}

} // namespace maqueta::app
