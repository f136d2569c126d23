// One record as a sheet of paper, open or closed.
#pragma once

#include "diagram/shapes/shape_sketch.h"
#include "diagram/traffic/records.h"

namespace maqueta::diagram {

// An open Service shows its address, selector and endpoints, a router its rules, and a policy whom
// it lets in.
void addOpenRecord(ShapeSketch& sketch, const cluster::Picture& picture,
                   const TrafficRecord& record, const Box& box, DrawnShape::Look look);
// It has a second line where the box is high enough. Returns the shape.
std::size_t addClosedRecord(ShapeSketch& sketch, const TrafficRecord& record, const Box& box,
                            DrawnShape::Look look);
double closedWidthOf(const ShapeSketch& sketch, const TrafficRecord& record, bool twoLines);
// Its node has no power or no network, and the API does not know that yet.
bool isStillListed(const cluster::EndpointPicture& endpoint, const cluster::Picture& picture);

} // namespace maqueta::diagram
