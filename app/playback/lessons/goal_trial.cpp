#include "app/playback/lessons/goal_trial.h"

#include "app/platform/wall_clock.h"
#include "app/server/handler/leases.h"

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr sim::Duration trialSlice = sim::milliseconds(100);
constexpr sim::Duration settledAfter = sim::seconds(3);
// A cluster in which a pod keeps crashing never settles.
constexpr sim::Duration triedAtLeastEvery = sim::seconds(20);
constexpr std::chrono::milliseconds trialWorkPlaying{5};
constexpr std::chrono::milliseconds trialWorkResting{14};

bool stillSpeaksOf(const PathMoment& moment, const history::History& history) {
    if (!moment.leadsTo(history)) return false;
    for (std::size_t i = moment.acts; i < history.actsDone(); ++i)
        if (!renewsLease(history.journal().pathAct(i)->what)) return false;
    return true;
}

sim::Time lastBeatOf(const history::History& history) {
    const auto& beats = history.beats();
    const auto after = std::ranges::upper_bound(beats, history.now(), {}, &cluster::Beat::at);
    return after == beats.begin() ? sim::Time{} : std::prev(after)->at;
}

} // namespace

void GoalTrial::forget() {
    running_.reset();
    verdict_.reset();
}

void GoalTrial::follow(const history::History& history) {
    if (running_ && !stillSpeaksOf(begun_, history)) running_.reset();
    if (verdict_ && !stillSpeaksOf(verdict_->of, history)) verdict_.reset();
}

bool GoalTrial::due(const history::History& history, bool rests) const {
    const PathMoment cursor = PathMoment::cursorOf(history);
    if (rests) return running_ ? begun_ != cursor : !verdict_ || verdict_->of != cursor;
    if (running_) return false;
    const sim::Time changed = lastBeatOf(history);
    if (verdict_ && changed <= verdict_->of.at) return false;
    const history::Act* act = history.journal().pathAct(cursor.acts - 1);
    const sim::Time waitsSince = verdict_                         ? verdict_->of.at
                                 : act && !renewsLease(act->what) ? act->at
                                                                  : sim::Time{};
    return cursor.at - changed >= settledAfter || cursor.at - waitsSince >= triedAtLeastEvery;
}

bool GoalTrial::work(const history::History& history, bool rests) {
    follow(history);
    const bool begins = due(history, rests);
    if (begins) {
        running_.emplace(expected_, history.world());
        begun_ = PathMoment::cursorOf(history);
    }
    if (!running_) return false;
    const std::size_t survived = running_->survived();
    const auto until = WallClock::now() + (rests ? trialWorkResting : trialWorkPlaying);
    while (!running_->work(trialSlice))
        if (WallClock::now() >= until) return begins || running_->survived() != survived;
    const bool same = verdict_ && verdict_->failure.has_value() == running_->failure().has_value();
    verdict_ = TrialResult{begun_, running_->losses(), running_->failure(),
                           same ? verdict_->since : begun_.at};
    running_.reset();
    return true;
}

} // namespace maqueta::app
