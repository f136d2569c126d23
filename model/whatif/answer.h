// An answer holds all that a question's run has shown. It is plain data, and it crosses threads.
// Moments are those of the world's clock. Pods are named "namespace/name".
#pragma once

#include "cluster/acts/intervention.h"
#include "whatif/question.h"

#include <algorithm>

namespace maqueta::whatif {

// The same acts at the same moments give the same run, on the world that was asked.
struct TimedAct {
    sim::Time at;
    cluster::Intervention act;
};

// It says what *Why?* opens for a figure: this object at this moment of the run. The object is
// named as in a beat, "Pod shop/cart-1" or "Node worker-2".
struct Evidence {
    std::string object = {};
    sim::Time at = {};
};

// The workload had a pod that served, and then it had none.
struct Outage {
    enum class Cause : std::uint8_t {
        OnlyPod,     // Its only pod is replaced.
        AllPods,     // All its pods were on those nodes, and they are replaced.
        Disk,        // Its disk cannot be reached from a node that is left.
        NoRoom,      // The scheduler refuses its pods.
        Terminating, // A StatefulSet waits until somebody confirms that the pod has ended.
        NoOwner,     // Nothing that the model runs makes the pod again.
        NotEvicted,  // It tolerates the loss, or Kubernetes has stopped evicting.
        Preempted,   // The scheduler or the kubelet ended its pods to make room.
        NotReady     // Its new pods have a node, and they do not get ready.
    };
    Workload workload;
    sim::Time from = {};
    // It is the sum of all the times without a pod. Without a value the workload stays down.
    std::optional<sim::Duration> length = {};
    Cause cause = Cause::OnlyPod;
    base::Sentence reason = {}; // "Its disk is in zone b."
    base::Sentence until = {};  // "until the zone is back"; it is empty for what comes back.
    std::vector<std::string> nodes = {}; // Its pods ran on these.
    Evidence why = {};
};

// These Services keep a pod that serves, and send some requests to dead ones for a while.
struct Hiccup {
    std::vector<std::string> services = {};
    sim::Duration length = {};
    Evidence why = {};
};

// Each pod of a lost or drained node has exactly one fate. Pods that had finished do not count.
enum class Fate : std::uint8_t {
    RunsAgain,
    NoRoom,
    TiedByDisk,
    NotNeeded, // It belongs to a DaemonSet or to the node itself, or it was ending anyway.
    Stuck      // Nothing replaces it, or a drain cannot evict it.
};
struct FateCount {
    Fate fate = Fate::RunsAgain;
    std::size_t pods = 0;
    base::Sentence says = {}; // It follows the number: "run again in zones a and c".
    Evidence why = {};
    std::vector<std::string> names = {}; // These are the pods.
};

struct Move {
    std::string pod;
    std::string from;
    std::string to;
    std::string successor = {}; // This pod has taken its place.
    Workload workload = {};
};

struct Unplaced {
    std::string pod;
    std::string reason; // It is the scheduler's own message.
    Workload workload = {};
    bool tiedByDisk = false;
};

// Nothing makes a pod in the place of this one, or the one that is made does not get ready.
struct Stranded {
    std::string pod;
    base::Sentence reason;
};

// It sums up the unplaced pods of one workload that no disk ties.
struct Shortage {
    Workload workload;
    std::size_t pods = 0;
    base::Sentence headline = {}; // "The 41 are pods of search-index."
    base::Sentence rest = {}; // "Each asks for 8 GiB in the pool “large”. 3 more nodes would…"
    std::string message = {}; // The scheduler says this of the first.
    std::string pool = {};
    base::Sentence poolSays = {};        // "No node has 8 GiB left."
    std::optional<AddNodes> remedy = {}; // It is missing where more nodes would not help.
    Evidence why = {};
};

struct Blocked {
    std::string pod;
    base::Sentence reason;
    std::string node = {};
    Workload workload = {};
    std::string budget = {}; // It is empty where no single budget is the cause.
    Evidence why = {};
};

// Processors count in thousandths, and memory in bytes.
struct Load {
    std::int64_t cpuMilli = 0;
    std::int64_t memoryBytes = 0;
    std::int64_t pods = 0;
};
struct NodeLoad {
    enum class State : std::uint8_t { Stays, Lost, Drained, Added, WasDown };
    std::string name;
    std::string zone = {};
    std::string pool = {};
    State state = State::Stays;
    Load allocatable = {};
    Load before = {};
    Load after = {};
    bool full = false; // An unplaced pod could run here, if there were room.
};

// A milestone is a moment or, with a later end, a span of the timeline.
struct Milestone {
    sim::Time from = {};
    sim::Time to = {};
    base::Sentence says = {}; // "NotReady", "pods are evicted, one node every 10 s"
    Evidence why = {};
};

struct Room {
    std::int64_t fits = 0;
    // It is a resource ("cpu", "memory", "pods", "nvidia.com/gpu"), or "quota", "ports", "taint",
    // "node-affinity", "pod-affinity", "anti-affinity", "spread", "volume", "unschedulable" or
    // "admission".
    std::string limit = {};
    base::Sentence says = {}; // "CPU in the pool “general” runs out first."
    std::string message = {}; // The scheduler or the API server refused the next copy with it.
};
struct Fit {
    Workload workload;
    Load each = {};
    Room today = {};
    std::optional<Room> afterwards = {}; // It is missing when the question changes nothing.
    std::int64_t replicas = 0;           // The workload wants so many pods today.

    // This question scales the workload by the pods that fit today, and by one more.
    Question trial() const {
        const auto wanted = std::min<std::int64_t>(replicas + today.fits + 1, INT32_MAX);
        return {{Scale{workload, static_cast<std::int32_t>(wanted)}}};
    }
};

struct Answer {
    Question question;
    // It is true when nothing goes down, is blocked or finds no room, and one more pod fits.
    bool ok = true;
    base::Sentence headline = {}; // It is the bold half, and a whole sentence.
    base::Sentence rest = {};
    base::Sentence condition = {}; // "Without zone b"

    std::vector<TimedAct> acts = {};
    sim::Time began = {};  // The world was asked at this moment.
    sim::Time struck = {}; // The losses, drains and upgrades began at this moment.
    sim::Time ended = {};
    bool settled = true; // It is false when the run was given up while things still moved.
    bool controlPlaneStops = false;
    std::string refused = {}; // The cluster refused a change with these words, and the run ended.

    std::vector<Outage> down = {}; // The longest comes first.
    Hiccup hiccup = {};
    std::size_t lostPods = 0;
    std::vector<FateCount> fates = {}; // They add up to lostPods, and none is zero.
    std::vector<Move> moves = {};
    std::vector<Unplaced> unplaced = {};
    std::vector<Stranded> stranded = {};
    std::vector<Shortage> shortages = {}; // The largest comes first.
    std::vector<Blocked> blocked = {};
    std::vector<NodeLoad> nodes = {}; // They are sorted by name.
    std::vector<Milestone> milestones = {};
    std::optional<Fit> fit = {};
    // The run assumed these. What an import assumed stands in the document's Origin.
    std::vector<base::Sentence> assumed = {};
};

// It gives "9 min 40 s", which is the same in both languages.
std::string lengthText(sim::Duration length);

} // namespace maqueta::whatif
