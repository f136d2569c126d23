// Rules joins each Service with its EndpointSlices, as kube-proxy and the cluster's DNS do: each
// port of a Service gets the addresses that the slices name for it.
#pragma once

#include "api/object.h"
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
    Text node;     // Empty when the slice names none.
    Text target;   // The pod, as "shop/db-1", or empty.
    Text hostname; // Its name in DNS, if any.
    bool ready = true;
    bool serving = true;
    bool terminating = false;
    std::vector<Text> forZones = {}, forNodes = {}; // Topology hints.
};

struct Backend {
    std::uint32_t endpoint = 0; // Index into Service::endpoints.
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
    Ip address; // A headless Service and an ExternalName have none.
    std::vector<Ip> balancerAddresses;
    std::vector<Ip> externalIps;
    Text externalName;         // The name that DNS answers with.
    bool localInside = false;  // internalTrafficPolicy: Local
    bool localOutside = false; // externalTrafficPolicy: Local
    bool sticky = false;       // a client stays with its pod
    bool hinted = false;       // every ready endpoint has hints for zones
    bool hintedByNode = false; // and for nodes
    std::vector<ServicePort> ports;
    std::vector<Endpoint> endpoints;

    bool headless() const { return !address.valid() && externalName.empty(); }
    const ServicePort* port(std::int32_t number, std::string_view protocol) const;
    // Under the policy Local a load balancer asks each node whether it has a ready endpoint, and
    // leaves out the others. When none has, it tries them all.
    bool balancerSkips(std::string_view node) const;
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
    // Finds the Service that has this cluster IP, or this address at its load balancer.
    const Service* at(Ip address) const;
    // Several Services may share an external IP, and a node may have it, too.
    const Service* atExternalIp(Ip address, std::int32_t port, std::string_view protocol) const;
    struct NodePort {
        const Service* service = nullptr;
        const ServicePort* port = nullptr;
    };
    NodePort atNodePort(std::int32_t number, std::string_view protocol) const;
    bool hasNamespace(std::string_view name) const { return namespaces_.contains(name); }

private:
    using Name = std::pair<Text, Text>; // The namespace comes first.
    struct ByName {
        using Views = std::pair<std::string_view, std::string_view>;
        bool operator()(const Views& a, const Views& b) const { return a < b; }
    };
    void readAnew(const Name& name, const store::Table& objects);
    void setListed(const Name& name, const sim::Cow<Service>& service, bool listed);

    sim::PersistentMap<Name, sim::Cow<Service>, ByName> services_;
    sim::PersistentMap<std::pair<Name, Text>, api::ObjectRef> slices_; // Keys are Service and name.
    // Where two Services have the same address or port, the first by name gets the traffic.
    sim::PersistentMap<std::pair<Ip, Name>, sim::Cow<Service>> byAddress_, byExternalIp_;
    sim::PersistentMap<std::pair<std::int32_t, Name>, sim::Cow<Service>> byNodePort_;
    sim::PersistentMap<Text, bool> namespaces_;
};

} // namespace maqueta::traffic
