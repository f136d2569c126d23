#include "controllers/endpoints/endpoints.h"

#include "api/kinds/kept.h"
#include "controllers/endpoints/service_pods.h"
#include "controllers/endpoints/slices.h"
#include "controllers/loop/requests.h"
#include "controllers/loop/step.h"

#include <algorithm>
#include <map>
#include <set>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Pod;
using api::Versioned;
using base::Json;
using base::JsonRef;

constexpr const char* skipMirrorLabel = "endpointslice.kubernetes.io/skip-mirror";

// Only what an endpoint shows of its pod. A pod without an address has no endpoint.
bool mattersToServices(const Versioned& before, const Versioned& now) {
    const auto hasAddress = [](const Versioned& pod) {
        return pod && !pod.as<Pod>().status.podIp.empty();
    };
    if (!hasAddress(before) && !hasAddress(now)) return false;
    if (!before || !now) return true;
    const Pod& a = before.as<Pod>();
    const Pod& b = now.as<Pod>();
    return a.status.podIp != b.status.podIp || a.ready() != b.ready() ||
           a.finished() != b.finished() || a.meta.terminating() != b.meta.terminating() ||
           !(a.meta.labels == b.meta.labels) || a.nodeName != b.nodeName;
}

void addServices(Step& step, Loop loop, const Versioned& before, const Versioned& now) {
    if (!mattersToServices(before, now)) return;
    const Text& ns = (now ? now : before)->meta.ns;
    std::set<Text> services;
    const auto findFor = [&](const api::StringMap& labels) {
        for (const auto& [label, value] : labels)
            for (const Versioned& service :
                 step.seen().referringTo(Kind::Service, Seen::labelKey(ns, label, value)))
                if (api::readService(*service.object).selects(labels))
                    services.insert(service->meta.name);
    };
    if (now) findFor(now->meta.labels);
    if (before && !(now && before->meta.labels == now->meta.labels)) findFor(before->meta.labels);
    for (const Text& name : services) step.add(loop, {ns, name});
}

void onChangeForServices(Step& step, Loop loop, Kind kind, const Versioned& before,
                         const Versioned& now) {
    const api::Object& object = now ? *now.object : *before.object;
    if (kind == Kind::Service)
        step.add(loop, keyFor(object));
    else if (kind == Kind::Pod)
        addServices(step, loop, before, now);
}

std::optional<AddressRow> addressRowOf(const api::Object& object, const Pod& pod) {
    const api::Service& service = api::readService(object);
    const bool all = service.publishNotReadyAddresses;
    if (!isBehind(service, pod) || (pod.meta.terminating() && !all)) return std::nullopt;
    const std::string_view ip = pod.status.podIp;
    Json::object_t address;
    if (const Text host = hostnameIn(object, pod); !host.empty())
        address.emplace("hostname", host.view());
    address.emplace("ip", ip);
    address.emplace("nodeName", pod.nodeName.view());
    address.emplace("targetRef", targetOf(pod));
    AddressRow row{.pod = PodRef(&pod),
                   .address = base::shareJson(std::move(address)),
                   .ports = base::digestOf(portsOf(service, pod)),
                   .ready = all || pod.ready()};
    for (std::size_t i = 0; i < sizeof row.ip && i < ip.size(); ++i)
        row.ip[i / 8] |= std::uint64_t{static_cast<unsigned char>(ip[i])} << (56 - i % 8 * 8);
    return row;
}

using AddressRows = std::vector<const AddressRow*>;

bool hasLowerIp(const AddressRow* a, const AddressRow* b) {
    if (a->ip[0] != b->ip[0]) return a->ip[0] < b->ip[0];
    if (a->ip[1] != b->ip[1]) return a->ip[1] < b->ip[1];
    return a->pod->status.podIp < b->pod->status.podIp;
}

// Sorts by address. Pods on the network of one host share theirs, and the last of them stays.
void keepOneForEachIp(AddressRows& rows) {
    const auto same = [](const AddressRow* a, const AddressRow* b) {
        return a->ip == b->ip && a->pod->status.podIp == b->pod->status.podIp;
    };
    std::stable_sort(rows.begin(), rows.end(), hasLowerIp);
    rows.erase(rows.begin(), std::unique(rows.rbegin(), rows.rend(), same).base());
}

struct Subset {
    AddressRows ready, notReady;
    Json ports = Json::array();

    JsonRef content() const {
        std::map<std::string, JsonRef> members{{"ports", base::shareJson(ports)}};
        const auto add = [&](const char* name, const AddressRows& rows) {
            std::vector<JsonRef> addresses;
            addresses.reserve(rows.size());
            for (const AddressRow* row : rows) addresses.push_back(row->address);
            if (!rows.empty()) members[name] = JsonRef::joinList(std::move(addresses));
        };
        add("addresses", ready);
        add("notReadyAddresses", notReady);
        return JsonRef::joinMap(members);
    }
};

