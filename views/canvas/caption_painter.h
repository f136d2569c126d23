// Paints a caption, for the window and for exports alike: a numbered disc, who does what with the
// actor's name filled with ink, and below it why.
#pragma once

#include "views/canvas/frame.h"
#include "views/style/drawing.h"

namespace maqueta::views {

// A step's disc is ink, and a conclusion's has the colour and the sign of its outcome.
void drawStepDisc(Drawing& d, QPointF at, double radius, int number,
                  std::optional<story::Outcome> outcome);
// The letters follow the height of the room. Returns false when something had to be cut.
bool drawCaption(Drawing& d, const Caption& caption, QRectF room);

} // namespace maqueta::views
