// The network and the machines' links to it.
#pragma once

#include "views/canvas/canvas_scene.h"

namespace maqueta::views {

// The network's name at its left end. Where messages pass there it is a sign above them.
struct NetworkSign {
    QString text = {}; // empty where no letters fit
    QRectF box = {};
    bool onRoad = false;
};
NetworkSign networkSign(const CanvasScene& scene, const Look& look);

// A cable runs from its machine's socket to the network. Null or empty where none is drawn.
const diagram::Road* cableOf(const CanvasScene& scene, const QString& machine);
QString machineOfCableAt(const CanvasScene& scene, QPointF at);

} // namespace maqueta::views
