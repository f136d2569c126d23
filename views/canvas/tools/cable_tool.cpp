#include "views/canvas/tools/cable_tool.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/items/network_items.h"
#include "views/canvas/legend/machine_signs.h"

#include <QMouseEvent>

namespace maqueta::views {

QString CableTool::cableAt(QPoint at) const {
    const QString machine = machineOfCableAt(scene(), view().mapToScene(at));
    const bool isUncovered = view().partAt(at) == machinePart(machine);
    return isUncovered && scene().frame().switches ? machine : QString();
}

bool CableTool::isPlugged(const QString& machine) const {
    const cluster::MachinePicture* shown = scene().picture().machine(machine.toStdString());
    return shown && shown->plugged;
}

// A loose plug also snaps in anywhere on its machine, or on the network.
bool CableTool::isInSocket() const {
    constexpr double reach = 22; // pixels
    const diagram::Road* cable = cableOf(scene(), machine_);
    if (!cable || !plug_) return isPlugged(machine_);

    const QRectF card = view().boxOf(machinePart(machine_));
    return QLineF(*plug_, toQt(cable->points.front())).length() * view().zoom() < reach ||
           (!isPlugged(machine_) &&
            (card.contains(*plug_) || toQt(scene().layout().network).contains(*plug_)));
}

void CableTool::cancel() {
    machine_.clear();
    if (!std::exchange(plug_, {})) return;

    Q_EMIT view().dragExplained({}, {});
    scene().update();
}

// It leaves a mere click to the tool that selects the machine.
bool CableTool::press(const QMouseEvent& event) {
    machine_ = cableAt(event.pos());
    return false;
}

bool CableTool::move(const QMouseEvent& event) {
    if (machine_.isEmpty() || !(busy() || isDrag(event))) return false;
    plug_ = view().mapToScene(event.pos());

    const QString says = isPlugged(machine_) ? isInSocket() ? tr("Drag the plug away from %1")
                                                            : tr("Pull the cable of %1")
                         : isInSocket() ? tr("Plug the cable of %1 in")
                                             : tr("Drag the plug onto %1");
    Q_EMIT view().dragExplained({says.arg(machine_), view().forkNote()}, {});
    view().viewport()->setCursor(Qt::ClosedHandCursor);
    scene().update();
    return true;
}

bool CableTool::release(const QMouseEvent&) {
    const Part machine = machinePart(machine_);
    const std::optional<QPointF> at = plug_;
    const bool changes = isInSocket() != isPlugged(machine_);
    cancel();

    if (changes)
        Q_EMIT view().dropped(Tool::Cable, machine, *at, false);
    else if (at)
        Q_EMIT view().refused((isPlugged(machine.machine)
                                   ? tr("The plug is still in %1. Drag it further away.")
                                   : tr("The cable is still out. Drag its plug onto %1."))
                                  .arg(machine.machine));
    return at.has_value();
}

QString CableTool::tipAt(QPoint at) const {
    const QString machine = cableAt(at);
    if (machine.isEmpty()) return {};
    return (isPlugged(machine) ? tr("The cable of %1. Drag it out of its socket.")
                               : tr("Drag the plug onto %1"))
        .arg(machine);
}

std::optional<Qt::CursorShape> CableTool::cursorAt(QPoint at) const {
    return cableAt(at).isEmpty() ? std::nullopt : std::optional(Qt::OpenHandCursor);
}

void CableTool::drawScene(Drawing& d) const {
    const diagram::Road* cable = plug_ ? cableOf(scene(), machine_) : nullptr;
    if (!cable) return;

    const QPointF socket = toQt(cable->points.front()), network = toQt(cable->points.back());
    const QPointF plug = isInSocket() ? socket : *plug_;
    const QPointF slack(0, (plug.y() - network.y()) * 0.7);
    QPainterPath held(network);
    held.cubicTo(network + slack, plug - slack, plug);

    d.stroke(toQt(*cable, 6), d(Tone::Canvas), 16);
    d.dot(socket, 9, {}, d(Tone::Leader), 1.6);
    d.stroke(held, d(Tone::Leader), 5);
    drawPlug(d, plug, slack.y() > 0, Tone::Leader);
}

} // namespace maqueta::views
