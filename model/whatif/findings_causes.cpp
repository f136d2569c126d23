#include "api/admission/webhooks.h"
#include "api/kinds/lease.h"
#include "api/names.h"
#include "cluster/world.h"
#include "expectations/objects.h"
#include "whatif/findings.h"

#include <algorithm>

namespace maqueta::whatif {

base::Sentence whyControlPlaneStops(const cluster::World& world) {
    using enum cluster::ProcessKind;
    std::map<cluster::ProcessKind, std::size_t> running;
    for (std::uint32_t i = 0; i < world.processCount(); ++i) {
        const cluster::Process& process = world.process({i});
        running[process.kind] += process.running;
    }
    if (const cluster::Quorum quorum = world.quorum(world.electorate()); !quorum.holds())
        return {MAQUETA_TEXT("WhatIf", "etcd has no quorum: {n} of {all} {all|member|members} "
                                       "{n|runs|run}, and it needs {needed}."),
                {{"n", std::to_string(running[Etcd])},
                 {"all", std::to_string(quorum.voters)},
                 {"needed", std::to_string(quorum.needed())}}};
    for (const auto& [kind, name] : {std::pair(ApiServer, "kube-apiserver"),
                                     {Scheduler, "kube-scheduler"},
                                     {ControllerManager, "kube-controller-manager"}})
        if (running[kind] == 0)
            return {MAQUETA_TEXT("WhatIf", "No {name} is left."), {{"name", name}}};
    return webhookAgainstLeaders(world);
}

base::Sentence webhookAgainstLeaders(const cluster::World& world) {
    using enum cluster::ProcessKind;
    const auto runs = [&](network::ProcessId id) { return world.process(id).running; };
    // Otherwise no request gets as far as a webhook.
    const cluster::Quorum quorum = world.quorum(world.electorate());
    if (!quorum.led || !quorum.holds() || std::ranges::none_of(world.processesOf(ApiServer), runs))
        return {};
    const auto leads = [&](network::ProcessId id) {
        return runs(id) && world.leading(world.process(id));
    };
    const api::ClusterView view(world.storeRoot());
    for (const auto& [kind, name] :
         {std::pair(ControllerManager, api::names::controllerManagerLease),
          {Scheduler, api::names::schedulerLease}}) {
        const auto* lease = view.get<api::Lease>(api::names::systemNamespace, name);
        const auto& processes = world.processesOf(kind);
        if (!lease || std::ranges::none_of(processes, runs) ||
            std::ranges::any_of(processes, leads))
            continue;
        const auto hooks = api::admission::webhooksFor(view, {*lease, "UPDATE", {}, lease});
        const auto isOn = [&](const api::Text& node) {
            return expectations::isOn(world, node.str());
        };
        if (const api::Text silent = api::admission::answersOf(hooks, isOn).silent; !silent.empty())
            return {MAQUETA_TEXT("WhatIf", "No {name} leads: the webhook {webhook} does not "
                                           "answer, so none gets the Lease."),
                    {{"name", std::string(name)}, {"webhook", silent.str()}}};
    }
    return {};
}

std::string whyNotReady(const api::ClusterView& view, const api::Pod& pod) {
    const api::Event* last = nullptr;
    const auto rank = [&](const api::Event* event) {
        // A mount that times out is only the effect of a disk that is not attached.
        return std::pair(pod.status.podIp.empty() && event->reason == "FailedAttachVolume",
                         event->lastTimestamp);
    };
    for (const api::Event* event : view.eventsOf(pod))
        if (event->type == "Warning" && event->reason != "FailedScheduling" &&
            (!last || rank(event) >= rank(last)))
            last = event;
    if (last) return last->message.str();
    for (const char* type : {"PodScheduled", "Ready"})
        if (const api::Condition* it = api::findCondition(pod.status.conditions, type);
            it && !it->message.empty())
            return it->message.str();
    return {};
}

} // namespace maqueta::whatif
