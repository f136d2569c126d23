#include "controllers/endpoints/slices.h"

#include "api/codec/parts.h"
#include "api/kinds/kept.h"
#include "api/kinds/node.h"
#include "api/names.h"
#include "controllers/endpoints/endpoints.h"
#include "controllers/endpoints/service_pods.h"
#include "controllers/endpoints/zone_hints.h"
#include "controllers/loop/requests.h"
#include "controllers/workload/pods.h"

#include <algorithm>
#include <map>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Versioned;
using api::codec::at;
using base::Json;

constexpr std::string_view keeperLabel = "endpointslice.kubernetes.io/managed-by";
constexpr std::string_view headlessLabel = "service.kubernetes.io/headless";
constexpr std::size_t mostEndpoints = 100; // --max-endpoints-per-slice

// What one slice is to hold. It points into what is wanted: most slices stay as they are, and then
// nothing is copied.
struct SlicePlan {
    Json ports = Json::array();
    std::vector<const Json*> endpoints;
};

Json contentFor(const SlicePlan& slice) {
    Json content{{"addressType", "IPv4"}, {"ports", slice.ports}};
    Json& endpoints = content["endpoints"] = Json::array();
    for (const Json* endpoint : slice.endpoints) endpoints.push_back(*endpoint);
    return content;
}

// Slices are compared as JSON with what would be written, so that every field counts.
const Json& partOfSlice(const Versioned& slice, const char* name) {
    static const Json none = Json::array();
    const Json& part = at(api::codec::valueOf(slice->rest), name);
    return part.is_array() ? part : none;
}

bool holdsAlready(const Versioned& slice, const SlicePlan& plan) {
    const Json& endpoints = partOfSlice(slice, "endpoints");
    return partOfSlice(slice, "ports") == plan.ports &&
           std::equal(endpoints.begin(), endpoints.end(), plan.endpoints.begin(),
                      plan.endpoints.end(), [](const Json& a, const Json* b) { return a == *b; });
}

// Whom an endpoint stands for, whatever became of it: the uid of its target, else its address.
std::string_view identityOf(const Json& endpoint) {
    const Json* text = &at(at(endpoint, "targetRef"), "uid");
    if (text->is_null())
        if (const Json& list = at(endpoint, "addresses"); !list.empty()) text = &list.front();
    return text->is_string() ? std::string_view(text->get_ref<const std::string&>())
                             : std::string_view();
}

// The endpoints of one set of ports over slices: where they were, else where there is room.
std::vector<SlicePlan> distribute(const SliceContent& wanted,
                                  const std::vector<const Versioned*>& there) {
    std::multimap<std::string_view, std::size_t> left;
    for (std::size_t i = 0; i < wanted.endpoints.size(); ++i)
        left.emplace(identityOf(wanted.endpoints[i]), i);
    std::vector<bool> placed(wanted.endpoints.size());
    std::vector<SlicePlan> slices;
    for (const Versioned* slice : there) {
        SlicePlan& kept = slices.emplace_back();
        kept.ports = wanted.ports;
        for (const Json& endpoint : partOfSlice(*slice, "endpoints")) {
            const std::string_view identity = identityOf(endpoint);
            const auto found = left.lower_bound(identity);
            if (found == left.end() || found->first != identity) continue;
            kept.endpoints.push_back(&wanted.endpoints[found->second]);
            placed[found->second] = true;
            left.erase(found);
        }
    }
    std::size_t room = 0;
    for (std::size_t i = 0; i < wanted.endpoints.size(); ++i) {
        if (placed[i]) continue;
        while (room < slices.size() && slices[room].endpoints.size() >= mostEndpoints) ++room;
        if (room == slices.size()) slices.emplace_back().ports = wanted.ports;
        slices[room].endpoints.push_back(&wanted.endpoints[i]);
    }
    return slices;
}

Json endpointOf(const api::Object& service, const api::Pod& pod, bool alwaysReady,
                const Text& zone) {
    const bool serving = pod.ready(), terminating = pod.meta.terminating();
    Json::object_t conditions;
    conditions.emplace("ready", alwaysReady || (serving && !terminating));
    conditions.emplace("serving", serving);
    conditions.emplace("terminating", terminating);
    Json::object_t endpoint;
    endpoint["addresses"].emplace_back(pod.status.podIp.view());
    endpoint.emplace("conditions", std::move(conditions));
    if (const Text host = hostnameIn(service, pod); !host.empty())
        endpoint.emplace("hostname", host.view());
    endpoint.emplace("nodeName", pod.nodeName.view());
    endpoint.emplace("targetRef", targetOf(pod));
    if (!zone.empty()) endpoint.emplace("zone", zone.view());
    return endpoint;
}

base::Ref<api::Kept> newSlice(const api::Object& owner, std::string_view keeper,
                              const SlicePlan& content) {
    base::Ref<api::Kept> slice(new api::Kept(Kind::EndpointSlice));
    slice->meta.ns = owner.meta.ns;
    slice->meta.generateName = owner.meta.name + "-";
    slice->meta.labels = owner.meta.labels;
    slice->meta.labels.set(api::names::labelServiceName, owner.meta.name);
    slice->meta.labels.set(keeperLabel, keeper);
    if (owner.kind == Kind::Service && api::readService(owner).clusterIP == "None")
        slice->meta.labels.set(headlessLabel, "");
    slice->meta.owners.write().push_back(controllerReference(owner));
    slice->rest = base::shareJson(contentFor(content));
    return slice;
}

} // namespace

