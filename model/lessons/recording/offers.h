// Offers are statements that are true of a thing in the diagram. A teacher picks goals and rules
// from them. An offer's sentence names all that it demands: a port, a time limit, another
// namespace, the kind of a workload to create. No offer uses `log`, `file` or `can`.
#pragma once

#include "lessons/performance.h"

namespace maqueta::cluster {
class World;
}

namespace maqueta::lessons {

struct Thing {
    enum class Sort : std::uint8_t { Cluster, Machine, Object, Visitors, Etcd };
    Sort sort = Sort::Cluster;
    std::string kind = {}; // Only an object has a kind and a namespace.
    std::string ns = {};
    std::string name = {};
};

struct Offer {
    base::Json expect;
    base::Sentence says;    // "holds no pod"
    base::Sentence whole;   // "worker-2 holds no pod"
    base::Sentence atStart; // "at the start: 4", or "true from the start"
    bool changed = false;   // False at the start of the exercise.
    bool mayLast = true;    // A trial cannot be asked to hold for some seconds.
    bool mayBeRule = true;  // A trial cannot be a rule, and nor can what changed.
    std::string part = {};  // The part of the diagram where the goal is shown.
};

struct Offers {
    base::Sentence about; // The thing's name. A generated pod stands for its workload.
    std::vector<Offer> list;
    bool complete = true; // Trials take a while, so they come later.
};

// A goal holds at the end, and perhaps for some time. A rule holds all the time.
struct Holding {
    bool always = false;
    sim::Duration lasting = {};
};

base::Sentence sentenceOf(const Offer& offer, const Holding& holding);
// The goal has no text yet, because the model cannot translate the sentence.
base::Result<Goal> goalFrom(const Offer& offer, const Holding& holding);

// What changed comes first. `early` gets the offers before any trial is run.
Offers offersFor(const Thing& thing, const cluster::World& atTurn, const cluster::World& now,
                 Stop stop = nullptr, const std::function<void(const Offers&)>& early = {});

} // namespace maqueta::lessons
