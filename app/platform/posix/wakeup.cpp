#include "app/platform/wakeup.h"

#include "app/platform/posix/native.h"

#include <algorithm>
#include <cerrno>
#include <climits>
#include <system_error>

#include <poll.h>
#include <unistd.h>

namespace maqueta::platform {

// The pipe holds one byte while the wakeup is woken. A signal handler may write to it, and macOS
// has no POSIX semaphore that waits for a limited time.
struct Wakeup::Semaphore {
    std::array<int, 2> ends{};
};

Wakeup::Wakeup() : semaphore_(std::make_unique<Semaphore>()) {
    if (!native::openPipe(semaphore_->ends))
        throw std::system_error(errno, std::generic_category(), "cannot make a pipe");
}

Wakeup::~Wakeup() {
    for (const int end : semaphore_->ends) ::close(end);
}

void Wakeup::wake() {
    if (woken_.exchange(true)) return;
    // The byte always fits, so the call neither waits nor fails.
    [[maybe_unused]] const ssize_t written = ::write(semaphore_->ends[1], "", 1);
}

void Wakeup::wait(std::chrono::milliseconds most) {
    using std::chrono::steady_clock;
    const steady_clock::time_point until = steady_clock::now() + most;
    pollfd file{semaphore_->ends[0], POLLIN, 0};
    int ready = 0;
    do {
        const auto left = std::chrono::ceil<std::chrono::milliseconds>(until - steady_clock::now());
        ready = ::poll(&file, 1, static_cast<int>(std::clamp<long long>(left.count(), 0, INT_MAX)));
    } while (ready < 0 && errno == EINTR);
    char byte = 0;
    if (ready > 0 && ::read(file.fd, &byte, 1) == 1) woken_ = false;
}

} // namespace maqueta::platform
