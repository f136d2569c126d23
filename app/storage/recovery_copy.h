// Copies of work that is not saved, for the window and for `maqueta serve`. They lie beside the
// settings, never over the original, and outlive a run that does not end in order.
//
// A copy belongs to a run: its name is drawn by chance, and a lock that the system drops with the
// process says that the run still lives. Process numbers come again, in containers at once.
#pragma once

#include "app/platform/file_lock.h"
#include "document/document.h"

#include <chrono>
#include <memory>
#include <string>
#include <vector>

namespace maqueta::app {

// So that a crash takes less than ten seconds of work.
inline constexpr std::chrono::seconds recoveryCopyEvery{5};

// Whoever holds it owns the copy. A file beside it says which document the copy belongs to.
class CopyLock {
public:
    // Null while another run holds it, or when it cannot be made.
    static std::shared_ptr<CopyLock> take(const std::string& copy);

    const std::string& copy() const { return copy_; }
    // An absolute path; empty = the work has no file yet.
    std::string document() const;
    void setDocument(const std::string& path) const;
    // Removes that file, and not the copy.
    void remove() const;

private:
    CopyLock(std::string copy, std::unique_ptr<QLockFile> file)
        : copy_(std::move(copy)), file_(std::move(file)) {}

    std::string copy_;
    std::unique_ptr<QLockFile> file_;
};

// A name that no copy has.
std::string newCopyPath(const std::string& folder);
// The copies of runs that ended without taking theirs away, the newest first.
std::vector<std::shared_ptr<CopyLock>> abandonedCopies(const std::string& folder);
// Only its owner may read it: the work may hold Secrets.
base::Status writeRecoveryCopy(const std::string& copy, const document::Document& document);

// The copy of this run. The file goes with it, unless keep() was called.
class RecoveryCopy {
public:
    explicit RecoveryCopy(const std::string& folder);
    ~RecoveryCopy();
    RecoveryCopy(const RecoveryCopy&) = delete;
    RecoveryCopy& operator=(const RecoveryCopy&) = delete;

    const std::string& path() const { return path_; }
    void setDocument(const std::string& path) const;
    void keep() { kept_ = true; }

private:
    std::string path_;
    std::shared_ptr<CopyLock> lock_;
    bool kept_ = false;
};

} // namespace maqueta::app
