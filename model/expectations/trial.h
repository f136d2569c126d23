// A trial tries each loss of a "survives" expectation on a copy of the world. It works in steps,
// so that its caller can show progress and give up.
#pragma once

#include "cluster/world.h"
#include "expectations/expectation.h"

namespace maqueta::expectations {

class Trial {
public:
    // It says what a copy went through, so that a player can show that copy.
    struct Failure {
        std::vector<cluster::Intervention> loss; // They were done at the moment of the world.
        sim::Time at;                            // The copy had failed by then.
        base::Sentence says; // "without worker-2, 0 of 1 pods of cart are available"
    };

    Trial(Expectation expectation, cluster::World world);

    // Runs a copy on by at most so much of its time. Returns true when the verdict is known.
    bool work(sim::Duration most);
    std::size_t losses() const;
    std::size_t survived() const;
    const std::optional<Failure>& failure() const;
};

} // namespace maqueta::expectations
