// The band of the records that steer traffic. They have no cables: none of them is a machine.
#pragma once

#include "diagram/shapes/shape_sketch.h"
#include "diagram/traffic/records.h"

namespace maqueta::diagram {

struct ServiceBand {
    const cluster::Picture& picture;
    const TrafficRecords& records;
    const TrafficRecord* open = nullptr; // It may be null.
    bool othersPale = false;
};

// One record is open. Where the others do not fit beside it they come in pages, and a click on the
// count of the rest turns the page.
void addServiceBand(ShapeSketch& sketch, const ServiceBand& band, const Box& box);

// Nobody can click on paper, so there the first 60 are all open.
double openBandHeight(const TrafficRecords& records, double width, double words);
void addOpenBand(ShapeSketch& sketch, const ServiceBand& band, const Box& box);

} // namespace maqueta::diagram
