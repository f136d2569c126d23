// These plain structs cross between a shell's tab and the session's thread.
#pragma once

#include "views/canvas/object_reference.h"

#include <QByteArray>

namespace maqueta::app {

struct ShellWish {
    QString id = {}; // The window chooses it, and no other shell of any document has it.
    views::ObjectReference pod = {};
    QString container = {}; // Without a name it is the one that kubectl would take.
};

// It brings a terminal from what it showed to what there is at the shown moment.
struct ShellScreen {
    QString id = {};
    bool clears = false;
    QByteArray bytes = {};
    QString notice = {}; // It says why the shell takes no keys, and is empty while it does.
};

} // namespace maqueta::app
