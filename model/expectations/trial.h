// A trial tries each loss of a "survives" expectation on a copy of the world. It works in steps,
// so that its caller can show progress and give up.
#pragma once

#include "cluster/world.h"
#include "expectations/watch.h"

namespace maqueta::expectations {

class Trial {
public:
    // It says what a copy went through, so that a player can show that copy.
    struct Failure {
        std::vector<cluster::Intervention> loss; // They were done at the moment of the world.
        sim::Time at;                            // The copy had failed by then.
        base::Sentence says;     // "without worker-2, 0 of 1 pods of cart are available"
        base::Sentence why = {}; // It may name the cause, so a student does not see it.
    };

    Trial(const Expectation& expectation, cluster::World world);

    // Runs a copy on by at most so much of its time. Returns true when the verdict is known.
    bool work(sim::Duration most);
    std::size_t losses() const { return losses_.size(); }
    std::size_t survived() const { return survived_; }
    const std::optional<Failure>& failure() const { return failure_; }

private:
    struct Outage {
        base::Sentence name; // "worker-2", "zone a"
        std::vector<std::string> machines;
    };
    struct Copy {
        cluster::World world;
        std::optional<Watch> watch = {};
        sim::Time noticed; // The cluster knows of the loss by then, if it can know at all.
        std::int64_t failures = 0;
        sim::Time lastFailure = {};
    };
    void listLosses(Loss lose);
    std::vector<cluster::Intervention> acts() const;
    Copy begin() const;
    bool knowsOfLoss(const cluster::World& world) const;
    void look(Copy& copy);

    Expectation then_;
    cluster::World world_;
    std::vector<Outage> losses_;
    std::size_t survived_ = 0;
    std::optional<Copy> copy_; // It suffers the first loss that is not survived yet.
    std::optional<Failure> failure_;
};

} // namespace maqueta::expectations
