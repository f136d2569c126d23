// What the beats of a power cut, a pulled cable or a cut network tell of the nodes behind them.
#include "api/system_objects.h"
#include "api/view/cluster_view.h"
#include "base/strings.h"
#include "machines/containers/system_pods.h"
#include "machines/parts.h"

#include <algorithm>

namespace maqueta::cluster {

Names Reporter::leasesHeldOn(network::MachineId id) const {
    Names leases;
    for (const network::ProcessId p : w_.machine(id).processes) {
        const Process& process = w_.process(p);
        if (process.running && w_.leading(process)) leases.emplace_back(text(process.kind));
    }
    return leases;
}

std::optional<std::int64_t> Reporter::sinceRenewalOn(network::MachineId id) const {
    for (const network::ProcessId p : w_.machine(id).processes) {
        const Process& process = w_.process(p);
        if (process.kind != ProcessKind::Kubelet || !process.running) continue;
        const sim::Time renewed = w_.kubelet(process).lastHeartbeat();
        if (renewed != sim::Time{}) return (w_.localTime(id) - renewed).ns / 1'000'000;
    }
    return std::nullopt;
}

bool Reporter::saidReady(network::MachineId id) const {
    const api::ClusterView view = w_.storeRoot();
    const api::Node* node = view.node(w_.machine(id).spec.name);
    return node && node->ready();
}

std::vector<network::MachineId> Reporter::servingPlanes() const {
    std::vector<network::MachineId> members, planes;
    for (const network::MachineId id : w_.existingMachines()) {
        if (w_.machine(id).spec.hostsMember(w_.etcdRole())) members.push_back(id);
        if (w_.findProcess(id, ProcessKind::ApiServer).valid()) planes.push_back(id);
    }
    const auto hasMajority = [&](network::MachineId one) {
        const auto reached = [&](network::MachineId other) { return w_.linked(one, other); };
        return std::ranges::count_if(members, reached) > std::ssize(members) / 2;
    };
    // An API server beside a member asks only that one.
    const bool stacked = w_.etcdRole() != Role::Etcd;
    std::erase_if(planes, [&](network::MachineId plane) {
        return std::ranges::none_of(members, [&](network::MachineId member) {
            return (stacked ? plane == member : w_.linked(plane, member)) && hasMajority(member);
        });
    });
    return planes;
}

Names Reporter::unreachableNodes() const {
    const std::vector<network::MachineId> planes = servingPlanes();
    if (planes.empty()) return {};
    const network::ProcessId balancer = w_.balancerProcess();
    const auto isHeard = [&](network::MachineId node) {
        const Process& kubelet = w_.process(w_.findProcess(node, ProcessKind::Kubelet));
        if (kubelet.paused || (!kubelet.running && !kubelet.wanted)) return false;

        const network::MachineId via = w_.process(w_.apiEndpointOf(node)).machine;
        if (!balancer.valid()) return w_.linked(node, via) && base::isAmong(via, planes);
        const auto serves = [&](network::MachineId plane) { return w_.linked(via, plane); };
        return w_.linked(node, via) && std::ranges::any_of(planes, serves);
    };
    Names out;
    for (const network::MachineId id : w_.existingMachines())
        if (w_.machine(id).spec.isNode() && saidReady(id) && !isHeard(id))
            out.push_back(w_.machine(id).spec.name);
    return out;
}

std::size_t Reporter::largestSide(const store::ConfState& conf) const {
    std::vector<network::ProcessId> members;
    for (const store::MemberId id : conf.voters)
        if (const network::ProcessId p = w_.memberProcess(id); p.valid() && w_.works(p))
            members.push_back(p);
    std::size_t most = 0;
    for (const network::ProcessId one : members)
        most = std::max(
            most, static_cast<std::size_t>(
                      std::count_if(members.begin(), members.end(), [&](network::ProcessId other) {
                          return w_.linked(w_.process(one).machine, w_.process(other).machine);
                      })));
    return most;
}

void Reporter::watchWrites() {
    if (w_.restoring()) return; // its steps say so
    const store::ConfState conf = w_.electorate().conf;
    const std::size_t needed = conf.voters.size() / 2 + 1;
    const std::size_t together = largestSide(conf);
    const auto& servers = w_.processesOf(ProcessKind::ApiServer);
    const bool takes =
        together >= needed && std::any_of(servers.begin(), servers.end(),
                                          [&](network::ProcessId id) { return w_.works(id); });
    using Writes = ReporterState::Writes;
    const bool comesUp = own_.writes == Writes::NotYet;
    const Writes now = takes ? Writes::Taken : comesUp ? Writes::NotYet : Writes::Stopped;
    if (now == own_.writes) return;
    own_.writes = now;
    if (comesUp) return;
    std::int64_t running = 0;
    const api::ClusterView view = w_.storeRoot();
    for (std::uint32_t i = 0; i < w_.machineCount(); ++i)
        for (const auto& record : w_.runtime({i}).pods()) {
            const api::Object* pod = view.get(api::Kind::Pod, record->ns, record->name);
            running += w_.machine({i}).on && !(pod && api::isSystemObject(*pod)) &&
                       record->anyRunning(w_.localTime(network::MachineId{i}));
        }
    beat(plainBeat(takes ? BeatKind::WritesResumed : BeatKind::WritesStopped, "control plane", {},
                   takes ? "takes changes again" : "takes no changes",
                   {{field::answering, together},
                    {field::voters, conf.voters.size()},
                    {field::needed, needed},
                    {field::runningPods, running}}));
}

Beat Reporter::machineBeat(network::MachineId id, BeatKind kind, std::string what) const {
    Beat b;
    b.kind = kind;
    b.machine = id;
    b.part = w_.machine(id).spec.name;
    b.text = std::move(what);
    b.fields = {{field::machine, w_.machine(id).spec.name},
                {field::role, std::string(text(w_.machine(id).spec.role))}};

    using enum BeatKind;
    const bool losesIt = base::isAmong(kind, std::array{PowerLost, CablePulled, MachineRemoved});
    if (losesIt && runsSystemPod(w_, id, api::coreDnsName))
        b.fields.emplace_back(field::ranDns, true);
    return b;
}

} // namespace maqueta::cluster
