// A bar above the canvas, not a box in front of it: work of runs that ended unexpectedly can be
// looked at, brought back, or thrown away, one after another.
#pragma once

#include "app/window/files/autosave.h"

#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QWidget>

namespace maqueta::app {

class RecoveryBar : public QWidget {
    Q_OBJECT

public:
    explicit RecoveryBar(QWidget* parent = nullptr);

    void setWork(const std::vector<KeptWork>& work);

Q_SIGNALS:
    void restoreWanted(const QString& copy);
    void forgetWanted(const QString& copy);

protected:
    void changeEvent(QEvent* event) override;

private:
    void retranslate();

    std::vector<KeptWork> work_;
    QLabel* words_;
    QComboBox* choice_;
    QPushButton* restore_;
    QPushButton* forget_;
};

} // namespace maqueta::app
