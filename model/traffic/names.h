// The cluster's DNS: what its server answers for a name (kubernetes/dns, docs/specification.md; the
// kubernetes plugin of CoreDNS), and what a program in a pod gets with its search list.
#pragma once

#include "api/kinds/network/pod_dns.h"
#include "api/kinds/pod.h"
#include "traffic/rules.h"

#include <string>
#include <vector>

namespace maqueta::traffic {

enum class RecordType : std::uint8_t { A, Srv, Cname, Ptr };

struct DnsAnswer {
    enum class Outcome : std::uint8_t {
        Found,
        NoName, // NXDOMAIN: there is no such name
        NoData  // the name has no record of this type
    } outcome = Outcome::NoName;
    // The records are sorted. Each is an address, "PORT TARGET" for SRV, or another name.
    std::vector<std::string> records;
    std::string name; // The name under which they were found.
};

// Returns the server's answer. Outside the cluster's own names nothing exists. `name` has no dot at
// its end.
DnsAnswer lookUp(const Rules& rules, std::string_view name, RecordType type);

// A pod's /etc/resolv.conf.
struct Resolver {
    bool asksCluster = true; // Another server does not know the cluster's names.
    Ip server = api::dnsAddress;
    std::vector<std::string> searches;
    int dots = 5; // ndots: a name with this many dots is tried as it is first.
};
Resolver resolverOf(const api::Pod& pod);
// The pod says nothing about DNS: it asks the cluster's, with the search list of its namespace.
bool hasUsualResolver(const api::Pod& pod);

// Asks as a program in the pod does: name after name of its search list, until one is found.
DnsAnswer resolve(const Rules& rules, const Resolver& resolver, std::string_view name,
                  RecordType type);

} // namespace maqueta::traffic
