#include "whatif/weak_spots/fill.h"

#include "api/names.h"
#include "api/walk.h"
#include "cluster/world.h"

namespace maqueta::whatif {

bool growsUnasked(const api::Pod& pod) {
    constexpr std::int32_t systemCritical = 2'000'000'000;
    const api::OwnerReference* owner = pod.meta.controller();
    if (pod.spec->priority.value_or(0) >= systemCritical || (owner && owner->kind == "Node"))
        return false;
    return !pod.spec->containers.empty() &&
           std::ranges::all_of(pod.spec->containers, [](const api::Container& container) {
               return container.requests.value(api::names::memory) == 0 &&
                      container.limits.value(api::names::memory) == 0;
           });
}

std::vector<cluster::Intervention> actsThatFill(const cluster::World& world,
                                                const std::string& node) {
    std::vector<cluster::Intervention> acts;
    const network::MachineId machine = world.findMachine(node);
    if (!machine.valid() || !world.machine(machine).on) return acts;
    const node::Runtime& runtime = world.runtime(machine);
    const std::int64_t unused =
        world.machine(machine).spec.memoryBytes - runtime.usedMemoryBytes(world.now());
    api::forEachObject(world.storeRoot().table, api::Kind::Pod, "", [&](const api::Object& object) {
        const auto& pod = api::objectAs<api::Pod>(object);
        if (pod.nodeName != node || !growsUnasked(pod)) return;
        const node::PodRecord* record = runtime.find(pod.meta.uid);
        const auto* first = record ? record->find(pod.spec->containers.front().name) : nullptr;
        if (!first || !first->current.running(world.now())) return;
        // Each takes all that is free, because each would grow into the room of the one before.
        acts.emplace_back(cluster::SetUsage{.ns = pod.meta.ns.str(),
                                            .pod = pod.meta.name.str(),
                                            .container = first->name.str(),
                                            .memoryBytes = first->memoryBytes + unused});
    });
    return acts;
}

} // namespace maqueta::whatif
