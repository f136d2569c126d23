// A taint is a drop with its key, value and effect. While a pod is selected, a tick or a bar
// takes the place of the drop, and says whether that pod tolerates it.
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
// Fills the lines of the box from the left, with each taint as long as the room allows. The taints
// read "key=value:Effect", and `pod` may be null.
void drawTaints(Drawing& d, const QRectF& box, std::span<const std::string> taints,
                const cluster::PodPicture* pod);
// A striped tape along this edge of a card says that its node is cordoned.
void drawCordonTape(Drawing& d, const QRectF& edge);

} // namespace maqueta::views
