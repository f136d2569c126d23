// What a canvas has painted, in the order of painting. Lengths are in pixels of the viewport.
#pragma once

#include "diagram/application/worker_line.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"

namespace maqueta::tests {

struct Painting {
    std::vector<views::Written> texts;
    std::vector<views::PaintedShape> shapes;
    QRectF area;
    QStringList names;   // Of machines and workloads.
    double smallest = 0; // No text may be smaller.
    // A view that scrolls passes below its controls, which begin at this y. 0 if it does not
    // scroll.
    double controlsAt = 0;
};

inline double controlsOverScrollingViewOf(const views::CanvasView& canvas) {
    const auto& scene = *static_cast<const views::CanvasScene*>(canvas.scene());
    const bool scrolls = !canvas.roomForBoard().adjusted(-2, -2, 2, 2).contains(scene.extent());
    const double lineOfWorkers =
        scene.board() ? diagram::WorkerLine::height * scene.unitOfWorkerLine() * scene.look().scale
                      : 0;
    return scrolls ? canvas.viewport()->height() - lineOfWorkers : 0;
}

// Without `pixels` it paints into one pixel, which records the same in less time.
inline Painting paintingOf(views::CanvasView& canvas, QImage* pixels = nullptr) {
    const auto& scene = *static_cast<const views::CanvasScene*>(canvas.scene());
    Painting painting{{}, {}, canvas.viewport()->rect(), {}, scene.look().smallestText()};
    painting.controlsAt = controlsOverScrollingViewOf(canvas);
    for (const cluster::WorkloadPicture& workload : scene.picture().workloads)
        painting.names << QString::fromStdString(workload.name);
    for (const cluster::MachinePicture& machine : scene.picture().machines)
        painting.names << QString::fromStdString(machine.spec.name);

    QImage onePixel(1, 1, QImage::Format_RGB32);
    canvas.recordWords(&painting.texts, &painting.shapes);
    if (pixels)
        *pixels = canvas.viewport()->grab().toImage();
    else
        canvas.viewport()->render(&onePixel, {}, canvas.viewport()->rect());
    canvas.recordWords(nullptr);

    const double shrunk = pixels ? 1 / pixels->devicePixelRatio() : 1;
    const QTransform toViewport = QTransform::fromScale(shrunk, shrunk);
    for (views::Written& text : painting.texts) {
        text.ink = toViewport.mapRect(text.ink);
        text.px *= shrunk;
    }
    for (views::PaintedShape& shape : painting.shapes)
        shape.outline = toViewport.map(shape.outline);
    return painting;
}

} // namespace maqueta::tests
