#include "machines/static_pods/static_pods.h"

#include "base/strings.h"
#include "images/catalogue.h"
#include "machines/parts.h"
#include "machines/static_pods/kubeadm_files.h"
#include "machines/static_pods/manifests.h"
#include "node/machine_files.h"
#include "trace/beat_object.h"
#include "yaml/write_yaml.h"

namespace maqueta::cluster {
namespace {

// So long a changed manifest waits, which lets an editor finish.
constexpr sim::Duration untilNoticed = sim::seconds(1);

// Typical of a small idle cluster.
node::Use usualUseOf(ProcessKind kind) {
    switch (kind) {
    case ProcessKind::ApiServer: return {45, 260 << 20};
    case ProcessKind::Etcd: return {25, 50 << 20};
    case ProcessKind::ControllerManager: return {12, 55 << 20};
    default: return {4, 22 << 20};
    }
}

} // namespace

void StaticPods::boot(network::MachineId machine) {
    const Role role = w_.machine(machine).spec.role;
    if ((role == Role::ControlPlane || role == Role::Etcd) &&
        node::addMachineFiles(sandboxes().files(machine), factsOfMachine(w_, machine))) {
        node::addCertificates(sandboxes().files(machine));
        for (const network::ProcessId id : w_.machine(machine).processes) {
            if (isStaticPod(w_, id)) addFiles(id, usualManifestPath(id));
            if (w_.process(id).kind == ProcessKind::Etcd) dataFolders().markInUse(id);
        }
    }

    reloadUnit(machine);
    follow(machine);
}

std::string StaticPods::usualManifestPath(network::ProcessId id) const {
    const Process& process = w_.process(id);
    return shell::pathIn(manifestsFolderOf(w_, process.machine), text(process.kind)) + ".yaml";
}

void StaticPods::addFiles(network::ProcessId id, const std::string& path) {
    shell::Tree& files = sandboxes().files(w_.process(id).machine);
    const shell::Bytes* last = own_.lastWorking.find(id.value);
    node::putFile(files, path, last ? last->read() : manifest::writeYaml(kubeadmManifest(w_, id)));

    const ProcessKind kind = w_.process(id).kind;
    if (const std::string config = kubeconfigOf(kind); !config.empty())
        node::putFile(files, config,
                      node::componentKubeconfig(w_.hostOf(id).ip.text(),
                                                "system:" + std::string(text(kind))));
}

void StaticPods::repair(network::ProcessId id) {
    const network::MachineId machine = w_.process(id).machine;
    if (w_.process(id).kind == ProcessKind::Kubelet) return repairKubelet(id);
    if (!isStaticPod(w_, id)) return;

    if (!own_.read.contains(machine.value)) boot(machine);
    if (isBroken(id)) follow(machine);
    const Manifest* its = manifestOf(id);
    if (its && works(*its) && !w_.hasWrongPort(id)) return;

    supervisor().stopProcess(id, Supervisor::Ending::Crash);
    node::addCertificates(sandboxes().files(machine));
    addFiles(id, its ? its->path : usualManifestPath(id));
    follow(machine);
}

std::vector<base::Sentence> StaticPods::notice(network::MachineId machine) {
    if (!w_.kubeletServiceOf(machine)) reloadUnit(machine); // It may just have got its files.
    measureDisk(machine);
    checkAgain(machine);

    const std::uint64_t digest = node::configurationDigest(
        w_.volumes(), w_.machine(machine).spec.name, manifestsFolderOf(w_, machine));
    const auto* known = own_.written.find(machine.value);
    if (digest == (known ? (*known)->digest : 0)) return {};
    Manifests& written = own_.written.write(machine.value).write();
    const Manifests before = std::exchange(written, readManifests(w_, machine));
    written.digest = digest;
    lookSoon(machine);
    std::vector<base::Sentence> warnings = written.warningsSince(before);
    const network::ProcessId etcd = w_.findProcess(machine, ProcessKind::Etcd);
    const Manifest* was = base::findBy(before.pods, &Manifest::process, etcd);
    const Manifest* is = base::findBy(written.pods, &Manifest::process, etcd);
    if (etcd.valid() && was && is && dataFolderOf(*was->pod) != dataFolderOf(*is->pod) &&
        w_.electorate().conf.voters.size() > 1)
        warnings.push_back(mayFormSeparateClusters());
    return warnings;
}

void StaticPods::lookSoon(network::MachineId machine) {
    schedule(EventKind::ManifestsLook, now() + untilNoticed, machine.value);
}

void StaticPods::look(network::MachineId machine) {
    const network::ProcessId kubelet = w_.findProcess(machine, ProcessKind::Kubelet);
    if (!kubelet.valid() || !w_.process(kubelet).running || w_.runtime(machine).isStopped()) return;
    if (w_.process(kubelet).paused) return lookSoon(machine);
    follow(machine);
    tellKubelet(machine);
}

void StaticPods::follow(network::MachineId machine) {
    notice(machine);
    if (!own_.written.contains(machine.value)) return;
    const sim::Cow<Manifests> written = *own_.written.find(machine.value),
                              read = std::exchange(own_.read.write(machine.value), written);
    const Manifests &before = *read, &after = *written;
    for (const network::ProcessId id : std::vector(w_.machine(machine).processes)) {
        const Manifest* was = base::findBy(before.pods, &Manifest::process, id);
        const Manifest* is = base::findBy(after.pods, &Manifest::process, id);
        if (before.digest == 0 || (was && is ? was->pod->meta.uid == is->pod->meta.uid : was == is))
            continue;
        reporter().maintenance(
            machine,
            {!is ? MAQUETA_TEXT(
                       "Interventions",
                       "the kubelet of {machine} stops {process}, because it has no valid manifest")
             : was ? MAQUETA_TEXT("Interventions", "the kubelet of {machine} restarts {process}, "
                                                   "because its manifest has changed")
                   : MAQUETA_TEXT("Interventions",
                                  "the kubelet of {machine} starts {process} from its manifest"),
             {{"process", std::string(text(w_.process(id).kind))}}},
            {{field::process, std::string(text(w_.process(id).kind))}});
        own_.startErrors.erase(id.value);
        etcdOperator().handOver(id);
        if (was) sandboxes().runtime(machine).removePod(was->pod->meta.uid);
        is ? supervisor().restart(id) : supervisor().crash(id, true);
    }
    tellOfOwnPods(machine, before, after);
    for (const base::Sentence& warning : after.warningsSince(before)) {
        const bool isOfModel = warning.text().starts_with("the model ");
        reporter().maintenance(machine, warning, {{field::how, isOfModel ? "unread" : "skipped"}});
    }
}

void StaticPods::tellOfOwnPods(network::MachineId machine, const Manifests& before,
                               const Manifests& after) {
    const network::ProcessId kubelet = w_.findProcess(machine, ProcessKind::Kubelet);
    if (w_.resuming() || !kubelet.valid() || !w_.process(kubelet).running) return;

    const auto tell = [&](const Manifests& side, const Manifests& other, const char* how,
                          const char* pattern) {
        for (const Manifest& each : side.pods) {
            const api::ObjectMeta& meta = each.pod->meta;
            const auto isSame = [&](const Manifest& one) {
                return &side == &after ? one.pod->meta.uid == meta.uid
                                       : one.pod->key() == each.pod->key();
            };
            if (each.process.valid() || std::ranges::any_of(other.pods, isSame)) continue;

            reporter().maintenance(machine, {pattern, {{"pod", meta.name.str()}}},
                                   {{field::how, how},
                                    {field::workload, meta.name.str()},
                                    {field::target, objectText("Pod", meta.ns, meta.name)}});
        }
    };
    tell(before, after, "removed",
         MAQUETA_TEXT("Interventions", "the kubelet of {machine} stops the static pod {pod}"));
    tell(after, before, "added",
         MAQUETA_TEXT("Interventions", "the kubelet of {machine} starts the static pod {pod}"));
}

void StaticPods::tellKubelet(network::MachineId machine) {
    const auto* known = own_.read.find(machine.value);
    if (!known) return;
    std::vector<node::StaticPod> pods;
    for (const Manifest& each : (*known)->pods) {
        const auto warning = (*known)->warnings.find(each.path);
        const StartError* error = each.process.valid() ? w_.startErrorOf(each.process) : nullptr;
        pods.push_back({each.pod, each.process.valid(),
                        each.process.valid() ? w_.process(each.process).backOff : sim::Duration(),
                        warning == (*known)->warnings.end() ? "" : warning->second.text(),
                        error && error->stage == StartError::Stage::Image ? error->line : ""});
    }
    supervisor().withKubelet(machine, [&](auto& kubelet, auto& runtime, auto& out) {
        kubelet.onStaticPods(std::move(pods), runtime, out);
    });
}

const Manifest* StaticPods::manifestOf(network::ProcessId id) const {
    const auto* known = own_.read.find(w_.process(id).machine.value);
    return known ? base::findBy((*known)->pods, &Manifest::process, id) : nullptr;
}

bool StaticPods::isBroken(network::ProcessId id) const {
    if (w_.startErrorOf(id) || w_.hasWrongPort(id)) return true;

    const auto* files = own_.written.find(w_.process(id).machine.value);
    if (!files || !isStaticPod(w_, id)) return false;
    const Manifest* its = base::findBy((*files)->pods, &Manifest::process, id);
    return !its || !works(*its);
}

bool StaticPods::works(const Manifest& manifest) const {
    const bool losesData = w_.process(manifest.process).kind == ProcessKind::Etcd &&
                           dataFolderOf(*manifest.pod).empty();
    return !losesData && checkComponent(w_, manifest).error.empty();
}

bool StaticPods::remember(network::ProcessId id, const StartCheck& check) {
    own_.startErrors.erase(id.value);
    own_.otherPorts.erase(id.value);
    if (!check.error.empty()) {
        own_.startErrors.set(id.value, sim::Cow<StartError>(check.error));
        return false;
    }

    const Ports usual = usualPortsOf(w_.process(id).kind);
    if (check.ports.listens != usual.listens || check.ports.dials != usual.dials)
        own_.otherPorts.set(id.value, sim::Cow<Ports>(check.ports));
    return true;
}

// A mended file does not shorten the back-off, but it is no longer the cause.
void StaticPods::checkAgain(network::MachineId machine) {
    for (const network::ProcessId id : w_.machine(machine).processes) {
        if (!w_.startErrorOf(id)) continue;

        StartError error;
        if (const Manifest* its = manifestOf(id))
            error = checkComponent(w_, *its).error;
        else if (const auto kubelet = isStaticPod(w_, id) ? std::nullopt : checkKubeletOf(machine))
            error = kubelet->error;
        own_.startErrors.write(id.value).write().cause = error.cause;
    }
}

bool StaticPods::startContainer(network::ProcessId id) {
    const Manifest* its = manifestOf(id);
    if (!its) return true;
    const api::Pod& pod = *its->pod;
    const api::Container& container = pod.spec->containers.front();
    const Process& p = w_.process(id);
    images::ImageConfig image = images::configOf(container.image);
    if (p.kind == ProcessKind::Etcd) image.environment.add(w_.machineVariables());
    sandboxes().startOnMachine(p.machine, pod.meta,
                               {.name = container.name,
                                .image = container.image.str(),
                                .root = image.root,
                                .environment = image.environment,
                                .mounts = hostMountsOf(pod)},
                               usualUseOf(p.kind));

    const StartCheck check = checkComponent(w_, *its);
    if (remember(id, check)) {
        if (works(*its) && !own_.otherPorts.contains(id.value))
            own_.lastWorking.set(id.value, its->content);
        return true;
    }

    if (check.error.stage == StartError::Stage::Running)
        ComponentLog(step_, id).lastWords(check.error.line);
    else if (check.error.stage == StartError::Stage::Flags)
        print(id, check.error.line + '\n');
    else
        sandboxes().runtime(p.machine).failStart(pod.meta.uid, container.name, check.error.line,
                                                 localNow(id));
    return false;
}

void StaticPods::endContainer(network::ProcessId id) {
    const Manifest* its = manifestOf(id);
    const network::MachineId machine = w_.process(id).machine;
    if (its && sandboxes().runtime(machine).crash(its->pod->meta.uid,
                                                  its->pod->spec->containers.front().name, 1,
                                                  node::ExitReason::Error, localNow(id)))
        sandboxes().wake({machine, w_.runtime(machine).find(its->pod->meta.uid)->inside});
}

void StaticPods::onExit(network::MachineId machine, const base::Text& uid) {
    for (const network::ProcessId id : w_.machine(machine).processes)
        if (const Manifest* its = manifestOf(id); its && its->pod->meta.uid == uid)
            return supervisor().crash(id, false);
}

void StaticPods::print(network::ProcessId id, std::string_view lines) {
    const Manifest* its = manifestOf(id);
    const network::MachineId machine = w_.process(id).machine;
    if (const node::PodRecord* record =
            its ? w_.runtime(machine).find(its->pod->meta.uid) : nullptr)
        sandboxes()
            .edit({machine, record->inside})
            .print(record->containers.front().name, lines, now());
}

} // namespace maqueta::cluster
