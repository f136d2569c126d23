// A story explains the effects of one user action: a few steps about one pod or etcd member, and a
// conclusion on whether the goal was met. It is plain data, and may be passed to other threads.
//
// The steps depend only on the beats, the notable events of the trace (teller.h). The conclusion
// also reads the current picture (conclusion.h).
#pragma once

#include "api/view/object_id.h"
#include "base/sentence.h"
#include "picture/shared_list.h"
#include "story/saved_stories.h"
#include "trace/trace.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::story {

using BeatRef = std::shared_ptr<const cluster::Beat>;

// The conclusion does not count as a step.
inline constexpr std::size_t mostSteps = 7;

// What the user wants to achieve. It follows from what the action changed, so the mouse, a script
// and kubectl get the same story.
enum class Goal : std::uint8_t {
    Other,
    Request, // An API request that has changed no workload so far.
    Deploy,  // More pods.
    Update,
    Shrink,  // Fewer pods, or none.
    Replace, // A pod is deleted.
    Drain,   // Also the removal of a worker, which begins with one.
    Grow,    // Another machine.
    Fault,
    Repair,
    Maintenance, // Work on etcd or a machine, which may break or repair things.
    Snapshot,
    Restore,
    Load,
    Program, // The program in a pod crashes, hangs or recovers.
    Follow,  // One request through the network.
    Resize   // A pod gets other requests or limits, in place.
};

// The role of a step. A story has at most one step for each, except where noted.
enum class Milestone : std::uint8_t {
    Action,
    Changes,
    Snapshot,
    Rebuilt,
    Election,
    Leader,
    StoodDown,
    Scheduler,
    ControllerManager,
    LeaseLost,
    Restarted,
    Learner,
    Member,
    StillListed, // Visits go to a lost node.
    NodeLost,
    Dropped, // The lost node's pods are removed from the endpoints.
    Toleration,
    NodeReady,
    Autoscaled, // May repeat.
    Measured,
    // Decisions of the Deployment controller.
    NewSet,
    AwaitsReady,
    Swapped,
    OldSetEmpty,
    // The last steps of a worker's removal.
    MachineGone,
    NodeDeleted,
    // Possible in any story.
    MachineAdded,
    Blocked,
    // Steps of the pod that is removed (Story::lost).
    Deleted,
    Stopped,
    // Steps of the followed pod (Story::followed).
    Created,
    Unfit,
    Scheduled,
    Started,
    Failed,
    ResizeWaits,
    Resized,
    // Steps of a followed request. They may repeat.
    RouterRule,
    Endpoint,
    Packet,
    Arrival,
    FurtherCall,
    RequestEnds
};

// The kind is empty if only a container of the workload is left. isSame() then matches any kind.
using WorkloadId = api::ObjectId;
bool isSame(const WorkloadId& one, const WorkloadId& other);
// Each beat copies its story, and the copies share these lists.
using WorkloadIds = cluster::SharedList<WorkloadId>;

// The name of a pod, or of another object whose kind is clear from the context.
struct Named {
    std::string ns;
    std::string name;

    bool empty() const { return name.empty(); }
    friend bool operator==(const Named&, const Named&) = default;
};

// A part of the diagram that a step points at. A record is an object as stored in etcd.
struct DiagramPart {
    enum class Kind : std::uint8_t { Machine, Process, Records, Record, Snapshot };

    Kind kind = Kind::Machine;
    std::string machine = {}; // If empty for a process, all processes of that kind are meant.
    cluster::ProcessKind process = {};
    WorkloadId workload = {}; // Only a workload's record has one.
    std::uint32_t snapshot = 0;
    bool reported = false;     // The record is a Node's status or a Lease, not desired state.
    api::ObjectId object = {}; // Of any record.

    friend bool operator==(const DiagramPart&, const DiagramPart&) = default;
};
// The stops of an arrow. Neighbouring processes exchanged a message, unless Step::missing is set.
using Way = std::vector<DiagramPart>;

// One step of a story: a caption, and what the diagram highlights. The sentences may point into the
// beats, so copies of them must not outlive the step.
struct Step {
    Milestone milestone = Milestone::Action;
    BeatRef beat;   // The step is shown at the time of this beat.
    BeatRef action; // The action that caused `beat`.
    DiagramPart actor = {};
    std::vector<DiagramPart> subjects = {}; // Highlighted in addition to the actor.
    Named pod = {};                         // The pod that is marked with a ring.
    std::vector<Way> ways = {};
    bool missing = false;       // The arrows show expected messages that do not arrive.
    base::Sentence label = {};  // On the arrow.
    base::Sentence record = {}; // What the record at the arrow's end says now.
    base::Sentence title = {};
    base::Sentence says = {}; // The actor's name stands in [brackets] in its pattern.
    base::Sentence why = {};

    bool reports() const { return !ways.empty() && ways.front().back().reported; }
};

