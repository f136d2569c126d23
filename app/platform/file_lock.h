// A lock on a file, which lasts as long as its process.
#pragma once

#include <QLockFile>

#include <memory>

namespace maqueta::platform {

// Returns null while somebody else holds the lock, or on a failure. The file goes with the result.
inline std::unique_ptr<QLockFile> lockFile(const QString& path) {
    auto lock = std::make_unique<QLockFile>(path);
    // Numbers of processes come again, in containers at once. So every lock is stale by its age,
    // and Qt then takes it unless the system says that it is held.
    lock->setStaleLockTime(1);
    return lock->tryLock() ? std::move(lock) : nullptr;
}

} // namespace maqueta::platform
