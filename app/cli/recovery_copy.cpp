#include "app/cli/recovery_copy.h"

#include "cluster/etcd/snapshot_bytes.h"
#include "document/files.h"

#include <algorithm>
#include <array>
#include <climits>
#include <cstdlib>
#include <filesystem>
#include <random>
#include <set>

#include <fcntl.h>
#include <pwd.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

namespace maqueta::app {
namespace {

constexpr std::string_view copyPrefix = "autosave-";
constexpr std::string_view copyEnding = ".maqueta";
constexpr std::string_view lockEnding = ".lock";

std::string lockPathOf(const std::string& copy) {
    return copy + std::string(lockEnding);
}

} // namespace

std::string recoveryFolder() {
    const char* config = std::getenv("XDG_CONFIG_HOME");
    if (config && *config == '/') return std::string(config) + "/maqueta";
    const char* home = std::getenv("HOME");
    if (!home || !*home) {
        const passwd* user = ::getpwuid(::geteuid());
        home = user ? user->pw_dir : "";
    }
    return std::string(home) + "/.config/maqueta";
}

std::shared_ptr<CopyLock> CopyLock::take(const std::string& copy) {
    for (;;) {
        const int file =
            ::open(lockPathOf(copy).c_str(), O_RDWR | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR);
        if (file < 0) return nullptr;
        std::shared_ptr<CopyLock> lock(new CopyLock(copy, file));
        struct stat info {};
        if (::flock(file, LOCK_EX | LOCK_NB) != 0 || ::fstat(file, &info) != 0) return nullptr;
        if (info.st_nlink > 0) return lock;
        // Another run removed it between the two: its lock would be seen by nobody.
    }
}

CopyLock::~CopyLock() {
    ::close(file_);
}

std::string CopyLock::document() const {
    std::array<char, PATH_MAX + 1> buffer{};
    const ssize_t size = ::pread(file_, buffer.data(), buffer.size(), 0);
    std::string path(buffer.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
    if (path.ends_with('\n')) path.pop_back();
    return path.starts_with('/') ? path : std::string(); // older versions wrote other things
}

// When this fails the copy is offered without the name of its document, which loses no work.
void CopyLock::setDocument(const std::string& path) const {
    const std::string line = path + '\n';
    if (::ftruncate(file_, 0) != 0) return;
    [[maybe_unused]] const ssize_t written = ::pwrite(file_, line.data(), line.size(), 0);
}

void CopyLock::remove() const {
    ::unlink(lockPathOf(copy_).c_str());
}

std::string newCopyPath(const std::string& folder) {
    std::random_device chance;
    const std::uint64_t number = std::uniform_int_distribution<std::uint64_t>()(chance);
    return folder + '/' + std::string(copyPrefix) + cluster::hexText(number) +
           std::string(copyEnding);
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

// It need not outlive a power cut: waiting for the disk would hold up the cluster.
base::Status writeRecoveryCopy(const std::string& copy, const document::Document& document) {
    return document::replaceFile(copy, document::fileText(document),
                                 {.sync = false, .secret = true});
}

RecoveryCopy::RecoveryCopy(const std::string& folder) : path_(newCopyPath(folder)) {
    std::error_code toldByTheFirstWrite;
    std::filesystem::create_directories(folder, toldByTheFirstWrite);
    lock_ = CopyLock::take(path_);
}

RecoveryCopy::~RecoveryCopy() {
    if (kept_) return;
    ::unlink(path_.c_str());
    if (lock_) lock_->remove();
}

void RecoveryCopy::setDocument(const std::string& path) const {
    if (lock_) lock_->setDocument(path);
}

} // namespace maqueta::app
