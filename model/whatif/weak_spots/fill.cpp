#include "whatif/weak_spots/fill.h"

#include "api/names.h"
#include "cluster/world.h"
#include "whatif/lookup.h"

namespace maqueta::whatif {
namespace {

bool canOutgrowItsNode(const api::Pod& pod) {
    constexpr std::int32_t systemCritical = 2'000'000'000;

    return pod.spec->priority.value_or(0) < systemCritical && !api::isMirror(pod) &&
           !pod.spec->containers.empty() &&
           pod.spec->containers.front().limits.value(api::names::memory) == 0;
}

} // namespace

bool growsUnasked(const api::Pod& pod) {
    return canOutgrowItsNode(pod) &&
           std::ranges::all_of(pod.spec->containers, [](const api::Container& container) {
               return container.requests.value(api::names::memory) == 0;
           });
}

std::vector<cluster::Intervention> actsThatFill(const cluster::World& world,
                                                const std::string& node, const Workload& spared) {
    const network::MachineId machine = world.findMachine(node);
    if (!machine.valid() || !world.machine(machine).on) return {};
    const node::Runtime& runtime = world.runtime(machine);
    const std::int64_t unused =
        world.machine(machine).spec.memoryBytes - runtime.usedMemoryBytes(world.now());
    const api::ClusterView view = world.storeRoot();
    std::vector<cluster::Intervention> unasked, other;
    for (const api::Pod* pod : view.all<api::Pod>()) {
        if (pod->nodeName != node || !canOutgrowItsNode(*pod)) continue;
        const node::PodRecord* record = runtime.find(pod->meta.uid);
        const auto* first = record ? record->find(pod->spec->containers.front().name) : nullptr;
        if (!first || !first->current.running(world.now())) continue;
        // Each takes all that is free, because each would grow into the room of the one before.
        const cluster::SetUsage grow{.ns = pod->meta.ns.str(),
                                     .pod = pod->meta.name.str(),
                                     .container = first->name.str(),
                                     .memoryBytes = first->memoryBytes + unused};
        if (growsUnasked(*pod))
            unasked.emplace_back(grow);
        else if (other.empty() && view.workloadOf(*pod) != spared)
            other.emplace_back(grow);
    }
    return unasked.empty() ? other : unasked;
}

} // namespace maqueta::whatif
