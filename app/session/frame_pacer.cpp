#include "app/session/frame_pacer.h"

#include "app/platform/process.h"

#include <QEvent>

#include <algorithm>
#include <utility>

namespace maqueta::app {
namespace {

constexpr double coreShareAtRest = 0.025;
constexpr double shortestRestSeconds = 0.05;
constexpr double longestRestSeconds = 0.25;
constexpr std::chrono::milliseconds hiddenInterval{500};
// Some answers follow a change by a few ticks, such as the reasons of a pod in a large cluster.
constexpr std::chrono::seconds ticksAfterChange{2};
// A pod that keeps crashing has events for ever.
constexpr std::chrono::minutes restDespiteEventsAfter{2};

} // namespace

void FramePacer::noteInput() {
    const WallClock::time_point now = WallClock::now();
    if (now - input_.exchange(now) >= restAfter) wake_();
}

bool FramePacer::eventFilter(QObject*, QEvent* event) {
    const QEvent::Type type = event->type();
    // These two reach a window from all of its widgets.
    if (type == QEvent::HoverMove || type == QEvent::ShortcutOverride) noteInput();
    if (type == QEvent::Hide || type == QEvent::Show) hidden_ = type == QEvent::Hide;
    if (type == QEvent::Show) {
        input_ = WallClock::now();
        wake_();
    }
    return false;
}

void FramePacer::noteFrame() {
    const double now = platform::processSeconds();
    const double taken = std::min(now - std::exchange(processSeconds_, now), longestRestSeconds);
    frameSeconds_ += (taken - frameSeconds_) / 16;
}

std::optional<WallClock::duration> FramePacer::interval(Activity activity) const {
    const WallClock::time_point now = WallClock::now();
    if (activity == Activity::Work || now - changed_ < ticksAfterChange) return frameTime;
    if (activity == Activity::None) return std::nullopt;
    if (hidden_) return hiddenInterval;
    const WallClock::duration untouched = now - std::max(changed_, input_.load());
    if (activity == Activity::Lesson || untouched < restAfter ||
        (activity == Activity::Events && untouched < restDespiteEventsAfter))
        return frameTime;
    return duration_cast<WallClock::duration>(std::chrono::duration<double>(
        std::clamp(frameSeconds_ / coreShareAtRest, shortestRestSeconds, longestRestSeconds)));
}

} // namespace maqueta::app
