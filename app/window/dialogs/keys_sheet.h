// The sheet lists every key in the window's table of actions, menu by menu.
#pragma once

#include "app/window/actions/action_registry.h"

#include <QDialog>

namespace maqueta::app {

class KeysSheet : public QDialog {
    Q_OBJECT

public:
    KeysSheet(const ActionRegistry& registry, QWidget* parent);
};

} // namespace maqueta::app
