#include "node/pod/probes.h"

#include "api/kinds/pod_rest.h"
#include "base/strings.h"
#include "node/pod/known_status.h"

#include <algorithm>

namespace maqueta::node {
namespace {

constexpr sim::Time never = sim::Time::never();

// One probe of one run: its first tick is as soon as it may, the others follow once a period.
class Probing {
public:
    Probing(const base::JsonRef& probe, sim::Time processStart, sim::Time ticks)
        : probe_(api::readProbe(probe))
        , allowed_(processStart + sim::seconds(probe_.initialDelaySeconds))
        , ticks_(ticks)
        , period_(sim::seconds(std::max(probe_.periodSeconds, 1))) {}

    // When it has succeeded often enough, for a program that answers from `up` on.
    sim::Time success(sim::Time from, sim::Time up) const {
        return tick(from, std::max({from, allowed_, up})) + more(probe_.successThreshold);
    }
    // When it has failed often enough, for one that does not answer between the two.
    sim::Time failure(sim::Time from, sim::Time to) const {
        if (from >= to) return never;
        const sim::Time last = tick({}, std::max(from, allowed_)) + more(probe_.failureThreshold);
        return last < to ? last : never;
    }

private:
    sim::Duration more(std::int32_t threshold) const {
        return sim::seconds(period_.wholeSeconds() * (std::max(threshold, 1) - 1));
    }
    sim::Time tick(sim::Time from, sim::Time earliest) const {
        if (earliest == from) return earliest;
        const std::int64_t passed = (earliest - ticks_).ns + period_.ns - 1;
        return ticks_ + period_ * (passed / period_.ns);
    }

    const api::Probe& probe_;
    sim::Time allowed_;
    sim::Time ticks_;
    sim::Duration period_;
};

} // namespace

// A late answer is one where the probe waits long enough. A socket opens at once.
bool failsIn(const base::JsonRef& probe, const Silence& silence) {
    if (silence.late == sim::Duration{}) return true;
    const api::Probe& its = api::readProbe(probe);
    return !its.tcpSocket && silence.late > sim::seconds(its.timeoutSeconds);
}

ProbeTimes probeTimes(const api::Container& container, const Image& image, const Run& run,
                      const Silence& silence, sim::Time seen, sim::Time ticks) {
    // A dump says which of its pods are ready.
    const auto alwaysFails = [&](const base::JsonRef& probe) {
        return !image.imported && knownStatusOf(api::readProbe(probe).command).value_or(0) != 0;
    };
    const sim::Time up = run.startedAt + image.startUp;
    const auto probing = [&](const base::JsonRef& probe) {
        return Probing(probe, run.startedAt, ticks);
    };
    const auto silenceFor = [&](const base::JsonRef& probe) {
        if (alwaysFails(probe)) return Silence{run.startedAt, never, {}};
        return failsIn(probe, silence) ? silence : Silence();
    };
    // The first success from `from` on, be it after the silence.
    const auto success = [&](const base::JsonRef& probe, sim::Time from) {
        if (from == never) return never;
        const sim::Time first = probing(probe).success(from, up);
        const Silence its = silenceFor(probe);
        if (!its.covers(first)) return first;
        return its.to == never ? never : probing(probe).success(its.to, up);
    };
    ProbeTimes times;
    const auto giveUp = [&](const base::JsonRef& probe, sim::Time from, sim::Time to) {
        times.deadAt = std::min(times.deadAt, probing(probe).failure(from, to));
    };
    times.startedAt = seen;
    if (container.startupProbe) {
        times.startedAt = success(container.startupProbe, seen);
        giveUp(container.startupProbe, seen, std::min(up, times.startedAt));
        const Silence its = silenceFor(container.startupProbe);
        giveUp(container.startupProbe, its.from, std::min(its.to, times.startedAt));
    }
    times.readyAt = times.startedAt;
    if (container.readinessProbe) {
        times.readyAt = success(container.readinessProbe, times.startedAt);
        const Probing readiness = probing(container.readinessProbe);
        const Silence its = silenceFor(container.readinessProbe);
        if (times.readyAt < its.from || alwaysFails(container.readinessProbe))
            times.unreadyAt = readiness.failure(its.from, its.to);
        if (times.unreadyAt < never && its.to < never)
            times.readyAgainAt = readiness.success(its.to, up);
    }
    if (container.livenessProbe && times.startedAt < never) {
        giveUp(container.livenessProbe, times.startedAt, up);
        const Silence its = silenceFor(container.livenessProbe);
        giveUp(container.livenessProbe, std::max(its.from, times.startedAt), its.to);
    }
    return times;
}

std::int32_t portOf(const api::IntOrString& port, const api::Container& container) {
    for (const api::ContainerPort& declared : container.ports)
        if (!port.strVal.empty() && declared.name == port.strVal) return declared.containerPort;
    return port.intVal;
}

std::vector<std::int32_t> probedPorts(const api::Container& container) {
    std::vector<std::int32_t> ports;
    for (const base::JsonRef* each :
         {&container.livenessProbe, &container.readinessProbe, &container.startupProbe}) {
        if (!*each) continue;

        const api::Probe& probe = api::readProbe(*each);
        if (probe.httpGet) ports.push_back(portOf(probe.httpGet->port, container));
        if (probe.tcpSocket) ports.push_back(portOf(probe.tcpSocket->port, container));
        if (probe.grpcPort != 0) ports.push_back(probe.grpcPort);
    }
    return ports;
}

std::int32_t undeclaredProbedPort(const api::Container& container) {
    for (const std::int32_t port : probedPorts(container))
        if (!base::findBy(container.ports, &api::ContainerPort::containerPort, port)) return port;
    return 0;
}

std::string targetOf(const api::HttpGetAction& get) {
    return (get.path.view().starts_with('/') ? "" : "/") + get.path.str();
}

std::string httpFailure(const api::HttpGetAction& get, const std::string& address,
                        std::string_view why) {
    return (get.scheme == "HTTPS" ? "Get \"https://" : "Get \"http://") + address + targetOf(get) +
           "\": " + std::string(why);
}

std::string probeFailure(const api::Handler& handler, const api::Container& container,
                         const std::string& ip, bool late) {
    if (!handler.httpGet && !handler.tcpSocket) return {};
    const api::IntOrString& port =
        handler.httpGet ? handler.httpGet->port : handler.tcpSocket->port;
    const std::string address = ip + ":" + std::to_string(portOf(port, container));
    std::string refused = "dial tcp " + address + ": connect: connection refused";
    if (!handler.httpGet) return refused;
    return httpFailure(
        *handler.httpGet, address,
        late ? "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
             : refused);
}

} // namespace maqueta::node
