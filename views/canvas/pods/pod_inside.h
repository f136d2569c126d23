// Draws the containers of a pod. A container is a box, a sidecar a lower box, and an init container
// a dot. Each is full when it is ready, hollow while it runs, dotted while it waits, grey when it
// is done, and red with a cross when it fails.
#pragma once

#include "picture/pod_picture.h"
#include "views/style/drawing.h"

namespace maqueta::views {

// Draws the container's symbol in the centre of `room`.
void drawContainer(Drawing& d, const QRectF& room, const cluster::ContainerPicture& container,
                   const QColor& hue);
// Draws the containers side by side, in the order in which they start.
void drawContainers(Drawing& d, const cluster::PodPicture& pod, QPointF at, double radius, int hue);

// Returns whether a person has zoomed in so far that the hexagon has room for names.
bool showsNames(const Look& look, const cluster::PodPicture& pod, double radius);
// Lists the containers below a heading, which may be empty.
void drawNamedContainers(Drawing& d, const cluster::PodPicture& pod, QPointF at, double radius,
                         int hue, const QString& heading);

} // namespace maqueta::views
