// The entry takes its words and its file types from the files that describe them on Linux.
#include "app/desktop/menu_entry.h"

#include "app/input/built_in_files.h"
#include "app/platform/windows/start_menu.h"

namespace maqueta::app {
namespace {

// Returns what stands behind the first `start`, up to one of the characters in `ends`.
std::string textBehind(std::string_view text, std::string_view start, std::string_view ends) {
    text.remove_prefix(text.find(start) + start.size());
    return std::string(text.substr(0, text.find_first_of(ends)));
}

std::string launcherValue(const std::string& key) {
    return textBehind(desktopFiles().at("org.maqueta.Maqueta.desktop"), '\n' + key + '=', "\r\n");
}

std::vector<platform::FileType> ownFileTypes() {
    constexpr std::string_view start = "<mime-type type=\"";
    const std::string_view all = desktopFiles().at("org.maqueta.Maqueta.mime.xml");
    const std::string opened = launcherValue("MimeType");
    const char* comment =
        platform::windowsSpeaksSpanish() ? "<comment xml:lang=\"es\">" : "<comment>";
    std::vector<platform::FileType> types;
    for (auto at = all.find(start); at != std::string_view::npos; at = all.find(start, at + 1)) {
        const std::string_view type = all.substr(at);
        types.push_back(
            {.ending = textBehind(type, "<glob pattern=\"*", "\""),
             .name = textBehind(type, comment, "<"),
             .opens = opened.find(textBehind(type, start, "\"") + ';') != std::string::npos});
    }
    return types;
}

} // namespace

bool menuIsStartMenu() {
    return true;
}

MenuEntry menuEntry() {
    return platform::isInStartMenu(ownFileTypes()) ? MenuEntry::Added : MenuEntry::Missing;
}

base::Status addMenuEntry() {
    return platform::addToStartMenu(
        launcherValue(platform::windowsSpeaksSpanish() ? "Comment[es]" : "Comment"),
        ownFileTypes());
}

base::Status removeMenuEntry() {
    return platform::removeFromStartMenu(ownFileTypes());
}

} // namespace maqueta::app
