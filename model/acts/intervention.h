// What a person does to the cluster: the closed list of all interventions.
//
// There are two kinds. Hands on the hardware always work. Requests go through the API as anybody's
// do, and can fail. Plain data: they are journalled, saved in documents and cross threads;
// machines go by name, because names are what a script and a document say.
#pragma once

#include "acts/container_acts.h"
#include "acts/edit_objects.h"
#include "acts/fault.h"
#include "acts/topology.h"
#include "base/json.h"
#include "base/sentence.h"
#include "sim/time.h"

#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace maqueta::cluster {

enum class ProcessKind : std::uint8_t {
    Etcd,
    ApiServer,
    Scheduler,
    ControllerManager,
    Kubelet,
    LoadBalancer,
    Client
};
inline constexpr std::size_t processKindCount = static_cast<std::size_t>(ProcessKind::Client) + 1;
// "etcd", "kube-apiserver", "kube-scheduler", ...: the process's own name
std::string_view text(ProcessKind kind);

// --- Hands on the hardware ---

struct AddMachine {
    MachineSpec spec; // an empty name gets the next free one of its role
    friend bool operator==(const AddMachine&, const AddMachine&) = default;
};
// Taken away with its disk. One that hosts etcd goes in order: its member leaves first, as
// `kubeadm reset` does, and etcd must agree. By force it is just pulled out.
struct RemoveMachine {
    std::string machine;
    bool byForce = false;
    friend bool operator==(const RemoveMachine&, const RemoveMachine&) = default;
};
// The machine gets another zone or size. One that is on is switched off and on for it, as in a
// cloud. An empty zone or 0 keeps what it has.
struct ChangeMachine {
    std::string machine;
    std::string zone = {};
    std::int64_t cpuMilli = 0;
    std::int64_t memoryBytes = 0;
    friend bool operator==(const ChangeMachine&, const ChangeMachine&) = default;
};
struct PowerOff {
    std::string machine;
    friend bool operator==(const PowerOff&, const PowerOff&) = default;
};
struct PowerOn {
    std::string machine;
    friend bool operator==(const PowerOn&, const PowerOn&) = default;
};
// The process ends at once; its supervisor starts it again after a moment unless `staysDown`.
struct CrashProcess {
    std::string machine;
    ProcessKind process = ProcessKind::ApiServer;
    bool staysDown = false;
    friend bool operator==(const CrashProcess&, const CrashProcess&) = default;
};
struct StartProcess {
    std::string machine;
    ProcessKind process = ProcessKind::ApiServer;
    friend bool operator==(const StartProcess&, const StartProcess&) = default;
};
struct PullCable {
    std::string machine;
    friend bool operator==(const PullCable&, const PullCable&) = default;
};
struct PlugCable {
    std::string machine;
    friend bool operator==(const PlugCable&, const PlugCable&) = default;
};
// Messages between the two sides are lost; one-way: only those from side a to side b.
struct CutNetwork {
    std::vector<std::string> sideA;
    std::vector<std::string> sideB;
    bool oneWay = false;
    friend bool operator==(const CutNetwork&, const CutNetwork&) = default;
};
// Every cable plugged, every cut closed, every way without trouble.
struct HealNetwork {
    friend bool operator==(const HealNetwork&, const HealNetwork&) = default;
};
// Closes the one cut that was made with these sides.
struct HealCut {
    CutNetwork cut;
    friend bool operator==(const HealCut&, const HealCut&) = default;
};
// A fault that lasts until it is healed; the same one again with another amount replaces it.
struct InjectFault {
    Fault fault;
    friend bool operator==(const InjectFault&, const InjectFault&) = default;
};
// Heals that fault, whatever its amount. A lost disk or a damaged log is healed by replacing the
// member: the old one is removed from the cluster, an empty one joins as a learner.
struct HealFault {
    Fault fault;
    friend bool operator==(const HealFault&, const HealFault&) = default;
};
// All of it at once: power, processes, cables, cuts and every fault that can be healed.
struct HealEverything {
    friend bool operator==(const HealEverything&, const HealEverything&) = default;
};
// A container's measured load from now on. Of a workload: the processor time of all its pods
// together, shared among those that run, and the memory of each; 0 = as it is.
struct SetUsage {
    std::string ns;
    std::string pod;
    std::string container; // empty = the first
    std::int64_t cpuMilli = 0;
    std::int64_t memoryBytes = 0;
    std::string workload = {}; // in the place of the pod
    friend bool operator==(const SetUsage&, const SetUsage&) = default;
};
// What the program in a container does wrong, in one pod or in all of a workload.
struct Misbehave {
    std::string ns;
    std::string pod;
    std::string workload;  // in the place of the pod
    std::string container; // empty = the first
    // Silent: it runs and does not answer, until it does Well again or is started anew. Slow: it
    // answers too late for most probes.
    // The last three are flaws of its image. They hold for each container of that image, until
    // Well.
    enum class How : std::uint8_t {
        Silent,
        Crash,
        OutOfMemory,
        Well,
        Slow,
        NoImage,
        FailsProbes,
        KeepsCrashing
    } how = How::Silent;
    friend bool operator==(const Misbehave&, const Misbehave&) = default;
};
// People outside ask the cluster for something, again and again. The same name again changes them.
struct SetVisitors {
    std::string name = "visitors";
    std::string to; // "service/default/web", "ingress/HOST/PATH", "name/web.default.svc..."
    std::int64_t perSecond = 0; // 0 = they go away
    enum class Curve : std::uint8_t { Steady, Day } curve = Curve::Steady;
    friend bool operator==(const SetVisitors&, const SetVisitors&) = default;
};
// Somebody asks for something once, and the request is followed step by step (followed.h). The next
// one takes its place.
struct SendRequest {
    std::string ns = "default";
    std::string pod;      // who asks; neither a pod nor a workload: somebody outside
    std::string workload; // its first running pod
    std::string to;       // as a program has it: "http://db:5432"; of somebody outside as visitors
    friend bool operator==(const SendRequest&, const SendRequest&) = default;
};
// A picture of the store, taken from one member (of the machine, or of the leader's when empty).
struct SaveSnapshot {
    std::string machine;
    friend bool operator==(const SaveSnapshot&, const SaveSnapshot&) = default;
};
// A snapshot file comes to the shelf. The act holds it whole, so that a document replays without
// the file; copies of the act share it.
struct LoadSnapshot {
    std::string file; // its name, for people
    std::shared_ptr<const std::string> content = std::make_shared<const std::string>();
    bool anyCluster = false; // one of another etcd cluster, too
    friend bool operator==(const LoadSnapshot& a, const LoadSnapshot& b) {
        return a.file == b.file && a.anyCluster == b.anyCluster &&
               (a.content == b.content || *a.content == *b.content);
    }
};
// `etcdctl move-leader`: the leader of etcd hands over to the member of this machine.
struct MoveLeader {
    std::string machine;
    friend bool operator==(const MoveLeader&, const MoveLeader&) = default;
};
// `etcdctl alarm disarm`. A member that is still full raises its alarm again.
struct DisarmAlarms {
    friend bool operator==(const DisarmAlarms&, const DisarmAlarms&) = default;
};
// The whole procedure: API servers stop, every member is rebuilt from the snapshot, all start
// again.
struct RestoreSnapshot {
    std::uint32_t snapshot = 0; // number on the shelf, from 1
    // How far above the snapshot's the revisions go on, so that none that anybody saw comes again;
    // everything up to there counts as compacted (etcdutl snapshot restore --bump-revision N
    // --mark-compacted). 0 = they go on where the snapshot ended.
    std::int64_t bumpRevision = 0;
    // The last step of the procedure; without it scheduler, controller manager and kubelets go on
    // with what they remember.
    bool restartOthers = true;
    // Machines of etcd that are lost for good. They are taken away first, so that the members of
    // the others are the whole new cluster.
    std::vector<std::string> remove = {};
    friend bool operator==(const RestoreSnapshot&, const RestoreSnapshot&) = default;
};

