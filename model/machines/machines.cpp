#include "machines/machines.h"
#include "base/hash.h"
#include "base/strings.h"
#include "images/certificates.h"
#include "machines/parts.h"
#include "machines/static_pods/manifests.h"
#include "node/machine_files.h"

namespace maqueta::cluster {

Machines::Machines(Configuration configuration, std::uint64_t seed)
    : seed_(seed), configuration_(std::move(configuration)) {
    reseed(seed);
    sandboxes_.kubeletOptions.write() = configuration_.kubelet;
}

void Machines::build(const Topology& topology, Step& step) {
    etcdRole_ = etcdRoleIn(topology);
    // etcd makes it of the first members and a token (etcdserver/api/membership, genID).
    std::uint64_t clusterId = run_.rng.next();
    for (const MachineSpec& spec : topology.machines) {
        const network::MachineId id = step.supervisor().install(spec);
        if (!spec.hostsMember(etcdRole_)) continue;
        supervisor_.initialMembers.write().push_back(raftIdOf(id));
        clusterId = base::mix(clusterId, base::hashBytes(spec.name));
    }
    etcd_.clusterIds.write().push_back(clusterId);
    for (const network::MachineId id : existingMachines()) step.supervisor().powerOn(id);
}

network::ProcessId Machines::firstExisting(ProcessKind kind) const {
    for (const network::ProcessId id : processesOf(kind))
        if (hostOf(id).exists) return id;
    return {};
}

bool Machines::works(network::ProcessId id) const {
    const Process& p = process(id);
    return p.running && !p.paused && plugged(p.machine);
}

bool Machines::linked(network::MachineId a, network::MachineId b) const {
    return a.valid() && b.valid() && machine(a).on && machine(b).on &&
           carrier_.fabric.stillArrives(a, b) == network::Loss::None &&
           carrier_.fabric.stillArrives(b, a) == network::Loss::None;
}

bool Machines::hasOtherCopy(network::ProcessId member) const {
    const auto revisionOf = [&](network::ProcessId id) {
        const auto* folder = dataFolders_.byProcess.find(id.value);
        const bool isFounder = folder && (*folder)->founded == clusterOf(id) && !isApart(id);
        return isFounder ? (*folder)->foundedAt : 0;
    };
    if (revisionOf(member) == 0) return false;

    for (const network::ProcessId first : processesOf(ProcessKind::Etcd))
        if (revisionOf(first) != 0) return revisionOf(first) != revisionOf(member);
    return false;
}

bool Machines::canConnect(network::MachineId a, network::MachineId b) const {
    return linked(a, b) && !carrier_.fabric.losesAll(a, b) && !carrier_.fabric.losesAll(b, a);
}

network::ProcessId Machines::apiEndpointOf(network::MachineId client) const {
    if (const network::ProcessId balancer = balancerProcess(); balancer.valid()) return balancer;
    const network::ProcessId own = findProcess(client, ProcessKind::ApiServer);
    return own.valid() ? own : anyApiServer();
}

const StartError* Machines::startErrorOf(network::ProcessId id) const {
    const auto* error = staticPods_.startErrors.find(id.value);
    return error && !process(id).running ? &error->read() : nullptr;
}

Ports Machines::portsOf(network::ProcessId id) const {
    const auto* ports = staticPods_.otherPorts.find(id.value);
    return ports ? **ports : usualPortsOf(process(id).kind);
}

bool Machines::callsOtherPort(network::ProcessId client, network::ProcessId server) const {
    const std::uint16_t port = portsOf(server).listens;
    if (port == portsOf(client).dials) return false;
    if (process(client).kind != ProcessKind::Client) return true;

    // The user's own requests follow a kubeconfig that has been changed to fit.
    return std::ranges::none_of(existingMachines(), [&](network::MachineId id) {
        const auto config = readMachineFile(*this, id, node::ownKubeconfigPath);
        return config && base::contains(*config, ':' + std::to_string(port));
    });
}

bool Machines::hasWrongPort(network::ProcessId id) const {
    if (!staticPods_.otherPorts.contains(id.value) || !process(id).running) return false;

    const auto serverOf = [&](const Process& client) {
        if (client.kind == ProcessKind::ApiServer)
            return findProcess(client.machine, ProcessKind::Etcd);
        if (client.kind == ProcessKind::LoadBalancer && process(id).kind == ProcessKind::ApiServer)
            return id;
        return takesLease(client.kind) ? findProcess(client.machine, ProcessKind::ApiServer)
                                       : apiEndpointOf(client.machine);
    };
    const Ports own = portsOf(id), usual = usualPortsOf(process(id).kind);
    for (std::uint32_t i = 0; i < processCount(); ++i) {
        const network::ProcessId client{i}, server = serverOf(process(client));
        const bool isItsDoing = (client == id && own.dials != usual.dials) ||
                                (server == id && own.listens != usual.listens);
        if (isItsDoing && server.valid() && process(client).kind != ProcessKind::Etcd &&
            isRefusedBy(client, server))
            return true;
    }
    return false;
}

const KubeletService* Machines::kubeletServiceOf(network::MachineId machine) const {
    const auto* service = staticPods_.kubelets.find(machine.value);
    return service ? &service->read() : nullptr;
}

const shell::Environment& Machines::machineVariables() const {
    static const shell::Environment none, certificates = [] {
        const std::string folder = std::string(images::pkiFolder) + "etcd/";
        shell::Environment variables;
        variables.set("ETCDCTL_CACERT", folder + "ca.crt");
        variables.set("ETCDCTL_CERT", folder + "server.crt");
        variables.set("ETCDCTL_KEY", folder + "server.key");
        return variables;
    }();
    return configuration_.machines.asInCourses ? none : certificates;
}

network::MachineId Machines::findMachine(std::string_view name) const {
    const auto* id = supervisor_.byName.find(name);
    return id && supervisor_.machines[id->value].exists ? *id : network::MachineId{};
}

network::ProcessId Machines::findProcess(network::MachineId machine, ProcessKind kind) const {
    for (const network::ProcessId p : supervisor_.machines[machine.value].processes)
        if (supervisor_.processes[p.value].kind == kind) return p;
    return {};
}

network::ProcessId Machines::memberProcess(std::uint64_t raftId) const {
    const auto* id = supervisor_.memberProcesses.find(raftId);
    return id ? *id : network::ProcessId{};
}

Topology Machines::topology() const {
    Topology t;
    for (const network::MachineId id : existingMachines()) t.machines.push_back(machine(id).spec);
    return t;
}

bool Machines::personBusy() const {
    return std::ranges::any_of(processesOf(ProcessKind::Client), [&](network::ProcessId id) {
        const Process& p = process(id);
        return supervisor_.persons[p.index]->busy() && (p.running || !isFurtherTerminal(id));
    });
}

std::uint64_t Machines::clusterOf(network::ProcessId id) const {
    const Process& p = process(id);
    return p.running ? member(p).clusterId() : restingDisk(p).clusterId;
}

bool Machines::hasAlarm() const {
    const network::ProcessId leader = etcdLeader();
    return leader.valid() && !member(process(leader)).store().state().alarms.empty();
}

store::Root Machines::storeRoot() const {
    store::Root best;
    for (const auto& [raftId, id] : supervisor_.memberProcesses) {
        const Process& p = process(id);
        if (!machine(p.machine).exists || isApart(id)) continue;
        const store::Root root = p.running ? member(p).store().root() : restingDisk(p).store.root();
        if (root.revision > best.revision) best = root;
    }
    return best;
}

void Machines::forEachDrain(
    const std::function<void(const KubectlRequest&, const DrainProgress*)>& f) const {
    for (const network::ProcessId id : processesOf(ProcessKind::Client))
        if (process(id).running) supervisor_.persons[process(id).index]->forEachDrain(f);
}

const store::Member& Machines::member(const Process& p) const {
    return *supervisor_.members[p.index];
}

const api::ApiServer& Machines::apiServer(const Process& p) const {
    return *supervisor_.apiServers[p.index];
}

const scheduler::Scheduler& Machines::schedulerOf(const Process& p) const {
    return *supervisor_.schedulers[p.index];
}

const controllers::ControllerManager& Machines::controllerManagerOf(const Process& p) const {
    return *supervisor_.controllerManagers[p.index];
}

const node::Kubelet& Machines::kubelet(const Process& p) const {
    return *supervisor_.kubelets[p.index];
}

bool Machines::leading(const Process& p) const {
    if (p.kind == ProcessKind::Scheduler) return schedulerOf(p).leading();
    return p.kind == ProcessKind::ControllerManager && controllerManagerOf(p).leading();
}

std::int64_t Machines::actUnderWay(const Process& p) const {
    if (p.kind != ProcessKind::Client) return 0;
    return static_cast<std::int64_t>(supervisor_.persons[p.index]->act());
}

const api::Client* Machines::clientOf(const Process& p) const {
    switch (p.kind) {
    case ProcessKind::Scheduler: return &supervisor_.schedulers[p.index]->client();
    case ProcessKind::ControllerManager:
        return &supervisor_.controllerManagers[p.index]->state().client;
    case ProcessKind::Client: return &supervisor_.persons[p.index]->client();
    default: return nullptr;
    }
}

} // namespace maqueta::cluster
