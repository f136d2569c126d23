// A weak spot is the harm that one workload suffered in a what-if that was actually run. Plain data
// that may cross threads. search.h finds weak spots and tries their fixes.
#pragma once

#include "whatif/answer.h"

namespace maqueta::whatif {

struct Remedy {
    base::Sentence title = {};  // "Spread by zone"
    base::Sentence caveat = {}; // What to know before applying it. May be empty.
    std::vector<Change> changes = {};
    Workload workload = {}; // The workload after the fix, which may be a new one.
    // For `kubectl apply` on the real cluster. Empty for more nodes, which no manifest can add.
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
    base::Sentence cost = {};            // "down for 7 min 10 s"
    base::Sentence reason = {};          // The run's reason for the cost. May be empty.
    sim::Duration length = {};           // Downtime, if the workload came back.
    std::size_t callers = 0;             // Direct and indirect callers: workloads and routers.
    Question question = {};              // Asking it again gives the same cost.
    base::Sentence see = {};             // Short name of `question`: "Lose its node".
    std::vector<std::string> nodes = {}; // Nodes of the affected pods.
    std::optional<Remedy> remedy = {};
};

struct WeakSpots {
    std::vector<WeakSpot> ranked = {};        // The first has rank 1.
    base::Sentence headline = {};             // "23 weak spots were found in 61 trials."
    base::Sentence counts = {};               // "9 single pods · 5 in one zone · 9 others"
    std::vector<base::Sentence> assumed = {}; // Includes what was not tried.
    Doubts doubts = {};                       // Of all trials. The headline has them, too.
};

struct TriedRemedy {
    bool helps = false;
    base::Sentence says = {}; // "It does not help: its new pod finds no room."
    // The fix, and then the loss, aimed at where the pods run by then. Shown as a branch.
    Question question = {};
};

// "single-pod". Scripts rely on these names.
std::string_view text(WeakSpot::Kind kind);

// The nodes to label with the spot's rank. Empty unless this what-if hits the spot.
std::vector<std::string> nodesHit(const WeakSpot& spot, const Answer& answer);

// The fixes as one YAML file, with a comment above each. An object that several fixes change occurs
// once, with all their changes.
std::string remediesAsYaml(const std::vector<WeakSpot>& spots);

} // namespace maqueta::whatif
