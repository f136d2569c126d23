#include "visits/world_dataplane.h"

#include "api/kinds/pod_rest.h"
#include "api/view/cluster_view.h"
#include "base/strings.h"
#include "images/catalogue.h"
#include "node/images.h"
#include "node/pod/probes.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

// An assumed container listens on the ports that it declares, and on those that it probes. One that
// declares none, as those of `kubectl create deployment`, listens on the port of its image.
bool opens(const api::Container& container, const traffic::Port& port) {
    for (const api::ContainerPort& its : container.ports)
        if (its.containerPort == port.number && its.protocol == port.protocol) return true;
    if (!(port.protocol == "TCP")) return false;
    if (base::isAmong(port.number, node::probedPorts(container))) return true;
    return container.ports.empty() && port.number != 0 &&
           port.number == node::exposedPort(container.image);
}

// Returns null for a container that gives no reply at this time, not even a late reply.
const node::ContainerRecord* unlessSilent(const node::ContainerRecord* record, sim::Time now) {
    if (!record) return nullptr;
    const bool replies = !record->silence.covers(now) || record->silence.late > sim::Duration{};
    return replies ? record : nullptr;
}

// A container takes no new connections after SIGTERM.
bool takesConnections(const api::Container& container, const node::Run& run,
                      const node::KubeletOptions& options, sim::Time now) {
    if (!run.running(now)) return false;
    if (run.assumed || run.endsAt == sim::Time::never()) return true;
    return now + options.images.find(container.image).stopTime < run.endsAt;
}

bool mayOpenUndeclared(const api::Container& container, const traffic::Port& port) {
    return container.ports.empty() || images::configOf(container.image).port == port.number;
}

// Finds the container that opens the port according to the pod's spec. With `guesses`, sidecars
// count too, and so does a container that may open the port without declaring it.
const node::ContainerRecord* listenerBySpec(const api::PodSpec& spec, const node::PodRecord& record,
                                            const traffic::Port& port, bool guesses,
                                            const node::KubeletOptions& options, sim::Time now) {
    const node::ContainerRecord* mayListen = nullptr;
    // Returns the container's record if it opens the port. Notes the first guess in `mayListen`.
    const auto tryContainer = [&](const api::Container& c) -> const node::ContainerRecord* {
        const node::ContainerRecord* its = record.find(c.name);
        if (!its || (its->current.read && port.protocol == "TCP")) return nullptr;
        if (!takesConnections(c, its->current, options, now)) return nullptr;
        if (opens(c, port)) return its;
        if (guesses && !mayListen && mayOpenUndeclared(c, port)) mayListen = its;
        return nullptr;
    };

    for (const api::Container& c : spec.containers)
        if (const auto* its = tryContainer(c)) return its;
    if (!guesses) return nullptr;

    for (const api::Container& c : spec.initContainers)
        if (const auto* its = c.restartPolicy == "Always" ? tryContainer(c) : nullptr) return its;
    return mayListen;
}

} // namespace

const traffic::Rules& WorldDataplane::rulesOf(std::string_view node) const {
    const TrafficState& state = *traffic_;
    if (state.stale.empty()) return state.known->rules;
    const network::MachineId machine = w_.findMachine(node);
    const auto stale = machine.valid() ? state.stale.find(machine.value) : state.stale.end();
    return (stale != state.stale.end() ? stale->second.known : state.known)->rules;
}

const traffic::Policies& WorldDataplane::policies() const {
    return traffic_->known->policies;
}

api::Text WorldDataplane::nodeAt(network::Ip address) const {
    for (std::uint32_t i = 0; i < w_.machineCount(); ++i) {
        const Machine& m = w_.machine({i});
        if (m.ip == address && m.exists) return m.spec.name;
    }
    return {};
}

const api::Pod* WorldDataplane::podNamed(std::string_view ns, std::string_view name) const {
    return api::ClusterView(traffic_->objects).get<api::Pod>(ns, name);
}

const api::Pod* WorldDataplane::podAt(network::Ip address, std::string_view target) const {
    const auto& known = traffic_->pods;
    if (const auto found = known.find(address);
        found != known.end() && found->second->target == target)
        return found->second->object.get();
    if (const std::size_t slash = target.find('/'); slash != std::string_view::npos)
        return podNamed(target.substr(0, slash), target.substr(slash + 1));
    for (std::uint32_t i = 0; i < w_.machineCount(); ++i)
        for (const auto& record : w_.runtime({i}).pods())
            if (record->ip == address && record->sandboxReady && !record->hostNetwork)
                return podNamed(record->ns, record->name);
    return nullptr;
}

const api::Pod* WorldDataplane::podOnNode(std::string_view node, const traffic::Port& port) const {
    const network::MachineId machine = w_.findMachine(node);
    if (!machine.valid()) return nullptr;
    for (const auto& record : w_.runtime(machine).pods()) {
        const api::Pod* pod = podNamed(record->ns, record->name);
        if (!pod || !record->sandboxReady) continue;
        for (const api::Container& c : pod->spec->containers) {
            const bool given = std::any_of(c.ports.begin(), c.ports.end(), [&](const auto& its) {
                return its.hostPort == port.number && its.protocol == port.protocol;
            });
            if (given) return pod;
        }
        if (pod->spec->hostNetwork && listener(*pod, machine, &*record, port, Dialled::Node))
            return pod;
    }
    return nullptr;
}

bool WorldDataplane::listens(const api::Pod& pod, const traffic::Port& port) const {
    const network::MachineId machine = w_.findMachine(pod.nodeName);
    if (!machine.valid() || !w_.machine(machine).on) return true;
    return listener(pod, machine, w_.runtime(machine).findFor(pod.meta), port) != nullptr;
}

std::vector<std::uint16_t> WorldDataplane::portsOfPrograms(const api::Pod& pod) const {
    const network::MachineId machine = w_.findMachine(pod.nodeName);
    const node::PodRecord* record =
        machine.valid() ? w_.runtime(machine).findFor(pod.meta) : nullptr;
    const shell::Sandbox* inside = record ? w_.runtime(machine).sandboxOf(*record) : nullptr;
    return inside ? inside->openPorts() : std::vector<std::uint16_t>();
}

bool WorldDataplane::listensOnLoopback(const api::Pod& pod, const traffic::Port& port) const {
    const network::MachineId machine = w_.findMachine(pod.nodeName);
    return machine.valid() && w_.machine(machine).on &&
           listener(pod, machine, w_.runtime(machine).findFor(pod.meta), port, Dialled::Loopback);
}

const node::ContainerRecord* WorldDataplane::listener(const api::Pod& pod,
                                                      network::MachineId machine,
                                                      const node::PodRecord* record,
                                                      const traffic::Port& port,
                                                      Dialled dialled) const {
    if (!record) return nullptr;
    const sim::Time now = w_.localTime(machine);

    // Programs of the model speak TCP alone, so other ports count as they are declared.
    const bool tcp = port.protocol == "TCP";
    if (const shell::Sandbox* inside = tcp ? w_.runtime(machine).sandboxOf(*record) : nullptr)
        if (const shell::ContainerState* real = inside->listener(
                static_cast<std::uint16_t>(port.number), dialled == Dialled::Loopback))
            return unlessSilent(record->find(real->config->name), now);

    // No port is guessed for a node's address: kube-proxy declares none, and would get them all.
    const bool guesses = tcp && port.number != 0 && dialled != Dialled::Node;
    return unlessSilent(listenerBySpec(*pod.spec, *record, port, guesses, w_.kubeletOptions(), now),
                        now);
}

} // namespace maqueta::cluster
