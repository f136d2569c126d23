#include "views/lessons/recording/board_picker.h"

#include "views/canvas/canvas_view.h"
#include "views/style/system_keys.h"

#include <QKeyEvent>

namespace maqueta::views {

bool BoardPicker::press(const QMouseEvent&) {
    pressed_ = true;
    return mode_ == Mode::Choosing;
}

bool BoardPicker::release(const QMouseEvent& event) {
    if (!std::exchange(pressed_, false) || mode_ == Mode::Off) return false;
    const bool choosing = mode_ == Mode::Choosing;
    if (!isDrag(event))
        Q_EMIT picked(view().partAt(pressedAt()),
                      event.modifiers().testAnyFlags(Qt::ShiftModifier | Qt::ControlModifier));
    return choosing;
}

bool BoardPicker::key(const QKeyEvent& event) {
    if (mode_ == Mode::Off) return false;
    if (event.key() == Qt::Key_Escape)
        Q_EMIT left();
    else if (isEnterKey(event.key()))
        Q_EMIT picked(view().current(), event.modifiers().testFlag(Qt::ShiftModifier));
    else
        return false;
    return true;
}

std::optional<Qt::CursorShape> BoardPicker::cursorAt(QPoint) const {
    return mode_ == Mode::Choosing ? std::optional(Qt::PointingHandCursor) : std::nullopt;
}

} // namespace maqueta::views
