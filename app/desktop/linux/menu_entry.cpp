// The entry, its icon and its file types are three files under XDG_DATA_HOME.
#include "app/desktop/menu_entry.h"

#include "app/input/built_in_files.h"
#include "app/platform/child.h"
#include "app/platform/files.h"
#include "app/platform/process.h"

#include <array>
#include <cstdlib>

namespace maqueta::app {
namespace {

struct DesktopFile {
    std::string_view source; // among desktopFiles()
    std::string_view place;  // under the data folder
};
constexpr DesktopFile launcherFile{"org.maqueta.Maqueta.desktop",
                                   "applications/org.maqueta.Maqueta.desktop"};
// The launcher is written last: once it is there, so is all that it names.
constexpr std::array<DesktopFile, 3> entryFiles{
    {{"org.maqueta.Maqueta.svg", "icons/hicolor/scalable/apps/org.maqueta.Maqueta.svg"},
     {"org.maqueta.Maqueta.mime.xml", "mime/packages/org.maqueta.Maqueta.xml"},
     launcherFile}};

base::Result<std::filesystem::path> dataFolder() {
    // The XDG specification says to ignore a relative path.
    if (const char* data = std::getenv("XDG_DATA_HOME"); data && *data == '/')
        return std::filesystem::path(data);
    if (const char* home = std::getenv("HOME"); home && *home == '/')
        return std::filesystem::path(home) / ".local/share";
    return base::refusal({MAQUETA_TEXT("Refusals", "there is no home folder: HOME is not set")});
}

// Escapes a string as the Desktop Entry Specification asks for every value.
std::string desktopValue(std::string_view text) {
    std::string value;
    for (const char c : text) {
        switch (c) {
        case '\\': value += "\\\\"; break;
        case '\n': value += "\\n"; break;
        case '\r': value += "\\r"; break;
        case '\t': value += "\\t"; break;
        default: value += c;
        }
    }
    return value;
}

// TryExec hides the entry once the program's folder is deleted.
std::string launcherText() {
    const std::string program = platform::ownProgram().string();
    // GLib looks for the first word before it turns %% into %, so env has to start such a path.
    std::string command = program.find('%') == std::string::npos ? "\"" : "env \"";
    for (const char c : program) {
        if (c == '"' || c == '`' || c == '$' || c == '\\') command += '\\';
        if (c == '%') command += '%';
        command += c;
    }
    std::string text(desktopFiles().at(launcherFile.source));
    constexpr std::string_view byName = "Exec=maqueta";
    return text.replace(text.find(byName), byName.size(),
                        "TryExec=" + desktopValue(program) + "\nExec=" + desktopValue(command) +
                            '"');
}

// A desktop reads file types from caches. Where a tool is missing, nothing reads its cache either.
base::Status renewDesktopCaches(const std::filesystem::path& data) {
    for (const auto& [tool, folder] : {std::pair{"update-mime-database", "mime"},
                                       std::pair{"update-desktop-database", "applications"}}) {
        std::error_code unknown;
        if (!std::filesystem::is_directory(data / folder, unknown)) continue;
        const auto child =
            platform::runChild({tool, (data / folder).string()}, std::chrono::seconds(30));
        if (!child) return child.error();
        if (child->status != 0)
            return base::refusal(
                {MAQUETA_TEXT("Refusals", "{program} failed with exit status {status}"),
                 {{"program", tool}, {"status", std::to_string(child->status)}}});
    }
    return {};
}

} // namespace

bool menuIsStartMenu() {
    return false;
}

MenuEntry menuEntry() {
    if (const auto data = dataFolder()) {
        const auto text = platform::readPlainFile((*data / launcherFile.place).string(), 1 << 16);
        if (text && text->find("\nTryExec=" + desktopValue(platform::ownProgram().string()) +
                               '\n') != std::string::npos)
            return MenuEntry::Added;
    }
    std::error_code unknown;
    const std::filesystem::path prefix = platform::ownProgram().parent_path().parent_path();
    return std::filesystem::exists(prefix / "share" / launcherFile.place, unknown)
               ? MenuEntry::OfSystem
               : MenuEntry::Missing;
}

base::Status addMenuEntry() {
    const auto data = dataFolder();
    if (!data) return data.error();
    for (const DesktopFile& file : entryFiles) {
        const std::filesystem::path path = *data / file.place;
        std::error_code failed;
        std::filesystem::create_directories(path.parent_path(), failed);
        if (failed)
            return base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot write")}, failed.value(),
                                     path.string());
        const std::string text = file.source == launcherFile.source
                                     ? launcherText()
                                     : std::string(desktopFiles().at(file.source));
        if (base::Status written = platform::replaceFile(path.string(), text); !written)
            return written;
    }
    return renewDesktopCaches(*data);
}

base::Status removeMenuEntry() {
    const auto data = dataFolder();
    if (!data) return data.error();
    bool removed = false;
    for (const DesktopFile& file : entryFiles) {
        const std::filesystem::path path = *data / file.place;
        std::error_code failed;
        removed |= std::filesystem::remove(path, failed);
        if (failed)
            return base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot remove")}, failed.value(),
                                     path.string());
    }
    return removed ? renewDesktopCaches(*data) : base::Status();
}

} // namespace maqueta::app
