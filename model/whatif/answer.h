// The result of a what-if. Plain data that may cross threads. Times are on the world's clock, and
// pods are named "namespace/name".
#pragma once

#include "acts/intervention.h"
#include "whatif/question.h"

#include <algorithm>
#include <map>
#include <set>

namespace maqueta::whatif {

// The same acts at the same moments give the same run, on the world that was asked.
struct TimedAct {
    sim::Time at;
    cluster::Intervention act;
};

// The object and time that *Why?* opens for a result. The object is named as in a Beat: "Pod
// shop/cart-1" or "Node worker-2".
struct Evidence {
    std::string object = {};
    sim::Time at = {};
};

// What is missing or not modelled, and could change an answer.
struct Doubts {
    base::Sentence gap = {}; // Of the dump. It must not outlive its document::Origin.
    // The {names} of each pattern, which is a string literal.
    std::map<std::string_view, std::set<std::string>> names = {};

    void add(const Doubts& more);
    bool empty() const { return gap.empty() && names.empty(); }
    std::vector<base::Sentence> sentences() const;
    // "Uncertain: HEADLINE DOUBTS", or the headline alone.
    base::Sentence around(const base::Sentence& headline) const;
};

// A workload that had a serving pod was left without any. A pod serves if it is ready, is not
// terminating, and its machine is on. Mirror pods and CronJobs never count as down, and a DaemonSet
// only if a Service selects its pods and all of them are lost.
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
        Refused,     // The API server refuses its new pods.
        DiskHeld,    // Its disk is still attached to the old node.
        NotReady     // Its new pods have a node, and they do not get ready.
    };
    Workload workload;
    sim::Time from = {};
    // Total downtime. No value if the workload stays down.
    std::optional<sim::Duration> length = {};
    Cause cause = Cause::OnlyPod;
    base::Sentence reason = {};          // "Its disk is in zone b."
    base::Sentence until = {};           // "until the zone is back"; empty if it recovers.
    std::vector<std::string> nodes = {}; // Where its pods ran.
    Evidence why = {};
};

// Services that keep a serving pod, but send some requests to dead ones for a while.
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
    base::Sentence says = {}; // Follows the count: "run again in zones a and c".
    Evidence why = {};
    std::vector<std::string> podNames = {};
};

struct Move {
    std::string pod;
    std::string from;
    std::string to;
    std::string successor = {}; // The replacement pod.
    Workload workload = {};
};

struct Unplaced {
    std::string pod;
    std::string reason; // The scheduler's own message.
    Workload workload = {};
    bool tiedByDisk = false;
};

// A pod that is not replaced, or whose replacement does not become ready.
struct Stranded {
    std::string pod;
    base::Sentence reason;
};

// The unplaced pods of one workload, except those tied to a disk.
struct Shortage {
    Workload workload;
    std::size_t pods = 0;
    base::Sentence headline = {}; // "The 41 are pods of search-index."
    base::Sentence rest = {}; // "Each asks for 8 GiB in the pool “large”. 3 more nodes would…"
    std::string message = {}; // The scheduler's message for the first pod.
    std::string pool = {};
    base::Sentence poolSays = {};        // "No node has 8 GiB left."
    std::optional<AddNodes> remedy = {}; // No value unless more nodes in its zones would help.
    std::string poolToMove = {};         // It would help, but has no node outside the lost zones.
    Evidence why = {};
    std::string limit = {}; // As Room::limit.
};

struct Blocked {
    std::string pod;
    base::Sentence reason;
    std::string node = {};
    Workload workload = {};
    std::string budget = {}; // Empty unless a single budget is the cause.
    Evidence why = {};
};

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
    // What runs out: a resource ("cpu", "memory", "pods", "nvidia.com/gpu"), or "quota", "ports",
    // "taint", "node-affinity", "pod-affinity", "anti-affinity", "spread", "volume",
    // "unschedulable" or "admission".
    std::string limit = {};
    base::Sentence says = {};      // "CPU in the pool “general” runs out first."
    std::string message = {};      // Why the scheduler or the API server refused the next pod.
    std::int64_t byPreemption = 0; // Further pods that fit when those of lower priority go.
};
struct Fit {
    Workload workload;
    Load each = {};
    Room today = {};
    std::optional<Room> afterwards = {}; // No value if the question changes nothing.
    std::int64_t replicas = 0;           // Desired replicas today.
    bool isNew = false;                  // The workload comes from a file, so it has no trial().
    Doubts doubts = {};                  // Of the count alone.

    // The question that scales the workload up by the pods that fit today, plus one.
    Question trial() const {
        const auto wanted = std::min<std::int64_t>(replicas + today.fits + 1, INT32_MAX);
        return {{Scale{workload, static_cast<std::int32_t>(wanted)}}};
    }
};

struct Answer {
    Question question;
    // True if nothing goes down, is blocked or lacks room, and one more pod fits.
    bool ok = true;
    base::Sentence headline = {}; // A whole sentence, shown in bold.
    base::Sentence rest = {};
    base::Sentence condition = {}; // "Without zone b"
    Doubts doubts = {};            // The headline has them, too.

    std::vector<TimedAct> acts = {};
    sim::Time began = {};  // When the question was asked.
    sim::Time struck = {}; // When the losses, drains and upgrades began.
    sim::Time ended = {};
    bool settled = true; // False if the run gave up while the cluster was still changing.
    bool controlPlaneStops = false;
    base::Sentence whyItStops = {};
    std::string refused = {}; // The error of a refused change, which ended the run.

    std::vector<Outage> down = {}; // The longest comes first.
    Hiccup hiccup = {};
    // Services that lose all their pods, although their workloads keep others.
    std::vector<std::string> emptiedServices = {};
    std::size_t lostPods = 0;
    std::vector<FateCount> fates = {}; // Sums to lostPods; no count is zero.
    std::vector<Move> moves = {};
    std::vector<Unplaced> unplaced = {};
    std::vector<Stranded> stranded = {};
    std::vector<Shortage> shortages = {}; // The largest comes first.
    std::vector<Blocked> blocked = {};
    std::vector<NodeLoad> nodes = {}; // Sorted by name.
    std::vector<Milestone> milestones = {};
    std::optional<Fit> fit = {};
    // Assumptions of the run. Those of an import are in the document's Origin.
    std::vector<base::Sentence> assumed = {};
};

// "9 min 40 s", the same in both languages.
std::string lengthText(sim::Duration length);

} // namespace maqueta::whatif