// "A sane default": a week of 1,500 writes a second (etcd's documentation, Disaster recovery,
// "Restoring with revision bump").
inline constexpr std::int64_t usualRevisionBump = 1'000'000'000;

// --- Requests through the API ---

// `kubectl apply` of objects, one after another.
struct ApplyObjects {
    std::vector<base::Json> objects;
    std::string title; // for the timeline: "Online shop", a file's name

    // A run reads none of the following.
    std::vector<std::string> texts = {};    // Of each object in its file. The list may be empty.
    std::vector<base::Json> unapplied = {}; // The cluster refuses them, so only figures show them.
    // Objects that stand in no file, and that the others need, as in "Namespace/shop".
    std::vector<std::string> standIns = {};
    bool forDrawing = false;                 // The cluster only tries the manifests out.
    std::vector<base::Json> foundCalls = {}; // See application/figure/found_calls.h.
    friend bool operator==(const ApplyObjects&, const ApplyObjects&) = default;
};
struct ScaleObject {
    std::string kind = "Deployment";
    std::string ns = "default";
    std::string name;
    std::int32_t replicas = 1;
    friend bool operator==(const ScaleObject&, const ScaleObject&) = default;
};
struct SetImage {
    std::string kind = "Deployment";
    std::string ns = "default";
    std::string name;
    std::string container; // empty = the first
    std::string image;
    friend bool operator==(const SetImage&, const SetImage&) = default;
};
// `kubectl patch pod --subresource resize`. An amount that is empty stays as it is.
struct ResizePod {
    std::string ns = "default";
    std::string name;
    std::string container; // empty = the first
    std::string cpu = {}, memory = {};
    std::string cpuLimit = {}, memoryLimit = {};
    friend bool operator==(const ResizePod&, const ResizePod&) = default;
};
// `kubectl rollout undo`: a Deployment gets the template of an older ReplicaSet back.
struct UndoRollout {
    std::string ns = "default";
    std::string name;            // of the Deployment
    std::int64_t toRevision = 0; // 0 = the one before
    friend bool operator==(const UndoRollout&, const UndoRollout&) = default;
};
struct DeleteObject {
    std::string kind; // "Pod", "deployment.apps", ...
    std::string ns = "default";
    std::string name;
    std::optional<std::int64_t> graceSeconds;
    friend bool operator==(const DeleteObject&, const DeleteObject&) = default;
};
struct Cordon {
    std::string node;
    bool unschedulable = true; // false = uncordon
    friend bool operator==(const Cordon&, const Cordon&) = default;
};
// `kubectl drain --ignore-daemonsets --delete-emptydir-data`: cordons the node, asks for the
// eviction of its pods, again where a budget forbids it, and waits until they are gone.
struct Drain {
    std::string node;
    std::optional<std::int64_t> timeoutSeconds = {}; // --timeout; none = as long as it takes
    bool force = false;                              // pods that nothing would replace go, too
    friend bool operator==(const Drain&, const Drain&) = default;
};

