// Lets the thread of the cluster sleep until a client asks.
#pragma once

#include <atomic>
#include <chrono>

#include <semaphore.h>

namespace maqueta::app {

// May be woken from any thread, and while a signal is handled.
class Wakeup {
public:
    Wakeup();
    ~Wakeup();
    Wakeup(const Wakeup&) = delete;
    Wakeup& operator=(const Wakeup&) = delete;

    void wake();
    // Returns when it was woken since the last wait, or after that time.
    void wait(std::chrono::milliseconds most);
    // Whether it was woken since the last wait.
    const std::atomic<bool>& woken() const { return woken_; }

private:
    sem_t semaphore_;
    std::atomic<bool> woken_ = false;
};

} // namespace maqueta::app
