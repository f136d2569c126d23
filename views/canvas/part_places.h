// A view has a place for what it draws, and for what it has folded and can bring out.
#pragma once

#include "views/canvas/part.h"

namespace maqueta::views {

class CanvasScene;

bool hasPlaceFor(const CanvasScene& scene, const Part& part);

} // namespace maqueta::views
