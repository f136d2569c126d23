// Plain data that passes between a shell's tab and the session's thread.
#pragma once

#include "views/canvas/object_reference.h"

#include <QByteArray>

namespace maqueta::app {

struct ShellRequest {
    QString id = {}; // The window chooses it, and no other shell of any document has it.
    views::ObjectReference pod = {};
    QString container = {}; // Empty means kubectl's default container.
};

// The update that brings a terminal to the state at the shown moment.
struct ShellScreen {
    QString id = {};
    bool clears = false;
    QByteArray bytes = {};
    QString notice = {}; // Why the shell takes no keys. Empty while it does.
};

} // namespace maqueta::app
