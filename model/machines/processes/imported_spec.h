// The spec of an imported machine: name, zone and size come from its Node.
#pragma once

#include "acts/topology.h"
#include "api/kinds/node.h"
#include "api/names.h"

namespace maqueta::cluster {

// The Node must state its CPU and memory. The role is always worker.
inline MachineSpec specOf(const api::Node& node) {
    const api::Text* zone = node.meta.labels.find(api::names::labelZone);
    MachineSpec spec{.name = node.meta.name.str(),
                     .zone = zone ? zone->str() : std::string(),
                     .cpuMilli = node.capacity.milliCpu(),
                     .memoryBytes = node.capacity.value(api::names::memory),
                     .like = node.meta.name.str()};
    if (const std::int64_t disk = node.capacity.value(api::names::ephemeralStorage); disk > 0)
        spec.diskBytes = disk;
    return spec;
}

} // namespace maqueta::cluster
