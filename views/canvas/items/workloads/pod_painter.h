// This paints a pod as a hexagon. The fill tells the workload, the outline and a glyph tell the
// state, and a sign tells the kind (pod_signs.h). A calm Ready pod of a Deployment has no glyph.
#pragma once

#include "cluster/picture/picture.h"
#include "views/canvas/items/workloads/pod_signs.h"

namespace maqueta::views {

class CanvasScene;

struct PodStyle {
    QPointF at = {};
    double radius = 19;
    int hue = 0;              // From 8 on it has a pattern.
    bool slotOnly = false;    // Only the dotted place that waits for it is drawn.
    bool dim = false;         // Its machine has no power, so what the API says is not what is.
    bool old = false;         // Its template has been replaced, so it is drawn emptier.
    bool added = false;       // An autoscaler has asked for it a moment ago.
    bool plain = false;       // It goes without the sign of its kind, as words may lie below it.
    std::int64_t version = 0; // It is written inside where it fits.
};

// Returns the style that the scene's moment gives a pod.
PodStyle styleOf(const CanvasScene& scene, const cluster::PodPicture& pod, QPointF at,
                 double radius);
void drawPod(Drawing& d, const cluster::PodPicture& pod, const PodStyle& style);
// It draws the same, and takes the shape from the stock.
void drawStillPod(Drawing& d, const cluster::PodPicture& pod, const PodStyle& style);

// It counts those of init containers and sidecars, too.
int restartsOf(const cluster::PodPicture& pod);
// Returns whether a hexagon has room for the number of its restarts, beside a version or alone.
bool countFits(const Look& look, double radius, bool versioned);

} // namespace maqueta::views
