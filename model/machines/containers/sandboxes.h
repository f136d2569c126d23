// Runs the programs in pods and passes on their effects. Sandboxes belong to their machine, so they
// keep running while its kubelet is down.
#pragma once

#include "machines/step.h"

namespace maqueta::cluster {

class Sandboxes final : public OwnerOf<SandboxesState> {
public:
    using OwnerOf::OwnerOf;

    node::Runtime& addRuntime() { return own_.runtimes.push_back({}).write(); } // of a new machine
    node::Runtime& runtime(network::MachineId id) { return own_.runtimes.write(id.value).write(); }
    const sim::Cow<node::KubeletOptions>& sharedOptions() const { return own_.kubeletOptions; }
    shell::Tree& volume(const base::Text& name) { return own_.volumes.write(name); }
    shell::Tree& files(network::MachineId machine);
    void forget(network::MachineId machine); // with its files
    // Starts an idle container that belongs to the machine, again if it ran before.
    void startOnMachine(network::MachineId machine, const api::ObjectMeta& pod,
                        shell::ContainerConfig config, node::Use use);
    shell::Host hostOn(network::MachineId machine);
    // The reference holds until the next run. Whoever changes the sandbox calls wake() or run().
    shell::Sandbox& edit(SandboxPlace place);
    void wake(SandboxPlace place); // Schedules a run in its own event, at the current time.
    // The session is told of changed files that the model does not read.
    void run(SandboxPlace place, std::string_view session = {});
    void onWake(SandboxPlace place);
    // Files follow their ConfigMaps and Secrets, and go with their PersistentVolume.
    void onWritten(const api::ObjectWritten& written);
    base::Status publish(const PublishImage& act);
    void buildImagesOf(const std::vector<base::Json>& manifests); // See node::ImageTable.
    void assumeImages(const std::vector<std::string>& images);

    // Begins the commands of a saved machine's containers again (sandboxes_resume.cpp).
    // `objects` has the specs of their pods.
    void resume(network::MachineId machine, const store::Table& objects);

    // sandboxes_acts.cpp
    base::Status exec(const ExecInContainer& act, std::uint64_t number);
    base::Status write(const WriteToContainer& act);
    // Never refuses: in a replay by another version the command may have ended.
    base::Status giveOutput(const CommandOutput& act);
    void takeShellsFrom(const Machines& other, const std::string& machine); // See World.
    void furnish(network::MachineId machine);    // with the files that a shell there expects
    void disconnect(network::MachineId machine); // It has lost its power.
    void warnInTerminals(const base::Sentence& warning);

    // sandboxes_applications.cpp
    struct RunningPod {
        network::MachineId machine;
        base::Text uid;
    };
    std::vector<RunningPod> runningPods(const std::string& ns, const std::string& pod,
                                        const std::string& workload) const;
    base::Status refuseTarget(const std::string& ns, const std::string& pod,
                              const std::string& workload) const;
    base::Status setUsage(const SetUsage& act);
    base::Status misbehave(const Misbehave& act);
    void shareLoads();
    void onContainerStarted();
    void onLoadsDue();

private:
    void tellKubeletsOfImages();
    // Returns false when the act finds no image, or would change nothing.
    bool setFlaw(const Misbehave& act, node::Flaw flaw);
    bool changeContainer(
        const RunningPod& pod, const std::string& container,
        const std::function<void(node::Runtime&, const base::Text&, sim::Time)>& change);
    void resumePod(network::ProcessId kubelet, const base::Text& uid, const store::Table& objects);
    void recountBudget();
    node::Inside& insideAt(SandboxPlace place);
    void plan(SandboxPlace place, node::Inside& inside, sim::Time at);
    base::Result<std::string> openPod(const ExecInContainer& act);
    base::Result<std::string> openMachine(const ExecInContainer& act);
    // Returns whether a program has got an answer.
    bool runOnce(SandboxPlace place, std::string_view session);
    void warnOfFiles(SandboxPlace place, std::string_view session, const shell::Volumes& before);
    std::vector<SandboxPlace> shellsOnMachines() const;
    void handOn(SandboxPlace place, const base::Text& uid, const shell::Effect& effect);
};

inline Sandboxes Step::sandboxes() {
    return {*this, w_.sandboxes_};
}

inline Sandboxes StepPart::sandboxes() const {
    return step_.sandboxes();
}

} // namespace maqueta::cluster
