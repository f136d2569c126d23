// Paints a pod as a hexagon. The outline stands for its record, and the core for its containers, so
// either may be missing. The colour shows the workload, dashes and a glyph show the state,
// and a symbol shows the kind (pod_signs.h). A calm Ready pod of a Deployment has no glyph.
//
// The middle shows one thing, in this order of preference: container names when zoomed in, the
// version, several containers, the workload's pattern. Hue and pattern repeat from the 41st
// workload.
#pragma once

#include "picture/picture.h"
#include "views/canvas/pods/pod_signs.h"

namespace maqueta::views {

class CanvasScene;

struct PodStyle {
    QPointF at = {};
    double radius = 19;
    int hue = 0;              // Hues from 8 on have a pattern.
    bool slotOnly = false;    // Draws only a dotted placeholder.
    bool dim = false;         // Its machine is off, so the API's status is stale.
    bool old = false;         // Its template is outdated. Shown if no version fits.
    bool added = false;       // An autoscaler has asked for it a moment ago.
    bool plain = false;       // Omits the symbol of its kind, because text may lie below.
    std::int64_t version = 0; // Written inside if it fits.
    bool inGrid = false;      // Its volume has a row of its own.
    bool zoomedIn = true;     // If false, a single container is never drawn in detail.
};

// Returns the pod's style in the scene's current frame.
PodStyle styleOf(const CanvasScene& scene, const cluster::PodPicture& pod, QPointF at,
                 double radius);
void drawPod(Drawing& d, const cluster::PodPicture& pod, const PodStyle& style);

// Includes init containers and sidecars.
cluster::PodPicture asRecord(cluster::PodPicture pod); // Before any container runs.
int restartsOf(const cluster::PodPicture& pod);
// Returns whether a hexagon has room for the number of its restarts, beside a version or alone.
bool countFits(const Look& look, double radius, bool versioned);

} // namespace maqueta::views