// A subset has the addresses that share all of their ports (RepackSubsets).
JsonRef endpointsContent(Sync& sync, const api::Object& object) {
    const api::Service& service = api::readService(object);
    State& state = sync.step().state();
    const std::vector<AddressRow>& rows =
        state.addresses.follow(sync, state.pods, service.selector, object.digest(),
                               [&](const Pod& pod) { return addressRowOf(object, pod); });
    std::map<std::string, Subset> byPort;
    for (const auto& [text, group] : byPorts(service, rows))
        for (Json port : group.ports) {
            if (port.value("name", std::string()).empty()) port.erase("name");
            Subset& its = byPort[port.dump()];
            its.ports[0] = port;
            for (const AddressRow* row : group.rows)
                (row->ready ? its.ready : its.notReady).push_back(row);
        }
    std::vector<Subset> subsets;
    for (auto& each : byPort) {
        Subset& its = each.second;
        keepOneForEachIp(its.ready);
        keepOneForEachIp(its.notReady);
        const auto same = std::ranges::find_if(subsets, [&](const Subset& other) {
            return other.ready == its.ready && other.notReady == its.notReady;
        });
        if (same == subsets.end())
            subsets.push_back(std::move(its));
        else
            same->ports.push_back(its.ports[0]);
    }
    if (subsets.empty()) return JsonRef::joinMap({});
    std::vector<JsonRef> contents;
    contents.reserve(subsets.size());
    for (const Subset& subset : subsets) contents.push_back(subset.content());
    return JsonRef::joinMap({{"subsets", JsonRef::joinList(std::move(contents))}});
}

// Creates the Endpoints of a Service, or changes those that are there.
Outcome putEndpoints(Sync& sync, const api::Object& service, const Versioned& there) {
    // Only the request needs the content, so it is not joined again when the answer has come.
    JsonRef content;
    if (sync.live()) {
        content = endpointsContent(sync, service);
        if (there &&
            (there->rest ? content.digest() == there->rest.digest() : !content.contains("subsets")))
            return Outcome::Done;
    }
    const Answer* answer = sync.ask([&] {
        const base::Ref<api::Object> wanted =
            there ? there->copy() : base::Ref<api::Object>(new api::Kept(Kind::Endpoints));
        wanted->rest = content;
        if (there) return updateRequest(wanted, there.resourceVersion);
        wanted->meta.ns = service.meta.ns;
        wanted->meta.name = service.meta.name;
        wanted->meta.labels = service.meta.labels;
        if (sync.step().state().options.version.has(api::Feature::EndpointsDeprecated))
            wanted->meta.labels.set("endpoints.kubernetes.io/managed-by", "endpoint-controller");
        return createRequest(wanted);
    });
    if (!answer) return Outcome::Waiting;
    return answer->ok() || answer->namespaceTerminating() ? Outcome::Done : Outcome::Failed;
}

Json mirrored(const api::EndpointAddress& address, bool ready) {
    Json endpoint{{"addresses", Json::array({address.ip.view()})},
                  {"conditions", {{"ready", ready}}}};
    if (address.hostname) endpoint["hostname"] = address.hostname->view();
    if (address.nodeName) endpoint["nodeName"] = address.nodeName->view();
    if (address.targetRef) endpoint["targetRef"] = address.targetRef->value;
    return endpoint;
}

bool mirrors(const Versioned& endpoints, const Versioned& service) {
    if (!endpoints || !service || !api::readService(*service.object).selector.empty()) return false;
    return endpoints->meta.labels.value(skipMirrorLabel) != "true" &&
           !endpoints->meta.annotations.contains("control-plane.alpha.kubernetes.io/leader");
}

} // namespace

void onChangeForEndpoints(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    onChangeForServices(step, Loop::Endpoints, kind, before, now);
    if (kind == Kind::Service && !now) step.state().addresses.forget(keyFor(before));
}

void onChangeForSlices(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    onChangeForServices(step, Loop::Slices, kind, before, now);
    if (kind == Kind::Service && !now) step.state().endpoints.forget(keyFor(before));
    // A slice that somebody deletes or takes over is made again.
    if (kind != Kind::EndpointSlice || !before) return;
    const Text* service = before->meta.labels.find(api::names::labelServiceName);
    if (service && (!now || !(now->meta.labels == before->meta.labels)))
        step.add(Loop::Slices, {before->meta.ns, *service});
}

void onChangeForMirroring(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    const api::Object& object = now ? *now.object : *before.object;
    if (kind == Kind::Service || kind == Kind::Endpoints) step.add(Loop::Mirroring, keyFor(object));
}

Outcome reconcileEndpoints(Sync& sync) {
    const Key& key = sync.key();
    const Versioned service = sync.seen().find(Kind::Service, key.ns, key.name);
    const Versioned there = sync.seen().find(Kind::Endpoints, key.ns, key.name);
    if (!service) {
        if (!there) return Outcome::Done;
        return doneIfOkOrGone(sync.remove(Kind::Endpoints, key.ns, key.name));
    }
    if (!api::readService(*service.object).hasSelector()) return Outcome::Done;
    return putEndpoints(sync, *service.object, there);
}

Outcome reconcileMirroring(Sync& sync) {
    const Key& key = sync.key();
    const Versioned endpoints = sync.seen().find(Kind::Endpoints, key.ns, key.name);
    if (!mirrors(endpoints, sync.seen().find(Kind::Service, key.ns, key.name)))
        return Outcome::Done;
    const std::vector<Versioned> slices = slicesOf(sync.seen(), key, mirroredBy);
    std::vector<SliceContent> wanted;
    for (const api::EndpointSubset& subset : api::readEndpoints(*endpoints.object).subsets) {
        SliceContent& slice = wanted.emplace_back();
        if (subset.ports) slice.ports = subset.ports->value;
        for (Json& port : slice.ports)
            if (!port.contains("name")) port["name"] = "";
        for (const api::EndpointAddress& address : subset.addresses)
            slice.endpoints.push_back(mirrored(address, true));
        for (const api::EndpointAddress& address : subset.notReadyAddresses)
            slice.endpoints.push_back(mirrored(address, false));
    }
    return writeSlices(sync, *endpoints.object, mirroredBy, slices, wanted);
}

} // namespace maqueta::controllers
