// What a canvas has painted, in the order of painting.
#pragma once

#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"

namespace maqueta::tests {

struct Painting {
    std::vector<views::Written> texts;
    std::vector<views::PaintedShape> shapes;
    QRectF area;
};

inline Painting paintingOf(views::CanvasView& canvas) {
    Painting painting;
    canvas.recordWords(&painting.texts, &painting.shapes);
    painting.area = canvas.viewport()->grab().rect();
    canvas.recordWords(nullptr);
    return painting;
}

} // namespace maqueta::tests
