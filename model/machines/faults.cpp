// Checks, injects and heals the faults of the table (fault.h) and the cuts of the network.
#include "api/view/cluster_view.h"
#include "machines/parts.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

base::Sentence whyNothingHeals(const Machines& w) {
    const api::ClusterView view = w.storeRoot();
    for (std::uint32_t i = 0; i < w.machineCount(); ++i) {
        const std::string& name = w.machine({i}).spec.name;
        if (!w.findMachine(name).valid() && view.node(name))
            return {MAQUETA_TEXT("Refusals", "nothing can be repaired: {machine} was taken away, "
                                             "and its Node stays until you delete it"),
                    {{"machine", name}}};
    }
    return {MAQUETA_TEXT("Refusals", "nothing is broken")};
}

} // namespace

using base::Status;

Status Faults::checkFault(const Fault& f) const {
    const FaultInfo& row = info(f.kind);
    const auto refuse = [&](const char* pattern, base::SentenceFields more = {}) {
        more.emplace_back("machine", f.machine);
        return base::refusal({pattern, std::move(more)});
    };
    const network::MachineId machine = w_.findMachine(f.machine);
    if (!machine.valid())
        return refuse(MAQUETA_TEXT("Refusals", "there is no machine called {machine}"));
    if (!w_.machine(machine).on)
        return refuse(
            MAQUETA_TEXT("Refusals", "{machine} has no power: there is nothing to disturb"));
    if (!row.unit.empty() && (f.amount < row.least || f.amount > row.most))
        return refuse(MAQUETA_TEXT("Refusals",
                                   "the amount of {fault} lies between {least} and {most} {unit}"),
                      {{"fault", std::string(row.name)},
                       {"least", std::to_string(row.least)},
                       {"most", std::to_string(row.most)},
                       {"unit", std::string(row.unit)}});
    if (row.place == FaultPlace::Link && !f.other.empty()) {
        const network::MachineId other = w_.findMachine(f.other);
        if (!other.valid())
            return base::refusal({MAQUETA_TEXT("Refusals", "there is no machine called {machine}"),
                                  {{"machine", f.other}}});
        if (f.other == f.machine)
            return refuse(MAQUETA_TEXT("Refusals", "a link needs two different machines"));
        if (!w_.machine(other).on)
            return base::refusal(
                {MAQUETA_TEXT("Refusals", "{machine} has no power: there is nothing to disturb"),
                 {{"machine", f.other}}});
    }
    for (const Fault& there : *own_.faults)
        if (samePlace(there, f) && there.amount == f.amount)
            return base::refusal({MAQUETA_TEXT("Refusals", "it is so already: {fault}"),
                                  {},
                                  {{"fault", sentenceOf(there)}}});
    const std::optional<ProcessKind> target = targetProcess(f);
    if (!target) return {};
    const network::ProcessId p = w_.findProcess(machine, *target);
    const base::SentenceFields what{{"what", std::string(text(*target))}};
    if (!p.valid() && row.needs == ProcessKind::Etcd)
        return refuse(MAQUETA_TEXT(
            "Refusals", "{machine} has no etcd member: nothing of the cluster is on its disk"));
    if (!p.valid()) return refuse(MAQUETA_TEXT("Refusals", "{machine} has no {what}"), what);
    if (row.place == FaultPlace::Process && !w_.process(p).running)
        return refuse(MAQUETA_TEXT("Refusals", "the {what} of {machine} does not run"), what);
    return {};
}

Status Faults::injectFault(Fault f) {
    if (f.amount == 0) f.amount = info(f.kind).usual;
    if (Status status = checkFault(f); !status) return status;
    std::vector<Fault>& list = own_.faults.write();
    std::erase_if(list, [&](const Fault& there) { return samePlace(there, f); });
    list.push_back(f);
    Beat b;
    b.kind = BeatKind::FaultInjected;
    b.machine = w_.findMachine(f.machine);
    b.part = f.machine;
    b.setSentence(sentenceOf(f));
    b.fields.emplace_back(field::fault, info(f.kind).name);
    beat(std::move(b));
    if (info(f.kind).place == FaultPlace::Link) troubleWays();
    return supervisor().applyFault(f, true);
}

