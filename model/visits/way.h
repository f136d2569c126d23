// The decisions on a connection's way that need no chance. Visits follow one way, and the
// expectation `reaches` tries all (expectations/probe.h); both decide here.
#pragma once

#include "visits/world_dataplane.h"

namespace maqueta::cluster {

inline constexpr network::Ip firstVisitor = network::ip(203, 0, 113, 1);

traffic::Port tcpPort(std::int32_t number);
traffic::Client clientOf(const ServingPod& pod);
// Returns what a program would call to reach that port, as readCall() takes it.
std::string callTo(const traffic::Service& service, std::int32_t port);
bool isApiService(std::string_view ns, std::string_view name);
traffic::Port dnsPort();

struct Destination {
    network::Ip address;
    std::int32_t port = 0;
    bool fromOutside = false; // Arrives by a node port, as from a load balancer.
    const traffic::Service* service = nullptr;
};
// Where a visit from outside heads: a Service, or else an address.
struct Entrance {
    std::string name = {}; // The name that the visitor asks for.
    const traffic::Service* service = nullptr;
    std::int32_t port = 0; // 0 means the Service's first one.
    network::Ip address = {};
    const traffic::Proxy* proxy = nullptr; // The proxy that chose `way`.
    traffic::HttpWay way = {};
    base::Text passesTo = {}; // The backend that an Ingress controller forwards to.
    std::string path = {};    // Of a request for an Ingress or a Gateway.
};

// For a Service or a name. The host of an Ingress needs entranceBy().
Entrance entranceTo(const traffic::Rules& rules, const VisitAim& aim);
Entrance entranceBy(const traffic::Rules& rules, const traffic::Proxy& proxy,
                    const traffic::HttpWay& way, std::string_view host);
// The port of the entrance's Service; null when it has no such port.
const traffic::ServicePort* servicePortOf(const Entrance& entrance);
std::optional<Destination> destinationOf(const Entrance& entrance, const Machine& entry);
std::optional<Destination> destinationInside(const Entrance& entrance); // By no node's port.
// The load balancer's machine, or else the node itself.
network::MachineId outsideOf(const Machines& w, network::MachineId node);
// The endpoints of the Service of the API, which a lost server leaves only after a while. An
// imported cluster lists machines that the model lacks, so there it is one that is ready.
std::vector<network::ProcessId> listedApiServers(const Machines& world,
                                                 const store::Table& objects);
traffic::End endAtApi(network::Ip address, const traffic::Policies& policies,
                      const traffic::Client& client);

// The address on the internet of a name, or of the ExternalName behind it. It may be invalid.
network::Ip addressOutside(const traffic::Rules& rules, const api::Pod& asker,
                           std::string_view name);
// For a call that names no port.
std::int32_t usualPortAt(const traffic::Rules& rules, network::Ip address);

} // namespace maqueta::cluster
