#include "app/desktop/own_folder.h"

#include <cstdlib>
#include <string>

namespace maqueta::app {

std::filesystem::path ownProgram() {
    std::error_code unknown;
    return std::filesystem::read_symlink("/proc/self/exe", unknown);
}

void addOwnFolderToPath() {
    const std::filesystem::path folder = ownProgram().parent_path();
    const std::string name = folder.string();
    std::error_code unknown;
    // PATH has no way to quote a colon.
    if (name.empty() || name.find(':') != std::string::npos ||
        !std::filesystem::exists(folder / "kubectl", unknown))
        return;
    const char* given = std::getenv("PATH");
    const std::string path = given && *given ? given : "/usr/local/bin:/usr/bin:/bin";
    if ((':' + path + ':').find(':' + name + ':') == std::string::npos)
        ::setenv("PATH", (path + ':' + name).c_str(), 1);
}

} // namespace maqueta::app
