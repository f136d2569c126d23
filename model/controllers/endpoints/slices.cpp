#include "controllers/endpoints/slices.h"

#include "api/codec/parts.h"
#include "api/kinds/kept.h"
#include "api/kinds/node.h"
#include "api/names.h"
#include "base/hash.h"
#include "controllers/endpoints/endpoints.h"
#include "controllers/endpoints/service_pods.h"
#include "controllers/endpoints/zone_hints.h"
#include "controllers/loop/requests.h"
#include "controllers/workload/pods.h"

#include <algorithm>
#include <bit>
#include <deque>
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
                      plan.endpoints.end(),
                      [](const Json& a, const Json* b) { return &a == b || a == *b; });
}

// Whom an endpoint stands for, whatever became of it: the uid of its target, else its address.
std::uint64_t identityOf(const Json& endpoint) {
    const Json* text = &at(at(endpoint, "targetRef"), "uid");
    if (text->is_null())
        if (const Json& list = at(endpoint, "addresses"); !list.empty()) text = &list.front();
    return base::hashBytes(text->is_string() ? std::string_view(text->get_ref<const std::string&>())
                                             : std::string_view());
}

struct KnownEndpoint {
    const Json* json = nullptr;
    std::uint64_t identity = 0;
    std::uint64_t madeFrom = 0; // It is a digest of all that gives just this JSON, or 0.
};
struct EndpointGroup {
    Json ports;
    std::vector<KnownEndpoint> endpoints;
};

// A Service of thousands is reconciled whenever one of its pods changes. So each slice keeps with
// its tree from which versions of pods its endpoints would be made, and these are not made again.
// That only saves time, and copies of a world share it.
std::span<KnownEndpoint> endpointsIn(const Versioned& slice) {
    struct Entry final : base::JsonBox::Cached {
        std::vector<KnownEndpoint> endpoints;
    };
    static const char type = 0;
    if (!slice->rest) return {};
    std::unique_ptr<base::JsonBox::Cached>& first = slice->rest->cached;
    for (base::JsonBox::Cached* each = first.get(); each; each = each->next.get())
        if (each->type == &type) return static_cast<Entry*>(each)->endpoints;
    auto entry = std::make_unique<Entry>();
    const Json& endpoints = partOfSlice(slice, "endpoints");
    entry->endpoints.reserve(endpoints.size());
    for (const Json& endpoint : endpoints)
        entry->endpoints.push_back({&endpoint, identityOf(endpoint)});
    entry->type = &type;
    entry->next = std::move(first);
    first = std::move(entry);
    return endpointsIn(slice);
}

// It finds the places of digests, the earliest first.
class DigestIndex {
public:
    DigestIndex(const std::vector<KnownEndpoint>& endpoints, std::uint64_t KnownEndpoint::*digest)
        : endpoints_(endpoints)
        , digest_(digest)
        , slots_(std::bit_ceil(2 * endpoints.size() + 1), none) {
        for (std::size_t i = 0; i < endpoints.size(); ++i) {
            std::size_t slot = home(endpoints[i].*digest);
            while (slots_[slot] != none) slot = home(slot + 1);
            slots_[slot] = i;
        }
    }
    template <class F>
    const KnownEndpoint* find(std::uint64_t digest, F&& suits) const {
        for (std::size_t slot = home(digest); slots_[slot] != none; slot = home(slot + 1))
            if (endpoints_[slots_[slot]].*digest_ == digest && suits(slots_[slot]))
                return &endpoints_[slots_[slot]];
        return nullptr;
    }

private:
    static constexpr std::size_t none = SIZE_MAX;
    std::size_t home(std::uint64_t digest) const {
        return static_cast<std::size_t>(digest & (slots_.size() - 1));
    }

    const std::vector<KnownEndpoint>& endpoints_;
    std::uint64_t KnownEndpoint::*digest_;
    std::vector<std::size_t> slots_;
};

