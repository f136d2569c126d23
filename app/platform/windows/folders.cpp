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

// Recovery copies are large, so they stay out of the part of a profile that roams.
std::string settingsFolder() {
    return (knownFolder(FOLDERID_LocalAppData) / "Maqueta").string();
}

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

TemporaryFolder::TemporaryFolder() {
    std::error_code failed;
    const std::filesystem::path all = std::filesystem::temp_directory_path(failed);
    const std::string name = "maqueta-" + std::to_string(::GetCurrentProcessId()) + '-';
    for (int i = 0; !failed && !isValid(); ++i) {
        const std::filesystem::path path = all / (name + std::to_string(i));
        if (makePrivateFolder(path))
            path_ = path;
        else if (::GetLastError() != ERROR_ALREADY_EXISTS)
            return;
    }
}

TemporaryFolder::~TemporaryFolder() {
    std::error_code none;
    if (isValid()) std::filesystem::remove_all(path_, none);
}

} // namespace maqueta::platform
