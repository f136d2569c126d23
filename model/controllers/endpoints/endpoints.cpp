#include "controllers/endpoints/endpoints.h"

#include "api/import_marks.h"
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

constexpr const char* apiServerPrefix = "kube-apiserver-";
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
        step.add(loop, {object.meta.ns, object.meta.name});
    else if (kind == Kind::Pod)
        addServices(step, loop, before, now);
}

struct Addresses {
    std::map<Text, const Pod*> ready, notReady; // by IP
    friend bool operator==(const Addresses&, const Addresses&) = default;
};

Json addressList(const api::Object& service, const std::map<Text, const Pod*>& pods) {
    Json::array_t list;
    list.reserve(pods.size());
    for (const auto& [ip, pod] : pods) {
        Json::object_t address;
        if (const Text host = hostnameIn(service, *pod); !host.empty())
            address.emplace("hostname", host.view());
        address.emplace("ip", ip.view());
        address.emplace("nodeName", pod->nodeName.view());
        address.emplace("targetRef", targetOf(*pod));
        list.emplace_back(std::move(address));
    }
    return list;
}

// A subset has the addresses that share all of their ports (RepackSubsets).
Json endpointsContent(const Seen& seen, const api::Object& service) {
    const bool all = api::readService(service).publishNotReadyAddresses;
    std::vector<const Pod*> pods = podsBehind(seen, service);
    std::erase_if(pods, [&](const Pod* pod) { return pod->meta.terminating() && !all; });
    std::map<std::string, std::pair<Json, Addresses>> byPort;
    for (const auto& [text, group] : podsByPorts(api::readService(service), pods))
        for (Json port : group.ports) {
            if (port.value("name", std::string()).empty()) port.erase("name");
            auto& [json, addresses] = byPort[port.dump()];
            json = port;
            for (const Pod* pod : group.pods)
                (all || pod->ready() ? addresses.ready : addresses.notReady)[pod->status.podIp] =
                    pod;
        }
    Json content = Json::object();
    std::vector<const Addresses*> groups;
    for (const auto& each : byPort) {
        const Addresses& addresses = each.second.second;
        const auto same = std::find_if(groups.begin(), groups.end(),
                                       [&](const Addresses* a) { return *a == addresses; });
        Json& subset = content["subsets"][static_cast<std::size_t>(same - groups.begin())];
        subset["ports"].push_back(each.second.first);
        if (same != groups.end()) continue;
        groups.push_back(&addresses);
        if (!addresses.ready.empty()) subset["addresses"] = addressList(service, addresses.ready);
        if (!addresses.notReady.empty())
            subset["notReadyAddresses"] = addressList(service, addresses.notReady);
    }
    return content;
}

bool isServiceOfApi(const Key& key) {
    return key.ns == "default" && key.name == "kubernetes";
}

// Real API servers enter themselves (pkg/controlplane/reconcilers). Their mirror pods tell the
// same.
Json apiEndpointsContent(const Seen& seen) {
    Json addresses = Json::array();
    seen.forEachWithPrefix(Kind::Pod, api::names::systemNamespace, apiServerPrefix,
                           [&](const api::Object& object) {
                               const Pod& pod = api::objectAs<Pod>(object);
                               if (pod.ready())
                                   addresses.push_back({{"ip", pod.status.podIp.view()}});
                           });
    if (addresses.empty()) return Json::object();
    const Json port = {{"name", "https"}, {"port", 6443}, {"protocol", "TCP"}};
    return {{"subsets", Json::array({{{"addresses", addresses}, {"ports", Json::array({port})}}})}};
}

// Creates the Endpoints of a Service, or changes those that are there.
Outcome putEndpoints(Sync& sync, const api::Object& service, const Versioned& there) {
    // The content has an address for each pod, so it is not built again when the answer has come.
    Json content;
    if (sync.live()) {
        content = isServiceOfApi(sync.key()) ? apiEndpointsContent(sync.seen())
                                             : endpointsContent(sync.seen(), service);
        if (there && (there->rest ? content == there->rest->value : content.empty()))
            return Outcome::Done;
    }
    const Answer* answer = sync.ask([&] {
        const base::Ref<api::Object> wanted =
            there ? there->copy() : base::Ref<api::Object>(new api::Kept(Kind::Endpoints));
        wanted->rest = base::shareJson(std::move(content));
        if (there) return updateRequest(wanted, there.resourceVersion);
        wanted->meta.ns = service.meta.ns;
        wanted->meta.name = service.meta.name;
        wanted->meta.labels = service.meta.labels;
        if (isServiceOfApi(sync.key())) wanted->meta.labels = {{skipMirrorLabel, "true"}};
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
    const Text* skip = endpoints->meta.labels.find(skipMirrorLabel);
    return (!skip || *skip != "true") &&
           !endpoints->meta.annotations.contains("control-plane.alpha.kubernetes.io/leader");
}

} // namespace

void onChangeForEndpoints(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    onChangeForServices(step, Loop::Endpoints, kind, before, now);
    if (kind != Kind::Pod) return;
    const api::ObjectMeta& meta = (now ? now : before)->meta;
    if (meta.name.view().starts_with(apiServerPrefix))
        step.add(Loop::Endpoints, {"default", "kubernetes"});
}

void onChangeForSlices(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    onChangeForServices(step, Loop::Slices, kind, before, now);
    // A slice that somebody deletes or takes over is made again.
    if (kind != Kind::EndpointSlice || !before) return;
    const Text* service = before->meta.labels.find(api::names::labelServiceName);
    if (service && (!now || !(now->meta.labels == before->meta.labels)))
        step.add(Loop::Slices, {before->meta.ns, *service});
}

void onChangeForMirroring(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    const api::Object& object = now ? *now.object : *before.object;
    if (kind == Kind::Service || kind == Kind::Endpoints)
        step.add(Loop::Mirroring, {object.meta.ns, object.meta.name});
}

Outcome reconcileEndpoints(Sync& sync) {
    const Key& key = sync.key();
    const Versioned service = sync.seen().find(Kind::Service, key.ns, key.name);
    const Versioned there = sync.seen().find(Kind::Endpoints, key.ns, key.name);
    if (!service) {
        if (!there) return Outcome::Done;
        const Answer* answer =
            sync.ask([&] { return deleteRequest(Kind::Endpoints, key.ns, key.name); });
        if (!answer) return Outcome::Waiting;
        return answer->ok() || answer->notFound() ? Outcome::Done : Outcome::Failed;
    }
    if (there && there->meta.annotations.contains(api::heldMark)) return Outcome::Done;
    if (!api::readService(*service.object).hasSelector() && !isServiceOfApi(key))
        return Outcome::Done;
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
