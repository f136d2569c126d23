#include "api/kinds/network/pod_dns.h"

#include "base/strings.h"

#include <algorithm>

namespace maqueta::api {

PodDnsConfig dnsConfigOf(const Pod& pod) {
    const PodSpecRest& spec = readRest(*pod.spec);
    const Text& policy = spec.dnsPolicy;
    PodDnsConfig config;
    if (policy == "ClusterFirstWithHostNet" ||
        ((policy.empty() || policy == "ClusterFirst") && !pod.spec->hostNetwork)) {
        const std::string domain(clusterDomain);
        config = {{dnsAddress.text()},
                  {pod.meta.ns.str() + ".svc." + domain, "svc." + domain, domain},
                  {{"ndots", "5"}}};
    } else if (policy != "None") {
        config.nameservers = {machinesDnsAddress.text()};
    }
    if (!spec.dnsConfig) return config;
    const auto addTo = [](std::vector<Text>& all, const std::vector<Text>& more) {
        for (const Text& one : more)
            if (!base::isAmong(one, all)) all.push_back(one);
    };
    addTo(config.nameservers, spec.dnsConfig->nameservers);
    addTo(config.searches, spec.dnsConfig->searches);
    for (const PodDnsConfigOption& option : spec.dnsConfig->options) {
        std::erase_if(config.options, [&](const auto& old) { return old.name == option.name; });
        config.options.push_back(option);
    }
    return config;
}

} // namespace maqueta::api