// Drains a worker, takes its machine away, and deletes its Node. The machine stays if the drain
// fails, or if the node is uncordoned meanwhile.
struct RemoveWorker {
    std::string machine;
    friend bool operator==(const RemoveWorker&, const RemoveWorker&) = default;
};

// A write of a real client, such as kubectl or helm, as it came over HTTP. Observer::onAnswer tells
// what became of it.
struct ClientRequest {
    std::string method;      // "POST"
    std::string path;        // with its query: "/api/v1/namespaces/default/pods?dryRun=All"
    std::string contentType; // of a PATCH: which kind of patch it is
    std::string user;        // who asks
    std::string client;      // its User-Agent
    std::string session;     // the same for all requests of one command; empty = of its own
    std::shared_ptr<const base::Json> body; // null = none; copies of the act share it
    // With groups the user may grant only what the user holds. The administrator has none here.
    std::vector<std::string> groups = {};
    friend bool operator==(const ClientRequest& a, const ClientRequest& b) {
        const bool sameBody = a.body == b.body || (a.body && b.body && *a.body == *b.body);
        return sameBody && a.method == b.method && a.path == b.path &&
               a.contentType == b.contentType && a.user == b.user && a.client == b.client &&
               a.session == b.session && a.groups == b.groups;
    }
};

