#include "app/platform/wakeup.h"

#include <cerrno>
#include <cstdint>
#include <ctime>

#include <semaphore.h>

namespace maqueta::platform {

struct Wakeup::Semaphore {
    sem_t posix;
};

Wakeup::Wakeup() : semaphore_(std::make_unique<Semaphore>()) {
    ::sem_init(&semaphore_->posix, 0, 0);
}

Wakeup::~Wakeup() {
    ::sem_destroy(&semaphore_->posix);
}

void Wakeup::wake() {
    if (!woken_.exchange(true)) ::sem_post(&semaphore_->posix);
}

void Wakeup::wait(std::chrono::milliseconds most) {
    timespec until{};
    ::clock_gettime(CLOCK_MONOTONIC, &until);
    const std::int64_t ns = until.tv_nsec + most.count() * 1'000'000;
    until.tv_sec += static_cast<std::time_t>(ns / 1'000'000'000);
    until.tv_nsec = static_cast<long>(ns % 1'000'000'000);
    int status = 0;
    do status = ::sem_clockwait(&semaphore_->posix, CLOCK_MONOTONIC, &until);
    while (status != 0 && errno == EINTR);
    if (status == 0) woken_ = false;
}

} // namespace maqueta::platform
