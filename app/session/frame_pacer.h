// Decides how often the cluster's thread ticks, so that an idle window uses little CPU. As an event
// filter, the pacer learns whether the window is hidden and whether it receives input.
//
// The rate is 60 ticks a second during work, a lesson, recent input or recent events. It is two for
// a hidden window, and none for a paused one without an open port. At rest it is what fits into 2.5
// % of a core, from 4 to 20. A fixed rate would not do, because a frame's cost depends on screen,
// cluster and computer. Playback keeps its speed at every rate.
#pragma once

#include "app/platform/wall_clock.h"
#include "app/playback/activity.h"

#include <QObject>

#include <atomic>
#include <functional>
#include <optional>

namespace maqueta::app {

class FramePacer final : public QObject {
public:
    static constexpr std::chrono::microseconds frameTime{16'667};
    static constexpr std::chrono::seconds restAfter{10};

    // `wake` is called when interval() may have become shorter.
    explicit FramePacer(std::function<void()> wake) : wake_(std::move(wake)) {}

    void noteInput();
    bool eventFilter(QObject* watched, QEvent* event) override;

    // Only the cluster's thread calls these.
    void noteChange() { changed_ = WallClock::now(); }
    void noteFrame();
    // Returns nothing when no tick is needed.
    std::optional<WallClock::duration> interval(Activity activity) const;

private:
    std::function<void()> wake_;
    std::atomic<bool> hidden_ = false;
    std::atomic<WallClock::time_point> input_;
    WallClock::time_point changed_;
    double processSeconds_ = 0;
    double frameSeconds_ = 0; // moving average of the processor time of a frame, on all threads
};

} // namespace maqueta::app