std::vector<Versioned> slicesOf(const Seen& seen, const Key& service, std::string_view keeper) {
    std::vector<Versioned> slices;
    for (const Versioned& slice : seen.referringTo(Kind::EndpointSlice, service)) {
        const Text* by = slice->meta.labels.find(keeperLabel);
        if (by && *by == keeper && !slice->meta.terminating()) slices.push_back(slice);
    }
    return slices;
}

Outcome writeSlices(Sync& sync, const api::Object& owner, std::string_view keeper,
                    std::vector<Versioned> there, std::vector<SliceContent> wanted) {
    std::vector<std::pair<const Versioned*, SlicePlan>> kept;
    std::vector<SlicePlan> fresh;
    std::vector<const Versioned*> unused;
    for (const Versioned& slice : there) unused.push_back(&slice);
    for (const SliceContent& group : wanted) {
        std::vector<const Versioned*> same;
        for (const Versioned* slice : unused)
            if (partOfSlice(*slice, "ports") == group.ports) same.push_back(slice);
        std::vector<SlicePlan> slices = distribute(group, same);
        for (std::size_t i = 0; i < slices.size(); ++i) {
            if (i >= same.size()) {
                fresh.push_back(std::move(slices[i]));
            } else if (!slices[i].endpoints.empty()) {
                std::erase(unused, same[i]);
                kept.emplace_back(same[i], std::move(slices[i]));
            }
        }
    }
    // A Service without endpoints has one empty slice.
    if (kept.empty() && fresh.empty() && keeper == keptByController) fresh.emplace_back();
    // Where one goes and one comes, one is changed.
    while (!fresh.empty() && !unused.empty()) {
        kept.emplace_back(unused.front(), std::move(fresh.front()));
        unused.erase(unused.begin());
        fresh.erase(fresh.begin());
    }
    for (const auto& each : kept) {
        const Versioned* slice = each.first;
        const SlicePlan& content = each.second;
        if (holdsAlready(*slice, content)) continue;
        const Answer* answer = sync.ask([&] {
            const base::Ref<api::Object> changed = (*slice)->copy();
            changed->rest = base::shareJson(contentFor(content));
            return updateRequest(changed, slice->resourceVersion);
        });
        if (!answer) return Outcome::Waiting;
        if (!answer->ok()) return Outcome::Failed;
    }
    for (const SlicePlan& content : fresh) {
        const Answer* answer =
            sync.ask([&] { return createRequest(newSlice(owner, keeper, content)); });
        if (!answer) return Outcome::Waiting;
        if (!answer->ok() && !answer->namespaceTerminating()) return Outcome::Failed;
    }
    for (const Versioned* slice : unused) {
        const Answer* answer = sync.ask([&] {
            return deleteRequest(Kind::EndpointSlice, (*slice)->meta.ns, (*slice)->meta.name);
        });
        if (!answer) return Outcome::Waiting;
        if (!answer->ok() && !answer->notFound()) return Outcome::Failed;
    }
    return Outcome::Done;
}

std::vector<SliceContent> wantedSlices(const api::Object& service,
                                       const std::vector<const api::Pod*>& pods,
                                       const std::function<Text(const Text& node)>& zoneOf) {
    const bool all = api::readService(service).publishNotReadyAddresses;
    std::vector<SliceContent> wanted;
    for (const auto& [text, group] : podsByPorts(api::readService(service), pods)) {
        SliceContent& content = wanted.emplace_back();
        content.ports = group.ports;
        for (const api::Pod* pod : group.pods)
            content.endpoints.push_back(endpointOf(service, *pod, all, zoneOf(pod->nodeName)));
    }
    return wanted;
}

std::vector<base::Ref<api::Object>> newSlices(const api::Object& service,
                                              const std::vector<SliceContent>& wanted) {
    std::vector<base::Ref<api::Object>> slices;
    for (const SliceContent& group : wanted)
        for (const SlicePlan& plan : distribute(group, {}))
            slices.emplace_back(newSlice(service, keptByController, plan));
    if (slices.empty()) slices.emplace_back(newSlice(service, keptByController, {}));
    return slices;
}

Outcome reconcileSlices(Sync& sync) {
    const Key& key = sync.key();
    const Versioned service = sync.seen().find(Kind::Service, key.ns, key.name);
    if (!service || service->meta.terminating() || !api::readService(*service.object).hasSelector())
        return Outcome::Done;
    std::map<Text, const api::Node*> nodes;
    std::vector<const api::Pod*> pods = podsBehind(sync.seen(), *service.object);
    for (const api::Pod* pod : pods)
        if (!nodes.contains(pod->nodeName))
            nodes[pod->nodeName] = sync.seen().get<api::Node>({}, pod->nodeName);
    const auto zoneOf = [&](const Text& name) {
        const api::Node* node = nodes[name];
        const Text* zone = node ? node->meta.labels.find(api::names::labelZone) : nullptr;
        return zone ? *zone : Text();
    };
    // A pod whose Node is gone gets no traffic, and the Service is looked at again in case the Node
    // is only late (reconcileByAddressType).
    const bool skipped =
        !api::readService(*service.object).publishNotReadyAddresses &&
        std::erase_if(pods, [&](const api::Pod* pod) { return !nodes[pod->nodeName]; }) > 0;
    std::vector<Versioned> there = slicesOf(sync.seen(), key, keptByController);
    std::vector<SliceContent> wanted = wantedSlices(*service.object, pods, zoneOf);
    addZoneHints(sync, *service.object, there, wanted);
    const Outcome outcome =
        writeSlices(sync, *service.object, keptByController, std::move(there), std::move(wanted));
    return outcome == Outcome::Done && skipped ? Outcome::Failed : outcome;
}

} // namespace maqueta::controllers
