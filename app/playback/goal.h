// What "Run until…" waits for: the next beat of a kind, a moment, the next change of one part,
// or an expectation.
#pragma once

#include "cluster/query/predicate.h"
#include "picture/picture.h"
#include "views/canvas/part.h"

#include <QString>

namespace maqueta::expectations {
struct Expectation;
}

namespace maqueta::app {

struct Goal {
    enum class Kind : quint8 {
        PodReady,
        LeaderElected,
        NodeNotReady,
        RolloutDone, // or given up
        Moment,
        PartChanges,
        Holds,
        AlreadySo // The search has found that the expectation is met at its very beginning.
    };
    Kind kind = Kind::PodReady;
    sim::Time at = {};     // of Moment
    views::Part part = {}; // of PartChanges
    std::shared_ptr<const expectations::Expectation> expected = {};
};

// In the person's language: "a pod is Ready".
QString goalText(const Goal& goal);
// What is said when it did not come true in that hour; of a moment, nothing: it always comes.
QString goalMissed(const Goal& goal);

// Returns the predicate that recognises the goal's beat. What a part is called in the trace is
// looked up once, in a picture of now. No beat ends the wait for a moment.
cluster::PredicateRef predicateOf(const Goal& goal, const cluster::Picture& now);

} // namespace maqueta::app