using InterventionVariant =
    std::variant<AddMachine, RemoveMachine, PowerOff, PowerOn, CrashProcess, StartProcess,
                 PullCable, PlugCable, CutNetwork, HealNetwork, HealCut, InjectFault, HealFault,
                 HealEverything, SetUsage, Misbehave, SetVisitors, SendRequest, SaveSnapshot,
                 LoadSnapshot, MoveLeader, RestoreSnapshot, ApplyObjects, ScaleObject, SetImage,
                 UndoRollout, DeleteObject, Cordon, Drain, ClientRequest, EditObjects,
                 ChangeMachine, ExecInContainer, WriteToContainer, ConnectToPod, PublishImage,
                 DisarmAlarms, CommandOutput, ResizePod, RemoveWorker>;

template <class Act, class Variant>
inline constexpr bool isAlternativeOf = false;
template <class Act, class... Acts>
inline constexpr bool isAlternativeOf<Act, std::variant<Acts...>> = (std::is_same_v<Act, Acts> ||
                                                                     ...);

// Use it as a std::variant. Its members are defined in intervention_value.cpp, because they take
// seconds to compile in each unit that has them inline.
struct Intervention : InterventionVariant {
    Intervention();
    template <class Act, std::enable_if_t<isAlternativeOf<Act, InterventionVariant>, int> = 0>
    Intervention(Act act);
    Intervention(const Intervention& other);
    Intervention(Intervention&& other) noexcept;
    ~Intervention();

    Intervention& operator=(const Intervention& other);
    Intervention& operator=(Intervention&& other) noexcept;
    bool operator==(const Intervention& other) const;
    // Qt's meta types would find the variant's, which does not compile.
    bool operator<(const Intervention&) const = delete;

    // Maqueta wrote its texts, and a person gave at most names. No run reads it (own_text.h).
    bool isBuiltIn = false;
};

// For what an example, a built-in lesson, the palette or the pointer has made.
inline Intervention builtIn(Intervention act) {
    act.isBuiltIn = true;
    return act;
}

// "kubectl", "helm": the first word of its User-Agent.
std::string clientName(const ClientRequest& act);

// What captions and the trace tell apart. Save points hold the numbers, so add at the end.
enum class ActEffect : std::uint8_t {
    Other,
    OwnBeat, // A beat about the machine, link, fault, request or snapshot follows at once.
    VisitorsCome,
    VisitorsLeave,
    LoadChanges,
    ProgramHangs,
    ClientUpdates,
    ProgramChanges, // It crashes, slows down or recovers.
    Repairs,        // It has no beat of its own.
    Resizes,
    RemovesWorker,
    RunsCommand // What a command brings about has beats of its own.
};
ActEffect effectOf(const Intervention& act);

// Undo takes the acts of one session back together. Most acts have none.
std::string sessionOf(const Intervention& act);
// Such an act has no beat, so a whole shell makes one mark on the timeline, and one caption.
bool continuesSession(const Intervention& act);
// Whether kubectl or an editor did it for a line that was typed before. Undo takes both back.
bool followsTypedLine(const Intervention& act);

// Requests can fail and are shown with kubectl's prompt; the others with a hand.
bool isRequest(const Intervention& act);
// "cut the power of worker-4", "scale Deployment default/web to 5": for the event list and undo.
base::Sentence sentenceOf(const Intervention& act);
inline std::string describe(const Intervention& act) {
    return sentenceOf(act).text();
}

} // namespace maqueta::cluster
