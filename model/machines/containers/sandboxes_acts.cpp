// People run commands in containers, and type into them. Each act runs the sandbox at once, so a
// command that waits for nothing has answered although the clock stands.
#include "api/view/cluster_view.h"
#include "base/sentence.h"
#include "images/catalogue.h"
#include "machines/containers/sessions.h"
#include "machines/parts.h"
#include "machines/static_pods/kubeadm_files.h"
#include "node/machine_files.h"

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

// Its context, its cluster and its user are all called so.
void useNamesOfMinikube(shell::Tree& files) {
    constexpr std::string_view path = node::ownKubeconfigPath;
    const shell::File* config = files.find(path);
    if (!config) return;

    std::string text = config->content.read();
    for (const char* name : {"kubernetes-admin@kubernetes\n", "kubernetes-admin\n", "kubernetes\n"})
        for (const char* key : {"name: ", "user: ", "cluster: ", "context: "})
            text = base::replaced(text, std::string(key).append(name),
                                  std::string(key).append("minikube\n"));
    node::putFile(files, path, text);
}

} // namespace

void Sandboxes::furnish(network::MachineId machine) {
    const MachineSpec& spec = w_.machine(machine).spec;
    if (spec.role != Role::Client &&
        node::addMachineFiles(files(machine), factsOfMachine(w_, machine)))
        staticPods().reloadUnit(machine);
    const network::ProcessId server =
        w_.balancerProcess().valid() ? w_.balancerProcess() : w_.anyApiServer();
    if (!server.valid() || files(machine).find("/root/.kube")) return;

    node::addKubeconfig(files(machine), w_.hostOf(server).ip.text(),
                        spec.role == Role::ControlPlane);
    if (w_.hostOf(server).spec.untainted) useNamesOfMinikube(files(machine));
}

std::vector<SandboxPlace> Sandboxes::shellsOnMachines() const {
    std::vector<SandboxPlace> places;
    for (const network::MachineId id : *own_.withShell)
        if (const PodPlace shell =
                findPod(w_, {}, std::string(machinePrefix) + w_.machine(id).spec.name);
            shell.sandbox)
            places.push_back(shell.place());
    return places;
}

void Sandboxes::disconnect(network::MachineId machine) {
    for (const SandboxPlace place : shellsOnMachines()) {
        if (!edit(place).visited().contains(w_.machine(machine).spec.name)) continue;
        edit(place).disconnect(w_.machine(machine).spec.name, now());
        run(place); // The prompt comes back although the clock may stand.
    }
}

void Sandboxes::warnInTerminals(const base::Sentence& warning) {
    for (const SandboxPlace place : shellsOnMachines())
        edit(place).printToTerminals(base::warningRemark(warning.text()), now());
}

// This and openPod() return the container's name.
base::Result<std::string> Sandboxes::openMachine(const ExecInContainer& act) {
    std::string name = act.pod.substr(machinePrefix.size());
    const network::MachineId machine = w_.findMachine(name);
    if (!machine.valid() || !w_.machine(machine).on)
        return base::refusal(
            {machine.valid() ? MAQUETA_TEXT("Refusals", "{machine} has no power")
                             : MAQUETA_TEXT("Refusals", "there is no machine called {machine}"),
             {{"machine", name}}});
    const node::PodRecord* open = w_.runtime(machine).find(act.pod);
    if (open && open->anyRunning(w_.localTime(machine))) return name;
    furnish(machine);
    own_.withShell.write().insert(machine);
    api::ObjectMeta meta;
    meta.uid = meta.name = act.pod;
    images::ImageConfig image = images::machineImage();
    image.environment.add(w_.machineVariables());
    startOnMachine(machine, meta,
                   {.name = name,
                    .image = "/sbin/init",
                    .root = image.root,
                    .environment = image.environment,
                    .workingDir = image.workingDir,
                    .machine = node::machineRootOf(name),
                    .onMachine = true},
                   {});
    return name;
}

base::Result<std::string> Sandboxes::openPod(const ExecInContainer& act) {
    const PodPlace pod = findPod(w_, act.ns, act.pod);
    if (!pod.record)
        return aboutPod(MAQUETA_TEXT("Refusals", "no machine runs a pod called {pod}"), act);
    const network::ProcessId process = w_.findProcess(pod.machine, ProcessKind::Kubelet);
    if (!process.valid() || !w_.process(process).running || w_.process(process).paused ||
        !w_.plugged(pod.machine) || w_.runtime(pod.machine).isStopped())
        return aboutPod(MAQUETA_TEXT("Refusals", "the kubelet of the pod {pod} does not answer"),
                        act);
    const base::Text uid = pod.record->uid;
    std::string name = act.container.empty() ? firstContainerOf(w_, *pod.record) : act.container;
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
    return name;
}

base::Status Sandboxes::exec(const ExecInContainer& act, std::uint64_t number) {
    const auto name = act.pod.starts_with(machinePrefix) ? openMachine(act) : openPod(act);
    if (!name) return name.error();
    if (act.command.empty()) return {};
    const SandboxPlace place = findPod(w_, act.ns, act.pod).place();
    const std::string id = sessionIdOf(act.session.empty() ? sessionOfAct(number) : act.session);
    shell::Sandbox& sandbox = edit(place);
    sandbox.hangUp(id); // One `kubectl cp` runs two commands, one after the other.
    if (!sandbox.exec(id, *name,
                      {.args = act.command,
                       .opensStdin = act.opensStdin,
                       .tty = act.tty,
                       .inWindow = act.inWindow && act.pod.starts_with(machinePrefix)},
                      hostOn(place.machine)))
        return aboutPod(MAQUETA_TEXT("Refusals", "too many commands run in the pod {pod}"), act);
    step_.expectPerson();
    run(place, id);
    return {};
}

void Sandboxes::takeShellsFrom(const Machines& other, const std::string& machine) {
    const std::string pod = std::string(machinePrefix) + machine;
    const shell::Sandbox* theirs = findPod(other, {}, pod).sandbox;
    if (!theirs || !openMachine({.pod = pod})) return;

    const SandboxPlace place = findPod(w_, {}, pod).place();
    edit(place) = *theirs;
    run(place);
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
    run(place, id);
    return {};
}

base::Status Sandboxes::giveOutput(const CommandOutput& act) {
    const PodPlace pod = findPod(w_, {}, act.pod);
    if (!pod.sandbox) return {};
    shell::ExternalOutput output{.out = act.out,
                                 .err = act.err,
                                 .run = act.run,
                                 .port = std::uint16_t(act.port),
                                 .request = act.request};
    for (const auto& [path, content] : act.files) output.files.emplace_back(path, content);
    if (act.status) output.status = static_cast<int>(*act.status);
    const std::string id = sessionIdOf(act.session);
    const SandboxPlace place = pod.place();
    edit(place).giveOutput(id, act.command, std::move(output));
    run(place, id);
    return {};
}

} // namespace maqueta::cluster
