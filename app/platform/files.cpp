#include "app/platform/files.h"

#include <cerrno>
#include <cstdio>
#include <filesystem>

namespace maqueta::platform {
namespace {

base::Error cannotRead(const std::string& path, int reason) {
    return base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot read")}, reason, path);
}

base::Error tooLarge(const std::string& path, std::size_t most) {
    return base::refusal({MAQUETA_TEXT("Refusals", "is too large: it has more than {most} bytes"),
                          {{"most", std::to_string(most)}}},
                         path);
}

base::Result<std::string> readAll(const std::string& path, std::size_t most, std::size_t expected) {
    std::string text;
    text.reserve(expected);
    std::FILE* file = std::fopen(path.c_str(), "rb");
    if (!file) return cannotRead(path, errno);
    char buffer[65536];
    while (text.size() <= most) {
        const std::size_t n = std::fread(buffer, 1, sizeof buffer, file);
        if (n == 0) break;
        text.append(buffer, n);
    }
    const bool failed = std::ferror(file) != 0;
    std::fclose(file);
    if (failed) return base::refusal({MAQUETA_TEXT("Refusals", "cannot read it to its end")}, path);
    if (text.size() > most) return tooLarge(path, most);
    return text;
}

} // namespace

base::Result<std::string> readFile(const std::string& path, std::size_t most) {
    std::error_code toldByOpening;
    if (std::filesystem::is_directory(path, toldByOpening))
        return base::refusal({MAQUETA_TEXT("Refusals", "is a folder, not a file")}, path);
    if (std::filesystem::is_regular_file(path, toldByOpening)) return readPlainFile(path, most);
    return readAll(path, most, 0);
}

base::Result<std::string> readPlainFile(const std::string& path, std::size_t most) {
    std::error_code failed;
    if (!std::filesystem::is_regular_file(path, failed) && !failed)
        return base::refusal({MAQUETA_TEXT("Refusals", "is not a file on a disk")}, path);
    const std::uintmax_t size = std::filesystem::file_size(path, failed);
    if (failed) return cannotRead(path, failed.value());
    if (size > most) return tooLarge(path, most);
    return readAll(path, most, static_cast<std::size_t>(size));
}

} // namespace maqueta::platform
