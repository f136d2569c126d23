// Windows has two ways to type a character that look like shortcuts. AltGr arrives as Ctrl+Alt, and
// Alt with digits of the keypad gives a character by its number.
#pragma once

#include <QOperatingSystemVersion>

class QEvent;

namespace maqueta::app {

constexpr bool onWindows =
    QOperatingSystemVersion::currentType() == QOperatingSystemVersion::Windows;

// Takes Ctrl and Alt off a key that AltGr has typed, so that every field and terminal sees plain
// text. Returns true when it has kept a key from the shortcuts, and the event needs no receiver.
bool readAsTypingOfWindows(QEvent& event);

} // namespace maqueta::app
