#include "app/platform/child.h"

#include "app/platform/posix/native.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstddef>

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

extern char** environ;

namespace maqueta::platform {
namespace {

// The end of a pipe that this process keeps.
class ReadEnd {
public:
    ReadEnd() = default;
    ReadEnd(const ReadEnd&) = delete;
    ReadEnd& operator=(const ReadEnd&) = delete;
    ~ReadEnd() { close(); }

    // The other end, for the child; -1 when there is no pipe to be had.
    int open() {
        std::array<int, 2> ends{};
        if (!native::openPipe(ends)) return -1;
        file_ = ends[0];
        return ends[1];
    }
    void close() {
        if (file_ >= 0) ::close(file_);
        file_ = -1;
    }
    int file() const { return file_; } // poll() passes over -1
    bool isOpen() const { return file_ >= 0; }

    // Reads what is there. What is beyond `most` is read and forgotten; false then.
    bool take(std::string& out, std::size_t most) {
        std::array<char, 65536> chunk;
        const ssize_t size = ::read(file_, chunk.data(), chunk.size());
        if (size < 0 && errno == EINTR) return true;
        if (size <= 0) {
            close();
            return true;
        }
        const std::size_t room = most - std::min(most, out.size());
        out.append(chunk.data(), std::min(static_cast<std::size_t>(size), room));
        return static_cast<std::size_t>(size) <= room;
    }

private:
    int file_ = -1;
};

// What the new process gets for its three standard files, and a process group of its own, so that
// programs that it starts end with it.
class Setup {
public:
    Setup(int out, int errors) {
        posix_spawn_file_actions_init(&files_);
        posix_spawn_file_actions_addopen(&files_, 0, "/dev/null", O_RDONLY, 0);
        posix_spawn_file_actions_adddup2(&files_, out, 1);
        posix_spawn_file_actions_adddup2(&files_, errors, 2);
        posix_spawnattr_init(&attributes_);
        posix_spawnattr_setflags(&attributes_,
                                 static_cast<short>(POSIX_SPAWN_SETPGROUP | native::spawnFlags()));
        posix_spawnattr_setpgroup(&attributes_, 0);
    }
    ~Setup() {
        posix_spawn_file_actions_destroy(&files_);
        posix_spawnattr_destroy(&attributes_);
    }
    Setup(const Setup&) = delete;
    Setup& operator=(const Setup&) = delete;

    int spawn(pid_t& child, const std::vector<std::string>& words) const {
        std::vector<char*> arguments;
        for (const std::string& word : words) arguments.push_back(const_cast<char*>(word.c_str()));
        arguments.push_back(nullptr);
        return posix_spawnp(&child, arguments[0], &files_, &attributes_, arguments.data(), environ);
    }

private:
    posix_spawn_file_actions_t files_{};
    posix_spawnattr_t attributes_{};
};

void awaitEnd(pid_t child, ChildOutput& result) {
    int state = 0;
    rusage used{};
    while (::wait4(child, &state, 0, &used) < 0 && errno == EINTR) {
    }
    result.status = WIFSIGNALED(state) ? 128 + WTERMSIG(state) : WEXITSTATUS(state);
    for (const timeval& part : {used.ru_utime, used.ru_stime})
        result.seconds +=
            static_cast<double>(part.tv_sec) + static_cast<double>(part.tv_usec) / 1e6;
    result.peakMiB = static_cast<double>(used.ru_maxrss) / native::peakUnitsPerMiB();
}

} // namespace

base::Result<ChildOutput> runChild(const std::vector<std::string>& words,
                                   std::chrono::milliseconds most, std::stop_token stop) {
    using Steady = std::chrono::steady_clock;
    const Steady::time_point latest = Steady::now() + most;
    ReadEnd out, errors;
    const int outEnd = out.open();
    const int errorsEnd = errors.open();
    pid_t child = 0;
    const int failed =
        outEnd < 0 || errorsEnd < 0 ? errno : Setup(outEnd, errorsEnd).spawn(child, words);
    if (outEnd >= 0) ::close(outEnd);
    if (errorsEnd >= 0) ::close(errorsEnd);
    ChildOutput result;
    if (failed == ENOENT) {
        result.end = ChildOutput::End::NotInstalled;
        return result;
    }
    if (failed != 0)
        return base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot start it")}, failed, words[0]);

    // The pipes are closed when the program has ended, and all that it started, too.
    while (result.end == ChildOutput::End::Ended && (out.isOpen() || errors.isOpen())) {
        const auto left =
            std::chrono::duration_cast<std::chrono::milliseconds>(latest - Steady::now()).count();
        if (left <= 0) result.end = ChildOutput::End::TooLong;
        if (stop.stop_requested()) result.end = ChildOutput::End::Stopped;
        std::array<pollfd, 2> files{{{out.file(), POLLIN, 0}, {errors.file(), POLLIN, 0}}};
        constexpr long long pollMs = 100; // the longest delay before a stop request is seen
        const int wait = static_cast<int>(std::clamp(static_cast<long long>(left), 0LL, pollMs));
        if (::poll(files.data(), files.size(), wait) <= 0) continue;
        if (files[0].revents != 0 && !out.take(result.out, ChildOutput::mostOutput))
            result.end = ChildOutput::End::TooMuch;
        if (files[1].revents != 0) errors.take(result.errors, ChildOutput::mostErrors);
    }
    if (result.end != ChildOutput::End::Ended) ::kill(-child, SIGKILL);
    awaitEnd(child, result);
    return result;
}

} // namespace maqueta::platform
