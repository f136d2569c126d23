// A weak spot is what one workload suffers in a what-if that has really run. It is plain data, and
// it crosses threads. search.h finds weak spots and tries their remedies.
#pragma once

#include "whatif/answer.h"

namespace maqueta::whatif {

struct Remedy {
    base::Sentence title = {};  // "Spread by zone"
    base::Sentence caveat = {}; // A person must know this before applying it. It may be empty.
    std::vector<Change> changes = {};
    Workload workload = {}; // It does the work afterwards, and may be one that the remedy makes.
    // `kubectl apply` takes it on the real cluster. It is empty for more nodes, which no manifest
    // can order.
    std::string yaml = {};
};

struct WeakSpot {
    enum class Kind : std::uint8_t {
        Disk,
        NoOwner,
        NotReplaced, // Its controller waits for a pod that nobody ends.
        SinglePod,
        OneNode,
        OneZone,
        NoRoom,
        Budget,
        NoRequests
    };
    // The ranks follow this order.
    enum class Harm : std::uint8_t { DownForGood, DownForATime, BlocksDrain, LacksPods, Evicted };

    Workload workload = {};
    Kind kind = Kind::SinglePod;
    base::Sentence weakness = {}; // "All 3 pods are in zone b"
    Harm harm = Harm::DownForATime;
    base::Sentence cost = {};   // "down for 7 min 10 s"
    base::Sentence reason = {}; // The run gives this reason for the cost. It may be empty.
    sim::Duration length = {};  // It was down for so long, when it came back.
    std::size_t callers = 0;    // So many workloads and routers lead to it, also through others.
    Question question = {};     // The run of this question has shown the cost.
    base::Sentence see = {};    // It names that question in a few words: "Lose its node".
    std::vector<std::string> nodes = {}; // They have the pods that suffered.
    std::optional<Remedy> remedy = {};
};

struct WeakSpots {
    std::vector<WeakSpot> ranked = {};        // The first has rank 1.
    base::Sentence headline = {};             // "23 weak spots were found in 61 trials."
    base::Sentence counts = {};               // "9 single pods · 5 in one zone · 9 others"
    std::vector<base::Sentence> assumed = {}; // They also say what was not tried.
};

struct TriedRemedy {
    bool helps = false;
    base::Sentence says = {}; // "It does not help: its new pod finds no room."
    // It has the remedy's changes and then the loss, which is aimed at where the pods run by then.
    // A branch shows the remedy with it.
    Question question = {};
};

// It gives "single-pod", which scripts read.
std::string_view text(WeakSpot::Kind kind);

// It gives the nodes that wear the spot's rank. They are none unless this what-if hits the spot.
std::vector<std::string> nodesHit(const WeakSpot& spot, const Answer& answer);

// It gives the YAML of these remedies as one file, with a comment above each. An object that
// several of them change stands there once, with all their changes.
std::string remediesAsYaml(const std::vector<WeakSpot>& spots);

} // namespace maqueta::whatif
