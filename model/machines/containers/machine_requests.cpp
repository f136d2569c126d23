#include "machines/containers/machine_requests.h"

#include "base/strings.h"
#include "machines/containers/machine_reports.h"
#include "machines/etcd/etcd_operator.h"
#include "machines/etcd/etcd_requests.h"
#include "machines/parts.h"
#include "node/inside/volume_names.h"

namespace maqueta::cluster {
namespace {

constexpr const char* activeState = "active (running)";
constexpr const char* inactiveState = "inactive (dead)";

std::string stateOfService(const Machines& w, network::ProcessId id) {
    if (w.process(id).running) return activeState;
    return w.process(id).wanted ? "activating (auto-restart) (Result: exit-code)" : inactiveState;
}

// What `systemctl status` has to say below the state.
std::string detailsOfKubelet(const Machines& w, network::ProcessId id) {
    const KubeletService* service = w.kubeletServiceOf(w.process(id).machine);
    if (!service) return {};

    std::string text;
    for (const std::string_view line : base::wordsOf(service->unit, "\n"))
        if (line.starts_with("# /") && line.ends_with(".conf"))
            text.append("    Drop-In: ").append(line.substr(2)) += '\n';
    if (w.process(id).running) text += "     CGroup: " + service->command + '\n';
    return text + troubleOfKubelet(w, id);
}

std::string warningOfUnit(const Machines& w, network::MachineId machine) {
    const KubeletService* service = w.kubeletServiceOf(machine);
    if (!service || service->unit == kubeletUnitOf(w, machine)) return {};
    return "Warning: The unit file, source configuration file or drop-ins of kubelet.service "
           "changed on disk. "
           "Run 'systemctl daemon-reload' to reload units.\n";
}

// Returns a line with the state in systemd's words, and then what else it prints. For an unknown
// unit it returns an empty text.
std::string controlService(Step& step, network::MachineId machine, const std::string& unit,
                           const std::string& verb) {
    const Machines& w = step.machines();
    const ProcessKind kind =
        w.machine(machine).spec.role == Role::Etcd ? ProcessKind::Etcd : ProcessKind::Kubelet;
    const network::ProcessId id = w.findProcess(machine, kind);
    if (verb == "daemon-reload") return step.staticPods().reloadUnit(machine), activeState;
    if (id.valid() && kind == ProcessKind::Kubelet && unit == "containerd") {
        if (base::isListed(verb, "stop start restart"))
            step.staticPods().setRuntimeStopped(machine, verb == "stop");
        return w.runtime(machine).isStopped() ? inactiveState : activeState;
    }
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

    const std::string state = stateOfService(w, id) + '\n';
    if (kind != ProcessKind::Kubelet || verb.starts_with("is-")) return state;
    if (verb == "cat") return state + kubeletUnitOf(w, machine);
    return state + (verb == "status" ? detailsOfKubelet(w, id) : "") + warningOfUnit(w, machine);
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
