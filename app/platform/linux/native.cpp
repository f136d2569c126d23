#include "app/platform/posix/native.h"

#include <fcntl.h>
#include <sys/xattr.h>
#include <unistd.h>

namespace maqueta::platform::native {

bool openPipe(std::array<int, 2>& ends) {
    return ::pipe2(ends.data(), O_CLOEXEC) == 0;
}

double peakUnitsPerMiB() {
    return 1 << 10;
}

int openUnnamed(const char* folder) {
    if (::access("/proc/self/fd", X_OK) != 0) return -1;
    return ::open(folder, O_TMPFILE | O_WRONLY | O_CLOEXEC, 0666);
}

bool giveName(int unnamed, const char* name) {
    const std::string self = "/proc/self/fd/" + std::to_string(unnamed);
    return ::linkat(AT_FDCWD, self.c_str(), AT_FDCWD, name, AT_SYMLINK_FOLLOW) == 0;
}

bool copyAccessList(const char* path, int file) {
    constexpr const char* list = "system.posix_acl_access";
    char rights[4096];
    const ssize_t size = ::getxattr(path, list, rights, sizeof rights);
    return size <= 0 || ::fsetxattr(file, list, rights, static_cast<std::size_t>(size), 0) == 0;
}

// The mode's bits for the group limit every entry of the list.
bool dropAccessList(int) {
    return true;
}

bool syncToDisk(int file) {
    return ::fsync(file) == 0;
}

std::string runtimeParent() {
    return "/tmp";
}

void prepare() {}

} // namespace maqueta::platform::native
