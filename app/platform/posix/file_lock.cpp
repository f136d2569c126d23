#include "app/platform/file_lock.h"

#include <algorithm>
#include <array>
#include <climits>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

namespace maqueta::platform {

std::unique_ptr<FileLock> FileLock::take(const std::string& path) {
    for (;;) {
        const int file = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR);
        if (file < 0) return nullptr;
        std::unique_ptr<FileLock> lock(new FileLock(file));
        struct stat info {};
        if (::flock(file, LOCK_EX | LOCK_NB) != 0 || ::fstat(file, &info) != 0) return nullptr;
        if (info.st_nlink > 0) return lock;
        // Another run removed the file between the two calls, so nobody would see this lock.
    }
}

FileLock::~FileLock() {
    ::close(static_cast<int>(handle_));
}

std::string FileLock::text() const {
    std::array<char, PATH_MAX + 1> buffer{};
    const ssize_t size = ::pread(static_cast<int>(handle_), buffer.data(), buffer.size(), 0);
    return std::string(buffer.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
}

bool FileLock::setText(const std::string& text) const {
    const int file = static_cast<int>(handle_);
    return ::ftruncate(file, 0) == 0 &&
           ::pwrite(file, text.data(), text.size(), 0) == std::ssize(text);
}

} // namespace maqueta::platform
