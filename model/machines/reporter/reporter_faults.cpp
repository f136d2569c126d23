// What the beats of a power cut, a pulled cable or a cut network tell of the nodes behind them.
#include "api/system_objects.h"
#include "cluster/parts.h"

#include <algorithm>

namespace maqueta::cluster {

Names Reporter::leasesHeldOn(network::MachineId id) const {
    Names leases;
    for (const network::ProcessId p : w_.machine(id).processes) {
        const World::Process& process = w_.process(p);
        const bool holds =
            process.running &&
            ((process.kind == ProcessKind::Scheduler && w_.schedulers_[process.index]->leading()) ||
             (process.kind == ProcessKind::ControllerManager &&
              w_.controllerManagers_[process.index]->leading()));
        if (holds) leases.emplace_back(text(process.kind));
    }
    return leases;
}

std::optional<std::int64_t> Reporter::sinceRenewalOn(network::MachineId id) const {
    for (const network::ProcessId p : w_.machine(id).processes) {
        const World::Process& process = w_.process(p);
        if (process.kind != ProcessKind::Kubelet || !process.running) continue;
        const sim::Time renewed = w_.kubelet(process).lastHeartbeat();
        if (renewed != sim::Time{}) return (w_.localTime(id) - renewed).ns / 1'000'000;
    }
    return std::nullopt;
}

bool Reporter::saidReady(network::MachineId id) const {
    const store::Root root = w_.storeRoot();
    const store::KeyValue* kv =
        root.table.find(api::keyOf(api::Kind::Node, {}, w_.machine(id).spec.name));
    return kv && api::objectAs<api::Node>(*kv->value).ready();
}

// The machines whose heartbeats cannot arrive: on the side from which no majority of the members,
// or no load balancer, is reached, while the other side has both.
Names Reporter::silencedBy(const CutNetwork& cut) const {
    const auto has = [](const std::vector<std::string>& side, std::string_view name) {
        return std::find(side.begin(), side.end(), name) != side.end();
    };
    struct Reach {
        std::size_t members = 0;
        std::size_t balancers = 0;
    };
    // What is on neither side is reached from both.
    const auto reachedFrom = [&](const std::vector<std::string>& other) {
        Reach out;
        for (std::uint32_t i = 0; i < w_.machines_.size(); ++i) {
            const World::Machine& m = w_.machines_[i];
            if (!m.exists || !m.on || has(other, m.spec.name)) continue;
            out.members += m.spec.role == w_.etcdRole() ? 1 : 0;
            out.balancers += m.spec.role == Role::LoadBalancer ? 1 : 0;
        }
        return out;
    };
    const Topology all = w_.topology();
    const std::size_t quorum = all.count(w_.etcdRole()) / 2 + 1;
    const bool balanced = all.count(Role::LoadBalancer) > 0;
    const auto serves = [&](const Reach& r) {
        return r.members >= quorum && (r.balancers > 0 || !balanced);
    };
    const bool a = serves(reachedFrom(cut.sideB));
    const bool b = serves(reachedFrom(cut.sideA));
    Names out;
    if (a == b) return out;
    for (const std::string& name : a ? cut.sideB : cut.sideA)
        for (std::uint32_t i = 0; i < w_.machines_.size(); ++i) {
            const World::Machine& m = w_.machines_[i];
            if (m.spec.isNode() && m.exists && m.on && m.spec.name == name) out.push_back(name);
        }
    return out;
}

bool Reporter::works(network::ProcessId id) const {
    const World::Process& p = w_.process(id);
    return p.running && !p.paused && w_.fabric_.plugged(p.machine);
}

bool Reporter::cutApart(network::ProcessId one, network::ProcessId other) const {
    const auto has = [&](const std::vector<std::string>& side, network::ProcessId id) {
        return std::find(side.begin(), side.end(), w_.machine(w_.process(id).machine).spec.name) !=
               side.end();
    };
    return std::any_of(w_.cuts_->begin(), w_.cuts_->end(), [&](const CutNetwork& cut) {
        return (has(cut.sideA, one) && has(cut.sideB, other)) ||
               (has(cut.sideB, one) && has(cut.sideA, other));
    });
}

std::size_t Reporter::largestSide(const store::ConfState& conf) const {
    std::vector<network::ProcessId> members;
    for (const store::MemberId id : conf.voters)
        if (const network::ProcessId p = w_.memberProcess(id); p.valid() && works(p))
            members.push_back(p);
    std::size_t most = 0;
    for (const network::ProcessId one : members)
        most = std::max(most, static_cast<std::size_t>(std::count_if(
                                  members.begin(), members.end(), [&](network::ProcessId other) {
                                      return !cutApart(one, other);
                                  })));
    return most;
}

void Reporter::watchWrites() {
    if (w_.restoring()) return; // its steps say so
    const store::ConfState conf = w_.electorate().conf;
    const std::size_t needed = conf.voters.size() / 2 + 1;
    const std::size_t together = largestSide(conf);
    const auto& servers = w_.serverProcesses_.read();
    const bool takes =
        together >= needed && std::any_of(servers.begin(), servers.end(),
                                          [&](network::ProcessId id) { return works(id); });
    using Writes = World::Writes;
    const bool comesUp = w_.writes_ == Writes::NotYet;
    const Writes now = takes ? Writes::Taken : comesUp ? Writes::NotYet : Writes::Stopped;
    if (now == w_.writes_) return;
    w_.writes_ = now;
    if (comesUp) return;
    std::int64_t running = 0;
    for (std::uint32_t i = 0; i < w_.machines_.size(); ++i)
        for (const auto& record : w_.runtimes_[i]->pods())
            running += w_.machines_[i].on && !api::isSystemObject(record->ns, record->name) &&
                       record->anyRunning(w_.localTime(network::MachineId{i}));
    Beat b;
    b.kind = takes ? BeatKind::WritesResumed : BeatKind::WritesStopped;
    b.part = "control plane";
    b.text = takes ? "takes changes again" : "takes no changes";
    b.fields = {{field::answering, together},
                {field::voters, conf.voters.size()},
                {field::needed, needed},
                {field::runningPods, running}};
    beat(std::move(b));
}

} // namespace maqueta::cluster
