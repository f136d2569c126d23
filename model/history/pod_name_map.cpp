#include "history/pod_name_map.h"

#include "api/kinds/pod.h"
#include "api/kinds/replica_set.h"
#include "api/names.h"
#include "api/walk.h"

#include <algorithm>

namespace maqueta::history {
namespace {

constexpr std::size_t podSuffix = 5;
constexpr std::size_t longestHash = 10; // of a template

// The name without its generated end; empty when it has none.
std::string_view withoutEnd(std::string_view name, std::size_t least, std::size_t most) {
    const std::size_t dash = name.rfind('-');
    if (dash == std::string_view::npos || dash == 0) return {};
    const std::string_view end = name.substr(dash + 1);
    const bool generated =
        end.size() >= least && end.size() <= most &&
        end.find_first_not_of(api::names::generatedLetters) == std::string_view::npos;
    return generated ? name.substr(0, dash) : std::string_view();
}

const api::Pod* findPod(const store::Root& root, std::string_view ns, std::string_view name) {
    const store::KeyValue* kv = root.table.find(api::keyOf(api::Kind::Pod, ns, name));
    return kv ? &api::objectAs<api::Pod>(*kv->value) : nullptr;
}

// "web" of a pod that a ReplicaSet of the Deployment web made; else the name of who made it.
std::string workloadOf(const store::Root& root, const api::Pod& pod) {
    const api::OwnerReference* owner = pod.meta.controller();
    if (!owner) return {};
    if (owner->kind != "ReplicaSet") return owner->name.str();
    const store::KeyValue* kv =
        root.table.find(api::keyOf(api::Kind::ReplicaSet, pod.meta.ns, owner->name));
    const api::OwnerReference* above =
        kv ? api::objectAs<api::ReplicaSet>(*kv->value).meta.controller() : nullptr;
    return above ? above->name.str() : owner->name.str();
}

} // namespace

std::string PodNameMap::standInFor(const std::string& ns, const std::string& pod,
                                   const cluster::World& world) {
    const std::string wanted = ns + "/" + pod;
    if (const auto known = standIns_.find(wanted); known != standIns_.end()) return known->second;
    const store::Root root = world.storeRoot();
    if (findPod(root, ns, pod)) return pod;
    const std::string_view maker = withoutEnd(pod, podSuffix, podSuffix);
    if (maker.empty()) return pod;
    const std::string_view above = withoutEnd(maker, 1, longestHash);
    const auto taken = [&](const std::string& name) {
        return std::any_of(standIns_.begin(), standIns_.end(), [&](const auto& one) {
            return one.second == name && one.first.starts_with(ns + "/");
        });
    };
    // The first by name that runs and stands for no other one.
    std::string best;
    api::forEachObject(root.table, api::Kind::Pod, ns, [&](const api::Object& object) {
        const auto& other = api::objectAs<api::Pod>(&object);
        const std::string workload = workloadOf(root, other);
        if (workload.empty() || (workload != maker && workload != above)) return;
        if (other.meta.terminating() || other.finished() || taken(other.meta.name.str())) return;
        const bool better = best.empty() || (other.ready() && !findPod(root, ns, best)->ready());
        if (better) best = other.meta.name.str();
    });
    if (best.empty()) return pod;
    standIns_[wanted] = best;
    return best;
}

cluster::Intervention PodNameMap::fitted(const cluster::Intervention& act,
                                         const cluster::World& world) {
    cluster::Intervention out = act;
    if (auto* usage = std::get_if<cluster::SetUsage>(&out); usage && !usage->pod.empty())
        usage->pod = standInFor(usage->ns, usage->pod, world);
    if (auto* wrong = std::get_if<cluster::Misbehave>(&out); wrong && !wrong->pod.empty())
        wrong->pod = standInFor(wrong->ns, wrong->pod, world);
    auto* removal = std::get_if<cluster::DeleteObject>(&out);
    if (removal && api::findKindByWord(removal->kind) == api::Kind::Pod)
        removal->name = standInFor(removal->ns, removal->name, world);
    return out;
}

} // namespace maqueta::history
