// A wakeup lets one thread sleep until another thread, or a signal, has work for it.
#pragma once

#include <atomic>
#include <chrono>
#include <memory>

namespace maqueta::platform {

class Wakeup {
public:
    Wakeup();
    ~Wakeup();
    Wakeup(const Wakeup&) = delete;
    Wakeup& operator=(const Wakeup&) = delete;

    // Any thread may call this, and so may a signal handler.
    void wake();
    // Returns when it was woken since the last wait, or after that time.
    void wait(std::chrono::milliseconds most);
    // The flag is set from wake() until the next wait returns.
    const std::atomic<bool>& woken() const { return woken_; }

private:
    struct Semaphore;

    std::unique_ptr<Semaphore> semaphore_;
    std::atomic<bool> woken_ = false;
};

} // namespace maqueta::platform
