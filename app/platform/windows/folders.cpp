#include "app/platform/folders.h"

#include "app/platform/windows/win32.h"

#include <shlobj.h>

namespace maqueta::platform {
namespace {

bool makePrivateFolder(const std::filesystem::path& path) {
    const Rights rights = Rights::ofUserAlone();
    SECURITY_ATTRIBUTES attributes = rights.attributes();
    return rights.isSet() && ::CreateDirectoryW(path.c_str(), &attributes);
}

} // namespace

base::Result<std::string> runtimeFolder() {
    const std::filesystem::path path = std::filesystem::path(settingsFolder()) / "run";
    std::error_code toldBelow;
    std::filesystem::create_directories(path.parent_path(), toldBelow);
    if (makePrivateFolder(path)) return path.string();
    const DWORD reason = ::GetLastError();
    if (reason == ERROR_ALREADY_EXISTS) return path.string();
    return systemRefusal(MAQUETA_TEXT("Refusals", "cannot make a folder"), reason, path.string());
}

std::vector<std::string> spareFolders() {
    std::error_code none;
    return {std::filesystem::temp_directory_path(none).string(),
            knownFolder(FOLDERID_Documents).string()};
}

} // namespace maqueta::platform
