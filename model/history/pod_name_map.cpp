#include "history/pod_name_map.h"

#include "api/codec/parts.h"
#include "api/http/route.h"
#include "api/names.h"
#include "api/view/cluster_view.h"
#include "base/strings.h"
#include "machines/containers/places.h"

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

} // namespace

std::string PodNameMap::standInFor(const std::string& ns, const std::string& pod,
                                   const cluster::World& world) {
    const std::string wanted = ns + "/" + pod;
    if (const auto known = standIns_.find(wanted); known != standIns_.end()) return known->second;
    const api::ClusterView view = world.storeRoot();
    if (view.get<api::Pod>(ns, pod)) return pod;
    const std::string_view maker = withoutEnd(pod, podSuffix, podSuffix);
    if (maker.empty()) return pod;
    const std::string_view above = withoutEnd(maker, 1, longestHash);
    const auto taken = [&](const std::string& name) {
        return std::any_of(standIns_.begin(), standIns_.end(), [&](const auto& one) {
            return one.second == name && one.first.starts_with(ns + "/");
        });
    };
    // The first by name that runs and stands for no other one.
    const api::Pod* best = nullptr;
    for (const api::Pod* other : view.all<api::Pod>(ns)) {
        if (!view.owns({{}, ns, std::string(maker)}, *other) &&
            !view.owns({{}, ns, std::string(above)}, *other))
            continue;
        if (!other->meta.controller() || other->meta.terminating() || other->finished() ||
            taken(other->meta.name.str()))
            continue;
        if (!best || (other->ready() && !best->ready())) best = other;
    }
    return best ? standIns_[wanted] = best->meta.name.str() : pod;
}

// Such as `kubectl delete pod`, or an eviction, which has the name in its body too.
void PodNameMap::fitRequest(cluster::ClientRequest& request, const cluster::World& world) {
    const auto route = api::http::routeOf(api::http::parseUrl(request.path));
    const bool namesPod = route && route->plural == "pods" && !route->name.empty();
    const bool mayCreate = base::contains(request.contentType, "apply-patch");
    if (!namesPod || mayCreate) return;

    const std::string missing(route->name);
    const std::string other = standInFor(std::string(route->ns), missing, world);
    if (other == missing) return;

    request.path = base::replaced(request.path, "/pods/" + missing, "/pods/" + other);
    if (!request.body || api::codec::textAt(*request.body, "metadata", "name") != missing) return;
    base::Json body = *request.body;
    body["metadata"]["name"] = other;
    request.body = std::make_shared<const base::Json>(std::move(body));
}

cluster::Intervention PodNameMap::fitted(const cluster::Intervention& act,
                                         const cluster::World& world) {
    cluster::Intervention out = act;
    if (auto* usage = std::get_if<cluster::SetUsage>(&out); usage && !usage->pod.empty())
        usage->pod = standInFor(usage->ns, usage->pod, world);
    if (auto* wrong = std::get_if<cluster::Misbehave>(&out); wrong && !wrong->pod.empty())
        wrong->pod = standInFor(wrong->ns, wrong->pod, world);
    if (auto* resize = std::get_if<cluster::ResizePod>(&out))
        resize->name = standInFor(resize->ns, resize->name, world);
    auto* removal = std::get_if<cluster::DeleteObject>(&out);
    if (removal && api::findKindByWord(removal->kind) == api::Kind::Pod)
        removal->name = standInFor(removal->ns, removal->name, world);

    // A pod may still run on its machine when the API has lost it.
    const auto fitShell = [&](auto* inPod) {
        if (inPod && !cluster::findPod(world, inPod->ns, inPod->pod).record)
            inPod->pod = standInFor(inPod->ns, inPod->pod, world);
    };
    fitShell(std::get_if<cluster::ExecInContainer>(&out));
    fitShell(std::get_if<cluster::WriteToContainer>(&out));

    if (auto* request = std::get_if<cluster::ClientRequest>(&out)) fitRequest(*request, world);
    return out;
}

} // namespace maqueta::history
