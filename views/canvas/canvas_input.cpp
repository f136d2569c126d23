// What the mouse means on the canvas.
#include "cluster/picture/workload_trouble.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/controls/cut_editor.h"
#include "views/canvas/wiring/canvas_tool.h"
#include "views/canvas/words.h"
#include "views/glossary/glossary.h"
#include "views/style/trace_words.h"

#include <QApplication>
#include <QContextMenuEvent>
#include <QMouseEvent>
#include <QToolTip>
#include <QWheelEvent>

#include <cmath>

namespace maqueta::views {
namespace {

constexpr double zoomStep = 1.0015; // per unit of the wheel's angle

// A pod, a plate or a sign may lack the room for all that it has to say.
QString stateInTip(const CanvasScene& scene, const Part& part) {
    if (part.kind == Part::Kind::Object) {
        if (!scene.board()) return scene.spoken(part);
        // A card of the board may lack the room for these words.
        const cluster::Trouble trouble = cluster::troubleOfWorkload(
            scene.picture(), part.object.kind.toStdString(), part.object.ns.toStdString(),
            part.object.name.toStdString());
        if (trouble.empty()) return {};
        return QString::fromStdString(trouble.word) +
               (trouble.plain.empty() ? QString()
                                      : QStringLiteral(": ") + sentenceText(trouble.plain));
    }
    if (part.kind == Part::Kind::Machine) {
        // These words explain its badge, such as "Ready? 58 s".
        const cluster::MachinePicture* m = scene.picture().machine(part.machine.toStdString());
        const bool doubtful = m && m->registered &&
                              (!m->on || !m->plugged || !m->ready ||
                               scene.picture().now - m->lastRenewal > sim::seconds(10));
        return doubtful ? scene.spoken(part) : QString();
    }
    if (part.kind != Part::Kind::Pod) return {};
    const cluster::PodPicture* pod =
        scene.picture().pod(part.object.ns.toStdString(), part.object.name.toStdString());
    return pod ? part.object.name + QStringLiteral(": ") + podInWords(scene.picture(), *pod)
               : QString();
}

} // namespace

void CanvasView::wheelEvent(QWheelEvent* event) {
    const QPoint angle = event->angleDelta();
    if (std::abs(angle.x()) > std::abs(angle.y()))
        pan({angle.x() / 2, 0});
    else if (event->modifiers() & Qt::ShiftModifier)
        pan({0, angle.y() / 2});
    else
        zoomTo(event->position().toPoint(), transform().m11() * std::pow(zoomStep, angle.y()));
    event->accept();
}

// --- press, move, release

void CanvasView::mousePressEvent(QMouseEvent* event) {
    pressedAt_ = event->position().toPoint();
    lastPan_ = pressedAt_;
    if (event->button() == Qt::MiddleButton || (event->button() == Qt::LeftButton && spaceHeld_)) {
        panning_ = true;
        viewport()->setCursor(Qt::ClosedHandCursor);
        return;
    }
    if (event->button() != Qt::LeftButton || scene_->empty()) return;
    if (cut_) return pressInCut(pressedAt_);
    const bool placesObject = !isNothing(armed_) && !std::holds_alternative<NewNote>(armed_);
    if (!placesObject && offer(&CanvasTool::press, *event)) return;
    if (!isNothing(armed_)) {
        const DropVerdict verdict = dragOver(pressedAt_, event->modifiers());
        if (!verdict.accepted) { // it stays armed
            Q_EMIT refused(verdict.says);
            return;
        }
        armed_ = {};
        Q_EMIT placed();
        dropAt(pressedAt_);
        return;
    }
    pressedPart_ = partAt(pressedAt_);
    gesture_ = Gesture::Click;
    // A zone is taken by its name or its ground, with all that stands on it.
    if (const QVector<Part> zone = scene_->zoneAt(mapToScene(pressedAt_));
        !pressedPart_ && !zone.isEmpty()) {
        gesture_ = Gesture::Zone;
        select(zone);
    }
    scene_->editMarks().focused = {};
    pressedSwitch_ = switchAt(pressedAt_);
    if (pressedPart_.kind == Part::Kind::Machine && !pressedSwitch_.isEmpty())
        gesture_ = Gesture::Switch;
    else if (pressedPart_.kind == Part::Kind::Shelf && scene_->cameraAt(mapToScene(pressedAt_)))
        gesture_ = Gesture::Camera;
}

QString CanvasView::switchAt(QPoint viewportPoint) const {
    return scene_->powerSwitchAt(mapToScene(viewportPoint));
}

void CanvasView::pressInCut(QPoint at) {
    switch (cut_->barAt(at)) {
    case CutEditor::Hit::Apply: return finishCut(true);
    case CutEditor::Hit::Cancel: return finishCut(false);
    case CutEditor::Hit::Direction: cut_->turn(); break;
    case CutEditor::Hit::None: {
        const QPointF scene = mapToScene(at);
        const Part part = partAt(at);
        if (cut_->arrowsAt(scene))
            cut_->turn();
        else if (part.kind == Part::Kind::Network)
            cut_->moveLine(scene.x());
        else if (!part.machine.isEmpty())
            cut_->toggle(part.machine);
        break;
    }
    }
    scene_->update();
}

void CanvasView::finishCut(bool apply) {
    if (apply && !cut_->complete()) return;
    const std::unique_ptr<CutEditor> cut = std::move(cut_);
    scene_->update();
    if (!apply) return;
    const bool fromB = cut->direction() == CutEditor::Direction::FromB;
    Q_EMIT cutWanted(cut->side(!fromB), cut->side(fromB),
                     cut->direction() != CutEditor::Direction::Both);
}

void CanvasView::beginCut(const QStringList& oneSide) {
    if (scene_->empty()) return;
    const diagram::Box& road = scene_->layout().highway;
    cut_ = std::make_unique<CutEditor>(*scene_, road.centre().x, oneSide);
    // A menu that asked for it gives the focus back to somebody else first.
    QTimer::singleShot(0, this, [this] { setFocus(); });
    scene_->update();
}

void CanvasView::pan(QPoint by) {
    fitted_ = false;
    setSceneRect(sceneRect().translated(QPointF(-by) / transform().m11()));
    seenChanged();
}

QString CanvasView::tipAt(QPoint viewportPoint) const {
    if (scene_->empty() || cut_ || !isNothing(armed_) || busyTool()) return {};
    for (const CanvasTool* tool : tools_)
        if (const QString tip = tool->tipAt(viewportPoint); !tip.isEmpty()) return tip;
    if (const cluster::MachinePicture* machine = machineOf(switchAt(viewportPoint)))
        return (machine->on ? tr("A click cuts the power of %1.") : tr("A click switches %1 on."))
            .arg(QString::fromStdString(machine->spec.name));
    const Part part = partAt(viewportPoint);
    if (part.kind != Part::Kind::Fault) {
        const QString state = stateInTip(*scene_, part),
                      meaning = explained(part, scene_->picture());
        return state.isEmpty() || meaning.isEmpty() ? state + meaning : state + '\n' + meaning;
    }
    const auto& faults = scene_->picture().faults;
    if (part.fault >= faults.size()) return {};
    return tr("%1. A click heals it.").arg(sentenceText(faults[part.fault].says));
}

void CanvasView::hover(QPoint viewportPoint) {
    const Part part = scene_->empty() ? Part{} : partAt(viewportPoint);
    const bool clickable = !switchAt(viewportPoint).isEmpty() ||
                           scene_->cameraAt(mapToScene(viewportPoint)) ||
                           part.kind == Part::Kind::Fault;
    Qt::CursorShape shape = clickable ? Qt::PointingHandCursor : Qt::ArrowCursor;
    for (const CanvasTool* tool : std::as_const(tools_))
        shape = tool->cursorAt(viewportPoint).value_or(shape);
    viewport()->setCursor(spaceHeld_ ? Qt::OpenHandCursor : shape);
    if (part == hovered_) return;
    hovered_ = part;
    scene_->editMarks().hovered = part;
    QToolTip::hideText(); // it was about the part before
    scene_->update();
    Q_EMIT partHovered(part);
}

void CanvasView::mouseMoveEvent(QMouseEvent* event) {
    const QPoint at = event->position().toPoint();
    if (panning_) {
        pan(at - lastPan_);
        lastPan_ = at;
        return;
    }
    if (const CanvasTool* taker = scene_->empty() ? nullptr : offer(&CanvasTool::move, *event)) {
        // The press has become this tool's drag, and is nobody else's.
        if (std::exchange(gesture_, Gesture::None) != Gesture::None)
            for (CanvasTool* tool : std::as_const(tools_))
                if (tool != taker) tool->cancel();
        return;
    }
    if (!(event->buttons() & Qt::LeftButton) || gesture_ == Gesture::None) {
        if (isNothing(armed_))
            hover(at);
        else
            dragOver(at, event->modifiers());
        return;
    }
    const bool far = isFar(at);
    if (gesture_ == Gesture::Click && far) beginDrag(event->globalPosition().toPoint());
    if (gesture_ == Gesture::Zone && far) beginMove();
    if (gesture_ == Gesture::Band) {
        band_ = QRect(pressedAt_, at).normalized();
        viewport()->update();
    } else if (gesture_ == Gesture::MoveCards) {
        moveCards(at, !(event->modifiers() & Qt::AltModifier));
    }
}

bool CanvasView::isFar(QPoint at) const {
    return (at - pressedAt_).manhattanLength() >= QApplication::startDragDistance();
}

void CanvasView::beginDrag(QPoint globalPosition) {
    switch (pressedPart_.kind) {
    case Part::Kind::Snapshot: dragSnapshot(); break;
    case Part::Kind::Pod:
        if (scene_->layout().as<diagram::TrafficLayout>()) return dragPod();
        gesture_ = Gesture::None;
        QToolTip::showText(globalPosition,
                           tr("Pods never move; delete it and its ReplicaSet makes another."),
                           this);
        break;
    case Part::Kind::Machine:
    case Part::Kind::Process: beginMove(); break;
    default: gesture_ = Gesture::Band; break;
    }
}

void CanvasView::mouseReleaseEvent(QMouseEvent* event) {
    const QPoint at = event->position().toPoint();
    if (panning_) {
        panning_ = false;
        hover(at);
        return;
    }
    if (event->button() != Qt::LeftButton) return;
    const Gesture gesture = std::exchange(gesture_, Gesture::None);
    if (!scene_->empty() && offer(&CanvasTool::release, *event)) return followExtent();
    const bool add = event->modifiers() & (Qt::ControlModifier | Qt::ShiftModifier);
    // What was pressed is meant, although the picture may have moved below a pointer that did not.
    const bool stayed = !isFar(at);
    switch (gesture) {
    case Gesture::Switch:
        if (stayed || switchAt(at) == pressedSwitch_) toggle(pressedSwitch_);
        break;
    case Gesture::Camera:
        if (stayed || scene_->cameraAt(mapToScene(at))) Q_EMIT snapshotWanted();
        break;
    case Gesture::Click:
        if (pressedPart_.kind == Part::Kind::Fault && partAt(at) == pressedPart_)
            Q_EMIT healWanted(int(pressedPart_.fault));
        else if (const auto* plane = scene_->layout().as<diagram::ControlPlaneLayout>();
                 plane && plane->firstPhoto > 0 && pressedPart_.kind == Part::Kind::Shelf)
            Q_EMIT contextMenuWanted(pressedPart_, viewport()->mapToGlobal(at));
        else
            clickSelect(pressedPart_, add);
        break;
    case Gesture::Band: {
        const QVector<Part> inside =
            scene_->partsIn(QRectF(mapToScene(band_.topLeft()), mapToScene(band_.bottomRight())));
        band_ = {};
        QVector<Part> parts = add ? selection() : QVector<Part>{};
        for (const Part& part : inside)
            if (!parts.contains(part)) parts.append(part);
        select(parts);
        viewport()->update();
        break;
    }
    case Gesture::MoveCards: finishMove(); break;
    case Gesture::Zone:
    case Gesture::None: break;
    }
}

void CanvasView::toggle(const QString& machine) {
    if (const auto* m = machineOf(machine)) Q_EMIT powerToggled(machine, !m->on);
}

const cluster::MachinePicture* CanvasView::machineOf(const QString& name) const {
    if (scene_->empty()) return nullptr;
    const std::string wanted = name.toStdString();
    for (const auto& machine : scene_->picture().machines)
        if (machine.spec.name == wanted) return &machine;
    return nullptr;
}

void CanvasView::clickSelect(const Part& part, bool add) {
    const bool selectable = part && part.kind != Part::Kind::Tray && part.kind != Part::Kind::Shelf;
    QVector<Part> parts = add ? selection() : QVector<Part>{};
    if (selectable) {
        if (add && parts.contains(part))
            parts.removeAll(part);
        else
            parts.append(part);
    }
    // The window may hold an object that this subject does not draw.
    if (parts.isEmpty() && selection().isEmpty()) Q_EMIT selectionChanged({});
    select(parts);
}

void CanvasView::mouseDoubleClickEvent(QMouseEvent* event) {
    const QPoint at = event->position().toPoint();
    // Two quick clicks on a switch, or while a cut is drawn, are two clicks.
    if (cut_ || !switchAt(at).isEmpty() || !isNothing(armed_)) {
        mousePressEvent(event);
        return;
    }
    if (scene_->empty() || offer(&CanvasTool::doubleClick, *event)) return;
    if (const Part part = partAt(at)) Q_EMIT activated(part);
}

void CanvasView::contextMenuEvent(QContextMenuEvent* event) {
    if (scene_->empty() || busyTool()) return;
    if (event->reason() == QContextMenuEvent::Mouse) {
        const Part part = partAt(event->pos());
        if (part && !selection().contains(part)) clickSelect(part, false);
        Q_EMIT contextMenuWanted(part, event->globalPos());
        return;
    }
    const Part part = current();
    const QPointF at = scene_->boxOf(part).center();
    Q_EMIT contextMenuWanted(part, viewport()->mapToGlobal(mapFromScene(at)));
}

} // namespace maqueta::views
