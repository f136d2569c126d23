// The thread of a session. It runs commands in their order, ticks the player and the services, and
// publishes moments. The world never leaves it: its reference counts are not atomic.
#pragma once

#include "app/session/frame_pacer.h"
#include "app/session/session_service.h"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>

namespace maqueta::app {

class Session;

class ClusterThread {
public:
    using Command = std::function<void()>;

    explicit ClusterThread(Session& session);
    ~ClusterThread();

    // Callable from any thread.
    void post(Command command);
    // Posts `work`, which runs only if a cluster is open. The next tick publishes the result.
    void change(std::function<void(Player&)> work);
    void scrub(double movie);
    std::shared_ptr<const Moment> latest() const;

    // For the window's thread.
    void whenIdle(std::function<void()> then, std::optional<std::uint64_t> lastRound = {});
    FramePacer& pacer() { return pacer_; }
    template <class Service>
    Service& service() {
        for (const auto& each : owned_)
            if (auto* found = dynamic_cast<Service*>(each.get())) return *found;
        SessionService* made = owned_.emplace_back(std::make_unique<Service>(*this)).get();
        post([this, made] {
            services_.push_back(made);
            markDirty();
        });
        return static_cast<Service&>(*made);
    }

    // Only commands and services call the rest.
    Player* player() const { return player_.get(); } // null until something was opened
    // Installs `player`, and returns the previous player.
    std::unique_ptr<Player> take(std::unique_ptr<Player> player);
    void markDirty() { dirty_ = true; } // The next tick publishes a moment.
    std::shared_ptr<Moment> moment();
    void publish();
    void showAtOnce(); // Publishes and refreshes the services without waiting for a tick.
    void tell(const Reply& reply);
    void refuse(const base::Error& error);
    void tellEditAnswers(bool giveUp = false);
    void languageChanged();

private:
    // Everything that was requested since the thread last woke up.
    struct Batch {
        std::deque<Command> commands;
        std::optional<double> scrub;
    };
    struct TickSchedule {
        WallClock::time_point last;
        WallClock::time_point next;
        std::optional<WallClock::duration> interval; // Empty while no ticks are needed.
        WallClock::time_point counted;               // The player knows of the time up to here.
    };

    void keepUntilUnused(const std::shared_ptr<const cluster::Picture>& picture);
    void run();
    std::optional<Batch> awaitBatch(const TickSchedule& schedule);
    void tickIfDue(TickSchedule& schedule);
    Activity activity() const;
    // Runs the command. If it throws, pauses playback and reports the error; the cluster stays
    // open.
    void guarded(const Command& command);
    void tick(double ms);
    void replayPast();
    void refresh();
    void tellRefusedActs();
    void tellReplacedPods();

    Session& session_;
    mutable std::mutex mutex_;
    std::condition_variable wake_;
    std::deque<Command> commands_;         // under mutex_
    std::optional<double> scrub_;          // under mutex_
    std::shared_ptr<const Moment> latest_; // under mutex_
    std::atomic<bool> newerScrub_ = false;
    std::atomic<bool> announced_ = false;
    std::atomic<std::uint64_t> posted_ = 0; // commands so far
    FramePacer pacer_{[this] { post([] {}); }};
    bool quit_ = false; // under mutex_

    // Used by the thread alone.
    std::unique_ptr<Player> player_;
    std::vector<SessionService*> services_;
    WallClock::time_point refreshed_;
    bool dirty_ = false;
    std::vector<std::shared_ptr<const cluster::Picture>> published_;
    // How many of History::refusedActs() were reported to the user.
    std::size_t toldRefused_ = 0;
    std::size_t toldReplaced_ = 0; // how many replaced pods the person was told of

    std::vector<std::unique_ptr<SessionService>> owned_; // Destroyed before the player.
    std::thread thread_;
};

} // namespace maqueta::app
