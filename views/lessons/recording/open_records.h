// The records that are opened on a canvas, so that a lesson can open them again.
#pragma once

#include <string>
#include <vector>

namespace maqueta::views {

class CanvasView;

// Returns them as a lesson names its parts.
std::vector<std::string> openRecordsOf(const CanvasView& canvas);

} // namespace maqueta::views
