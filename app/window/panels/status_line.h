// The status bar: the cluster's clock, how its parts are, which branch is shown, and the buttons
// that open the dock's pages.
#pragma once

#include "app/playback/moment.h"

#include <QLabel>
#include <QStatusBar>
#include <QToolButton>

#include <array>

namespace maqueta::app {

class StatusLine : public QStatusBar {
    Q_OBJECT

public:
    StatusLine(const QVector<QToolButton*>& openers, QWidget* parent);

    QToolButton* branch() const { return branch_; } // with the menu of branches
    void addButton(QToolButton* button);            // The figures give way to it while it is shown.
    // `hasFile`: the document was saved once, or opened from a file.
    void setMoment(const Moment& moment, bool hasFile);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void fit();

    QLabel* clock_;
    struct {
        QLabel* origin;
        QLabel* copy;
        QLabel* control;
        QLabel* etcd;
        QLabel* workers;
        QLabel* pods;
        QLabel* visits;
        QLabel* latency;
    } figures_;
    std::array<QLabel*, 8> all_; // of the figures
    QToolButton* branch_;
    QVector<QToolButton*> openers_;
};

} // namespace maqueta::app
