#include "api/registry/taken_addresses.h"

#include "api/codec/parts.h"
#include "api/registry/node_ports.h"
#include "api/registry/object_source.h"
#include "api/walk.h"

namespace maqueta::api {

TakenAddresses ObjectSource::takenAddresses() const {
    TakenAddresses taken;
    forEach(Kind::Service, {}, [&](const Versioned& each) { taken.add(*each.object); });
    return taken;
}

void TakenAddresses::count(const Object& service, int change) {
    const auto countIn = [change](auto& counts, const auto& key) {
        if ((counts.write(key) += change) == 0) counts.erase(key);
    };
    if (service.rest) countIn(addresses_, codec::textAt(service.rest->value, "spec", "clusterIP"));
    for (const std::int64_t port : nodePortsOf(service)) countIn(nodePorts_, port);
}

void TakenAddresses::follow(const store::Table& objects) {
    forEachChanged(followed_, objects, Kind::Service, [&](const Object* before, const Object* now) {
        if (before) remove(*before);
        if (now) add(*now);
    });
    followed_ = objects;
}

std::set<std::int64_t> TakenAddresses::nodePorts() const {
    std::set<std::int64_t> ports;
    for (const auto& [port, services] : nodePorts_) ports.insert(ports.end(), port);
    return ports;
}

} // namespace maqueta::api
