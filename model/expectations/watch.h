// A watch follows one expectation through time, and so decides what "within" and "for" mean: the
// condition must become true by `within` at the latest, and then stay true for `for`.
#pragma once

#include "expectations/expectation.h"

namespace maqueta::expectations {

class Watch {
public:
    enum class State : std::uint8_t {
        Waiting,
        Counting, // True, but not yet for long enough.
        Met,
        Failed
    };

    Watch(Expectation expected, sim::Time begin);

    // Cheap enough to call after every event: it evaluates the condition only when the store has
    // changed or a look is due.
    State look(const cluster::Observation& seen);
    // Replaces look() for a caller that has run a trial step by step.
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
    sim::MaybeTime since_;       // When the condition became true.
    sim::Duration lasted_;       // How long it was true before it failed.
    std::int64_t revision_ = -1; // Store revision at the last look.
};

} // namespace maqueta::expectations
