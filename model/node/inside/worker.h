// The InsideWorker is the part of a pod worker that deals with the pod's sandbox: it starts and
// stops containers, and runs their hooks and probes. It lives for one step, and its state is the
// pod's InsideWork. It leaves a pod without a sandbox as it is.
#pragma once

#include "node/inside/config.h"
#include "node/kubelet.h"

namespace maqueta::node {

class Kubelet::InsideWorker {
public:
    InsideWorker(Kubelet& kubelet, PodState& pod, Work& step) : k_(kubelet), p_(pod), s_(step) {}

    // --- worker_start.cpp
    // Returns why the container cannot be created, or nothing.
    std::string configError(std::size_t index) const;
    // Starts a run of the container. Returns the runtime's error message when its program cannot
    // start.
    std::optional<std::string> start(std::size_t index, ContainerRecord made);
    // The pass waits for the hook.
    void beginPostStart(const api::Container& container);
    // Gives the pod a sandbox, and every running container its place in it.
    void open();
    // Takes over a pod that ran before this kubelet did.
    void adopt();

    // --- worker_stop.cpp
    // Returns what is left of the pod's grace period, which begins at the first call.
    sim::Duration graceLeft();
    // Stops a running container after `wait`, and returns when it has ended at the latest. A pod
    // without an object has no `spec`.
    sim::Time stop(const Text& name, const api::Container* spec, sim::Duration wait,
                   sim::Duration grace);
    // Stops a container that has failed its probe.
    void giveUp(const api::Container& container, ProbeKind kind);
    // Stops a container, and lets the pass wait for its end.
    void killAndWait(const api::Container& container, std::string_view why);

    // --- worker.cpp
    void hear(const shell::Effect& effect);
    void hearRuntime(); // A person has changed a container.
    void beginProbes(std::size_t index);
    // The pod's files follow their sources at that moment, or at its next periodic sync.
    void planRefresh(sim::Time at);
    void planSync();
    void tend(); // does all work that is due

private:
    std::string hookAgent() const { return "kube-lifecycle/" + k_.options_->version.text(); }
    const PodRecord& record() const { return *s_.runtime.find(p_.uid); }
    bool hasSandbox() const;
    shell::Sandbox& sandbox(); // The sandbox runs after this step.
    ActionTarget targetFor(const api::Container& container);
    const api::Container* specOf(const Text& name) const;
    RunWork& workOf(const Text& name);
    Sources sources() const;
    void plan();

    std::optional<std::string> launch(const api::Container& container, const Sources& from,
                                      Variables& variables, shell::Tree changed);
    void tendPostStart(RunWork& work, const api::Container& container);
    void tendStop(RunWork& work, const api::Container* spec);
    void planKill(const Text& name);
    void killAfterGrace(const RunWork& work);
    void planOperation();
    void tendProbes(RunWork& work, const api::Container& container);
    void hearChange();
    void assume(const Text& name);
    void tellSkipped(const api::Container& container, const std::string& what,
                     const std::string& why);
    void refresh();
    void measure();

    Kubelet& k_;
    PodState& p_;
    Work& s_;
};

} // namespace maqueta::node
