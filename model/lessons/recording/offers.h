// Offers are what is true of a thing on the board. A teacher chooses goals and rules from them.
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
    bool changed = false;   // It was not true at the student's turn.
    bool mayLast = true;    // A trial cannot be asked to hold for some seconds.
    bool mayBeRule = true;  // A trial cannot be a rule, and nor can what changed.
    std::string part = {};  // The goal stands at this part of the canvas.
};

struct Offers {
    base::Sentence about; // It names the thing. A generated pod stands for its workload.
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

// What changed comes first. `early` hears of the offers before any trial is run.
Offers offersFor(const Thing& thing, const cluster::World& atTurn, const cluster::World& now,
                 Stop stop = nullptr, const std::function<void(const Offers&)>& early = {});

} // namespace maqueta::lessons
