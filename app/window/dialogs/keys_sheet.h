// The window's keys and what they do.
#pragma once

#include <QDialog>

namespace maqueta::app {

class KeysSheet : public QDialog {
    Q_OBJECT

public:
    explicit KeysSheet(QWidget* parent);
};

} // namespace maqueta::app