void Faults::applyFaultsAtStart(network::ProcessId id) {
    const ProcessKind kind = w_.process(id).kind;
    const network::MachineId machine = w_.process(id).machine;
    const std::vector<Fault> present = *own_.faults; // An effect may change the list.
    for (const Fault& f : present)
        if (info(f.kind).appliedAtStart && targetProcess(f) == kind &&
            f.machine == w_.machine(machine).spec.name)
            (void)supervisor().applyFault(f, true);
}

Status Faults::healFault(const Fault& wanted) {
    const std::vector<Fault>& list = *own_.faults;
    const auto found = std::find_if(list.begin(), list.end(),
                                    [&](const Fault& f) { return samePlace(f, wanted); });
    if (found == list.end())
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "there is no such fault to repair: {fault} on {machine}"),
             {{"fault", std::string(info(wanted.kind).name)}, {"machine", wanted.machine}}});
    const Fault fault(*found); // it goes from the list
    if (Status status = supervisor().applyFault(fault, false); !status) return status;
    forget([&](const Fault& f) { return samePlace(f, fault); });
    if (info(fault.kind).place == FaultPlace::Link) troubleWays();
    Beat b;
    b.kind = BeatKind::FaultHealed;
    b.machine = w_.findMachine(fault.machine);
    b.part = fault.machine;
    b.setSentence({MAQUETA_TEXT("Interventions", "no longer: {sentence}"),
                   {},
                   {{"sentence", sentenceOf(fault)}}});
    b.fields.emplace_back(field::fault, info(fault.kind).name);
    beat(std::move(b));
    return {};
}

Status Faults::healCut(const CutNetwork& wanted) {
    std::vector<CutNetwork>& cuts = own_.cuts.write();
    if (std::erase(cuts, wanted) == 0)
        return base::refusal({MAQUETA_TEXT("Refusals", "the network is not cut there")});
    troubleWays();
    beat(plainBeat(BeatKind::NetworkHealed, "network", {},
                   cuts.empty() ? "is not cut any more" : "has one cut less",
                   {{field::cuts, cuts.size()}, {field::silent, reporter().unreachableNodes()}}));
    return {};
}

Status Faults::healEverything() {
    bool healed = networkBroken();
    if (healed) healNetwork();
    healed = healed || w_.hasAlarm();
    // Without a leader nobody knows of an alarm, so the next leader is asked.
    if (w_.hasAlarm() || !w_.etcdLeader().valid()) etcdOperator().disarm();
    Status left = base::refusal(whyNothingHeals(w_));
    const std::vector<Fault> present = *own_.faults;
    // What cannot be healed, because nobody holds the data, stays and says so in the picture.
    for (const Fault& f : present) {
        if (Status done = healFault(f); done)
            healed = true;
        else
            left = done;
    }
    for (const network::MachineId id : w_.existingMachines()) {
        const Machine& m = w_.machine(id);
        if (m.on) continue;
        Beat b;
        b.kind = BeatKind::PowerBack;
        b.machine = id;
        b.part = m.spec.name;
        b.text = "has power again";
        b.fields = {{field::machine, m.spec.name}};
        beat(std::move(b));
        supervisor().powerOn(id);
        healed = true;
    }
    for (const network::MachineId id : w_.existingMachines())
        healed = staticPods().repairMachine(id) || healed;
    for (std::uint32_t i = 0; i < w_.processCount(); ++i) {
        const Process& p = w_.process({i});
        if (!etcdOperator().restoreLets(p.kind)) continue; // a restore starts what it has stopped
        const Machine& m = w_.machine(p.machine);
        if (!m.exists || !m.on) continue;
        if ((p.running || p.wanted) && !staticPods().isBroken({i})) continue;
        supervisor().startWanted(network::ProcessId{i});
        healed = true;
    }
    return healed ? Status() : left;
}

