// Hands checks, injects and heals the faults of the table (fault.h) and the cuts of the network.
#include "cluster/acts/fault_effect.h"

#include <algorithm>

namespace maqueta::cluster {

using base::Status;

Status HardwareActs::checkFault(const Fault& f) const {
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
    for (const Fault& there : *w_.faults_)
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

Status HardwareActs::injectFault(Fault f) {
    if (f.amount == 0) f.amount = info(f.kind).usual;
    if (Status status = checkFault(f); !status) return status;
    std::vector<Fault>& list = w_.faults_.write();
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
    return applyFault(f, true);
}

Status HardwareActs::applyFault(const Fault& f, bool active) {
    const auto effect = info(f.kind).effect;
    const network::MachineId machine = w_.findMachine(f.machine);
    // A saved state comes from a file, so it may name a machine or a process that is not there.
    if (!effect || !machine.valid()) return {};
    const std::optional<ProcessKind> target = targetProcess(f);
    const network::ProcessId p = target ? w_.findProcess(machine, *target) : network::ProcessId{};
    if (target && !p.valid()) return {};
    return (FaultEffect(step_, machine, p, f.amount, active).*effect)();
}

void HardwareActs::applyFaultsAtStart(network::ProcessId id) {
    const ProcessKind kind = w_.process(id).kind;
    const network::MachineId machine = w_.process(id).machine;
    const std::vector<Fault> present = *w_.faults_; // An effect may change the list.
    for (const Fault& f : present)
        if (info(f.kind).appliedAtStart && targetProcess(f) == kind &&
            f.machine == w_.machine(machine).spec.name)
            (void)applyFault(f, true);
}

Status HardwareActs::healFault(const Fault& wanted) {
    const std::vector<Fault>& list = *w_.faults_;
    const auto found = std::find_if(list.begin(), list.end(),
                                    [&](const Fault& f) { return samePlace(f, wanted); });
    if (found == list.end())
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "there is no such fault to repair: {fault} on {machine}"),
             {{"fault", std::string(info(wanted.kind).name)}, {"machine", wanted.machine}}});
    const Fault fault(*found); // it goes from the list
    if (Status status = applyFault(fault, false); !status) return status;
    std::erase_if(w_.faults_.write(), [&](const Fault& f) { return samePlace(f, fault); });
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

Status HardwareActs::healCut(const CutNetwork& wanted) {
    std::vector<CutNetwork>& cuts = w_.cuts_.write();
    if (std::erase(cuts, wanted) == 0)
        return base::refusal({MAQUETA_TEXT("Refusals", "the network is not cut there")});
    troubleWays();
    Beat b;
    b.kind = BeatKind::NetworkHealed;
    b.part = "network";
    b.text = cuts.empty() ? "is not cut any more" : "has one cut less";
    b.fields = {{field::cuts, cuts.size()}};
    beat(std::move(b));
    return {};
}

Status HardwareActs::healEverything() {
    bool healed = networkBroken();
    if (healed) healNetwork();
    Status left = base::refusal({MAQUETA_TEXT("Refusals", "nothing is broken")});
    const std::vector<Fault> present = *w_.faults_;
    // What cannot be healed, because nobody holds the data, stays and says so in the picture.
    for (const Fault& f : present) {
        if (Status done = healFault(f); done)
            healed = true;
        else
            left = done;
    }
    for (std::uint32_t i = 0; i < w_.machines_.size(); ++i) {
        const World::Machine& m = w_.machines_[i];
        if (!m.exists || m.on) continue;
        Beat b;
        b.kind = BeatKind::PowerBack;
        b.machine = network::MachineId{i};
        b.part = m.spec.name;
        b.text = "has power again";
        b.fields = {{field::machine, m.spec.name}};
        beat(std::move(b));
        supervisor().powerOn(network::MachineId{i});
        healed = true;
    }
    for (std::uint32_t i = 0; i < w_.processes_.size(); ++i) {
        const World::Process& p = w_.processes_[i];
        if (!etcdOperator().restoreLets(p.kind)) continue; // a restore starts what it has stopped
        const World::Machine& m = w_.machine(p.machine);
        if (!m.exists || !m.on || p.running || p.wanted) continue;
        supervisor().startWanted(network::ProcessId{i});
        healed = true;
    }
    return healed ? Status() : left;
}

void HardwareActs::forgetFaultsOf(std::string_view machine) {
    const auto concerns = [&](const Fault& f) {
        return f.machine == machine || f.other == machine;
    };
    std::erase_if(w_.faults_.write(), concerns);
    for (CutNetwork& cut : w_.cuts_.write()) {
        std::erase(cut.sideA, machine);
        std::erase(cut.sideB, machine);
    }
    std::erase_if(w_.cuts_.write(),
                  [](const CutNetwork& c) { return c.sideA.empty() || c.sideB.empty(); });
    troubleWays();
}

void HardwareActs::troubleWays() {
    w_.fabric_.healCuts();
    w_.fabric_.healTroubles();
    for (const CutNetwork& cut : *w_.cuts_)
        for (const std::string& a : cut.sideA)
            for (const std::string& b : cut.sideB) {
                const network::MachineId x = w_.findMachine(a), y = w_.findMachine(b);
                w_.fabric_.cut(x, y);
                if (!cut.oneWay) w_.fabric_.cut(y, x);
            }
    for (const Fault& f : *w_.faults_) {
        if (info(f.kind).place != FaultPlace::Link) continue;
        const network::MachineId a = w_.findMachine(f.machine);
        const network::MachineId b =
            f.other.empty() ? network::MachineId{} : w_.findMachine(f.other);
        network::Trouble trouble;
        info(f.kind).trouble(trouble, static_cast<int>(f.amount));
        w_.fabric_.trouble(a, b, trouble);
        if (!f.oneWay) w_.fabric_.trouble(b, a, trouble);
    }
}

} // namespace maqueta::cluster
