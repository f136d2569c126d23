// What a person does to programs in containers: their load, and how they misbehave.
#include "api/view/cluster_view.h"
#include "machines/parts.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

// The loads of workloads are shared out anew at most this often.
constexpr sim::Duration shareEvery = sim::seconds(1);

// Returns nothing for trouble that ends with the container's run.
std::optional<node::Flaw> flawOf(Misbehave::How how) {
    switch (how) {
    case Misbehave::How::NoImage: return node::Flaw::Missing;
    case Misbehave::How::FailsProbes: return node::Flaw::FailsProbes;
    case Misbehave::How::KeepsCrashing: return node::Flaw::Crashes;
    case Misbehave::How::Well: return node::Flaw::None;
    default: return std::nullopt;
    }
}

void makeMisbehave(Misbehave::How how, node::Runtime& runtime, std::string_view uid,
                   std::string_view container, sim::Time at) {
    using enum Misbehave::How;
    switch (how) {
    case Silent:
    case FailsProbes: runtime.setAnswering(uid, container, node::Answers::Never, at); break;
    case Slow: runtime.setAnswering(uid, container, node::Answers::Late, at); break;
    case Well: runtime.setAnswering(uid, container, node::Answers::Well, at); break;
    case Crash:
    case NoImage:
    case KeepsCrashing: runtime.crash(uid, container, 1, node::ExitReason::Error, at); break;
    case OutOfMemory:
        runtime.crash(uid, container, node::killedExitCode, node::ExitReason::OomKilled, at);
        break;
    }
}

} // namespace

// The pods of that name, or of that workload, that have running containers.
std::vector<Sandboxes::RunningPod> Sandboxes::runningPods(const std::string& ns,
                                                          const std::string& pod,
                                                          const std::string& workload) const {
    std::vector<RunningPod> found;
    // A kubelet's record names the workload even when the API has lost the pod, but it misses
    // adoptions.
    std::set<base::Text> owned;
    if (const api::ClusterView view = w_.storeRoot(); !workload.empty())
        for (const api::Pod* each : view.podsOf({{}, ns, workload})) owned.insert(each->meta.uid);
    for (const network::MachineId machine : w_.existingMachines()) {
        for (const auto& record : w_.runtime(machine).pods()) {
            const bool wanted = workload.empty()
                                    ? record->name == pod
                                    : record->workload == workload || owned.contains(record->uid);
            if (wanted && record->ns == ns && record->anyRunning(w_.localTime(machine)))
                found.push_back({machine, record->uid});
        }
    }
    return found;
}

// Does something to one container of a pod, "" = the first that runs, and lets the kubelet notice.
bool Sandboxes::changeContainer(
    const RunningPod& pod, const std::string& container,
    const std::function<void(node::Runtime&, const base::Text&, sim::Time)>& change) {
    const sim::Time now = w_.localTime(pod.machine);
    const node::PodRecord* record = w_.runtime(pod.machine).find(pod.uid);
    base::Text name;
    for (const node::ContainerRecord& c : record->containers)
        if (name.empty() && c.current.running(now) && (container.empty() || c.name == container))
            name = c.name;
    if (name.empty()) return false;
    const std::int32_t inside = record->inside;
    change(runtime(pod.machine), name, now);
    if (inside >= 0) wake({pod.machine, inside});
    supervisor().withKubelet(pod.machine, [&](auto& kubelet, auto& runtime, auto& out) {
        kubelet.onRuntimeChanged(pod.uid, runtime, out);
    });
    return true;
}

base::Status Sandboxes::refuseTarget(const std::string& ns, const std::string& pod,
                                     const std::string& workload) const {
    if (pod.empty() == workload.empty())
        return base::refusal({MAQUETA_TEXT("Refusals", "name either a pod or a workload")});
    if (workload.empty())
        return base::refusal({MAQUETA_TEXT("Refusals", "no machine runs a pod called {pod}"),
                              {{"pod", ns + "/" + pod}}});
    return base::refusal({MAQUETA_TEXT("Refusals", "no machine runs a pod of {workload}"),
                          {{"workload", ns + "/" + workload}}});
}

