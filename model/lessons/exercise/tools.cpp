#include "lessons/exercise/tools.h"

#include "api/kind.h"

#include <algorithm>

namespace maqueta::lessons {
namespace {

template <class... Acts>
bool isOneOf(const cluster::Intervention& act) {
    return (std::holds_alternative<Acts>(act) || ...);
}

// `kubectl auth can-i` posts a question, which changes nothing.
bool onlyAsks(const cluster::Intervention& act) {
    const auto* request = std::get_if<cluster::ClientRequest>(&act);
    return request && (request->path.starts_with("/apis/authorization.k8s.io/") ||
                       request->path.starts_with("/apis/authentication.k8s.io/"));
}

// Deleting a Node is an API request, but it takes a machine out of the cluster.
bool deletesNode(const cluster::Intervention& act) {
    if (const auto* removal = std::get_if<cluster::DeleteObject>(&act))
        return api::findKindByWord(removal->kind) == api::Kind::Node;
    if (const auto* request = std::get_if<cluster::ClientRequest>(&act))
        return request->method == "DELETE" && request->path.starts_with("/api/v1/nodes");
    const auto* edit = std::get_if<cluster::EditObjects>(&act);
    return edit && std::any_of(edit->edits.begin(), edit->edits.end(), [](const auto& one) {
               return one.after.is_null() && one.before.is_object() &&
                      one.before.value("kind", base::Json()) == "Node";
           });
}

// Whoever may look after machines or break them needs these.
bool isSwitch(const cluster::Intervention& act) {
    using namespace cluster;
    return isOneOf<PowerOff, PowerOn, StartProcess, PlugCable>(act);
}

} // namespace

Tools toolsFor(const cluster::Intervention& act) {
    using namespace cluster;
    Tools needed{
        .workloads = isRequest(act) && !onlyAsks(act),
        .terminal = isOneOf<ClientRequest, ExecInContainer, WriteToContainer, CommandOutput>(act),
        .machines = isSwitch(act) || deletesNode(act) ||
                    isOneOf<AddMachine, RemoveMachine, RemoveWorker, ChangeMachine, SaveSnapshot,
                            LoadSnapshot, RestoreSnapshot, MoveLeader, DisarmAlarms>(act)};
    // An act that nobody has sorted yet counts as a fault, which most exercises refuse.
    needed.faults = !needed.workloads && !needed.terminal && !needed.machines &&
                    !isOneOf<SendRequest, ConnectToPod>(act);
    return needed;
}

base::Status allowed(const cluster::Intervention& act, const Tools& tools) {
    const Tools needed = toolsFor(act);
    const char* why = nullptr;
    if (needed.terminal && !tools.terminal)
        why = MAQUETA_TEXT("Refusals", "Not in this exercise: it is solved without a terminal");
    else if (needed.workloads && !tools.workloads)
        why = MAQUETA_TEXT("Refusals", "Not in this exercise: the objects stay as they are");
    else if (needed.machines && !tools.machines && !(tools.faults && isSwitch(act)))
        why = MAQUETA_TEXT("Refusals", "Not in this exercise: the machines stay as they are");
    else if (needed.faults && !tools.faults)
        why = MAQUETA_TEXT("Refusals",
                           "Not in this exercise: faults, load and visitors stay as they are");
    return why ? base::Status(base::refusal({why})) : base::Status();
}

} // namespace maqueta::lessons
