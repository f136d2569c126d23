#include "machines/parts.h"

#include "base/sentence.h"
#include "machines/containers/machine_requests.h"
#include "node/inside/volume_names.h"

namespace maqueta::cluster {

shell::Host Sandboxes::hostOn(network::MachineId machine) {
    return {now(),
            w_.localTime(machine),
            own_.volumes,
            &own_.budget,
            &own_.contents,
            w_.configuration().version().release().etcd,
            &w_.machineVariables()};
}

node::Inside& Sandboxes::insideAt(SandboxPlace place) {
    return runtime(place.machine).editInside(place.inside);
}

shell::Sandbox& Sandboxes::edit(SandboxPlace place) {
    return insideAt(place).sandbox;
}

void Sandboxes::plan(SandboxPlace place, node::Inside& inside, sim::Time at) {
    if (at >= inside.wakeAt) return;
    inside.wakeAt = at;
    schedule(EventKind::SandboxWakes, at, static_cast<std::uint64_t>(place.inside),
             place.machine.value);
}

void Sandboxes::wake(SandboxPlace place) {
    plan(place, insideAt(place), now());
}

void Sandboxes::onWake(SandboxPlace place) {
    const std::vector<node::Inside>& all = w_.runtime(place.machine).insides();
    const auto number = static_cast<std::size_t>(place.inside);
    if (number >= all.size() || all[number].wakeAt > now()) return;
    insideAt(place).wakeAt = sim::Time::never();
    run(place);
}

// Programs count their own changes. This finds what has gone with containers, pods and volumes.
void Sandboxes::recountBudget() {
    own_.budgetCountedAt = now();
    own_.budget.files = own_.budget.logs = own_.budget.memory = 0;
    for (const auto& [name, tree] : own_.volumes) own_.budget.files += tree.countedBytes();
    for (const network::MachineId machine : w_.existingMachines())
        for (const node::Inside& inside : w_.runtime(machine).insides())
            inside.sandbox.addTo(own_.budget);
}

void Sandboxes::run(SandboxPlace place, std::string_view session) {
    // A person need not wait for room, because the clock may stand.
    if (!own_.budgetCountedAt ||
        (own_.budget.isHalfUsed() &&
         (!session.empty() || now() - *own_.budgetCountedAt >= sim::seconds(1))))
        recountBudget();
    const shell::Volumes before = own_.volumes;
    while (runOnce(place, session)) {
    } // Each request costs the pod steps, so this ends.
    if (!own_.volumes.shares(before)) warnOfFiles(place, session, before);
}

void Sandboxes::warnOfFiles(SandboxPlace place, std::string_view session,
                            const shell::Volumes& before) {
    std::set<network::MachineId> machines{place.machine};
    for (const base::Text& name : edit(place).visited())
        if (const network::MachineId id = w_.findMachine(name); id.valid()) machines.insert(id);
    for (const network::MachineId machine : machines) {
        for (const base::Sentence& warning : staticPods().notice(machine))
            edit(place).print(session, base::warningRemark(warning.text()), now());
        const std::string restart = w_.machine(machine).spec.role == Role::Etcd
                                        ? "systemctl restart etcd"
                                        : "crictl stop $(crictl ps -q --name etcd)";
        const network::ProcessId member = w_.findProcess(machine, ProcessKind::Etcd);
        dataFolders().fillCopies(member);
        if (dataFolders().wasReplacedSince(before, member))
            edit(place).print(
                session,
                base::warningRemark(base::fill(
                    MAQUETA_TEXT(
                        "Remarks",
                        "etcd still runs on its old data, until it starts again: {command}"),
                    {{"command", restart}})),
                now());
    }
}

bool Sandboxes::runOnce(SandboxPlace place, std::string_view session) {
    node::Inside& inside = insideAt(place);
    if (inside.uid.empty() || !w_.machine(place.machine).on) return false;
    std::vector<shell::Effect> effects;
    plan(place, inside, inside.sandbox.run(hostOn(place.machine), effects));
    step_.fingerprint().add(inside.sandbox.digest());
    if (effects.empty()) return false;
    const base::Text uid = inside.uid;
    bool answered = false;
    for (const shell::Effect& effect : effects) {
        const auto* dialed = std::get_if<shell::effect::Dialed>(&effect);
        // A kubelet that starts reads the files, and they would be no news after that.
        if (dialed && dialed->dial.kind == shell::Dial::Kind::Service)
            warnOfFiles(place, session, own_.volumes);
        if (auto answer =
                dialed ? answerOnMachine(step_, place.machine, uid, *dialed) : std::nullopt) {
            edit(place).answer(dialed->ticket, *std::move(answer));
            answered = true;
        } else {
            handOn(place, uid, effect);
        }
    }
    return answered;
}

shell::Tree& Sandboxes::files(network::MachineId machine) {
    return volume(node::machineVolumeName(w_.machine(machine).spec.name));
}

void Sandboxes::forget(network::MachineId machine) {
    runtime(machine) = {};
    own_.volumes.erase(node::machineVolumeName(w_.machine(machine).spec.name));
}

void Sandboxes::startOnMachine(network::MachineId machine, const api::ObjectMeta& pod,
                               shell::ContainerConfig config, node::Use use) {
    node::Runtime& its = runtime(machine);
    const Machine& host = w_.machine(machine);
    const std::string hostname = host.spec.role == Role::Client ? "you" : host.spec.name;
    if (!its.find(pod.uid)) {
        its.addMachinePod(pod, host.ip);
        its.addInside(pod.uid, shell::Sandbox({.hostname = hostname,
                                               .address = host.ip.text(),
                                               .seed = base::hashBytes(pod.uid, w_.nextSeq())}));
    }
    node::ContainerRecord container;
    container.name = config.name;
    container.image = config.image;
    container.cpuMilli = use.cpuMilli;
    container.memoryBytes = use.memoryBytes;
    container.notes.write().idle = container.notes.write().programs = use;
    its.startContainer(pod.uid, container, {.read = true}, w_.localTime(machine));
    config.environment.set("HOSTNAME", hostname);
    (void)edit({machine, its.find(pod.uid)->inside}).start(std::move(config), hostOn(machine));
}

void Sandboxes::handOn(SandboxPlace place, const base::Text& uid, const shell::Effect& effect) {
    if (const auto* dialed = std::get_if<shell::effect::Dialed>(&effect))
        return step_.dial(place, *dialed);
    if (const auto* replied = std::get_if<shell::effect::Replied>(&effect);
        replied && !(replied->ticket & node::kubeletTicket))
        return step_.replied(place, *replied);
    if (const auto* exited = std::get_if<shell::effect::Exited>(&effect))
        step_.fingerprint().add(static_cast<std::uint64_t>(exited->status));
    if (!runtime(place.machine).take(uid, effect, hostOn(place.machine))) return;
    if (std::holds_alternative<shell::effect::Exited>(effect))
        staticPods().onExit(place.machine, uid);
    supervisor().withKubelet(
        place.machine, [&](node::Kubelet& kubelet, node::Runtime& runtime, KubeletOutbox& out) {
            kubelet.onSandbox(uid, effect, runtime, out);
        });
}

void Sandboxes::onWritten(const api::ObjectWritten& written) {
    const api::Object& object = *written.now.object;
    if (object.kind == api::Kind::PersistentVolume && written.deleted)
        own_.volumes.erase(node::persistentVolumeName(object.meta.uid));
    if (object.kind != api::Kind::ConfigMap && object.kind != api::Kind::Secret) return;
    for (std::uint32_t i = 0; i < w_.machineCount(); ++i)
        if (!w_.runtime({i}).insides().empty())
            supervisor().withKubelet({i}, [&](auto& kubelet, auto& runtime, auto& out) {
                kubelet.onConfigWritten(object, runtime, out);
            });
}

base::Status Sandboxes::publish(const PublishImage& act) {
    if (!node::referenceError(act.image).empty())
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "\"{image}\" cannot name an image"), {{"image", act.image}}});
    node::ImageTable& images = own_.kubeletOptions.write().images;
    act.onlyOnNodes ? images.putOnNodes(act.image) : images.publish(act.image);
    tellKubeletsOfImages();
    return {};
}

void Sandboxes::buildImagesOf(const std::vector<base::Json>& manifests) {
    node::ImageTable images = w_.kubeletOptions().images;
    for (const base::Json& manifest : manifests) images.addRepositoriesOf(manifest);
    if (images.ownRepositories() == w_.kubeletOptions().images.ownRepositories()) return;

    own_.kubeletOptions.write().images = std::move(images);
    tellKubeletsOfImages();
}

void Sandboxes::assumeImages(const std::vector<std::string>& images) {
    if (images.empty()) return;

    for (const std::string& image : images) own_.kubeletOptions.write().images.assume(image);
    tellKubeletsOfImages();
}

void Sandboxes::tellKubeletsOfImages() {
    for (const network::ProcessId id : w_.processesOf(ProcessKind::Kubelet))
        supervisor().kubelet(id).setImages(own_.kubeletOptions->images);
}

} // namespace maqueta::cluster
