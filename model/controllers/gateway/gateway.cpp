#include "controllers/gateway/gateway.h"

#include "api/codec/parts.h"
#include "api/codec/typed.h"
#include "api/custom/versions.h"
#include "api/discovery.h"
#include "api/kinds/network/gateway_objects.h"
#include "api/kinds/network/service.h"
#include "controllers/gateway/addresses.h"
#include "controllers/loop/kept.h"
#include "controllers/loop/step.h"
#include "network/ip_range.h"

#include <algorithm>
#include <set>

namespace maqueta::controllers {
namespace {

namespace gateway = api::gateway;

// RFC 5737 keeps this range for examples.
constexpr network::Ip firstGatewayAddress = network::ip(192, 0, 2, 101);
// The key under which this loop also looks at Services and Ingresses.
constexpr const char* addressesKey = "addresses";

const base::Json& storedStatusOf(const api::Object& object) {
    return api::codec::at(api::codec::valueOf(object.rest), "status");
}

// Returns the first entry of a list that has this value in this field, or null.
const base::Json& entryWith(const base::Json& list, const char* field, const base::Json& value) {
    static const base::Json none;
    for (const base::Json& entry : list)
        if (api::codec::at(entry, field) == value) return entry;
    return none;
}

bool hasStatusSubresource(const Seen& seen, const api::Object& object) {
    const std::string version = api::apiVersionOf(object);
    const base::Json* spec = api::findCustomSpec(seen.tableOf(api::Kind::CustomResourceDefinition),
                                                 version, api::kindNameOf(object));
    return spec && api::custom::hasSubresource(api::custom::versionIn(*spec, version),
                                               api::Subresource::Status);
}

class GatewayStatuses {
public:
    explicit GatewayStatuses(Sync& sync)
        : seen_(sync.seen())
        , objects_(seen_.tableOf(api::Kind::Other), seen_.tableOf(api::Kind::Namespace),
                   seen_.tableOf(api::Kind::CustomResourceDefinition))
        , now_(api::codec::treeOf(sync.now())) {
        for (const api::Versioned& each : objects_.all(gateway::Kind::Gateway)) {
            const gateway::Gateway& read = gateway::readGateway(*each.object);
            for (const auto* addresses : {&read.wantedAddresses, &read.addresses})
                for (const gateway::Address& address : *addresses)
                    taken_.insert(address.value.str());
        }
    }

    const gateway::Objects& objects() const { return objects_; }

    // Returns null for an object that the controller leaves alone.
    base::Json wantedFor(const api::Object& object) {
        switch (gateway::kindOf(object)) {
        case gateway::Kind::GatewayClass:
            return {{"conditions", {condition(object, storedStatusOf(object), "Accepted")}}};
        case gateway::Kind::Gateway: return objects_.isServed(object) ? ofGateway(object) : nullptr;
        default: return ofRoute(object);
        }
    }

private:
    // The status is "True" when `reason` is empty or equals `type`. `was` holds the stored
    // conditions.
    base::Json condition(const api::Object& object, const base::Json& was, const char* type,
                         std::string_view reason = {}, const std::string& message = {}) const {
        if (reason.empty()) reason = type;
        const char* status = reason == type ? "True" : "False";
        const base::Json& old = entryWith(api::codec::at(was, "conditions"), "type", type);
        const base::Json& since = api::codec::at(old, "lastTransitionTime");
        base::Json made{
            {"type", type},
            {"status", status},
            {"reason", reason},
            {"message", message},
            {"lastTransitionTime", api::codec::at(old, "status") == status ? since : now_}};
        // Without the subresource each write of the status is a new generation, so none is named.
        if (hasStatusSubresource(seen_, object))
            made["observedGeneration"] = object.meta.generation;
        return made;
    }

    base::Json addressesOf(const gateway::Gateway& read) {
        std::vector<gateway::Address> all =
            read.wantedAddresses.empty() ? read.addresses : read.wantedAddresses;
        std::erase_if(all, [](const auto& one) { return !network::readIp(one.value).valid(); });
        for (network::Ip next = firstGatewayAddress; all.empty(); ++next.value)
            if (taken_.insert(next.text()).second) all.push_back({next.text()});
        base::Json list;
        for (const gateway::Address& one : all)
            list.push_back({{"type", "IPAddress"}, {"value", one.value.view()}});
        return list;
    }

    std::int64_t routesAt(const gateway::Listener& listener) const {
        return std::ranges::count_if(
            objects_.all(gateway::Kind::HttpRoute), [&](const api::Versioned& route) {
                for (const auto& parent : gateway::readHttpRoute(*route.object).parentRefs)
                    for (const auto& taken : objects_.judge(*route.object, parent).attachments)
                        if (taken.listener == &listener) return true;
                return false;
            });
    }