void Faults::forgetFaultsOf(std::string_view machine) {
    const auto concerns = [&](const Fault& f) {
        return f.machine == machine || f.other == machine;
    };
    forget(concerns);
    for (CutNetwork& cut : own_.cuts.write()) {
        std::erase(cut.sideA, machine);
        std::erase(cut.sideB, machine);
    }
    std::erase_if(own_.cuts.write(),
                  [](const CutNetwork& c) { return c.sideA.empty() || c.sideB.empty(); });
    troubleWays();
}

void Faults::troubleWays() {
    carrier().fabric().healCuts();
    carrier().fabric().healTroubles();
    for (const CutNetwork& cut : *own_.cuts)
        for (const std::string& a : cut.sideA)
            for (const std::string& b : cut.sideB) {
                const network::MachineId x = w_.findMachine(a), y = w_.findMachine(b);
                carrier().fabric().cut(x, y);
                if (!cut.oneWay) carrier().fabric().cut(y, x);
            }
    for (const Fault& f : *own_.faults) {
        if (info(f.kind).place != FaultPlace::Link) continue;
        const network::MachineId a = w_.findMachine(f.machine);
        const network::MachineId b =
            f.other.empty() ? network::MachineId{} : w_.findMachine(f.other);
        network::Trouble trouble;
        info(f.kind).trouble(trouble, static_cast<int>(f.amount));
        carrier().fabric().trouble(a, b, trouble);
        if (!f.oneWay) carrier().fabric().trouble(b, a, trouble);
    }
}

void Faults::plug(network::MachineId machine, bool plugged) {
    carrier().fabric().plug(machine, plugged);
    if (!plugged) carrier().watchBrokenConnections();
}

void Faults::cut(const CutNetwork& cut) {
    const Names silentBefore = reporter().unreachableNodes();
    const std::vector<network::MachineId> servingBefore = reporter().servingPlanes();
    own_.cuts.write().push_back(cut);
    troubleWays();
    Names silent = reporter().unreachableNodes();
    std::erase_if(silent,
                  [&](const std::string& name) { return base::isAmong(name, silentBefore); });
    Ages sinceRenewal; // of each of the silent
    for (const std::string& name : silent)
        sinceRenewal.push_back(reporter().sinceRenewalOn(w_.findMachine(name)));
    // The holder of a Lease renews it at its own API server, and needs no load balancer.
    const std::vector<network::MachineId> serving = reporter().servingPlanes();
    Names leases;
    for (const network::MachineId plane : servingBefore)
        if (!serving.empty() && !base::isAmong(plane, serving))
            for (std::string& held : reporter().leasesHeldOn(plane))
                leases.push_back(std::move(held));
    beat(plainBeat(BeatKind::NetworkCut, "network", {},
                   cut.oneWay ? "is cut: messages from one side to the other are lost"
                              : "is cut: messages between the two sides are lost",
                   {{field::sideA, cut.sideA},
                    {field::sideB, cut.sideB},
                    {field::oneWay, cut.oneWay},
                    {field::silent, silent},
                    {field::sinceRenewal, sinceRenewal},
                    {field::heldLeases, leases}}));
    carrier().watchBrokenConnections();
}

bool Faults::networkBroken() const {
    bool broken = !own_.cuts->empty();
    for (const Fault& f : *own_.faults) broken = broken || info(f.kind).place == FaultPlace::Link;
    for (std::uint32_t i = 0; i < w_.machineCount(); ++i)
        broken = broken || (w_.machine({i}).exists && !w_.plugged(network::MachineId{i}));
    return broken;
}

void Faults::healNetwork() {
    own_.cuts.write().clear();
    forget([](const Fault& f) { return info(f.kind).place == FaultPlace::Link; });
    troubleWays();
    for (std::uint32_t i = 0; i < w_.machineCount(); ++i)
        if (w_.machine({i}).exists) carrier().fabric().plug(network::MachineId{i}, true);
    beat(plainBeat(BeatKind::NetworkHealed, "network", {}, "is whole again",
                   {{field::silent, reporter().unreachableNodes()}}));
}

} // namespace maqueta::cluster
