#include "app/platform/paths.h"

#include <algorithm>
#include <filesystem>

namespace maqueta::platform {
namespace {

constexpr char ownSeparator = static_cast<char>(std::filesystem::path::preferred_separator);

bool namesServer(const std::string& path) {
    return ownSeparator != '/' && withSlashes(path).starts_with("//");
}

} // namespace

bool isWholePath(const std::string& path) {
    return namesServer(path) || std::filesystem::path(path).is_absolute();
}

std::string wholePath(const std::string& path) {
    std::error_code failed;
    const std::string whole =
        isWholePath(path) ? path : std::filesystem::absolute(path, failed).string();
    if (failed || path.empty()) return path;
    const std::string normal = std::filesystem::path(whole).lexically_normal().string();
    return namesServer(whole) && !namesServer(normal) ? ownSeparator + normal : normal;
}

std::string pathFrom(const std::string& folder, const std::string& path) {
    return isWholePath(path) ? path : (std::filesystem::path(folder) / path).string();
}

std::string withSlashes(std::string path) {
    std::ranges::replace(path, ownSeparator, '/');
    return path;
}

// A Mac puts a shadow beside each file on a USB stick and in a zip file. Windows keeps what was
// deleted at the top of a disk, and spells that folder in two ways.
bool isHiddenName(const std::string& name) {
    return name.starts_with('.') || name == "__MACOSX" || name == "$RECYCLE.BIN" ||
           name == "$Recycle.Bin";
}

} // namespace maqueta::platform
