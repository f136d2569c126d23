// Every number that a cluster runs with, by part. The defaults are Kubernetes' and etcd's own. The
// table in defaults.h names those that a document may set, each with its source. Plain data.
#pragma once

#include "api/serving/options.h"
#include "controllers/options.h"
#include "kubectl/options.h"
#include "machines/transport/load_balancer.h"
#include "network/fabric.h"
#include "node/options.h"
#include "scheduler/options.h"
#include "sim/time.h"
#include "store/options.h"

namespace maqueta::cluster {

struct MachineOptions {
    network::CableOptions cable;
    sim::Duration diskSync = sim::milliseconds(2); // an fsync of a data-centre SSD
    std::int64_t diskBytesPerSecond = 500'000'000;
    sim::Duration bootEtcd = sim::milliseconds(1500);
    sim::Duration bootApiServer = sim::milliseconds(2500);
    sim::Duration bootOthers = sim::milliseconds(3500); // scheduler, controller manager, kubelet
    sim::Duration bootJitter = sim::milliseconds(500);
    // A crashed static pod is started again after the first of these; the pause doubles up to the
    // second while it keeps crashing within ten minutes (the kubelet's back-off for static pods,
    // pkg/kubelet/kubelet.go).
    sim::Duration restartFirst = sim::seconds(1);
    sim::Duration restartMax = sim::seconds(300);
    // A peer that fell silent is noticed by HTTP/2's health check: a ping after 30 s without a
    // frame, and the end of the connection when it is not answered in time (client-go:
    // k8s.io/apimachinery/pkg/util/net/http.go; to etcd: apiserver's storagebackend/factory).
    sim::Duration idleUntilPing = sim::seconds(30);
    sim::Duration pingTimeout = sim::seconds(15);
    sim::Duration storePingTimeout = sim::seconds(10);
    // The terminal starts on the control plane, and etcdctl must be told of its certificates.
    bool asInCourses = false;
};

struct Configuration {
    Configuration();
    // Defined in one file: who holds a copy need not compile the copying of all that is in it.
    Configuration(const Configuration&);
    Configuration(Configuration&&) noexcept;
    Configuration& operator=(const Configuration&);
    Configuration& operator=(Configuration&&) noexcept;
    ~Configuration();

    MachineOptions machines;
    LoadBalancerOptions loadBalancer;
    PersonOptions person;
    store::MemberOptions etcd;
    api::ServerOptions apiServer;
    scheduler::SchedulerOptions scheduler;
    controllers::Options controllers;
    node::KubeletOptions kubelet;

    // cluster::configured() gives all parts the same.
    api::Version version() const { return apiServer.version; }
};

} // namespace maqueta::cluster
