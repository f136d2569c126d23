#include "app/platform/posix/native.h"

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <filesystem>

#include <copyfile.h>
#include <fcntl.h>
#include <sys/acl.h>
#include <sys/resource.h>
#include <unistd.h>

namespace maqueta::platform::native {
namespace {

// Frees `list`. A file system without access lists counts as success.
bool setAccessList(int file, acl_t list) {
    const bool done = ::acl_set_fd_np(file, list, ACL_TYPE_EXTENDED) == 0;
    const int reason = errno;
    ::acl_free(list);
    errno = reason;
    return done || reason == ENOTSUP || reason == EOPNOTSUPP;
}

} // namespace

bool openPipe(std::array<int, 2>& ends) {
    if (::pipe(ends.data()) != 0) return false;
    for (const int end : ends) ::fcntl(end, F_SETFD, FD_CLOEXEC);
    return true;
}

double peakUnitsPerMiB() {
    return 1 << 20;
}

int openUnnamed(const char*) {
    errno = ENOTSUP;
    return -1;
}

bool giveName(int, const char*) {
    errno = ENOTSUP;
    return false;
}

bool copyAccessList(const char* path, int file) {
    // The Finder's tags come along where they can.
    if (const int old = ::open(path, O_RDONLY | O_CLOEXEC); old >= 0) {
        ::fcopyfile(old, file, nullptr, COPYFILE_XATTR);
        ::close(old);
    }
    acl_t list = ::acl_get_file(path, ACL_TYPE_EXTENDED);
    return !list || setAccessList(file, list);
}

bool dropAccessList(int file) {
    acl_t inherited = ::acl_get_fd_np(file, ACL_TYPE_EXTENDED);
    if (!inherited) return true;
    ::acl_free(inherited);
    acl_t empty = ::acl_init(0);
    return empty && setAccessList(file, empty);
}

// fsync() leaves the bytes in the drive's cache, but some file systems offer nothing else.
bool syncToDisk(int file) {
    return ::fcntl(file, F_FULLFSYNC) != -1 || ::fsync(file) == 0;
}

std::string runtimeParent() {
    std::error_code none;
    std::string folder = std::filesystem::temp_directory_path(none).string();
    if (folder.ends_with('/')) folder.pop_back();
    return none ? "/tmp" : folder;
}

void prepare() {
    // A program may open only 256 files at first, and every client's connection counts.
    rlimit files{};
    if (::getrlimit(RLIMIT_NOFILE, &files) == 0) {
        files.rlim_cur = std::max(files.rlim_cur, std::min<rlim_t>(files.rlim_max, 1024));
        ::setrlimit(RLIMIT_NOFILE, &files);
    }
    // The rest is for a start from the Finder or the Dock, whose programs are children of launchd.
    const char* home = std::getenv("HOME");
    if (::getppid() != 1 || !home) return;
    std::error_code none;
    if (std::filesystem::current_path(none) == "/") std::filesystem::current_path(home, none);
    // Without a locale, the terminal's shell takes an accent for two letters.
    if (!std::getenv("LANG")) ::setenv("LC_CTYPE", "UTF-8", 0);
    // Homebrew, MacPorts, Docker Desktop and Rancher Desktop put kubectl and helm here.
    const std::filesystem::path own = home;
    const std::filesystem::path folders[] = {"/opt/homebrew/bin", "/usr/local/bin",
                                             "/opt/local/bin", own / ".docker/bin",
                                             own / ".rd/bin"};
    for (const std::filesystem::path& folder : folders)
        if (std::filesystem::is_directory(folder, none)) appendToPath(folder.string());
}

} // namespace maqueta::platform::native