// The endpoints of one set of ports over slices: where they were, else where there is room.
std::vector<SlicePlan> distribute(const EndpointGroup& wanted,
                                  const std::vector<const Versioned*>& there) {
    const DigestIndex byIdentity(wanted.endpoints, &KnownEndpoint::identity);
    std::vector<bool> placed(wanted.endpoints.size());
    std::vector<SlicePlan> slices;
    for (const Versioned* slice : there) {
        SlicePlan& kept = slices.emplace_back();
        kept.ports = wanted.ports;
        for (KnownEndpoint& old : endpointsIn(*slice)) {
            const KnownEndpoint* found =
                byIdentity.find(old.identity, [&](std::size_t i) { return !placed[i]; });
            if (!found) continue;
            const bool same = old.json == found->json || *old.json == *found->json;
            if (same) old.madeFrom = found->madeFrom;
            kept.endpoints.push_back(found->json);
            placed[static_cast<std::size_t>(found - wanted.endpoints.data())] = true;
        }
    }
    std::size_t room = 0;
    for (std::size_t i = 0; i < wanted.endpoints.size(); ++i) {
        if (placed[i]) continue;
        while (room < slices.size() && slices[room].endpoints.size() >= mostEndpoints) ++room;
        if (room == slices.size()) slices.emplace_back().ports = wanted.ports;
        slices[room].endpoints.push_back(wanted.endpoints[i].json);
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

EndpointGroup pointingInto(const SliceContent& content) {
    EndpointGroup group{content.ports, {}};
    for (const Json& endpoint : content.endpoints)
        group.endpoints.push_back({&endpoint, identityOf(endpoint)});
    return group;
}

// Gives what wantedSlices() gives, but points to the endpoints that the slices have already. The
// others are put into `made`.
std::vector<EndpointGroup> groupsReusing(const std::vector<Versioned>& there,
                                         const api::Object& service,
                                         const std::vector<const api::Pod*>& pods,
                                         const std::function<Text(const Text& node)>& zoneOf,
                                         std::deque<Json>& made) {
    std::vector<KnownEndpoint> known;
    for (const Versioned& slice : there)
        for (const KnownEndpoint& endpoint : endpointsIn(slice))
            if (endpoint.madeFrom != 0) known.push_back(endpoint);
    const DigestIndex byOrigin(known, &KnownEndpoint::madeFrom);
    const bool all = api::readService(service).publishNotReadyAddresses;
    const std::uint64_t ofService = base::hashBytes(service.meta.name, all ? 1 : 0);
    std::vector<EndpointGroup> groups;
    for (const auto& [text, members] : podsByPorts(api::readService(service), pods)) {
        EndpointGroup& group = groups.emplace_back(EndpointGroup{members.ports, {}});
        for (const api::Pod* pod : members.pods) {
            const Text zone = zoneOf(pod->nodeName);
            const std::uint64_t from = base::hashBytes(zone, base::mix(ofService, pod->digest()));
            if (const KnownEndpoint* old = byOrigin.find(from, [](std::size_t) { return true; })) {
                group.endpoints.push_back(*old);
                continue;
            }
            const Json& json = made.emplace_back(endpointOf(service, *pod, all, zone));
            group.endpoints.push_back({&json, identityOf(json), from});
        }
    }
    return groups;
}

Outcome writeGroups(Sync& sync, const api::Object& owner, std::string_view keeper,
                    const std::vector<Versioned>& there, const std::vector<EndpointGroup>& wanted) {
    std::vector<std::pair<const Versioned*, SlicePlan>> kept;
    std::vector<SlicePlan> fresh;
    std::vector<const Versioned*> unused;
    for (const Versioned& slice : there) unused.push_back(&slice);
    for (const EndpointGroup& group : wanted) {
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
                    const std::vector<Versioned>& there, const std::vector<SliceContent>& wanted) {
    std::vector<EndpointGroup> groups;
    for (const SliceContent& content : wanted) groups.push_back(pointingInto(content));
    return writeGroups(sync, owner, keeper, there, groups);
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
        for (const SlicePlan& plan : distribute(pointingInto(group), {}))
            slices.emplace_back(newSlice(service, keptByController, plan));
    if (slices.empty()) slices.emplace_back(newSlice(service, keptByController, {}));
    return slices;
}

Outcome reconcileSlices(Sync& sync) {
    const Key& key = sync.key();
    const Versioned service = sync.seen().find(Kind::Service, key.ns, key.name);
    if (!service || service->meta.terminating() || !api::readService(*service.object).hasSelector())
        return Outcome::Done;
    // The entry of a node that is gone is empty. Digests of names compare faster than names.
    std::map<std::uint64_t, std::optional<Text>> zones;
    const auto lookUp = [&](const Text& name) -> const std::optional<Text>& {
        const auto [entry, fresh] = zones.try_emplace(base::hashBytes(name));
        if (const api::Node* node = fresh ? sync.seen().get<api::Node>({}, name) : nullptr) {
            const Text* zone = node->meta.labels.find(api::names::labelZone);
            entry->second = zone ? *zone : Text();
        }
        return entry->second;
    };
    const auto zoneOf = [&](const Text& name) { return lookUp(name).value_or(Text()); };
    std::vector<const api::Pod*> pods = podsBehind(sync.seen(), *service.object);
    // A pod whose Node is gone gets no traffic, and the Service is looked at again in case the Node
    // is only late (reconcileByAddressType).
    const bool skipped =
        !api::readService(*service.object).publishNotReadyAddresses &&
        std::erase_if(pods, [&](const api::Pod* pod) { return !lookUp(pod->nodeName); }) > 0;
    const std::vector<Versioned> there = slicesOf(sync.seen(), key, keptByController);
    Outcome outcome = Outcome::Done;
    if (asksForZoneHints(*service.object)) {
        // The hint of one endpoint depends on the others.
        std::vector<SliceContent> wanted = wantedSlices(*service.object, pods, zoneOf);
        addZoneHints(sync, *service.object, there, wanted);
        outcome = writeSlices(sync, *service.object, keptByController, there, wanted);
    } else {
        std::deque<Json> made;
        outcome = writeGroups(sync, *service.object, keptByController, there,
                              groupsReusing(there, *service.object, pods, zoneOf, made));
    }
    return outcome == Outcome::Done && skipped ? Outcome::Failed : outcome;
}

} // namespace maqueta::controllers
