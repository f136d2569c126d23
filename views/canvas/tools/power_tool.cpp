#include "views/canvas/tools/power_tool.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"

#include <QMouseEvent>

namespace maqueta::views {

QString PowerTool::switchAt(QPoint at) const {
    return scene().powerSwitchAt(view().mapToScene(at));
}

bool PowerTool::press(const QMouseEvent& event) {
    // The badge of a fault may lie above a switch.
    if (view().partAt(event.pos()).kind != Part::Kind::Machine) return false;
    view().setFocusedPart({});
    pressed_ = switchAt(event.pos());
    return !pressed_.isEmpty();
}

bool PowerTool::release(const QMouseEvent& event) {
    const QString name = std::exchange(pressed_, {});
    const auto* machine = scene().picture().machine(name.toStdString());
    // What was pressed is meant, although the picture may have moved below a pointer that did not.
    if (machine && (!isDrag(event) || switchAt(event.pos()) == name))
        Q_EMIT view().powerToggled(name, !machine->on);
    return machine;
}

QString PowerTool::tipAt(QPoint at) const {
    const QString name = switchAt(at);
    const auto* machine = scene().picture().machine(name.toStdString());
    if (!machine) return {};
    return (machine->on ? tr("A click cuts the power of %1.") : tr("A click switches %1 on."))
        .arg(name);
}

std::optional<Qt::CursorShape> PowerTool::cursorAt(QPoint at) const {
    return switchAt(at).isEmpty() ? std::nullopt : std::optional(Qt::PointingHandCursor);
}

} // namespace maqueta::views
