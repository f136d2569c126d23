// One kubelet: registers its node, keeps its Lease and status fresh, and makes the machine's
// container runtime run what the API says.
//
// A step function, owned by the cluster as one process: everything in it is lost when the process
// ends. Containers, images and addresses are in the machine's Runtime, which outlives it. Work that
// would have no observable effect (probes that succeed, a status that did not change, relists that
// find nothing) is not done: its result is computed when it matters, so a quiet node costs one
// timer and one call per Lease renewal. (pkg/kubelet)
#pragma once

#include "api/metrics/node_metrics.h"
#include "node/event_recorder.h"
#include "node/lease.h"
#include "node/node_object.h"
#include "node/outbox.h"
#include "node/pod/state.h"
#include "node/pod_watch_backoff.h"
#include "node/puller.h"
#include "node/runtime.h"
#include "node/static_pods.h"

#include <vector>

namespace maqueta::node {

struct ContainerPicture {
    Text name;
    Text image;
    bool init = false;
    bool running = false;
    bool ready = false;
    std::int32_t restarts = 0;
    std::int32_t exitCode = 0;
    Text waitingReason;   // ImagePullBackOff, ...; empty when it runs or has ended
    sim::Time since;      // of the run, or of its end
    int pullPercent = -1; // 0 to 100 while its image comes, -1 otherwise
    std::int32_t cpuMilli = 0;
    std::int64_t memoryBytes = 0;
};

struct PodPicture {
    PodName pod;
    PodStage stage = PodStage::Heard;
    bool orphan = false; // containers without an object
    network::Ip ip;
    std::vector<ContainerPicture> containers;
};

class Kubelet {
public:
    Kubelet();
    // Defined in one file: who holds a copy need not compile the copying of all that is in it.
    Kubelet(const Kubelet&);
    Kubelet(Kubelet&&) noexcept;
    Kubelet& operator=(const Kubelet&);
    Kubelet& operator=(Kubelet&&) noexcept;
    ~Kubelet();
    Kubelet(sim::Cow<NodeConfig> config, sim::Cow<KubeletOptions> options, sim::Rng rng);

    // The process starts (again): memory is empty, the runtime is as it was left.
    void start(Runtime& runtime, Outbox& out);
    // The same for a saved state: it goes on as the kubelet that has been running all along.
    void resume(const std::optional<PodWatchBackoff>& backoff, Runtime& runtime, Outbox& out);
    // Begins the commands of a saved pod again. The kubelet need not run, or reach the API.
    void resumePod(std::string_view podUid, Runtime& runtime, Outbox& out);
    void onMessage(const api::ToClient& message, Runtime& runtime, Outbox& out);
    void onConnectionLost(api::ConnectionEnd how, Runtime& runtime, Outbox& out);
    void onTimer(std::uint64_t token, Runtime& runtime, Outbox& out);

    // Somebody changed the runtime by hand (crash, setUsage): the next relist will find it. Without
    // a running kubelet nobody notices until it starts.
    void onRuntimeChanged(std::string_view podUid, Runtime& runtime, Outbox& out);
    // containerd has stopped or started, or the disk has filled or been freed.
    void onMachineChanged(Runtime& runtime, Outbox& out);
    // A pod's sandbox has told this, and the runtime has taken it.
    void onSandbox(std::string_view podUid, const shell::Effect& effect, Runtime& runtime,
                   Outbox& out);
    // A ConfigMap or a Secret was written. The files that show it follow after a while.
    void onConfigWritten(const api::Object& object, Runtime& runtime, Outbox& out);
    // Gives a running container its files and variables where it has none yet, so that a command
    // can run in it. Returns false when there is no such container.
    bool openContainer(std::string_view podUid, std::string_view container, Runtime& runtime,
                       Outbox& out);
    // The manifests of its machine: at its start, after a change, and when a component starts or
    // ends.
    void onStaticPods(std::vector<StaticPod> now, Runtime& runtime, Outbox& out);
    // The registry has other images from now on; pulls that run are not affected.
    void setImages(const ImageTable& images) { options_.write().images = images; }

