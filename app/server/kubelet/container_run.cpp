#include "app/server/kubelet/container_run.h"

#include "app/server/handler/world_backend.h"

namespace maqueta::app {

ContainerRun findRun(const cluster::World& world, const PodContainer& of, std::uint64_t number) {
    ContainerRun found{.pod = {}, .container = WorldBackend(world).recordOf(of)};
    if (!found.container) return found;
    const network::MachineId machine = world.findMachine(of.pod->nodeName);
    const node::PodRecord& record = *world.runtime(machine).findFor(of.pod->meta);
    found.pod = {machine, &record, world.runtime(machine).sandboxOf(record)};
    const bool newest = number == 0 || number == found.container->current.id;
    const node::Run& run = newest ? found.container->current : found.container->last;
    if (!run.happened() || (!newest && number != run.id)) return found;
    found.run = &run;
    found.over = !newest || run.ended(world.localTime(machine));
    if (const auto* inside = found.pod.sandbox ? found.pod.sandbox->container(of.name) : nullptr)
        found.printed = newest ? &found.pod.sandbox->session(of.name)->output : &inside->previous;
    return found;
}

} // namespace maqueta::app
