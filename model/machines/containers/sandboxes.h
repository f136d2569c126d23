// Runs the programs in pods and passes on their effects. Sandboxes belong to their machine, so they
// keep running while its kubelet is down.
#pragma once

#include "cluster/containers/places.h"
#include "cluster/step.h"

namespace maqueta::cluster {

class Sandboxes final : public StepPart {
public:
    using StepPart::StepPart;

    shell::Host hostOn(network::MachineId machine);
    // The reference holds until the next run. Whoever changes the sandbox calls wake() or run().
    shell::Sandbox& edit(SandboxPlace place);
    void wake(SandboxPlace place); // Schedules a run in its own event, at the current time.
    void run(SandboxPlace place);
    void onWake(SandboxPlace place);
    // Files follow their ConfigMaps and Secrets, and go with their PersistentVolume.
    void onWritten(const api::ObjectWritten& written);
    base::Status publish(const PublishImage& act);

    // sandboxes_acts.cpp
    base::Status exec(const ExecInContainer& act, std::uint64_t number);
    base::Status write(const WriteToContainer& act);

private:
    node::Inside& insideAt(SandboxPlace place);
    void plan(SandboxPlace place, node::Inside& inside, sim::Time at);
    void handOn(SandboxPlace place, const base::Text& uid, const shell::Effect& effect);
};

inline Sandboxes Step::sandboxes() {
    return Sandboxes(*this);
}

} // namespace maqueta::cluster
