// Lets the thread of the cluster sleep until a client asks.
#pragma once

#include <atomic>
#include <chrono>

#include <semaphore.h>

namespace maqueta::app {

// May be rung from any thread, and while a signal is handled.
class Bell {
public:
    Bell();
    ~Bell();
    Bell(const Bell&) = delete;
    Bell& operator=(const Bell&) = delete;

    void ring();
    // Returns when it was rung since the last wait, or after that time.
    void wait(std::chrono::milliseconds most);
    // Whether it was rung since the last wait.
    const std::atomic<bool>& rung() const { return rung_; }

private:
    sem_t semaphore_;
    std::atomic<bool> rung_ = false;
};

} // namespace maqueta::app
