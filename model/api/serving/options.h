// The settings of one kube-apiserver.
#pragma once

#include "api/admission/options.h"
#include "api/version.h"
#include "network/ip_range.h"
#include "sim/time.h"

namespace maqueta::api {

// kubeadm's default for --service-cluster-ip-range.
inline constexpr network::IpRange usualServiceRange{network::ip(10, 96, 0, 0), 12};

// kube-apiserver's flags (apiserver/pkg/server/config.go, storagebackend/config.go), and its
// simulated processing times.
struct ServerOptions {
    // With priority and fairness their sum is the limit of both kinds together; here nobody waits
    // in a queue for a place.
    std::int32_t maxInFlight = 400;
    std::int32_t maxMutatingInFlight = 200;
    sim::Duration requestTimeout = sim::seconds(60);
    sim::Duration readTime = sim::microseconds(500);
    sim::Duration writeTime = sim::milliseconds(1);
    sim::Duration freshnessTimeout = sim::seconds(3); // wait for a version that is not here yet
    sim::Duration bookmarkInterval = sim::minutes(1);
    sim::Duration compactionInterval = sim::minutes(5);
    sim::Duration eventTtl = sim::minutes(60);
    sim::Duration healthInterval = sim::seconds(5); // how often etcd is asked whether it answers
    // metrics-server: --metric-resolution, and how long a kubelet may take to answer. The real one
    // scrapes ahead and waits for 10 s; here somebody waits for the answer.
    sim::Duration metricsResolution = sim::seconds(15);
    sim::Duration metricsTimeout = sim::seconds(1);
    bool metricsServer = true; // Without it the API metrics.k8s.io is not served.
    // Makes the StorageClass "standard" with a new cluster, as kind does.
    bool defaultStorageClass = true;
    // Installs CoreDNS and kube-proxy, as kubeadm does (system_objects.h).
    bool addOns = true;
    bool dnsOnWorkers = false; // See keepOnWorkers().
    admission::Options admissionOptions = {};
    network::IpRange serviceRange = usualServiceRange;
    Version version = {};
};

} // namespace maqueta::api
