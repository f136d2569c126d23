#include "picture/worker_picture.h"

#include "api/names.h"
#include "api/printing/print.h"
#include "api/view/cluster_view.h"
#include "cluster/world.h"
#include "node/kubelet.h"
#include "picture/pod_table.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

constexpr std::int64_t megabyte = 1'000'000;

const MachinePicture* openedWorker(const Picture& picture, std::string_view name) {
    const auto isNode = [](const MachinePicture& machine) {
        return machine.exists && machine.spec.isNode();
    };
    if (const MachinePicture* named = picture.machine(name); named && isNode(*named)) return named;

    const MachinePicture* first = nullptr;
    for (const MachinePicture& machine : picture.machines) {
        if (isNode(machine) && machine.spec.servesPods()) return &machine;
        if (isNode(machine) && !first) first = &machine;
    }
    return first;
}

// The kernel lets no container have more processor time than its limit.
void addRun(const node::ContainerRecord& record, sim::Time now, WorkerPicture::Container& out) {
    out.runs = record.current.running(now);
    out.wasStarted = true;
    out.restarts = record.attempt;
    if (const node::Run& ended = out.runs ? record.last : record.current; ended.ended(now))
        out.lastEnd = text(ended.reason);
    if (!out.runs) return;

    out.image = record.image.str();
    out.cpu.used =
        std::min<std::int64_t>(record.cpuMilli, out.cpu.limit > 0 ? out.cpu.limit : INT64_MAX);
    out.memory.used = record.memoryBytes;
}

// Either may be null: the API may have forgotten a pod, and the runtime may not have it yet.
std::vector<WorkerPicture::Container> containersOf(const api::Pod* pod,
                                                   const node::PodRecord* record, sim::Time now) {
    std::vector<WorkerPicture::Container> all;
    const auto add = [&](const base::Text& name, WorkerPicture::Container container) {
        if (const node::ContainerRecord* run = record ? record->find(name) : nullptr)
            addRun(*run, now, container);
        all.push_back(std::move(container));
    };
    if (!pod && record)
        for (const node::ContainerRecord& one : record->containers)
            add(one.name, {one.name.str(), one.image.str()});
    if (!pod) return all;

    for (const auto* list : {&pod->spec->initContainers, &pod->spec->containers}) {
        // Init containers that have done their work are of no interest.
        std::erase_if(all,
                      [](const auto& init) { return !init.runs && init.lastEnd == "Completed"; });
        for (const api::Container& one : *list)
            add(one.name, {.name = one.name.str(),
                           .image = one.image.str(),
                           .cpu = {0, one.requests.milliCpu(), one.limits.milliCpu()},
                           .memory = {0, one.requests.value(api::names::memory),
                                      one.limits.value(api::names::memory)}});
    }
    return all;
}

void addImages(const World& world, network::MachineId machine, WorkerPicture& out) {
    const node::Runtime& runtime = world.runtime(machine);
    for (const node::StoredImage& image : runtime.images())
        out.images.push_back({image.name.str(), image.bytes / megabyte});

    const network::ProcessId kubelet = world.findProcess(machine, ProcessKind::Kubelet);
    if (!kubelet.valid() || !world.process(kubelet).running) return;
    const node::PullJob* pull = world.kubelet(world.process(kubelet)).pulling();
    if (!pull || pull->willFail || runtime.hasImage(pull->image)) return;

    const std::int64_t size = world.kubeletOptions().images.find(pull->image).bytes / megabyte;
    const double done = (world.localTime(machine) - pull->startedAt).seconds() /
                        std::max((pull->endsAt - pull->startedAt).seconds(), 1e-3);
    out.images.push_back(
        {pull->image.str(), size, std::int64_t(double(size) * std::min(done, 1.0))});
}

} // namespace

std::shared_ptr<const WorkerPicture> workerPictureOf(const World& world, const Picture& picture,
                                                     std::string_view name) {
    const MachinePicture* machine = openedWorker(picture, name);
    if (!machine) return nullptr;

    WorkerPicture out{.machine = std::uint32_t(machine - picture.machines.data())};
    const api::ClusterView cluster(world.storeRoot());
    const node::Runtime& runtime = world.runtime(machine->id);
    const auto table = podTableOf(picture);
    for (const std::uint32_t index : table->on(out.machine)) {
        const PodPicture& shown = picture.pods[index];
        const api::Pod* pod =
            shown.onlyRunning ? nullptr : cluster.get<api::Pod>(shown.ns, shown.name);
        const node::PodRecord* record = pod ? runtime.findFor(pod->meta) : runtime.find(shown.uid);
        out.pods.push_back({index, pod ? api::podStatusText(*pod) : std::string(),
                            containersOf(pod, record, world.localTime(machine->id))});
    }
    std::erase_if(out.pods, [](const auto& pod) { return pod.containers.empty(); });

    addImages(world, machine->id, out);
    return std::make_shared<const WorkerPicture>(std::move(out));
}

} // namespace maqueta::cluster