base::Status Sandboxes::setUsage(const SetUsage& act) {
    const std::vector<RunningPod> pods = runningPods(act.ns, act.pod, act.workload);
    if (act.pod.empty() == act.workload.empty() || (pods.empty() && act.workload.empty()))
        return refuseTarget(act.ns, act.pod, act.workload);
    if (!act.workload.empty()) {
        auto& loads = own_.loads.write();
        std::erase_if(loads, [&](const SetUsage& load) {
            return load.ns == act.ns && load.workload == act.workload;
        });
        loads.push_back(act);
        own_.loadsSharedAt = {};
        shareLoads();
        return {};
    }
    const bool done = changeContainer(
        pods.front(), act.container,
        [&](node::Runtime& runtime, const base::Text& container, sim::Time at) {
            runtime.setUsage(pods.front().uid, container, static_cast<std::int32_t>(act.cpuMilli),
                             act.memoryBytes, at);
        });
    if (done) return {};
    return base::refusal(
        {MAQUETA_TEXT("Refusals", "the pod {pod} has no running container called {container}"),
         {{"pod", act.ns + "/" + act.pod}, {"container", act.container}}});
}

// The load of a workload falls on all of its pods that run now. Whoever measures asks for this
// first, so that new pods carry their share.
void Sandboxes::shareLoads() {
    if (own_.loads->empty()) return;
    if (own_.loadsSharedAt != sim::Time() && now() - own_.loadsSharedAt < shareEvery) return;
    own_.loadsSharedAt = now();
    const std::vector<SetUsage> loads = *own_.loads;
    for (const SetUsage& load : loads) {
        const std::vector<RunningPod> pods = runningPods(load.ns, {}, load.workload);
        const auto count = static_cast<std::int64_t>(std::max<std::size_t>(pods.size(), 1));
        for (const RunningPod& pod : pods)
            changeContainer(pod, load.container,
                            [&](node::Runtime& runtime, const base::Text& container, sim::Time at) {
                                const auto* record = runtime.find(pod.uid)->find(container);
                                const std::int64_t memory =
                                    load.memoryBytes > 0 ? load.memoryBytes : record->memoryBytes;
                                runtime.setUsage(pod.uid, container,
                                                 static_cast<std::int32_t>(load.cpuMilli / count),
                                                 memory, at);
                            });
    }
}

// It gets its load at the next whole second, together with all that start until then.
void Sandboxes::onContainerStarted() {
    if (own_.loads->empty()) return;
    schedule(EventKind::LoadsDue, sim::Time{} + shareEvery * (now().ns / shareEvery.ns + 1));
}

void Sandboxes::onLoadsDue() {
    if (own_.loadsSharedAt != now()) own_.loadsSharedAt = {};
    shareLoads();
}

bool Sandboxes::setFlaw(const Misbehave& act, node::Flaw flaw) {
    const api::ClusterView view = w_.storeRoot();
    std::vector<const api::Pod*> pods;
    if (!act.workload.empty())
        for (const api::Pod* each : view.podsOf({{}, act.ns, act.workload})) pods.push_back(each);
    else if (const auto* named = view.get<api::Pod>(act.ns, act.pod))
        pods.push_back(named);

    // During a rollout, the newest pod has the image that is meant.
    std::ranges::stable_sort(pods, std::greater(),
                             [](auto* pod) { return pod->meta.creationTime; });
    for (const api::Pod* pod : pods)
        for (const api::Container& container : pod->spec->containers) {
            const bool isMeant = act.container.empty() || container.name == act.container;
            if (!isMeant) continue;

            const bool differs = w_.kubeletOptions().images.find(container.image).flaw != flaw;
            if (!differs && flaw == node::Flaw::None) continue;

            own_.kubeletOptions.write().images.setFlaw(container.image, flaw);
            tellKubeletsOfImages();
            return true;
        }
    return false;
}

base::Status Sandboxes::misbehave(const Misbehave& act) {
    const std::vector<RunningPod> pods = runningPods(act.ns, act.pod, act.workload);
    if (act.pod.empty() == act.workload.empty()) return refuseTarget(act.ns, act.pod, act.workload);

    const std::optional<node::Flaw> flaw = flawOf(act.how);
    bool any = flaw && setFlaw(act, *flaw);
    if (!any && pods.empty()) return refuseTarget(act.ns, act.pod, act.workload);

    for (const RunningPod& pod : pods) {
        const auto change = [&](node::Runtime& runtime, const base::Text& container, sim::Time at) {
            const base::Text& image = runtime.find(pod.uid)->find(container)->image;
            const bool isOfOtherImage = flaw && *flaw != node::Flaw::None &&
                                        w_.kubeletOptions().images.find(image).flaw != *flaw;
            if (!isOfOtherImage) makeMisbehave(act.how, runtime, pod.uid, container, at);
        };
        any = changeContainer(pod, act.container, change) || any;
    }
    if (any) return {};
    return base::refusal({MAQUETA_TEXT("Refusals", "no running container is called {container}"),
                          {{"container", act.container}}});
}

} // namespace maqueta::cluster
