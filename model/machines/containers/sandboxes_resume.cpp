// A saved state has no processes, so the commands of its containers are run again, from the moment
// at which they began. Servers then listen at once, and a `sleep` has only its rest to go. What the
// commands write meanwhile is thrown away, because the saved files and logs have it already.
#include "api/kinds/pod_rest.h"
#include "api/view/cluster_view.h"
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
    EarlierOutbox(Step& step, network::ProcessId kubelet, sim::Duration lead, store::Table objects)
        : KubeletOutbox(step, kubelet), lead_(lead), objects_(std::move(objects)) {}
    store::Table objects() override { return objects_; }
    shell::Host host() override { return earlierBy(KubeletOutbox::host(), lead_); }

private:
    sim::Duration lead_;
    store::Table objects_;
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

bool isReady(const api::Pod& pod, const base::Text& container) {
    const auto& statuses = *pod.status.containerStatuses;
    const auto status = std::ranges::find(statuses, container, &api::ContainerStatus::name);
    return status != statuses.end() && status->ready;
}

bool probesAPort(const api::Container& container) {
    const auto asksAPort = [](const base::JsonRef& probe) {
        return probe && (api::readProbe(probe).httpGet || api::readProbe(probe).tcpSocket);
    };
    return asksAPort(container.readinessProbe) || asksAPort(container.startupProbe);
}

bool hasFilesBeyond(const shell::Tree& tree, const shell::Tree& saved) {
    for (const auto& [path, file] : tree.files())
        if (!saved.find(path)) return true;
    return false;
}

// A command that makes a file which the saved pod lacks had not come so far.
bool hasFilesBeyond(const shell::Sandbox& sandbox, const shell::Sandbox& saved) {
    for (const shell::ContainerState& container : saved.containers())
        if (const shell::ContainerState* repeated = sandbox.container(container.config->name);
            repeated && hasFilesBeyond(repeated->changed, container.changed))
            return true;
    for (const auto& [name, tree] : saved.volumes())
        if (const shell::Tree* repeated = sandbox.volumes().find(name);
            repeated && hasFilesBeyond(*repeated, tree))
            return true;
    return false;
}

// Nobody knows what was answered at the time, only that the command got past it.
shell::DialResult emptySuccess(const shell::Dial& dial) {
    const std::string address = "192.0.2.1"; // reserved for examples
    return {.address = address,
            .bytes = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n",
            .name = dial.host,
            .records = {dial.host + " A " + address}};
}

struct Repetition {
    std::vector<shell::Effect> effects;
    bool assumedAnswers = false;
    bool assumedWithoutProbe = false; // No probe of a port confirms that such a container serves.
};

// Runs the commands from `lead` ago up to the present, or until one ends or connects. With a `pod`,
// its ready containers get past the connections that they make before anybody listens.
Repetition repeatCommands(shell::Sandbox& sandbox, const api::Pod* pod, const shell::Host& host,
                          sim::Duration lead) {
    const shell::Volumes volumes = host.volumes;
    Repetition out;
    sim::Time at = host.now - lead;
    for (int pauses = 0; pauses < mostPausesRepeated && at <= host.now; ++pauses) {
        const sim::Time next = sandbox.run(earlierBy(host, host.now - at), out.effects);
        const auto answered = std::erase_if(out.effects, [&](const shell::Effect& effect) {
            const auto* dialed = std::get_if<Dialed>(&effect);
            if (!dialed || !pod || !isReady(*pod, dialed->container) ||
                !sandbox.openPorts().empty())
                return false;
            sandbox.answer(dialed->ticket, emptySuccess(dialed->dial));
            for (const api::Container& container : pod->spec->containers)
                if (container.name == dialed->container && !probesAPort(container))
                    out.assumedWithoutProbe = true;
            return out.assumedAnswers = true;
        });
        if (findEffect<Dialed>(out.effects) || findEffect<Exited>(out.effects)) break;
        if (answered == 0) at = next;
    }
    host.volumes = volumes;
    return out;
}

// Only the present cluster can answer a client. But a server does not wait again for what it needed
// at its start, unless the saved files show that it was still waiting.
std::vector<shell::Effect> repeatUpToServing(shell::Sandbox& sandbox, const shell::Sandbox& saved,
                                             const api::Pod* pod, const shell::Host& host,
                                             sim::Duration lead) {
    const shell::Sandbox launched = sandbox;
    Repetition past = repeatCommands(sandbox, pod, host, lead);
    if (!past.assumedAnswers) return std::move(past.effects);
    if (!sandbox.openPorts().empty() &&
        (!past.assumedWithoutProbe || !hasFilesBeyond(sandbox, saved)))
        return std::move(past.effects);
    sandbox = launched;
    return repeatCommands(sandbox, nullptr, host, lead).effects;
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

void Sandboxes::resume(network::MachineId machine, const store::Table& objects) {
    const network::ProcessId kubelet = w_.findProcess(machine, ProcessKind::Kubelet);
    if (!kubelet.valid()) return;
    supervisor().buildPart(kubelet);
    for (const sim::Cow<node::PodRecord>& pod : std::vector(w_.runtime(machine).pods()))
        resumePod(kubelet, pod->uid, objects);
}

void Sandboxes::resumePod(network::ProcessId kubelet, const base::Text& uid,
                          const store::Table& objects) {
    const network::MachineId machine = w_.process(kubelet).machine;
    const auto age = ageOfCommands(*w_.runtime(machine).find(uid), w_.localTime(machine));
    if (!age) return;
    const auto launch = [&](sim::Duration lead) {
        EarlierOutbox out(step_, kubelet, lead, objects);
        supervisor().kubelet(kubelet).resumePod(uid, runtime(machine), out);
        return SandboxPlace{machine, w_.runtime(machine).find(uid)->inside};
    };
    const sim::Duration lead = std::min(*age, now() - sim::Time{});
    node::Runtime before = w_.runtime(machine);
    const shell::Sandbox* files = before.sandboxOf(*before.find(uid));
    const node::PodRecord& record = *before.find(uid);
    const api::Versioned stored =
        api::ClusterView(objects).find(api::Kind::Pod, record.ns, record.name);
    const api::Pod* pod = stored ? &stored.as<api::Pod>() : nullptr;
    const shell::Sandbox saved = files ? *files : shell::Sandbox();
    for (bool withChangedFiles = true;; withChangedFiles = false) {
        const SandboxPlace place = launch(lead);
        if (place.inside < 0) return;
        const std::vector<shell::Effect> effects =
            repeatUpToServing(edit(place), saved, pod, hostOn(machine), lead);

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
        if (withChangedFiles &&
            (exited || (findEffect<Dialed>(effects) && edit(place).openPorts().empty()))) {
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
