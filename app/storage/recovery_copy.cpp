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
constexpr std::string_view lockEnding = ".lock";

std::string lockPathOf(const std::string& copy) {
    return copy + std::string(lockEnding);
}

} // namespace

std::shared_ptr<CopyLock> CopyLock::take(const std::string& copy) {
    auto file = platform::FileLock::take(lockPathOf(copy));
    return std::shared_ptr<CopyLock>(file ? new CopyLock(copy, std::move(file)) : nullptr);
}

std::string CopyLock::document() const {
    std::string path = file_->text();
    if (path.ends_with('\n')) path.pop_back();
    // Older versions wrote other things.
    return platform::isWholePath(path) ? path : std::string();
}

// When this fails the copy is offered without the name of its document, which loses no work.
void CopyLock::setDocument(const std::string& path) const {
    file_->setText(path + '\n');
}

void CopyLock::remove() const {
    std::error_code none;
    std::filesystem::remove(lockPathOf(copy_), none);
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
        std::string path = it->path().string();
        if (path.ends_with(lockEnding)) path.resize(path.size() - lockEnding.size());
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
