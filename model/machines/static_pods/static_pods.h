// Makes a machine follow its folder of manifests, as its kubelet does.
//
// A control plane's components stay processes of the machine. Each has a container beside it that
// holds its log, its mounts and its restarts, so that `kubectl logs` and `exec` need no special
// case. The kubelet runs any other manifest as a pod.
#pragma once

#include "machines/static_pods/kubelet_service.h"
#include "machines/step.h"

namespace maqueta::cluster {

class StaticPods final : public OwnerOf<StaticPodsState> {
public:
    using OwnerOf::OwnerOf;

    // Gives a new machine its files, and reads them.
    void boot(network::MachineId machine);
    // After a program has run. Plans a look if the files have changed, and returns new warnings.
    std::vector<base::Sentence> notice(network::MachineId machine);
    void look(network::MachineId machine);
    void tellKubelet(network::MachineId machine);
    // Puts back the last files that worked, when the process is started by an action.
    void repair(network::ProcessId id);

    // Whether the files keep the process from running, or will when the kubelet reads them.
    bool isBroken(network::ProcessId id) const;
    // Null when the process has none.
    const Manifest* manifestOf(network::ProcessId id) const;
    // Returns false when the manifest keeps the process from running.
    bool startContainer(network::ProcessId id);
    void endContainer(network::ProcessId id);
    // Ends the process whose container was killed from inside.
    void onExit(network::MachineId machine, const base::Text& uid);
    void print(network::ProcessId id, std::string_view lines);

    // static_pods_kubelet.cpp
    // Returns false when the files keep the kubelet from running.
    bool startKubelet(network::ProcessId id);
    void reloadUnit(network::MachineId machine); // systemctl daemon-reload
    void setRuntimeStopped(network::MachineId machine, bool stopped);
    // Starts containerd, and frees the disk. Returns false when both are well.
    bool repairMachine(network::MachineId machine);

private:
    void lookSoon(network::MachineId machine);
    bool works(const Manifest& manifest) const;
    void follow(network::MachineId machine);
    void tellOfOwnPods(network::MachineId machine, const Manifests& before, const Manifests& after);
    void addFiles(network::ProcessId id, const std::string& path);
    std::string usualManifestPath(network::ProcessId id) const;
    // Returns whether the process may run.
    bool remember(network::ProcessId id, const StartCheck& check);
    void checkAgain(network::MachineId machine);

    // static_pods_kubelet.cpp
    std::optional<KubeletStart> checkKubeletOf(network::MachineId machine) const;
    void repairKubelet(network::ProcessId id);
    void measureDisk(network::MachineId machine);
    void tellKubeletOfMachine(network::MachineId machine);
};

inline StaticPods Step::staticPods() {
    return {*this, w_.staticPods_};
}
inline StaticPods StepPart::staticPods() const {
    return step_.staticPods();
}

} // namespace maqueta::cluster
