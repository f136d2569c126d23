// Every sign of the canvas and what it means.
#pragma once

#include "views/style/theme.h"

#include <QDialog>

namespace maqueta::app {

class SignsSheet : public QDialog {
    Q_OBJECT

public:
    SignsSheet(views::Theme theme, QWidget* parent);
};

} // namespace maqueta::app
