// Draws taints and cordons. A taint is a chip with a droplet symbol and its key, value and effect.
// While a pod is selected, the droplet becomes a tick if the pod tolerates the taint, and a bar if
// it does not.
#pragma once

#include "picture/picture.h"
#include "views/style/drawing.h"

#include <optional>
#include <span>

namespace maqueta::views {

class CanvasScene;

inline constexpr std::string_view controlPlaneTaint =
    "node-role.kubernetes.io/control-plane:NoSchedule";

// Returns null unless one pod is selected.
const cluster::PodPicture* selectedPodOf(const CanvasScene& scene);

// `tolerated` is empty while no pod is selected.
void drawTaintSign(Drawing& d, QPointF at, double radius, std::optional<bool> tolerated);
// Fills the box with chips, line by line, and abbreviates the taints if room is short. The taints
// have the form "key=value:Effect". `pod` is the selected pod, or null.
void drawTaints(Drawing& d, const QRectF& box, std::span<const std::string> taints,
                const cluster::PodPicture* pod);
// A striped tape along this edge of a card says that its node is cordoned.
void drawCordonTape(Drawing& d, const QRectF& edge);

} // namespace maqueta::views
