#include "app/playback/until/goal_search.h"

#include "app/playback/lookahead.h"

namespace maqueta::app {
namespace {

constexpr sim::Duration searchStep = sim::milliseconds(100);

expectations::Expectation withPatience(expectations::Expectation expected, sim::Duration longest) {
    expected.within = longest;
    return expected;
}

} // namespace

GoalSearch::GoalSearch(expectations::Expectation expected, const history::History& history,
                       sim::Duration longest)
    : expected_(withPatience(std::move(expected), longest))
    , start_(history.world())
    , world_(start_)
    , done_(history.actsDone())
    , watch_(expected_, history.now()) {}

void GoalSearch::step(history::History& history) {
    const cluster::Observation seen{.world = &world_, .start = &start_};
    if (!expected_.lose) {
        state_ = watch_.look(seen);
    } else if (world_.now() >= watch_.due()) {
        // A whole trial would keep the person from cancelling.
        if (!trial_) trial_.emplace(expected_, world_);
        if (!trial_->work(searchStep)) return;
        state_ = watch_.take(seen, !trial_->failure());
        trial_.reset();
    }
    if (!over()) {
        cluster::BlindObserver nobody;
        const sim::Time until = std::min(watch_.due(), world_.now() + searchStep);
        applyActs(history, world_, done_, until, nobody);
        world_.runUntil(until, nobody);
    }
}

} // namespace maqueta::app
