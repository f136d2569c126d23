// Drags that end on the canvas, and the one that begins there.
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/controls/cut_editor.h"
#include "views/canvas/drag/drop.h"
#include "views/canvas/wiring/drop_tool.h"
#include "views/palette/fly_back.h"
#include "views/style/glyphs.h"

#include <QDrag>
#include <QDragEnterEvent>
#include <QMimeData>

#include <chrono>

namespace maqueta::views {
namespace {

constexpr double smallestDrop = 32; // pixels
constexpr QSize photoSize{40, 32};
constexpr std::chrono::milliseconds longestWait{1000}; // for a machine that was dropped

} // namespace

void CanvasView::dragSnapshot() {
    dragPart(QStringLiteral("snapshot:%1").arg(pressedPart_.snapshot), [](Drawing& d) {
        d.box(QRectF(QPointF(1, 1), QSizeF(photoSize) - QSizeF(2, 2)), 6, d(Tone::Canvas),
              d(Tone::Ink), 1.6);
        d.strokeAt({20, 16}, cameraGlyph(), d(Tone::Ink), 1.8);
    });
}

// It stays where it is: what is dragged is its question.
void CanvasView::dragPod() {
    const ObjectReference& pod = pressedPart_.object;
    dragPart(QStringLiteral("asks:%1/%2").arg(pod.ns, pod.name), [](Drawing& d) {
        d.fill(hexagon({20, 16}, 13), d(Tone::Canvas));
        d.stroke(hexagon({20, 16}, 13), d(Tone::Ink), 1.8);
        d.text({20, 20.5}, QStringLiteral("?"),
               {.px = 13, .weight = semiBold, .ink = d(Tone::Ink), .align = Qt::AlignHCenter});
    });
}

void CanvasView::dragPart(const QString& item, const std::function<void(Drawing&)>& draw) {
    gesture_ = Gesture::None;
    QPixmap picture(photoSize * 2);
    picture.setDevicePixelRatio(2);
    picture.fill(Qt::transparent);
    QPainter painter(&picture);
    painter.setRenderHint(QPainter::Antialiasing);
    Look look = scene_->look();
    look.scale = 1;
    Drawing d(painter, look);
    draw(d);
    painter.end();
    auto* drag = new QDrag(this);
    drag->setMimeData(dragOf(item));
    drag->setPixmap(picture);
    drag->setHotSpot({20, 16});
    const QPoint home = mapFromScene(boxOf(pressedPart_).center());
    if (drag->exec(Qt::CopyAction) == Qt::IgnoreAction)
        flyBack(picture, QCursor::pos(), viewport()->mapToGlobal(home), window(),
                frame_.reducedMotion);
}

void CanvasView::dragEnterEvent(QDragEnterEvent* event) {
    const DragItem item = draggedItem(event->mimeData());
    if (isNothing(item) || scene_->empty()) {
        event->ignore();
        return;
    }
    event->acceptProposedAction();
    beginDrop(item);
}

void CanvasView::setOpinions(const QVector<NodeOpinion>& opinions) {
    if (isNothing(scene_->marks().dragged)) return;
    scene_->editMarks().context.opinions = opinions;
    scene_->update();
}

void CanvasView::setVictims(const QVector<Part>& pods) {
    if (pods == scene_->marks().victims) return;
    scene_->editMarks().victims = pods;
    scene_->update();
}

Part CanvasView::dropPartAt(QPoint viewportPoint) const {
    return scene_->dropPartAt(mapToScene(viewportPoint), smallestDrop / transform().m11());
}

DropVerdict CanvasView::dragOver(QPoint at, Qt::KeyboardModifiers keys) {
    if (drops_->active()) return drops_->dragOver(at, keys);
    dragAt_ = at;
    Marks& marks = scene_->editMarks();
    marks.dragAt = mapToScene(at);
    marks.context.pinned = isWorkload(marks.dragged) && (keys & Qt::ShiftModifier);
    marks.dropTarget = dropPartAt(at);
    const DropVerdict verdict = scene_->verdictFor(marks.dropTarget);
    dragSays_ = verdict.says;
    scene_->update();
    return verdict;
}

void CanvasView::dragMoveEvent(QDragMoveEvent* event) {
    event->setAccepted(dragOver(event->position().toPoint(), event->modifiers()).accepted);
}

// A click instead of a drag: for hands that cannot hold a button down.
void CanvasView::arm(const DragItem& item) {
    if (item == armed_) return;
    endDrag();
    armed_ = item;
    if (isNothing(item) || scene_->empty()) return;
    beginDrop(item);
    viewport()->setCursor(Qt::CrossCursor);
}

void CanvasView::beginDrop(const DragItem& item) {
    awaited_.stop();
    cut_.reset();
    if (CanvasTool* busy = busyTool()) busy->cancel();
    if (drops_->begin(item)) return;
    dragOnScene(item);
    Q_EMIT dragBegan(item);
}

void CanvasView::endDrag() {
    awaited_.stop();
    dragSays_.clear();
    drops_->cancel();
    dragOnScene({});
}

// The picture makes room for a machine, or takes it back.
void CanvasView::dragOnScene(const DragItem& item) {
    const diagram::Box before = scene_->layout().bounds;
    scene_->drag(item);
    if (fitted_ && scene_->layout().bounds != before) fit();
}

void CanvasView::dragLeaveEvent(QDragLeaveEvent*) {
    endDrag();
}

void CanvasView::dropEvent(QDropEvent* event) {
    if (drops_->active()) dragOver(event->position().toPoint(), event->modifiers());
    event->setAccepted(dropAt(event->position().toPoint()));
}

bool CanvasView::dropAt(QPoint at) {
    if (drops_->active()) {
        setFocus();
        return drops_->drop();
    }
    const DragItem item = scene_->marks().dragged;
    const Part target = dropPartAt(at);
    const bool accepted = scene_->verdictFor(target).accepted;
    const bool pinned = scene_->marks().context.pinned;
    const QPointF where = mapToScene(at);
    if (accepted && !scene_->newcomer().isEmpty()) {
        dragSays_.clear();
        awaited_.start(longestWait);
    } else {
        endDrag();
    }
    if (!accepted) return false;
    setFocus(); // Space pauses from now on, also after a form that the drop opens
    if (item == DragItem(Tool::Partition)) {
        cut_ = std::make_unique<CutEditor>(*scene_, where.x(), QStringList{});
        scene_->update();
    } else {
        if (std::holds_alternative<NewVisitors>(item)) settlePlaces();
        Q_EMIT dropped(item, target, where, pinned);
    }
    return true;
}

} // namespace maqueta::views
