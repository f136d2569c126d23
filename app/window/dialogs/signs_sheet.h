// A searchable sheet of every symbol on the canvas, with its meaning.
#pragma once

#include "views/canvas/legend/sign_table.h"

#include <QDialog>
#include <QScrollArea>

namespace maqueta::app {

class SignsSheet : public QDialog {
    Q_OBJECT

public:
    SignsSheet(views::Theme theme, QWidget* parent);

private:
    void showWhatFits(const QString& letters);

    views::Theme theme_;
    std::vector<views::SignGroup> groups_;
    QScrollArea* area_;
    int columns_ = 2;
};

} // namespace maqueta::app
