#include "picture/query/who_talks.h"

#include "api/kinds/pod.h"
#include "api/system_objects.h"
#include "base/strings.h"
#include "cluster/world.h"
#include "machines/containers/places.h"
#include "picture/workload_picture_maker.h"
#include "traffic/policies.h"

#include <algorithm>
#include <map>
#include <utility>

namespace maqueta::cluster {
namespace {

constexpr std::size_t mostWorkloads = 60; // more of them nobody can read
constexpr std::int32_t usualPort = 80;    // of a program that declares none
constexpr network::Ip visitor = network::ip(203, 0, 113, 1);

using traffic::Party;
using traffic::Policies;

// A container whose command is read has the ports on which it really listens.
std::vector<traffic::Port> portsOf(const World& world, const api::Pod& pod) {
    const PodPlace place = findPod(world, pod.meta.ns, pod.meta.name);
    const std::vector<std::uint16_t> open =
        place.sandbox ? place.sandbox->openPorts() : std::vector<std::uint16_t>();
    std::vector<traffic::Port> ports;
    for (const std::uint16_t port : open) ports.push_back({port, "TCP"});
    for (const api::Container& container : pod.spec->containers) {
        const node::ContainerRecord* record =
            open.empty() ? nullptr : place.record->find(container.name);
        const bool read = record && record->current.read;
        for (const api::ContainerPort& its : container.ports)
            if (its.protocol != "TCP" || (!read && !base::isAmong(its.containerPort, open)))
                ports.push_back({its.containerPort, its.protocol});
    }
    if (ports.empty()) ports.push_back({usualPort, "TCP"});
    return ports;
}

Party partyOf(const api::Pod* pod) {
    return {pod, pod ? network::readIp(pod->status.podIp) : visitor};
}

TalkRule judge(const Policies& policies, const api::Pod* from, const api::Pod* to,
               const std::vector<traffic::Port>& ports) {
    TalkRule rule;
    const std::string in = policies.firstJudging(to, Policies::Way::In).str();
    const std::string out = policies.firstJudging(from, Policies::Way::Out).str();
    rule.policy = in.empty() ? out : in;
    rule.atCaller = in.empty() && !out.empty();
    if (rule.policy.empty()) return rule;
    const Party caller = partyOf(from), called = partyOf(to);
    for (const traffic::Port& port : ports) {
        const bool leaves = policies.mayCall(caller, called, port);
        if (leaves && policies.mayBeCalled(caller, called, port)) {
            rule.ports.push_back(std::to_string(port.number));
        } else if (!leaves) {
            rule.policy = out;
            rule.atCaller = true;
        }
    }
    rule.says = rule.ports.size() == ports.size() ? TalkRule::Says::Allowed
                : rule.ports.empty()              ? TalkRule::Says::Forbidden
                                                  : TalkRule::Says::Partly;
    if (rule.says == TalkRule::Says::Allowed) rule.ports.clear();
    return rule;
}

} // namespace

WhoTalks whoTalks(const World& world) {
    const store::Root root = world.storeRoot();
    const Policies policies(root.table);
    // Of each workload one pod: all of them have the same labels.
    std::map<std::pair<std::string, std::string>, const api::Pod*> first;
    WorkloadFinder workloads(root);
    for (const api::Pod* pod : api::ClusterView(root).all<api::Pod>())
        if (!pod->finished() && !api::isSystemObject(*pod))
            first.try_emplace({pod->meta.ns.str(), workloads.of(*pod).name}, pod);
    WhoTalks out;
    std::vector<const api::Pod*> pods = {nullptr};
    std::vector<std::vector<traffic::Port>> ports = {{{443, "TCP"}}};
    out.workloads.emplace_back();
    for (const auto& [name, pod] : first) {
        if (pods.size() > mostWorkloads) {
            ++out.unseen;
            continue;
        }
        out.workloads.push_back({name.first, name.second});
        pods.push_back(pod);
        ports.push_back(portsOf(world, *pod));
    }
    for (const api::Pod* from : pods)
        for (std::size_t to = 0; to < pods.size(); ++to)
            out.rules.push_back(judge(policies, from, pods[to], ports[to]));
    return out;
}

} // namespace maqueta::cluster