// Totals over all beats of a story, including those that are not steps.
struct Tally {
    int created = 0; // Pods.
    int deleted = 0;
    int owned = 0; // Deleted pods that had an owner.
    int scheduled = 0;
    int preempted = 0;
    int restarted = 0; // Containers.
    int elections = 0;
    int nodes = 0;           // Nodes that the user has changed.
    bool targetGone = false; // The object named in Story::answer has been removed from etcd.
    std::optional<std::int64_t> leastAvailable = {};
    // When a leader was first elected, each Lease first taken, and the crashed process restarted.
    std::optional<sim::Time> leader = {}, scheduler = {}, controllerManager = {}, processBack = {};
    std::optional<sim::Time> lastPodReady = {}, lastPodEnded = {}, lastPodDeleted = {},
                             lastRestart = {};
    BeatRef lastScale = {};      // The Deployment controller's last change of a ReplicaSet.
    Named lastReady = {};        // The pod that became Ready last.
    Named ownerless = {};        // A pod that was deleted, and that nobody replaces.
    WorkloadIds touched = {};    // Workloads whose pods were created or deleted.
    std::string registered = {}; // A node that has registered as a new Node.
    // Workloads whose containers were stopped because etcd no longer had their pods.
    WorkloadIds orphans = {};
    BeatRef emptied = {}; // A member of etcd has begun a cluster without any record.
};

// What has happened since the action, by whatever cause.
struct Meanwhile {
    bool podsStopped = false;
    bool actedAgain = false;
    bool rescaled = false;          // Something else has scaled the workload that the action names.
    sim::Time machinesChanged = {}; // The last fault or repair, or else the action itself.

    friend bool operator==(const Meanwhile&, const Meanwhile&) = default;
};

// A story from before the save point at which the run begins. It gets no further steps or verdicts.
struct Closed {
    std::shared_ptr<const SavedStory> saved = {}; // Null if the file has only its beats.
    bool isOutdated = false;                      // Something has happened since the save point.
};

// An object that an action has created, changed or deleted through the API.
struct Written {
    api::ObjectId id;
    bool isDeleted = false;
    bool hasOwner = false;
};

struct Row;

struct Story {
    Goal goal = Goal::Other;
    BeatRef action;
    BeatRef effect = {};  // The first thing that the action itself changed.
    BeatRef answer = {};  // A refusal that still applies, or else the API's last answer.
    BeatRef failure = {}; // Where a followed request failed.
    std::vector<std::shared_ptr<const Step>> steps = {}; // Their times never decrease.
    // The workloads that the action changes or takes pods from.
    WorkloadIds workloads = {};
    std::vector<Written> written = {}; // The first dozen.
    // The pod whose start the steps follow, and the pod that is removed.
    Named followed = {}, lost = {};
    WorkloadId workload = {}; // The workload of both pods.
    // For a restore: the changes since the snapshot, newest first.
    std::vector<BeatRef> undone = {};
    // The machines that the action broke, repaired or added.
    std::vector<std::string> machines = {};
    // The actions whose beats belong to this story: its own first, then others of the same command,
    // and repairs that it waited for.
    std::vector<cluster::RecordSeq> actions = {};
    Tally tally = {};
    Meanwhile meanwhile = {};
    bool superseded = false; // A later action asks for something else.
    bool isUndone = false;   // Superseded by the restore of an older snapshot.
    bool isSetUp = false;    // The action brings the cluster's initial objects or visitors.
    std::optional<Closed> closed = {};
    std::shared_ptr<const Row> row = {}; // As Teller::settle() has last judged it.

    const cluster::Beat& cause() const { return effect ? *effect : *action; }
    bool awaitsAnswer() const {
        return action->get(cluster::field::isRequest) && !answer && steps.empty() && !closed;
    }
    bool isTyped() const {
        return action->get(cluster::field::isRequest) &&
               !action->get(cluster::field::session).empty();
    }
};
using Stories = std::vector<std::shared_ptr<const Story>>; // The oldest comes first.

// A verdict in words. The sentences may point into the story, and must not outlive it.
struct Conclusion {
    Outcome outcome = Outcome::Open;
    base::Sentence says = {}; // May be empty. May have an actor in [brackets].
    base::Sentence why = {};
    base::Sentence brief = {};    // For the action's row, in about 22 characters.
    api::ObjectId diagnosed = {}; // The words tell of its diagnosis, if it has one.
};

// The text of Step::says, split around the actor's name.
struct Said {
    std::string before, actor, after;

    std::string text() const { return before + actor + after; }
};
// `localOf` gives each pattern in the reader's language.
Said saidOf(const base::Sentence& says, const std::function<std::string(const char*)>& localOf);
// Whether the action is a RemoveWorker.
bool removesWorker(const Story& story);
bool hasRemovedWorker(const Story& story); // Its last request has been answered.
// Whether the action scales, and has timed out in a way that may have left its write in a log.
bool mayBeStoredLater(const Story& story);
// The step that fills this milestone, or null.
const Step* stepAt(const Story& story, Milestone milestone);
// What the person did, in a few words.
base::Sentence titleOf(const Story& story);
// Returns the number of characters to allow reading time for. Those of `why` count half.
int readingLength(const Step& step);

} // namespace maqueta::story
