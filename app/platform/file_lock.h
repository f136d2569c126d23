// A lock on a file, which the system drops with its process. The file can hold one short text.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

namespace maqueta::platform {

class FileLock {
public:
    // Makes the file if it is missing. Returns null while somebody else holds it, or on a failure.
    static std::unique_ptr<FileLock> take(const std::string& path);
    ~FileLock(); // The file stays.
    FileLock(const FileLock&) = delete;
    FileLock& operator=(const FileLock&) = delete;

    // The text may be as long as the longest path and a line break.
    std::string text() const;
    bool setText(const std::string& text) const;

private:
    explicit FileLock(std::intptr_t handle) : handle_(handle) {}

    std::intptr_t handle_;
};

} // namespace maqueta::platform
