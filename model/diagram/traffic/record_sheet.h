// One record as a sheet of paper, open or closed.
#pragma once

#include "diagram/traffic/records.h"
#include "diagram/traffic/traffic_sketch.h"

namespace maqueta::diagram {

// An open Service shows its address, selector and endpoints, a router its rules, and a policy whom
// it lets in.
void addOpenRecord(TrafficSketch& sketch, const cluster::Picture& picture,
                   const TrafficRecord& record, const Box& box, TrafficShape::Look look);
// It has a second line where the box is high enough. Returns the shape.
std::size_t addClosedRecord(TrafficSketch& sketch, const TrafficRecord& record, const Box& box,
                            TrafficShape::Look look);
double closedWidthOf(const TrafficSketch& sketch, const TrafficRecord& record, bool twoLines);
// Its node has no power or no network, and the API does not know that yet.
bool isStillListed(const cluster::EndpointPicture& endpoint, const cluster::Picture& picture);

} // namespace maqueta::diagram
