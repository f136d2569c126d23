// Lays out the band of Services, routers and policies. They are not machines, so no cable joins
// them to the network.
#pragma once

#include "diagram/layout/scrolled_list.h"
#include "diagram/shapes/shape_sketch.h"
#include "diagram/traffic/records.h"

namespace maqueta::diagram {

struct ServiceBand {
    const cluster::Picture& picture;
    const TrafficRecords& records;
    const TrafficRecord* open = nullptr; // The expanded record, or null.
    bool othersPale = false;
    std::optional<std::size_t> first = {}; // Without it, the page is that of the open record.
};

// One record is open. Where the others do not fit beside it they come in pages, and a click on the
// count of the rest turns the page.
ScrolledList addServiceBand(ShapeSketch& sketch, const ServiceBand& band, const Box& box);

} // namespace maqueta::diagram
