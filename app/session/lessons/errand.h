// An errand is a thread that does one job at a time. Of those that wait, only the newest is done.
#pragma once

#include "app/platform/process.h"
#include "base/recover.h"
#include "lessons/performance.h"

#include <condition_variable>
#include <mutex>
#include <thread>

namespace maqueta::app {

class Errand {
public:
    using Job = std::function<void(lessons::Stop)>;
    using Failed = std::function<void(const base::Error&)>;

    // `failed` hears of an exception, on the errand's thread.
    explicit Errand(Failed failed)
        : failed_(std::move(failed))
        , thread_([this] { platform::onLargeStack([this] { work(); }); }) {}
    ~Errand() {
        {
            const std::lock_guard lock(mutex_);
            quit_ = stop_ = true;
        }
        wake_.notify_one();
        thread_.join();
    }

    // The job that runs is finished first.
    void post(Job job) {
        const std::lock_guard lock(mutex_);
        next_ = std::move(job);
        wake_.notify_one();
    }
    // Stops the job that runs, and drops the one that waits.
    void cancel() {
        const std::lock_guard lock(mutex_);
        next_ = nullptr;
        stop_ = true;
    }

private:
    void work() {
        for (;;) {
            std::unique_lock lock(mutex_);
            wake_.wait(lock, [this] { return quit_ || next_; });
            if (quit_) return;
            const Job job = std::exchange(next_, nullptr);
            stop_ = false;
            lock.unlock();
            if (const auto what = base::recover([&] { job(&stop_); }))
                failed_(base::internalError(*what));
        }
    }

    Failed failed_;
    std::mutex mutex_;
    std::condition_variable wake_;
    Job next_;          // The mutex guards it.
    bool quit_ = false; // The mutex guards it.
    std::atomic<bool> stop_ = false;
    std::thread thread_;
};

} // namespace maqueta::app
