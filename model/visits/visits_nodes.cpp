// Each node has rules of its own. They follow the API while its kube-proxy runs and is reached,
// freeze when that ends, and are lost with the power.
#include "api/serving/server.h"
#include "base/strings.h"
#include "machines/containers/system_pods.h"
#include "trace/beat_text.h"
#include "visits/saved_rules.h"
#include "visits/traffic_step.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

// As "namespace/name". Those that visitors ask themselves come first.
std::vector<std::string_view> servicesThatLoseVisits(const TrafficState& traffic, sim::Time now) {
    constexpr sim::Duration lately = sim::seconds(30);
    std::vector<std::string_view> services;
    for (const VisitorGroup& group : traffic.groups)
        for (const auto& second : group.flows.seconds)
            for (const FlowSecond::Flow& flow : second->flows) {
                const FlowStep<std::string_view> step = second->stepOf(flow);
                if (step.end == FlowEnd::Lost && now - second->ended < lately &&
                    !base::isAmong(step.service, services))
                    services.insert(step.from.empty() ? services.begin() : services.end(),
                                    step.service);
            }
    return services;
}

std::ptrdiff_t readyEndpointsOn(const traffic::Service* service, std::string_view node) {
    if (!service) return 0;
    return std::ranges::count_if(service->endpoints, [&](const traffic::Endpoint& each) {
        return each.ready && each.node == node;
    });
}

// Whether the kube-proxy of that node gets as far as the load balancer, or its API server.
bool reachesApiEndpoint(const Machines& w, network::MachineId node) {
    const network::ProcessId endpoint = w.apiEndpointOf(node);
    return endpoint.valid() && w.canConnect(node, w.process(endpoint).machine);
}

} // namespace

// kube-proxy asks through the load balancer. Null while no API server serves it.
const store::Table* Visits::servedObjects() const {
    const network::ProcessId balancer = w_.balancerProcess();
    if (balancer.valid() && !w_.works(balancer)) return nullptr;

    const store::Root* newest = nullptr;
    for (const network::ProcessId id : w_.processesOf(ProcessKind::ApiServer)) {
        const Process& server = w_.process(id);
        const bool isReached = w_.canConnect(outsideOf(w_, server.machine), server.machine);
        if (!server.running || server.paused || !isReached) continue;

        const store::Root& root = w_.apiServer(server).picture();
        const bool hasReadStore = !root.table.empty();
        if (hasReadStore && (!newest || root.revision > newest->revision)) newest = &root;
    }
    return newest ? &newest->table : nullptr;
}

void Visits::watchNodes() {
    own_.nextWatch = now() + sim::seconds(1);
    if (!seen().looks) lookAtNodes();
    if (const store::Table* served = servedObjects()) own_.lastServed = *served;
}

// It writes only what has changed, because copies of a world share the state until then.
void Visits::lookAtNodes() {
    if (seen().syncedLife.size() < w_.machineCount()) state().syncedLife.resize(w_.machineCount());
    const network::MachineId balancer = outsideOf(w_, {});

    for (const network::MachineId id : w_.existingMachines()) {
        const Machine& machine = w_.machine(id);
        if (!machine.spec.isNode()) continue;

        const bool reached = w_.linked(balancer.valid() ? balancer : id, id);
        if (!reachesApiEndpoint(w_, id) || !kubeProxyRuns(w_, id)) {
            freezeRules(id, reached);
        } else if (seen().syncedLife[id.value] != machine.life || seen().stale.contains(id.value)) {
            state().syncedLife[id.value] = machine.life;
            state().stale.erase(id.value);
        }
    }
}

void Visits::freezeRules(network::MachineId id, bool reached) {
    const Machine& machine = w_.machine(id);
    const bool needsProxy = w_.configuration().apiServer.addOns;
    const bool hasRules =
        !needsProxy || (machine.on && seen().syncedLife[id.value] == machine.life);

    const auto before = seen().stale.find(id.value);
    if (before == seen().stale.end() || (before->second.hasRules && !hasRules)) {
        if (hasRules && !seen().looks) setKnown(own_.lastServed);
        StaleNode& node = state().stale[id.value];
        node.known = hasRules ? seen().known : traffic::known({}, nullptr);
        node.hasRules = hasRules;
    }

    const bool wasReached = seen().stale.at(id.value).silentSince == sim::Time::never();
    if (reached != wasReached)
        state().stale[id.value].silentSince = reached ? sim::Time::never() : now();
}

// The balancer has found out long ago which nodes are silent.
void Visits::resumeNodes(const SavedState& saved) {
    state().stale.clear();
    state().syncedLife.clear();
    for (std::uint32_t i = 0; i < w_.machineCount(); ++i)
        state().syncedLife.push_back(saved.machines[i].hasRules ? w_.machine({i}).life : 0);

    lookAtNodes();
    for (auto& [machine, node] : state().stale)
        if (node.silentSince != sim::Time::never()) node.silentSince = now() - sim::longestRun;

    for (const SavedRules& rules : saved.rules) resumeRules(rules, heardObjects(rules, saved));
}

void Visits::resumeRules(const SavedRules& rules, const store::Table& heard) {
    if (rules.machines.empty()) {
        own_.lastServed = state().objects = heard;
        if (seen().looks) readRules();
        return;
    }

    const auto known = traffic::known(heard, nullptr);
    for (const std::uint32_t machine : rules.machines)
        if (const auto node = state().stale.find(machine);
            node != state().stale.end() && node->second.hasRules)
            node->second.known = known;
}

void Visits::tellDroppedEndpoints(const traffic::Rules& before) {
    if (seen().stale.empty()) return;
    const bool anyFrozen = std::ranges::any_of(seen().stale, [&](const auto& node) {
        return node.second.hasRules && node.second.silentSince == sim::Time::never() &&
               w_.machine({node.first}).exists;
    });

    for (const std::string_view each : servicesThatLoseVisits(seen(), now())) {
        const auto [ns, name] = base::cut(each, '/');
        const traffic::Service* service = seen().known->rules.find(ns, name);
        if (!service) continue;

        for (const auto& [machine, stale] : seen().stale) {
            const std::string& node = w_.machine({machine}).spec.name;
            const std::ptrdiff_t had = readyEndpointsOn(before.find(ns, name), node);
            if (stale.silentSince == sim::Time::never() || had == 0 ||
                readyEndpointsOn(service, node) > 0)
                continue;

            Beat b = plainBeat(BeatKind::EndpointsDropped, "kube-proxy",
                               objectText("Service", ns, name), {});
            b.setSentence(
                {MAQUETA_TEXT("Interventions", "no longer leads to {node}"), {{"node", node}}});
            b.fields.insert(b.fields.end(),
                            {{field::service, name},
                             {field::count, had},
                             {field::cause, anyFrozen ? "frozen" : ""},
                             {field::available, std::ranges::count(service->endpoints, true,
                                                                   &traffic::Endpoint::ready)}});
            beat(std::move(b));
        }
    }
}

} // namespace maqueta::cluster
