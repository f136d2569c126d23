// A trial tries each loss of a "survives" expectation on a copy of the world, or the actions of an
// "after". It works in steps, so that its caller can show progress and give up.
//
// Right after a loss the API still looks healthy, so `then` is met no earlier than 5 s after the
// lost Nodes stop being Ready. If nothing can notice the loss, the trial waits for the node's grace
// period, the controller manager's Lease and one more minute. `within` counts from the loss. `for`
// is watched from the loss, and at least until the cluster has noticed. With a `visitors`
// condition, a copy runs until none has failed for 10 s, at most 10 minutes longer. A copy is
// checked four times a second, and stops as soon as its verdict is known.
//
// Machines that are already off are skipped, and having none to lose is a failure. Limits: 100
// losses, an hour each for `within` and `for` of `then`, and no "survives" inside another
// expectation. With its own `within` or `for`, the whole trial is repeated every 30 s.
#pragma once

#include "cluster/world.h"
#include "expectations/watch.h"

namespace maqueta::expectations {

class Trial {
public:
    // What the failing copy went through, so that a player can show it.
    struct Failure {
        std::vector<TimedAct> acts; // They count from the world's current time.
        sim::Time at;               // The copy had failed by then.
        base::Sentence says;        // "without worker-2, 0 of 1 pods of cart are available"
        base::Sentence why = {};    // May name the cause, so students do not see it.
    };

    Trial(const Expectation& expectation, cluster::World world);

    // Advances a copy by at most `most` of simulated time. Returns true when the verdict is known.
    bool work(sim::Duration most);
    std::size_t losses() const { return losses_.size(); }
    std::size_t survived() const { return survived_; }
    const std::optional<Failure>& failure() const { return failure_; }

private:
    struct Outage {
        base::Sentence name; // "worker-2", "zone a". The trial of an "after" has none.
        std::vector<std::string> machines;
    };
    struct Copy {
        cluster::World world;
        std::optional<Watch> watch = {};
        sim::Time noticed; // The cluster knows of the loss by then, if it can know at all.
        std::int64_t failures = 0;
        sim::Time lastFailure = {};
        std::vector<TimedAct> done = {};
    };
    void listLosses(Loss lose);
    void act(Copy& copy) const;
    Copy begin() const;
    bool knowsOfLoss(const cluster::World& world) const;
    void look(Copy& copy);

    Expectation then_;
    std::vector<TimedAct> acts_;
    sim::Duration wait_;
    cluster::World world_;
    std::vector<Outage> losses_;
    std::size_t survived_ = 0;
    std::optional<Copy> copy_; // Runs the first loss not yet survived.
    std::optional<Failure> failure_;
};

} // namespace maqueta::expectations
