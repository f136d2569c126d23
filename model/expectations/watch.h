// A watch follows one expectation through time, and so decides what "within" and "for" mean: the
// condition must become true by `within` at the latest, and then stay true for `for`.
#pragma once

#include "expectations/expectation.h"

namespace maqueta::expectations {

class Watch {
public:
    enum class State : std::uint8_t {
        Waiting,
        Counting, // It is true, but not yet for as long as it must be.
        Met,
        Failed
    };

    Watch(Expectation expected, sim::Time begin);

    // It may be called after every event, because it asks the condition only when the store has
    // changed or a look is due.
    State look(const cluster::Observation& seen);
    // It takes the place of look() for a caller who has run a trial step by step.
    State take(const cluster::Observation& seen, bool truth);
    // The caller must not run past this moment without a look.
    sim::Time due() const { return due_; }
    // Says what was expected. After a failure in that observation it adds what was so, and why:
    // "expected: every node is Ready; but 1 of 7 is not, first worker-2: NodeStatusUnknown"
    base::Sentence message(const cluster::Observation& seen) const;

private:
    Expectation expected_;
    sim::Time deadline_;
    sim::Time due_;
    State state_ = State::Waiting;
    sim::MaybeTime since_;       // The condition has been true since then.
    sim::Duration lasted_;       // It was true for so long before it failed.
    std::int64_t revision_ = -1; // The store had it at the last look.
};

} // namespace maqueta::expectations
