// A bar above the canvas, not a box in front of it: work of runs that ended unexpectedly can be
// looked at, brought back, or thrown away, one after another.
#pragma once

#include "app/window/files/autosave.h"
#include "views/chrome/message_bar.h"

#include <QComboBox>
#include <QPushButton>

namespace maqueta::app {

class RecoveryBar : public views::MessageBar {
    Q_OBJECT

public:
    explicit RecoveryBar(QWidget* parent = nullptr);

    // Hides when there is none.
    void setWork(const std::vector<KeptWork>& work);

Q_SIGNALS:
    void restoreWanted(const QString& copy);
    void forgetWanted(const QString& copy);

private:
    void retranslate();

    std::vector<KeptWork> work_;
    QComboBox* choice_;
    QPushButton* forget_;
};

} // namespace maqueta::app
