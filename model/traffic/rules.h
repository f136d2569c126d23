// Services with their endpoints, as kube-proxy and the cluster's DNS read them from the API: a
// Service's ports, and for each the addresses that its EndpointSlices name.
#pragma once

#include "api/meta.h"
#include "base/json.h"
#include "network/ip_range.h"
#include "sim/cow.h"
#include "store/value.h"

#include <map>
#include <optional>
#include <set>
#include <vector>

namespace maqueta::traffic {

using api::Text;
using network::Ip;

struct Endpoint {
    Ip address;
    Text node;     // empty = not said
    Text target;   // "shop/db-1"; empty = it names no pod
    Text hostname; // its name in DNS, when it has one
    bool ready = true;
    bool serving = true;
    bool terminating = false;
};

struct Backend {
    std::uint32_t endpoint = 0; // of the Service
    std::int32_t port = 0;
};

struct ServicePort {
    Text name;
    Text protocol; // "TCP", "UDP", "SCTP"
    std::int32_t port = 0;
    std::int32_t nodePort = 0;
    std::vector<Backend> backends;
};

struct Service {
    Text ns;
    Text name;
    Text type;  // "ClusterIP", "NodePort", "LoadBalancer", "ExternalName"
    Ip address; // none: headless, or another name
    std::vector<Ip> balancerAddresses;
    Text externalName;         // another name for this one
    bool localInside = false;  // internalTrafficPolicy: Local
    bool localOutside = false; // externalTrafficPolicy: Local
    bool sticky = false;       // a client stays with its pod
    std::vector<ServicePort> ports;
    std::vector<Endpoint> endpoints;

    bool headless() const { return !address.valid() && externalName.empty(); }
    const ServicePort* port(std::int32_t number, std::string_view protocol) const;
};

// Copies share their Services, and pointers to those are valid as long as the copy is not changed.
class Rules {
public:
    Rules() = default;
    explicit Rules(const store::Table& objects) { follow({}, objects); }
    // Reads anew the Services that a change from one table to the other concerns; the rules have to
    // be those of `before`. Returns whether there was any.
    bool follow(const store::Table& before, const store::Table& now);

    // Walks the Services by namespace and name.
    template <class F>
    void forEachService(F&& f) const {
        for (const auto& [name, service] : services_) f(*service);
    }
    const Service* find(std::string_view ns, std::string_view name) const;
    // Whose cluster IP it is, or that of its load balancer.
    const Service* at(Ip address) const;
    struct NodePort {
        const Service* service = nullptr;
        const ServicePort* port = nullptr;
    };
    NodePort atNodePort(std::int32_t number, std::string_view protocol) const;
    bool hasNamespace(std::string_view name) const { return namespaces_.contains(name); }

private:
    using Name = std::pair<Text, Text>; // with its namespace first
    struct ByName {
        using Views = std::pair<std::string_view, std::string_view>;
        bool operator()(const Views& a, const Views& b) const { return a < b; }
    };
    void readAnew(const Name& name, const store::Table& objects);
    void setListed(const Name& name, const sim::Cow<Service>& service, bool listed);

    sim::PersistentMap<Name, sim::Cow<Service>, ByName> services_;
    sim::PersistentMap<std::pair<Name, Text>, base::JsonRef> slices_; // by Service and own name
    // Where two Services have the same address or port, the first by name gets the traffic.
    sim::PersistentMap<std::pair<Ip, Name>, sim::Cow<Service>> byAddress_;
    sim::PersistentMap<std::pair<std::int32_t, Name>, sim::Cow<Service>> byNodePort_;
    sim::PersistentMap<Text, bool> namespaces_;
};

// "protocol" of a port, as the API's defaults have it.
Text protocolOf(const base::Json& port);

} // namespace maqueta::traffic
