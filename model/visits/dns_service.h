// The address of the cluster's DNS. Pods ask api::dnsAddress, which in an imported cluster stands
// for the dump's own Service.
#pragma once

#include "api/kinds/network/pod_dns.h"
#include "machines/options.h"

namespace maqueta::cluster {

inline network::Ip dnsServiceAddress(const Configuration& configuration) {
    const network::Ip own = configuration.kubelet.clusterDns;
    return own.valid() ? own : api::dnsAddress;
}

// Where no pods serve names, every question is answered at once.
inline bool podsServeNames(const Configuration& configuration) {
    return configuration.apiServer.addOns || configuration.kubelet.clusterDns.valid();
}

} // namespace maqueta::cluster
