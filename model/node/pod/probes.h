// When an assumed container's probes succeed and fail: computed from its start, and from when its
// program does not answer, instead of probing. A probe whose result is the same as before changes
// nothing (pkg/kubelet/prober/worker.go).
#pragma once

#include "api/kinds/pod_rest.h"
#include "node/images.h"
#include "node/runtime.h"
#include "sim/time.h"

#include <string>

namespace maqueta::node {

struct ProbeTimes {
    sim::Time startedAt = sim::Time::never(); // the startup probe succeeded; without one: the
                                              // container was seen
    sim::Time readyAt = sim::Time::never();   // and the readiness probe
    sim::Time unreadyAt = sim::Time::never(); // which then failed often enough
    sim::Time readyAgainAt = sim::Time::never();
    sim::Time deadAt = sim::Time::never(); // a liveness or startup probe gives the container up

    bool isReady(sim::Time at) const {
        return readyAt <= at && !(unreadyAt <= at && at < readyAgainAt);
    }
};

// `run`: the container's present one; `seen`: when the kubelet noticed it; `ticks`: when the pod's
// probes began to tick.
ProbeTimes probeTimes(const api::Container& container, const Image& image, const Run& run,
                      const Silence& silence, sim::Time seen, sim::Time ticks);

bool failsIn(const base::JsonRef& probe, const Silence& silence);

// Returns 0 for a name that the container does not declare.
// The numbers of the ports that the container's probes ask.
std::vector<std::int32_t> probedPorts(const api::Container& container);
// Returns one of them that is not among the ports that the container declares, or else 0.
std::int32_t undeclaredProbedPort(const api::Container& container);
std::int32_t portOf(const api::IntOrString& port, const api::Container& container);
std::string targetOf(const api::HttpGetAction& get);
std::string httpFailure(const api::HttpGetAction& get, const std::string& address,
                        std::string_view why);
// "Get "http://10.244.1.2:80/": dial tcp 10.244.1.2:80: connect: connection refused"
std::string probeFailure(const api::Handler& handler, const api::Container& container,
                         const std::string& ip, bool late);

} // namespace maqueta::node
