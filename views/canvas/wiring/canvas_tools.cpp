// The canvas passes these wishes on to its tools.
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/wiring/board_edits.h"
#include "views/canvas/wiring/drop_tool.h"
#include "views/canvas/wiring/remedy_tool.h"
#include "views/canvas/wiring/wire_tool.h"

namespace maqueta::views {

CanvasTool* CanvasView::busyTool() const {
    for (CanvasTool* tool : tools_)
        if (tool->busy()) return tool;
    return nullptr;
}

QString CanvasView::hintFor(const Part& part) const {
    QStringList hints;
    for (const CanvasTool* tool : tools_) hints << tool->hintFor(part);
    hints.removeAll(QString());
    return hints.join('\n');
}

void CanvasView::fillMenu(QMenu& menu, const Part& part) {
    if (scene_->empty()) return;
    for (CanvasTool* tool : std::as_const(tools_)) tool->fillMenu(menu, part);
}

bool CanvasView::use(const DragItem& item) {
    return drops_->use(item);
}

void CanvasView::showProblem(int step) {
    remedies_->showProblem(step);
}

void CanvasView::tidyUp() {
    edits_->tidyUp();
}

void CanvasView::settlePlaces() {
    edits_->settle();
}

void CanvasView::showAnswer(const EditAnswer& answer) {
    edits_->answer(answer);
}

} // namespace maqueta::views
