// People run commands in containers, and type into them. Each act runs the sandbox at once, so a
// command that waits for nothing has answered although the clock stands.
#include "api/view/cluster_view.h"
#include "machines/containers/sessions.h"
#include "machines/parts.h"

namespace maqueta::cluster {
namespace {

base::Error aboutPod(const char* pattern, const auto& act, const std::string& container = {}) {
    return base::refusal({pattern, {{"pod", act.ns + "/" + act.pod}, {"container", container}}});
}

// The runtime lists init containers, too, so the first of the pod is found in its object.
std::string firstContainerOf(const Machines& world, const node::PodRecord& record) {
    const api::ClusterView view = world.storeRoot();
    if (const auto* pod = view.get<api::Pod>(record.ns, record.name))
        return pod->spec->containers.front().name.str();
    return record.containers.empty() ? std::string() : record.containers.back().name.str();
}

} // namespace

base::Status Sandboxes::exec(const ExecInContainer& act, std::uint64_t number) {
    const PodPlace pod = findPod(w_, act.ns, act.pod);
    if (!pod.record)
        return aboutPod(MAQUETA_TEXT("Refusals", "no machine runs a pod called {pod}"), act);
    const network::ProcessId process = w_.findProcess(pod.machine, ProcessKind::Kubelet);
    if (!process.valid() || !w_.process(process).running || w_.process(process).paused ||
        !w_.plugged(pod.machine))
        return aboutPod(MAQUETA_TEXT("Refusals", "the kubelet of the pod {pod} does not answer"),
                        act);
    const base::Text uid = pod.record->uid;
    const std::string name =
        act.container.empty() ? firstContainerOf(w_, *pod.record) : act.container;
    const node::ContainerRecord* container = pod.record->find(name);
    bool opened = false;
    if (container && container->current.running(w_.localTime(pod.machine)))
        supervisor().withKubelet(pod.machine, [&](auto& kubelet, auto& runtime, auto& out) {
            opened = kubelet.openContainer(uid, name, runtime, out);
        });
    if (!opened)
        return aboutPod(
            MAQUETA_TEXT("Refusals", "the pod {pod} has no running container called {container}"),
            act, name);
    if (act.command.empty()) return {};

    const SandboxPlace place{pod.machine, w_.runtime(pod.machine).find(uid)->inside};
    const std::string id = sessionIdOf(act.session.empty() ? sessionOfAct(number) : act.session);
    shell::Sandbox& sandbox = edit(place);
    sandbox.hangUp(id); // One `kubectl cp` runs two commands, one after the other.
    if (!sandbox.exec(id, name, {.args = act.command, .opensStdin = act.opensStdin, .tty = act.tty},
                      hostOn(pod.machine)))
        return aboutPod(MAQUETA_TEXT("Refusals", "too many commands run in the pod {pod}"), act);
    step_.expectPerson();
    run(place);
    return {};
}

base::Status Sandboxes::write(const WriteToContainer& act) {
    const PodPlace pod = findPod(w_, act.ns, act.pod);
    const std::string id = act.attachedTo.empty() ? sessionIdOf(act.session) : act.attachedTo;
    if (!pod.sandbox || !pod.sandbox->session(id))
        return aboutPod(MAQUETA_TEXT("Refusals", "that command does not run in the pod {pod}"),
                        act);
    const SandboxPlace place = pod.place();
    shell::Sandbox& sandbox = edit(place);
    if (!act.bytes.empty()) sandbox.type(id, act.bytes, now());
    switch (act.then) {
    case WriteToContainer::Then::Nothing: break;
    case WriteToContainer::Then::EndInput: sandbox.endInput(id); break;
    case WriteToContainer::Then::Interrupt: sandbox.interrupt(id, now()); break;
    case WriteToContainer::Then::HangUp: sandbox.hangUp(id); break;
    }
    step_.expectPerson();
    run(place);
    return {};
}

} // namespace maqueta::cluster
