#include "expectations/watch.h"

#include "cluster/world.h"
#include "sim/duration_text.h"

namespace maqueta::expectations {

Watch::Watch(Expectation expected, sim::Time begin)
    : expected_(std::move(expected)), deadline_(begin + expected_.within), due_(begin) {}

Watch::State Watch::look(const cluster::Observation& seen) {
    const sim::Time now = seen.world->now();
    const std::int64_t revision = seen.world->storeRoot().revision;
    const bool changed = std::exchange(revision_, revision) != revision;
    // A trial is too costly to be run after each change.
    if (state_ == State::Failed || (now < due_ && (!changed || expected_.lose))) return state_;
    return take(seen, expected_.what->holds(seen));
}

Watch::State Watch::take(const cluster::Observation& seen, bool truth) {
    const sim::Time now = seen.world->now();
    const Condition& what = *expected_.what;
    due_ = now + (expected_.lose           ? sim::seconds(30)
                  : what.changesSilently() ? sim::milliseconds(100)
                                           : sim::seconds(1));
    if (truth) {
        if (!since_) since_ = now;
        const sim::Time end = *since_ + expected_.lasting;
        if (now < end) due_ = std::min(due_, end);
        return state_ = now < end ? State::Counting : State::Met;
    }
    lasted_ = now - since_.value_or(now);
    since_.reset();
    due_ = std::min(due_, deadline_);
    return state_ = now >= deadline_ || what.lostForGood(seen) ? State::Failed : State::Waiting;
}

base::Sentence Watch::message(const cluster::Observation& seen) const {
    if (state_ != State::Failed) return sentenceOf(expected_);
    Mismatch found = expected_.what->explain(seen);
    if (lasted_ >= sim::seconds(1))
        found.was = {MAQUETA_TEXT("Expectations", "after {length}, {was}"),
                     {{"length", sim::durationText(sim::seconds(lasted_.wholeSeconds()))}},
                     {{"was", found.was}}};
    return {found.why.text().empty()
                ? MAQUETA_TEXT("Expectations", "expected: {expected}; but {was}")
                : MAQUETA_TEXT("Expectations", "expected: {expected}; but {was}: {why}"),
            {},
            {{"expected", sentenceOf(expected_)}, {"was", found.was}, {"why", found.why}}};
}

} // namespace maqueta::expectations
