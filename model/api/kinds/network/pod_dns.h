// A pod's DNS settings (pkg/kubelet/network/dns/dns.go). The kubelet writes them into the pod's
// files, and model/traffic resolves names by them.
#pragma once

#include "api/kinds/pod_rest.h"
#include "network/address.h"

namespace maqueta::api {

inline constexpr std::string_view clusterDomain = "cluster.local";
inline constexpr network::Ip dnsAddress = network::ip(10, 96, 0, 10); // kubeadm's default
// The machines' own DNS server, which does not know the cluster's names.
inline constexpr network::Ip machinesDnsAddress = network::ip(10, 0, 0, 1);

// Returns what the pod's policy gives it, together with its own dnsConfig.
PodDnsConfig dnsConfigOf(const Pod& pod);

} // namespace maqueta::api
