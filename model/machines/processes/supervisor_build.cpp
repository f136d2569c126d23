// Builds the parts: what each is told when its process starts.
#include "api/kinds/lease.h"
#include "api/names.h"
#include "api/view/cluster_view.h"
#include "machines/parts.h"
#include "node/imported.h"

#include <algorithm>
#include <string>

namespace maqueta::cluster {
namespace {

// A process's own stream of chance: another one in each of its lives, and on each machine, also
// when it has the name of one that was taken away. Else the uids of its predecessor would come
// again.
sim::Rng streamOf(const Machines& w, network::ProcessId id) {
    const Process& p = w.process(id);
    const std::string& machine = w.machine(p.machine).spec.name;
    std::string name = machine + "/" + std::string(text(p.kind)) + "/" + std::to_string(p.epoch);
    int earlier = 0;
    for (std::uint32_t i = 0; i < p.machine.value; ++i)
        earlier += w.machine(network::MachineId{i}).spec.name == machine;
    if (earlier > 0) name += "/" + std::to_string(earlier);
    return sim::Rng::stream(w.seed(), name);
}

// "control-plane-1_<uid>", as client-go names the candidates of an election.
base::Text identityOf(const Machines& w, network::ProcessId id, sim::Rng& rng) {
    static constexpr char digits[] = "0123456789abcdef";
    std::string uid;
    for (int i = 0; i < 32; ++i) {
        if (i == 8 || i == 12 || i == 16 || i == 20) uid += '-';
        uid += digits[rng.below(16)];
    }
    return w.hostOf(id).spec.name + "_" + uid;
}

// The identity in the saved Lease, if the process that is being resumed held it.
std::optional<base::Text> resumedIdentity(const Machines& w, network::ProcessId id,
                                          std::string_view leaseName) {
    if (!w.resuming()) return std::nullopt;
    const store::Root root = w.storeRoot();
    const auto* lease =
        api::ClusterView(root).get<api::Lease>(api::names::systemNamespace, leaseName);
    if (!lease || !lease->holderIdentity.view().starts_with(w.hostOf(id).spec.name + "_"))
        return std::nullopt;
    return lease->holderIdentity;
}

// A Lease goes on naming a holder that has stopped leading.
bool hasRunOut(const Machines& w, std::string_view leaseName, sim::Time now) {
    const store::Root root = w.storeRoot();
    const auto* lease =
        api::ClusterView(root).get<api::Lease>(api::names::systemNamespace, leaseName);
    return !lease || !lease->renewTime ||
           *lease->renewTime + sim::seconds(lease->leaseDurationSeconds) <= now;
}

// Whether the balancer that is being resumed has been sending requests to that server.
bool resumesAsBackend(const Machines& w, network::ProcessId balancer, network::ProcessId server) {
    return w.resuming() && w.works(server) && w.apiServer(w.process(server)).ready() &&
           w.linked(w.process(balancer).machine, w.process(server).machine);
}

// "room 1" is what a person calls a zone; as the value of a label it is "room-1", since the API
// would refuse the node otherwise (api::labelValueErrors).
std::string labelOfZone(std::string_view zone) {
    constexpr std::size_t longest = 63;
    const auto plain = [](char c) { return base::isDigit(c) || base::isLetter(c); };
    std::string label;
    for (const char c : zone) {
        const bool allowed = plain(c) || c == '-' || c == '_' || c == '.';
        if (allowed && (plain(c) || !label.empty()))
            label += c;
        else if (!label.empty() && label.back() != '-')
            label += '-';
    }
    label.resize(std::min(label.size(), longest));
    while (!label.empty() && !plain(label.back())) label.pop_back();
    return label;
}

sim::Cow<node::NodeConfig> nodeConfig(const Machines& w, network::MachineId id) {
    const Machine& machine = w.machine(id);
    const node::Imported* imported = w.kubeletOptions().imported.get();
    node::NodeConfig config;
    if (const network::ProcessId server = w.apiEndpointOf(id); server.valid())
        config.server = w.hostOf(server).ip;
    config.name = machine.spec.name;
    config.ip = machine.ip;
    config.zone = labelOfZone(machine.spec.zone);
    config.controlPlane = machine.spec.role == Role::ControlPlane;
    config.untainted = machine.spec.untainted;
    config.cpuMilli = machine.spec.cpuMilli;
    config.memoryBytes = machine.spec.memoryBytes;
    config.storageBytes = machine.spec.diskBytes;
    if (imported)
        if (const auto like = imported->nodes.find(machine.spec.like);
            like != imported->nodes.end())
            config.like = like->second;
    return sim::Cow<node::NodeConfig>(std::move(config));
}

} // namespace

void Supervisor::buildPart(network::ProcessId id) {
    const Process& p = w_.process(id);
    const Configuration& c = w_.configuration();
    sim::Rng rng = streamOf(w_, id);
    switch (p.kind) {
    case ProcessKind::Etcd:
        own_.members.write(p.index) = sim::Cow<store::Member>(
            store::Member(memberOptions(id), own_.memberDisks[p.index], rng));
        break;
    case ProcessKind::ApiServer: {
        const network::ProcessId front = w_.balancerProcess().valid() ? w_.balancerProcess() : id;
        own_.apiServers.write(p.index) = sim::Cow<api::ApiServer>(api::ApiServer(
            c.apiServer, rng, w_.hostOf(id).spec.name, w_.hostOf(front).ip.text() + ":6443"));
        break;
    }
    case ProcessKind::Scheduler: {
        scheduler::SchedulerOptions options = c.scheduler;
        options.identity =
            resumedIdentity(w_, id, api::names::schedulerLease).value_or(identityOf(w_, id, rng));
        own_.schedulers.write(p.index) =
            sim::Cow<scheduler::Scheduler>(scheduler::Scheduler(std::move(options), rng));
        break;
    }
    case ProcessKind::ControllerManager: {
        controllers::Options options = c.controllers;
        const auto resumed = resumedIdentity(w_, id, api::names::controllerManagerLease);
        options.identity = resumed.value_or(identityOf(w_, id, rng));
        // The times in the objects come from other machines' clocks.
        if (resumed && !own_.anyClockTrouble &&
            !hasRunOut(w_, api::names::controllerManagerLease, localNow(id)))
            options.resumedAt = localNow(id);
        own_.controllerManagers.write(p.index) = sim::Cow<controllers::ControllerManager>(
            controllers::ControllerManager(std::move(options), rng));
        break;
    }
    case ProcessKind::Kubelet:
        own_.kubelets.write(p.index) = sim::Cow<node::Kubelet>(
            node::Kubelet(nodeConfig(w_, p.machine), sandboxes().sharedOptions(), rng));
        break;
    case ProcessKind::LoadBalancer: {
        LoadBalancer balancer;
        for (const network::ProcessId server : w_.processesOf(ProcessKind::ApiServer))
            if (w_.hostOf(server).exists)
                balancer.addBackend(server, resumesAsBackend(w_, id, server));
        own_.balancers.write(p.index) = sim::Cow<LoadBalancer>(std::move(balancer));
        break;
    }
    case ProcessKind::Client:
        own_.persons.write(p.index) = sim::Cow<Person>(Person(c.person, rng));
        break;
    }
}

store::MemberOptions Supervisor::memberOptions(network::ProcessId id) const {
    store::MemberOptions options = w_.configuration().etcd;
    options.id = w_.raftIdOf(w_.process(id).machine);
    options.voters = *own_.initialMembers;
    options.clusterId = w_.etcdClusterId();
    options.diskFull = w_.hostOf(id).diskFull;
    options.storeFull = w_.hostOf(id).storeFull;
    return options;
}

} // namespace maqueta::cluster
