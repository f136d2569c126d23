// A saved state has no processes, so the commands of its containers are run again, from the moment
// at which they began. Servers then listen at once, and a `sleep` has only its rest to go. What the
// commands write meanwhile is thrown away, because the saved files and logs have it already.
#include "machines/parts.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

using shell::effect::Dialed;
using shell::effect::Exited;

constexpr std::string_view notRepeated = "how this command goes on from a saved state";
// A command that has not reached the present after so many pauses goes on from where it is.
constexpr int mostPausesRepeated = 300;

shell::Host earlierBy(shell::Host host, sim::Duration lead) {
    host.now = host.now - lead;
    host.date = host.date - lead;
    return host;
}

class EarlierOutbox final : public KubeletOutbox {
public:
    EarlierOutbox(Step& step, network::ProcessId kubelet, sim::Duration lead)
        : KubeletOutbox(step, kubelet), lead_(lead) {}
    shell::Host host() override { return earlierBy(KubeletOutbox::host(), lead_); }

private:
    sim::Duration lead_;
};

// How long all of the pod's commands have been running. Nothing if none runs.
std::optional<sim::Duration> ageOfCommands(const node::PodRecord& pod, sim::Time now) {
    std::optional<sim::Duration> age;
    for (const node::ContainerRecord& container : pod.containers)
        if (const node::Run& run = container.current; run.read && run.running(now))
            age = std::min(age.value_or(sim::longestRun), now - run.startedAt);
    return age;
}

template <class Effect>
const Effect* findEffect(const std::vector<shell::Effect>& effects) {
    for (const shell::Effect& effect : effects)
        if (const auto* found = std::get_if<Effect>(&effect)) return found;
    return nullptr;
}

// Leaves its containers only the files of their images, as at their first start.
void dropChangedFiles(shell::Sandbox& sandbox) {
    for (shell::ContainerState container : std::vector(sandbox.containers())) {
        const shell::Session own = *sandbox.session(container.config->name);
        container.changed = {};
        container.running = !own.status;
        sandbox.restore(std::move(container), own.output);
    }
}

} // namespace

void Sandboxes::resume(network::MachineId machine) {
    const network::ProcessId kubelet = w_.findProcess(machine, ProcessKind::Kubelet);
    if (!kubelet.valid()) return;
    supervisor().buildPart(kubelet);
    for (const sim::Cow<node::PodRecord>& pod : std::vector(w_.runtime(machine).pods()))
        resumePod(kubelet, pod->uid);
}

void Sandboxes::resumePod(network::ProcessId kubelet, const base::Text& uid) {
    const network::MachineId machine = w_.process(kubelet).machine;
    const auto age = ageOfCommands(*w_.runtime(machine).find(uid), w_.localTime(machine));
    if (!age) return;
    const auto launch = [&](sim::Duration lead) {
        EarlierOutbox out(step_, kubelet, lead);
        supervisor().kubelet(kubelet).resumePod(uid, runtime(machine), out);
        return SandboxPlace{machine, w_.runtime(machine).find(uid)->inside};
    };
    const sim::Duration lead = std::min(*age, now() - sim::Time{});
    const shell::Volumes volumes = own_.volumes;
    node::Runtime before = w_.runtime(machine);
    const shell::Sandbox* files = before.sandboxOf(*before.find(uid));
    const shell::Sandbox saved = files ? *files : shell::Sandbox();
    for (bool withChangedFiles = true;; withChangedFiles = false) {
        const SandboxPlace place = launch(lead);
        if (place.inside < 0) return;
        std::vector<shell::Effect> effects;
        // Only the present cluster can answer a connection.
        const auto stops = [&] {
            return findEffect<Dialed>(effects) || findEffect<Exited>(effects);
        };
        sim::Time at = now() - lead;
        for (int pauses = 0; pauses < mostPausesRepeated && at <= now() && !stops(); ++pauses)
            at = edit(place).run(earlierBy(hostOn(machine), now() - at), effects);
        own_.volumes = volumes;

        // A command such as `mkdir` fails on what its first run has left. If it also fails on the
        // files of its image, the container is assumed to work on.
        const Exited* exited = findEffect<Exited>(effects);
        if (exited && exited->status != 0) {
            if (!withChangedFiles)
                before.take(uid,
                            shell::effect::Assumed{exited->container, std::string(notRepeated)},
                            hostOn(machine));
            if (files) dropChangedFiles(before.editInside(place.inside).sandbox);
            runtime(machine) = before;
            continue;
        }
        // Its end is still to come, and a connection needs its whole time.
        if (withChangedFiles && stops() && (exited || edit(place).openPorts().empty())) {
            runtime(machine) = std::move(before);
            launch({});
            return;
        }
        edit(place).takeFilesFrom(saved);
        for (const shell::Effect& effect : effects) handOn(place, uid, effect);
        return;
    }
}

} // namespace maqueta::cluster
