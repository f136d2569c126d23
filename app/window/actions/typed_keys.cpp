#include "app/window/actions/typed_keys.h"

#include <QKeyEvent>

namespace maqueta::app {

bool readAsTypingOfWindows(QEvent& event) {
    if (event.type() != QEvent::ShortcutOverride && event.type() != QEvent::KeyPress) return false;
    auto& key = static_cast<QKeyEvent&>(event);
    const Qt::KeyboardModifiers altGr = Qt::ControlModifier | Qt::AltModifier;
    // No layout has a letter or a digit of ASCII under AltGr, so such a key is a shortcut.
    const QChar typed = key.text().isEmpty() ? QChar() : key.text().front();
    const bool plain = typed.unicode() < 0x80 && (typed.isLetterOrNumber() || typed.isSpace());
    if (key.modifiers().testFlags(altGr) && typed.isPrint() && !plain)
        key.setModifiers(key.modifiers() & ~altGr);
    const bool byNumber = key.modifiers() == (Qt::AltModifier | Qt::KeypadModifier) &&
                          key.key() >= Qt::Key_0 && key.key() <= Qt::Key_9;
    if (byNumber) key.accept();
    return byNumber;
}

} // namespace maqueta::app