    const NodeConfig& config() const { return *config_; }
    const KubeletOptions& options() const { return *options_; }
    bool registered() const { return registered_; }
    bool memoryPressure() const { return memory_.holds; }
    sim::Time lastHeartbeat() const { return lease_.lastRenewal(); }
    sim::Time nextHeartbeat() const { return lease_.nextRenewal(); }
    std::size_t podCount() const { return pods_->size(); }
    std::optional<PodWatchBackoff> podWatchBackoff() const;
    // All pods that it knows, in order of hearing.
    std::vector<PodPicture> picture(const Runtime& runtime, sim::Time now) const;
    // What its /metrics/resource says of the node now.
    api::NodeUsage usage(const Runtime& runtime, sim::Time now) const;
    const PullJob* pulling() const { return puller_.running(); }

private:
    struct Hearing;     // api::Sink of one step
    class InsideWorker; // inside/worker.h
    // What a step works with.
    struct Work {
        Runtime& runtime;
        Outbox& out;
        sim::Time now;
    };

    // kubelet.cpp: what comes in
    void begin(bool resumes, const std::optional<PodWatchBackoff>& backoff, Work& s);
    void watchPods(const std::optional<PodWatchBackoff>& backoff, Work& s);
    void onReply(std::uint64_t cookie, const api::Response& response, Work& s);
    void onPod(const api::Versioned& before, const api::Versioned& now, Work& s);
    void onPodsSynced(Work& s);
    void housekeep(Work& s);
    PodState* find(std::uint32_t number);
    PodEntry* findByUid(std::string_view uid);
    PodEntry& addPod(const Text& uid, Work& s);
    void call(api::RequestRef request, std::uint64_t cookie, Work& s);
    sim::Time relistFrom(sim::Time t) const; // the first relist at t or later
    sim::Time lastRelist(sim::Time t) const; // the last one at t or before
    sim::Time tickFrom(sim::Time t, sim::Duration period) const;

    // kubelet_node.cpp: the node and its status
    void registerNode(Work& s);
    void onRegisterReply(const api::Response& response, Work& s);
    void onNodeRead(const api::Response& response, Work& s);
    void nodeKnown(const api::Versioned& node, bool existed, Work& s);
    void retryRegistration(Work& s);
    void onNode(const api::Versioned& now, Work& s);
    void learnNetwork(Work& s);
    NodeFacts facts(const Work& s) const;
    void planStatusLook(Work& s);
    void lookAtStatus(Work& s);
    void onNodeStatusReply(const api::Response& response, Work& s);
    void postStatus(const base::Ref<api::Node>& body, Work& s);
    sim::Time lookFrom(sim::Time t) const; // the first status look at t or later
    void nodeEvent(std::string_view type, std::string_view reason, std::string_view message,
                   Work& s);
    void conditionEvents(const api::Node& before, const api::Node& now, Work& s);

    // pod/sync.cpp: the pod worker
    void advance(std::uint32_t number, Work& s);
    void wake(std::uint32_t number, PodState& p, sim::Time at, Work& s);
    bool admit(std::uint32_t number, PodState& p, Work& s);
    void settle(PodState& p, std::string_view reason, std::string_view message);
    static bool mustEnd(const PodState& p);
    sim::Time nextPass(const PodState& p, const PodRecord* record) const;
    void beginPass(std::uint32_t number, PodState& p, Work& s);
    void planPass(PodState& p, const PodRecord* record) const;
    void lookAtContainers(PodState& p, const PodRecord* record, sim::Time seenBefore, Work& s);
    void beginSandbox(PodState& p, Work& s);
    void sandboxStarted(PodState& p, Work& s);
    void endPass(PodState& p, Work& s);
    void finishOperation(PodState& p, Work& s);
    void count(PodState& p, bool in);
    void countIfRunning(PodState& p, Work& s);
    std::optional<Rejection> rejectionFor(std::uint32_t number, const PodState& p) const;

    void watchProbes(PodState& p, const PodRecord* record, sim::Time passBefore, Work& s);

    // pod/resize.cpp: resizing in place
    static void takePod(PodState& p, const api::Versioned& now);
    api::Condition obstacleToResize(const PodState& p, const Work& s) const;
    void tryResize(PodState& p, Work& s);

    // pod/mounts.cpp: what a pod needs from the API before it can start
    bool hasMounts(std::uint32_t number, PodState& p, Work& s);
    void askForNeeds(std::uint32_t number, PodState& p, std::size_t first, Work& s);
    void onNeedReply(std::uint64_t cookie, const api::Response& response, Work& s);
    bool lacksConfig(PodState& p, std::size_t index, Work& s);

