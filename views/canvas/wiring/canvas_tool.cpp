#include "views/canvas/wiring/canvas_tool.h"

#include "views/canvas/canvas_view.h"

namespace maqueta::views {

CanvasTool::CanvasTool(CanvasView& canvas) : QObject(&canvas), view_(canvas) {
    canvas.tools_.prepend(this);
}

CanvasScene& CanvasTool::scene() const {
    return *view_.scene_;
}

} // namespace maqueta::views
