#include "app/server/handler/world_backend.h"

#include "machines/transport/load_balancer.h"
#include "node/kubelet.h"
#include "store/member.h"

namespace maqueta::app {

using cluster::ProcessKind;

bool WorldBackend::isThere(network::ProcessId id) const {
    if (!id.valid()) return false;
    const auto& process = world_.process(id);
    return process.running && !process.paused && world_.plugged(process.machine);
}

network::ProcessId WorldBackend::chosen() const {
    const network::ProcessId balancer = world_.balancerProcess();
    if (!balancer.valid()) return world_.anyApiServer();
    if (!isThere(balancer)) return {};
    cluster::LoadBalancer next = world_.balancer(world_.process(balancer));
    return next.choose();
}

bool WorldBackend::hasQuorum() const {
    const cluster::World::Electorate electorate = world_.electorate();
    return electorate.leader.valid() && world_.quorum(electorate).holds();
}

network::ProcessId WorldBackend::anyRunning(ProcessKind kind) const {
    for (std::uint32_t i = 0; i < world_.processCount(); ++i)
        if (world_.process({i}).kind == kind && isThere({i})) return {i};
    return {};
}

const api::ApiServer* WorldBackend::server(std::string& why, bool evenUnready) const {
    for (std::uint32_t i = 0; i < world_.machineCount(); ++i) {
        const cluster::World::Machine& machine = world_.machine({i});
        if (machine.spec.role != cluster::Role::Client || !machine.exists) continue;
        if (machine.on && world_.plugged({i})) break;
        why = "the client's machine is not on the network";
        return nullptr;
    }
    const network::ProcessId balancer = world_.balancerProcess();
    network::ProcessId server = chosen();
    if (evenUnready && !isThere(server) && isThere(balancer))
        server = anyRunning(ProcessKind::ApiServer);
    const auto& people = world_.processesOf(ProcessKind::Client);
    const bool isRefused = server.valid() && !balancer.valid() && !people.empty() &&
                           world_.isRefusedBy(people.front(), server);
    if (isThere(server) && !isRefused) return &world_.apiServer(world_.process(server));
    why = balancer.valid() && !isThere(balancer) ? "the load balancer does not answer"
                                                 : "no API server is ready";
    return nullptr;
}

std::vector<ComponentHealth> WorldBackend::components() const {
    const network::ProcessId server = chosen();
    if (!isThere(server)) return {};
    const network::MachineId machine = world_.process(server).machine;
    const auto ask = [&](ProcessKind kind, const char* address) {
        if (isThere(world_.findProcess(machine, kind))) return std::string();
        return std::string("Get \"https://") + address + "/healthz\": dial tcp " + address +
               ": connect: connection refused";
    };
    return {{"controller-manager", ask(ProcessKind::ControllerManager, "127.0.0.1:10257")},
            {"scheduler", ask(ProcessKind::Scheduler, "127.0.0.1:10259")},
            {"etcd-0", hasQuorum() ? "" : "context deadline exceeded"}};
}

bool WorldBackend::kubeletAnswers(const base::Text& node) const {
    const network::MachineId machine = world_.findMachine(node);
    return machine.valid() && isThere(world_.findProcess(machine, ProcessKind::Kubelet));
}

bool WorldBackend::reaches(const api::Pod& pod) const {
    const network::MachineId machine = world_.findMachine(pod.nodeName);
    return kubeletAnswers(pod.nodeName) || (debugsNode(pod) && machine.valid() &&
                                            world_.machine(machine).on && world_.plugged(machine));
}

const node::ContainerRecord* WorldBackend::recordOf(const PodContainer& container) const {
    const api::Pod& pod = *container.pod;
    if (!reaches(pod)) return nullptr;
    const node::PodRecord* record =
        world_.runtime(world_.findMachine(pod.nodeName)).findFor(pod.meta);
    return record ? record->find(container.name) : nullptr;
}

store::ResponseRef WorldBackend::ask(const store::Request& request) const {
    // An API server whose member was restored alone shows that member's data.
    if (const network::ProcessId server = chosen(); server.valid())
        if (const auto own = world_.findProcess(world_.process(server).machine, ProcessKind::Etcd);
            isThere(own) && world_.isApart(own) && world_.member(world_.process(own)).knowsLeader())
            return world_.member(world_.process(own))
                .store()
                .range(request.as<store::RangeRequest>());
    const cluster::World::Electorate electorate = world_.electorate();
    if (electorate.leader.valid() && world_.quorum(electorate).holds())
        return world_.member(world_.process(electorate.leader))
            .store()
            .range(request.as<store::RangeRequest>());
    auto none = base::makeRef<store::Response>();
    none->error = store::ErrorCode::Timeout;
    return none;
}

std::optional<api::MetricsSample> WorldBackend::measure(const base::Text& node,
                                                        api::MetricsScrape question) const {
    if (!kubeletAnswers(node)) return std::nullopt;
    const network::MachineId machine = world_.findMachine(node);
    const network::ProcessId kubelet = world_.findProcess(machine, ProcessKind::Kubelet);
    const sim::Time now = world_.localTime(machine);
    const node::Runtime& runtime = world_.runtime(machine);
    return api::MetricsSample{question.round,
                              world_.kubelet(world_.process(kubelet)).usage(runtime, now),
                              runtime.podUsages(now)};
}

} // namespace maqueta::app