    // pod/containers.cpp: images and the start of containers
    bool startNext(std::uint32_t number, PodState& p, Work& s);
    bool killChanged(PodState& p, std::size_t index, Work& s);
    bool crashBackoff(PodState& p, std::size_t index, Work& s);
    bool invalidName(PodState& p, std::size_t index, Work& s);
    bool needImage(std::uint32_t number, PodState& p, std::size_t index, Work& s);
    void beginPull(Work& s);
    void onPullTimer(Work& s);
    void pulled(PodState& p, const PullJob& job, Work& s);
    void pullFailed(PodState& p, const PullJob& job, Work& s);
    void beginStart(PodState& p, Work& s);
    bool waitsAsInDump(PodState& p, std::size_t index);
    void resumeTrouble(PodState& p, const PodRecord& record) const;
    ProgramEnd programEnd(const api::Pod& pod, std::size_t index, sim::Time now) const;
    void started(PodState& p, Work& s);
    void fail(PodState& p, std::size_t index, std::string_view reason, std::string message);

    // pod/ending.cpp: termination and reports
    void beginEnding(std::uint32_t number, PodState& p, Work& s);
    void stopContainers(PodState& p, Work& s);
    sim::Duration graceOf(const PodState& p) const;
    void ended(std::uint32_t number, PodState& p, Work& s);
    void report(std::uint32_t number, PodState& p, Work& s);
    void refreshStatus(std::uint32_t number, PodState& p, Work& s);
    void reportAgain(std::uint32_t number, PodState& p, Work& s);
    void sendStatus(std::uint32_t number, PodState& p, Work& s);
    void onStatusReply(std::uint32_t number, const api::Response& response, Work& s);
    void onDeleteReply(std::uint32_t number, const api::Response& response, Work& s);
    void forgetPod(std::uint32_t number, Work& s);
    void podEvent(const PodState& p, const api::Container* container, std::string_view type,
                  std::string_view reason, std::string_view message, Work& s);

    // static_pods.cpp
    void runStaticPods(Work& s);
    void onMirror(const api::Versioned& before, const api::Versioned& now, Work& s);
    void deleteStaleMirrors(Work& s);
    api::RequestRef mirrorRequest(const StaticPod& pod, Work& s);
    void syncMirrors(Work& s);
    void renewMirror(const api::Pod& gone, Work& s);
    void onMirrorReply(std::uint32_t number, const api::Response& response, Work& s);

    // kubelet_eviction.cpp: pressure of memory and disk
    void checkPressure(Work& s);
    void onEvictionTimer(Work& s);
    std::int64_t availableMemory(const Work& s) const;
    bool hasOnlyUsualUse(const Work& s) const;
    std::uint32_t chooseVictim(bool forMemory, const Work& s) const;
    std::string lackOfMemory(const PodState& p, std::int64_t available, const Work& s) const;
    void evict(std::uint32_t number, const std::string& message, Work& s);

    sim::Duration jittered(sim::Duration d, int percent);

    sim::Cow<NodeConfig> config_;
    sim::Cow<KubeletOptions> options_;
    sim::Rng rng_;
    api::Client client_;
    NodeLease lease_;
    Puller puller_;
    EventRecorder events_;
    Text hostIp_;
    sim::Time startedAt_; // relists, housekeeping and eviction tick from here
    bool resumed_ = false;

    api::Versioned node_; // as the API has it
    bool registered_ = false;
    bool statusSending_ = false;
    bool announced_ = false; // conditions' first events were written
    bool wasReady_ = false;  // until it was, changes are posted at once (fastStatusUpdateOnce)
    sim::Duration registrationBackoff_;
    sim::Time lastLook_;   // at the node's status; the next ones follow from it and looks_
    sim::Rng looks_;       // their jitter
    sim::Time lastReport_; // of the status, answered
    sim::Time statusDueAt_ = sim::Time::never();

    sim::Cow<std::vector<PodEntry>> pods_; // by number
    std::uint32_t nextPod_ = 1;
    bool podsSynced_ = false;
    Amounts admitted_;
    sim::Cow<std::vector<StaticPod>> static_;
    sim::PersistentMap<Text, api::ObjectRef> mirrors_; // by uid
    std::uint32_t mirrorsSending_ = 0; // a bit for each whose mirror is being written

    // A condition outlasts the lack, so that it does not come and go.
    struct Pressure {
        bool holds = false;
        sim::Time lowAt; // when the resource was last found low

        // Returns whether the condition has changed.
        bool update(bool isLow, sim::Time now, sim::Duration transition);
    };
    Pressure memory_, disk_;

    sim::Time evictionAt_ = sim::Time::never();
};

} // namespace maqueta::node
