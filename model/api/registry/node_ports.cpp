#include "api/registry/node_ports.h"

#include "api/codec/parts.h"
#include "api/registry/refusals.h"
#include "api/serving/failures.h"

#include <algorithm>
#include <map>

namespace maqueta::api {
namespace {

using base::Json;
using codec::at;
using codec::numberAt;
using codec::textAt;
using PortSet = std::set<std::int64_t>;

PortSet nodePortsIn(const Json& spec) {
    PortSet ports;
    for (const Json& port : at(spec, "ports")) ports.insert(numberAt(port, "nodePort"));
    ports.erase(0);
    return ports;
}

// An update that leaves a node port out keeps the one that the port of that name had.
void keepNodePorts(Json& spec, const Json& old) {
    const PortSet named = nodePortsIn(spec);
    for (Json& port : spec["ports"])
        for (const Json& before : at(old, "ports")) {
            const std::int64_t had = numberAt(before, "nodePort");
            if (textAt(before, "name") == textAt(port, "name") && had != 0 &&
                numberAt(port, "nodePort") == 0 && !named.contains(had))
                port["nodePort"] = had;
        }
}

// A Service that needs no node ports any more loses them, unless the update names new ones.
void dropNodePorts(Json& spec, const Json& old) {
    const PortSet had = nodePortsIn(old);
    const PortSet named = nodePortsIn(spec);
    if (std::includes(had.begin(), had.end(), named.begin(), named.end()))
        for (Json& port : spec["ports"]) port.erase("nodePort");
}

class PortAllocator {
public:
    PortAllocator(PortSet taken, const RequestContext& context)
        : taken_(std::move(taken)), rng_(*context.rng), dryRun_(context.dryRun) {}

    // Takes that port, or a free one in the place of 0. Returns why it cannot, or nothing.
    std::string take(std::int64_t& port) {
        // Kubernetes' allocator does not look at the range in a dry run.
        if (port != 0 && !dryRun_ && (port < firstNodePort || port > lastNodePort))
            return "provided port is not in the valid range. The range of valid ports is " +
                   std::to_string(firstNodePort) + "-" + std::to_string(lastNodePort);
        if (port != 0)
            return taken_.insert(port).second ? "" : "provided port is already allocated";
        if (std::ssize(taken_) > lastNodePort - firstNodePort) return "range is full";
        do port = rng_.between(firstNodePort, lastNodePort);
        while (!taken_.insert(port).second);
        return {};
    }

private:
    PortSet taken_;
    sim::Rng& rng_;
    bool dryRun_;
};

// Node ports by Service port. TCP and UDP on one port share their node port.
using NodePortsByPort = std::map<std::int64_t, std::int64_t>;

std::optional<Failure> takeRequestedNodePorts(const Object& service, Json& ports,
                                              PortAllocator& allocator, NodePortsByPort& byPort) {
    for (std::size_t i = 0; i < ports.size(); ++i) {
        std::int64_t number = numberAt(ports[i], "nodePort");
        if (number == 0) continue;

        std::int64_t& shared = byPort[numberAt(ports[i], "port")];
        const std::string why = number == shared ? "" : allocator.take(number);
        if (!why.empty()) {
            const std::string path = "spec.ports[" + std::to_string(i) + "].nodePort";
            return registering::refuseInvalid(
                service, {{FieldError::Type::Invalid, path, std::to_string(number), why}});
        }
        ports[i]["nodePort"] = shared = number;
    }
    return std::nullopt;
}

std::optional<Failure> drawMissingNodePorts(Json& ports, PortAllocator& allocator,
                                            NodePortsByPort& byPort) {
    for (Json& port : ports) {
        if (numberAt(port, "nodePort") != 0) continue;

        std::int64_t& shared = byPort[numberAt(port, "port")];
        const std::string why = shared != 0 ? "" : allocator.take(shared);
        if (!why.empty()) return internalError("failed to allocate a nodePort: " + why);
        port["nodePort"] = shared;
    }
    return std::nullopt;
}

std::optional<Failure> takeHealthCheckPort(Json& spec, const Json& old, PortAllocator& allocator) {
    std::int64_t health = numberAt(spec, "healthCheckNodePort");
    if (health == 0) health = numberAt(old, "healthCheckNodePort");
    if (old.contains("healthCheckNodePort")) { // Validation refuses a change of this port.
        spec["healthCheckNodePort"] = health;
        return std::nullopt;
    }

    if (const std::string why = allocator.take(health); !why.empty())
        return internalError("failed to allocate requested HealthCheck NodePort " +
                             std::to_string(health) + ": " + why);
    spec["healthCheckNodePort"] = health;
    return std::nullopt;
}

} // namespace

bool needsNodePorts(const Json& spec) {
    const Text type = textAt(spec, "type");
    return type == "NodePort" || type == "LoadBalancer";
}

bool isReachableFromOutside(const Json& spec) {
    return needsNodePorts(spec) ||
           (textAt(spec, "type") == "ClusterIP" && !at(spec, "externalIPs").empty());
}

bool needsHealthCheckPort(const Json& spec) {
    return textAt(spec, "type") == "LoadBalancer" &&
           textAt(spec, "externalTrafficPolicy") == "Local";
}

PortSet nodePortsOf(const Object& service) {
    if (service.kind != Kind::Service || !service.rest) return {};
    const Json& spec = at(service.rest->value, "spec");
    PortSet ports = nodePortsIn(spec);
    if (const std::int64_t health = numberAt(spec, "healthCheckNodePort"); health != 0)
        ports.insert(health);
    return ports;
}

std::optional<Failure> allocateNodePorts(const Object& service, Json& spec, const Json& old,
                                         PortSet taken, const RequestContext& context) {
    if (at(spec, "ports").empty()) return std::nullopt; // validation refuses it
    if (!needsNodePorts(spec)) {
        if (needsNodePorts(old)) dropNodePorts(spec, old);
        return std::nullopt;
    }
    if (needsNodePorts(old)) keepNodePorts(spec, old);

    // A port that the Service holds is not checked again.
    for (const std::int64_t own : nodePortsIn(old)) taken.erase(own);
    PortAllocator allocator(std::move(taken), context);

    NodePortsByPort byPort;
    if (auto failure = takeRequestedNodePorts(service, spec["ports"], allocator, byPort))
        return failure;
    if (at(spec, "allocateLoadBalancerNodePorts") != false)
        if (auto failure = drawMissingNodePorts(spec["ports"], allocator, byPort)) return failure;

    if (!needsHealthCheckPort(spec)) return std::nullopt;
    return takeHealthCheckPort(spec, old, allocator);
}

} // namespace maqueta::api
