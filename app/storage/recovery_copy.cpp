#include "app/storage/recovery_copy.h"

#include "app/platform/files.h"
#include "app/platform/paths.h"
#include "machines/etcd/snapshot_bytes.h"

#include <algorithm>
#include <filesystem>
#include <random>
#include <set>

namespace maqueta::app {
namespace {

constexpr std::string_view copyPrefix = "autosave-";
constexpr std::string_view copyEnding = ".maqueta";
constexpr const char* lockEnding = ".lock";
constexpr const char* documentEnding = ".path";

} // namespace

std::shared_ptr<CopyLock> CopyLock::take(const std::string& copy) {
    auto file = platform::lockFile(QString::fromStdString(copy + lockEnding));
    return std::shared_ptr<CopyLock>(file ? new CopyLock(copy, std::move(file)) : nullptr);
}

std::string CopyLock::document() const {
    const auto path = platform::readFile(copy_ + documentEnding);
    return path ? *path : std::string();
}

// When this fails the copy is offered without the name of its document, which loses no work.
void CopyLock::setDocument(const std::string& path) const {
    static_cast<void>(platform::replaceFile(copy_ + documentEnding, path, {.sync = false}));
}

void CopyLock::remove() const {
    std::error_code none;
    std::filesystem::remove(copy_ + documentEnding, none);
}

std::string newCopyPath(const std::string& folder) {
    std::random_device chance;
    const std::uint64_t number = std::uniform_int_distribution<std::uint64_t>()(chance);
    return platform::pathFrom(folder, std::string(copyPrefix) + cluster::hexText(number) +
                                          std::string(copyEnding));
}

std::vector<std::shared_ptr<CopyLock>> abandonedCopies(const std::string& folder) {
    namespace fs = std::filesystem;
    std::error_code failed;
    std::set<std::string> copies;
    for (fs::directory_iterator it(folder, failed), end; !failed && it != end;
         it.increment(failed)) {
        const bool isBesideCopy =
            it->path().extension() == lockEnding || it->path().extension() == documentEnding;
        std::string path =
            (isBesideCopy ? fs::path(it->path()).replace_extension() : it->path()).string();
        if (it->path().filename().string().starts_with(copyPrefix) && path.ends_with(copyEnding))
            copies.insert(std::move(path));
    }
    std::vector<std::pair<fs::file_time_type, std::shared_ptr<CopyLock>>> found;
    for (const std::string& copy : copies) {
        auto lock = CopyLock::take(copy);
        if (!lock) continue;
        const fs::file_time_type written = fs::last_write_time(copy, failed);
        if (failed)
            lock->remove(); // the run had saved everything
        else
            found.emplace_back(written, std::move(lock));
    }
    std::stable_sort(found.begin(), found.end(),
                     [](const auto& a, const auto& b) { return a.first > b.first; });
    std::vector<std::shared_ptr<CopyLock>> out;
    for (auto& each : found) out.push_back(std::move(each.second));
    return out;
}

// The copy need not outlive a power cut: waiting for the disk would hold up the cluster.
base::Status writeRecoveryCopy(const std::string& copy, const document::Document& document) {
    return platform::replaceFile(copy, document::fileText(document),
                                 {.sync = false, .secret = true});
}

RecoveryCopy::RecoveryCopy(const std::string& folder) : path_(newCopyPath(folder)) {
    std::error_code toldByTheFirstWrite;
    std::filesystem::create_directories(folder, toldByTheFirstWrite);
    lock_ = CopyLock::take(path_);
}

RecoveryCopy::~RecoveryCopy() {
    if (kept_) return;
    std::error_code none;
    std::filesystem::remove(path_, none);
    if (lock_) lock_->remove();
}

void RecoveryCopy::setDocument(const std::string& path) const {
    if (lock_) lock_->setDocument(path);
}

} // namespace maqueta::app
