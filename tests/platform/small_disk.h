// Linux can mount a small disk that one process alone sees, and that goes with the process.
#pragma once

#include <string>

#ifdef __linux__
#include <sched.h>
#include <sys/mount.h>
#endif

namespace maqueta::tests {

#ifdef __linux__
// With `asAnybody` the process may become another user, which one with threads cannot.
inline bool mountSmallDisk(const std::string& folder, int bytes, bool asAnybody) {
    const std::string size = "size=" + std::to_string(bytes);
    return (::unshare(CLONE_NEWNS) == 0 ||
            (asAnybody && ::unshare(CLONE_NEWUSER | CLONE_NEWNS) == 0)) &&
           ::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) == 0 &&
           ::mount("none", folder.c_str(), "tmpfs", 0, size.c_str()) == 0;
}

inline void unmountSmallDisk(const std::string& folder) {
    ::umount2(folder.c_str(), MNT_DETACH);
}
#else
inline bool mountSmallDisk(const std::string&, int, bool) {
    return false;
}

inline void unmountSmallDisk(const std::string&) {}
#endif

} // namespace maqueta::tests
