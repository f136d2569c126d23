#include "machines/containers/machine_requests.h"

#include "machines/containers/machine_reports.h"
#include "machines/etcd/etcd_operator.h"
#include "machines/etcd/etcd_requests.h"
#include "machines/parts.h"
#include "node/inside/volume_names.h"

namespace maqueta::cluster {
namespace {

// Returns the state in systemd's words, or an empty text for an unknown unit.
std::string controlService(Step& step, network::MachineId machine, const std::string& unit,
                           const std::string& verb) {
    const Machines& w = step.machines();
    const ProcessKind kind =
        w.machine(machine).spec.role == Role::Etcd ? ProcessKind::Etcd : ProcessKind::Kubelet;
    const network::ProcessId id = w.findProcess(machine, kind);
    // Containers outlive a restart of containerd, so the model has nothing to do.
    if (id.valid() && unit == "containerd" && verb != "stop") return "active (running)";
    if (!id.valid() || unit != text(kind)) return {};
    if (verb == "stop" && w.process(id).wanted) {
        step.reporter().maintenance(
            machine,
            {MAQUETA_TEXT("Interventions", "the {process} of {machine} is stopped with systemctl"),
             {{"process", unit}}});
        step.etcdOperator().handOver(id);
        step.supervisor().crash(id, true);
    } else if (verb == "restart" || (verb == "start" && !w.process(id).running)) {
        step.reporter().maintenance(
            machine,
            {MAQUETA_TEXT("Interventions", "the {process} of {machine} is started with systemctl"),
             {{"process", unit}}});
        step.etcdOperator().handOver(id);
        step.supervisor().restart(id);
        step.supervisor().startProcess(id); // systemctl returns when it runs.
    }
    const Process& p = w.process(id);
    return p.running  ? "active (running)"
           : p.wanted ? "activating (auto-restart) (Result: exit-code)"
                      : "inactive (dead)";
}

shell::DialResult logIn(Step& step, network::MachineId from, const std::string& host) {
    using Fate = shell::DialResult::Fate;
    const Machines& w = step.machines();
    const network::MachineId to = host == "localhost"  ? from
                                  : host == "minikube" ? minikubeNodeOf(w)
                                                       : machineAt(w, host);
    if (!to.valid()) return {Fate::NoSuchName};
    if (to != from && !w.linked(from, to)) return {Fate::TimedOut};
    step.sandboxes().furnish(to);
    const Machine& there = w.machine(to);
    return {.address = there.ip.text(),
            .bytes = node::machineVolumeName(there.spec.name).str(),
            .name = there.spec.name};
}

} // namespace

std::optional<shell::DialResult> answerOnMachine(Step& step, network::MachineId machine,
                                                 const base::Text& podUid,
                                                 const shell::effect::Dialed& dialed) {
    using Kind = shell::Dial::Kind;
    const shell::Dial& dial = dialed.dial;
    const network::MachineId here = machineOfDial(step.machines(), machine, dialed);
    if (dial.kind == Kind::Login) return logIn(step, here, dial.host);
    if (dial.kind == Kind::Report) return reportOf(step, here, base::Json::parse(dial.bytes));
    if (dial.kind == Kind::Service)
        return shell::DialResult{.bytes = controlService(step, here, dial.host, dial.bytes)};
    if (dial.kind != Kind::Etcd) return std::nullopt;
    const node::PodRecord* pod = step.machines().runtime(machine).find(podUid);
    return shell::DialResult{.bytes = base::jsonText(answerEtcdRequest(
                                 step, {here, pod && pod->hostNetwork, dialed.byPerson},
                                 base::Json::parse(dial.bytes)))};
}

} // namespace maqueta::cluster
