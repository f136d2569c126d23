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

// Returns null unless one pod is selected.
const cluster::PodPicture* selectedPodOf(const CanvasScene& scene);

// `tolerated` is empty while no pod is selected.
void drawTaintSign(Drawing& d, QPointF at, double radius, std::optional<bool> tolerated);
// A soft taint has the effect PreferNoSchedule.
void drawTaint(Drawing& d, const QRectF& box, const QString& text, std::optional<bool> tolerated,
               bool isSoft);
// A striped tape along this edge of a card says that its node is cordoned.
void drawCordonTape(Drawing& d, const QRectF& edge);

} // namespace maqueta::views