    base::Json ofGateway(const api::Object& object) {
        const gateway::Gateway& read = gateway::readGateway(object);
        const base::Json& was = storedStatusOf(object);
        base::Json status{
            {"addresses", addressesOf(read)},
            {"conditions",
             {condition(object, was, "Accepted"), condition(object, was, "Programmed")}}};
        for (const gateway::Listener& listener : read.listeners) {
            const base::Json& old =
                entryWith(api::codec::at(was, "listeners"), "name", listener.name.view());
            const bool http = listener.speaksHttp();
            base::Json kinds = base::Json::array();
            if (http) kinds.push_back({{"group", gateway::group}, {"kind", "HTTPRoute"}});
            status["listeners"].push_back(
                {{"name", listener.name.view()},
                 {"attachedRoutes", routesAt(listener)},
                 {"supportedKinds", kinds},
                 {"conditions",
                  {condition(object, old, "Accepted", http ? "" : "UnsupportedProtocol"),
                   condition(object, old, "Programmed", http ? "" : "Invalid"),
                   condition(object, old, "ResolvedRefs")}}});
        }
        return status;
    }

    base::Json resolvedRefs(const api::Object& route, const base::Json& was) const {
        for (const gateway::Rule& rule : gateway::readHttpRoute(route).rules)
            for (const gateway::BackendReference& backend : rule.backendRefs) {
                const Text& ns = backend.ns.empty() ? route.meta.ns : backend.ns;
                const auto fails = [&](const char* reason, const char* why) {
                    return condition(route, was, "ResolvedRefs", reason,
                                     backend.kind.str() + ' ' + ns.str() + '/' +
                                         backend.name.str() + why);
                };
                if (!backend.isService()) return fails("InvalidKind", " is no Service");
                if (!objects_.permits(route, backend))
                    return fails("RefNotPermitted", " needs a ReferenceGrant in its namespace");
                const api::Versioned service = seen_.find(api::Kind::Service, ns, backend.name);
                if (!service) return fails("BackendNotFound", " does not exist");
                if (std::ranges::count(api::readService(*service.object).ports, backend.port,
                                       &api::ServicePort::port) == 0)
                    return fails("BackendNotFound", " has no such port");
            }
        return condition(route, was, "ResolvedRefs");
    }

    std::string controllerOf(const api::Object& served) const {
        const api::Object* named = objects_.find(gateway::Kind::GatewayClass, {},
                                                 gateway::readGateway(served).gatewayClassName);
        return named ? gateway::readGatewayClass(*named).controllerName.str()
                     : "maqueta.dev/gateway";
    }

    base::Json ofRoute(const api::Object& route) const {
        const base::Json& written =
            api::codec::at(api::codec::valueOf(route.rest), "spec", "parentRefs");
        base::Json parents = base::Json::array();
        for (const base::Json& reference : written) {
            gateway::ParentReference parent;
            api::codec::readStruct(reference, parent);
            const gateway::RouteAcceptance verdict = objects_.judge(route, parent);
            if (!verdict.gateway) continue;
            const base::Json& was =
                entryWith(api::codec::at(storedStatusOf(route), "parents"), "parentRef", reference);
            parents.push_back(
                {{"parentRef", reference},
                 {"controllerName", controllerOf(*verdict.gateway)},
                 {"conditions",
                  {condition(route, was, "Accepted", verdict.reason), resolvedRefs(route, was)}}});
        }
        if (parents.empty() && storedStatusOf(route).is_null()) return nullptr;
        return {{"parents", parents}};
    }

    const Seen& seen_;
    gateway::Objects objects_;
    base::Json now_;
    std::set<std::string> taken_;
};

} // namespace

void onChangeForGateways(Step& step, api::Kind kind, const api::Versioned& before,
                         const api::Versioned& now) {
    if (concernsAddresses(step, kind, before, now)) step.add(Loop::Gateways, {{}, addressesKey});
    if (kind == api::Kind::Service || kind == api::Kind::Namespace) {
        const auto first =
            step.seen().tableOf(api::Kind::Other).lowerBound(Text(gateway::keyPrefix));
        if (first.atEnd() || !first.key().view().starts_with(gateway::keyPrefix)) return;
    } else if (gateway::kindOf(*(now ? now : before).object) == gateway::Kind::None) {
        return;
    }
    step.add(Loop::Gateways, {});
}

Outcome reconcileGateways(Sync& sync) {
    using gateway::Kind;
    if (sync.key().name == addressesKey) return reconcileAddresses(sync);
    GatewayStatuses statuses(sync);
    Outcome outcome = Outcome::Done;
    for (const Kind kind : {Kind::GatewayClass, Kind::Gateway, Kind::HttpRoute})
        for (const api::Versioned& object : statuses.objects().all(kind)) {
            base::Json status = statuses.wantedFor(*object.object);
            if (status.is_null()) continue;
            const api::Subresource part = hasStatusSubresource(sync.seen(), *object.object)
                                              ? api::Subresource::Status
                                              : api::Subresource::None;
            const Outcome written =
                writeKept(sync, object, part, [&](api::ObjectMeta&, base::Json& content) {
                    content["status"] = std::move(status);
                }).outcome;
            if (written == Outcome::Waiting) return written;
            if (written == Outcome::Failed) outcome = written;
        }
    return outcome;
}

} // namespace maqueta::controllers
