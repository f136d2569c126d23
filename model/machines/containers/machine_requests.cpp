#include "machines/containers/machine_requests.h"

#include "machines/etcd/etcd_requests.h"
#include "machines/parts.h"

namespace maqueta::cluster {
namespace {

// Returns the state in systemd's words, or an empty text for an unknown unit.
std::string controlService(Step& step, network::MachineId machine, const std::string& unit,
                           const std::string& verb) {
    const Machines& w = step.machines();
    const ProcessKind kind =
        w.machine(machine).spec.role == Role::Etcd ? ProcessKind::Etcd : ProcessKind::Kubelet;
    const network::ProcessId id = w.findProcess(machine, kind);
    if (!id.valid() || unit != text(kind)) return {};
    if (verb == "stop" && w.process(id).wanted) {
        step.reporter().maintenance(
            machine,
            {MAQUETA_TEXT("Interventions", "the {process} of {machine} is stopped with systemctl"),
             {{"process", unit}}});
        step.supervisor().crash(id, true);
    } else if (verb == "restart" || (verb == "start" && !w.process(id).running)) {
        step.reporter().maintenance(
            machine,
            {MAQUETA_TEXT("Interventions", "the {process} of {machine} is started with systemctl"),
             {{"process", unit}}});
        step.supervisor().restart(id);
        step.supervisor().startProcess(id); // systemctl returns when it runs.
    }
    const Process& p = w.process(id);
    return p.running  ? "active (running)"
           : p.wanted ? "activating (auto-restart) (Result: exit-code)"
                      : "inactive (dead)";
}

} // namespace

std::optional<std::string> answerOnMachine(Step& step, network::MachineId machine,
                                           const base::Text& podUid,
                                           const shell::effect::Dialed& dialed) {
    const shell::Dial& dial = dialed.dial;
    if (dial.kind == shell::Dial::Kind::Service)
        return controlService(step, machine, dial.host, dial.bytes);
    if (dial.kind != shell::Dial::Kind::Etcd) return std::nullopt;
    const node::PodRecord* pod = step.machines().runtime(machine).find(podUid);
    return base::jsonText(answerEtcdRequest(
        step, {machine, pod && pod->hostNetwork, dialed.byPerson}, base::Json::parse(dial.bytes)));
}

} // namespace maqueta::cluster
