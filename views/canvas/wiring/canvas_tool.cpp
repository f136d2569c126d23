#include "views/canvas/wiring/canvas_tool.h"

#include "views/canvas/canvas_view.h"
#include "views/canvas/shown_drawing.h"
#include "views/style/drawing.h"

#include <QApplication>
#include <QMouseEvent>

namespace maqueta::views {

CanvasTool::CanvasTool(CanvasView& canvas) : QObject(&canvas), view_(canvas) {
    canvas.tools_.prepend(this);
    canvas.installEventFilter(this);
    canvas.viewport()->installEventFilter(this);
}

void CanvasTool::cutTransition() const {
    view_.shown_->cut();
}

CanvasScene& CanvasTool::scene() const {
    return *view_.scene_;
}

QPoint CanvasTool::pressedAt() const {
    return view_.pressedAt_;
}

bool CanvasTool::isPressed() const {
    return view_.pressed_;
}

bool CanvasTool::isDrag(const QMouseEvent& event) const {
    return (event.buttons() | event.button()) & Qt::LeftButton &&
           (event.pos() - pressedAt()).manhattanLength() >= QApplication::startDragDistance();
}

QRect CanvasTool::inView(const diagram::Box& box) const {
    return box.empty() ? QRect() : view_.viewportTransform().mapRect(toQt(box)).toRect();
}

QVector<Part> CanvasTool::selectionOr(const Part& part) const {
    return view_.selection().contains(part) ? view_.selection() : QVector<Part>{part};
}

void CanvasTool::cancelOthers() const {
    view_.cancelTools(this);
}

void CanvasTool::raise() {
    view_.tools_.move(view_.tools_.indexOf(this), 0);
}

} // namespace maqueta::views
