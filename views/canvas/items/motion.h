// What moves above the machines: messages, flying pods, crowns, keys and countdowns.
#pragma once

#include "views/canvas/canvas_scene.h"

namespace maqueta::views {

// Where the sign of missed heartbeats stands: on the machine's road, nearer to the network where a
// fault's badge has its place.
QPointF missedPlace(const CanvasScene& scene, const diagram::MissedHeartbeats& missed,
                    const QVector<QRectF>& badges);
// Of the faults, as they stand on the picture.
QVector<QRectF> badgesOf(const CanvasScene& scene);
// What the Placer has to know before anything is drawn.
QVector<QRectF> shapesToKeepFree(const CanvasScene& scene);

// The wait at the foot of a silent machine says "silent", so its card needs no badge for that.
bool waitStandsForBadge(const CanvasScene& scene, std::uint32_t machine);

} // namespace maqueta::views
