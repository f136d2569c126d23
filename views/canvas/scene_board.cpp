// How the scene shows the board of an application.
#include "diagram/board/board.h"
#include "views/canvas/canvas_scene.h"

namespace maqueta::views {

const diagram::Board* CanvasScene::board() const {
    const auto* shown = layout_.as<diagram::ApplicationLayout>();
    return shown ? shown->board.get() : nullptr;
}

void CanvasScene::setSeen(const QRectF& seen) {
    seen_ = seen;
}

const application::Remedy* CanvasScene::remedyAt(QPointF at) const {
    if (!board()) return nullptr;
    for (const diagram::Element& element : board()->elements)
        if (element.form == diagram::Element::Form::Button && toQt(element.box).contains(at))
            return &*board()->graph->problems[*element.problem].remedy;
    return nullptr;
}

} // namespace maqueta::views
