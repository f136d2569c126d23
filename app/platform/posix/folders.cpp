#include "app/platform/folders.h"

#include "app/platform/posix/native.h"

#include <cerrno>
#include <cstdlib>

#include <sys/stat.h>
#include <unistd.h>

namespace maqueta::platform {

base::Result<std::string> runtimeFolder() {
    const char* runtime = std::getenv("XDG_RUNTIME_DIR");
    std::error_code none;
    std::string path = runtime && std::filesystem::is_directory(runtime, none)
                           ? std::string(runtime) + "/maqueta"
                           : native::runtimeParent() + "/maqueta-" + std::to_string(::geteuid());
    if (::mkdir(path.c_str(), S_IRWXU) != 0 && errno != EEXIST)
        return base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot make a folder")}, errno, path);
    struct stat info {};
    if (::lstat(path.c_str(), &info) != 0 || !S_ISDIR(info.st_mode) || info.st_uid != ::geteuid() ||
        (info.st_mode & (S_IWGRP | S_IWOTH)) != 0)
        return base::refusal({MAQUETA_TEXT("Refusals", "it belongs to somebody else")}, path);
    return path;
}

std::vector<std::string> spareFolders() {
    std::error_code none;
    return {std::filesystem::temp_directory_path(none).string(), "/var/tmp", "/dev/shm"};
}

} // namespace maqueta::platform
