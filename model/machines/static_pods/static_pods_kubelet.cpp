// The services below the static pods: the kubelet, containerd, and the disk that they share.
#include "machines/parts.h"
#include "machines/static_pods/kubeadm_files.h"
#include "machines/static_pods/manifests.h"
#include "node/inside/volume_names.h"
#include "node/machine_files.h"

namespace maqueta::cluster {

// A machine without files has a kubelet as kubeadm makes it.
std::optional<KubeletStart> StaticPods::checkKubeletOf(network::MachineId machine) const {
    const KubeletService* service = w_.kubeletServiceOf(machine);
    if (!service) return std::nullopt;
    return checkKubelet(w_, machine, service->unit);
}

void StaticPods::reloadUnit(network::MachineId machine) {
    const shell::Tree* files =
        w_.volumes().find(node::machineVolumeName(w_.machine(machine).spec.name));
    if (!files || !node::hasMachineFiles(*files)) return;

    const bool isFirst = !w_.kubeletServiceOf(machine);
    KubeletService& service = own_.kubelets.write(machine.value).write();
    service.unit = kubeletUnitOf(w_, machine);
    if (!isFirst) return checkAgain(machine);

    const KubeletStart start = checkKubelet(w_, machine, service.unit);
    service.command = start.command;
    service.manifestsFolder = start.error.empty() ? start.manifestsFolder : node::manifestsFolder;
}

bool StaticPods::startKubelet(network::ProcessId id) {
    const network::MachineId machine = w_.process(id).machine;
    const std::optional<KubeletStart> start = checkKubeletOf(machine);
    if (!start) return true;
    if (!remember(id, *start)) return false;

    KubeletService& service = own_.kubelets.write(machine.value).write();
    service.command = start->command;
    service.manifestsFolder = start->manifestsFolder;
    return true;
}

void StaticPods::repairKubelet(network::ProcessId id) {
    const network::MachineId machine = w_.process(id).machine;
    if (!w_.kubeletServiceOf(machine)) return;

    setRuntimeStopped(machine, false);
    reloadUnit(machine);
    if (checkKubeletOf(machine)->error.empty() && !w_.hasWrongPort(id)) return;

    supervisor().stopProcess(id, Supervisor::Ending::Crash);
    node::resetKubeletFiles(sandboxes().files(machine), factsOfMachine(w_, machine));
    reloadUnit(machine);
}

void StaticPods::setRuntimeStopped(network::MachineId machine, bool stopped) {
    if (w_.runtime(machine).isStopped() == stopped) return;

    reporter().maintenance(
        machine, {stopped ? MAQUETA_TEXT("Interventions",
                                         "the {process} of {machine} is stopped with systemctl")
                          : MAQUETA_TEXT("Interventions",
                                         "the {process} of {machine} is started with systemctl"),
                  {{"process", "containerd"}}});
    sandboxes().runtime(machine).setStopped(stopped);
    checkAgain(machine);
    tellKubeletOfMachine(machine);
    lookSoon(machine);
}

void StaticPods::measureDisk(network::MachineId machine) {
    const shell::Tree* files =
        w_.volumes().find(node::machineVolumeName(w_.machine(machine).spec.name));
    const bool isLow =
        files && files->diskBytes() > 0 &&
        files->freeOnDisk() < node::diskThreshold(files->diskBytes(), w_.kubeletOptions());
    const auto left = isLow ? std::optional(files->freeOnDisk()) : std::nullopt;
    const bool wasLow = w_.runtime(machine).lowDiskBytes().has_value();
    if (left == w_.runtime(machine).lowDiskBytes()) return;

    sandboxes().runtime(machine).setLowDiskBytes(left);
    const network::ProcessId kubelet = w_.findProcess(machine, ProcessKind::Kubelet);
    if (isLow == wasLow || !kubelet.valid() || !w_.process(kubelet).running) return;

    reporter().maintenance(
        machine, {isLow ? MAQUETA_TEXT("Interventions", "the disk of {machine} is nearly full")
                        : MAQUETA_TEXT("Interventions", "the disk of {machine} has room again")});
    tellKubeletOfMachine(machine);
}

void StaticPods::tellKubeletOfMachine(network::MachineId machine) {
    supervisor().withKubelet(machine, [](auto& kubelet, auto& runtime, auto& out) {
        kubelet.onMachineChanged(runtime, out);
    });
}

bool StaticPods::repairMachine(network::MachineId machine) {
    const bool isWell = !w_.runtime(machine).isStopped() && !w_.runtime(machine).lowDiskBytes();
    if (isWell) return false;

    setRuntimeStopped(machine, false);
    while (w_.runtime(machine).lowDiskBytes()) {
        shell::Tree& files = sandboxes().files(machine);
        const std::string largest = files.largestAllocation();
        if (largest.empty()) break;

        files.erase(largest);
        measureDisk(machine);
    }
    return true;
}

} // namespace maqueta::cluster
