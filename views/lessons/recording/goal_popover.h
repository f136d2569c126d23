// The popover lists what is true of a thing on the board, and one line of it becomes a goal. The
// arrows choose a line, Left and Right choose when it must hold, and Enter takes it.
#pragma once

#include "views/lessons/recording/pin_signs.h"

#include <QListWidget>
#include <QSpinBox>

namespace maqueta::views {

struct OfferLine {
    QString says;
    QString atStart;
    bool changed = false;
    bool mayLast = true;
    bool mayBeRule = true;
};

class GoalPopover final : public QFrame {
    Q_OBJECT

public:
    enum class When : quint8 { AtEnd, ForSeconds, Always };

    // Deletes itself when it closes.
    GoalPopover(const QString& thing, QWidget* parent);
    // More lines may come while it is open. The chosen one stays chosen.
    void setLines(const QVector<OfferLine>& lines);
    // Opens below the head of a box on the screen, and stays inside `room`.
    void openAt(const QRect& thing, const QRect& room);
    When when() const { return When(when_->current()); }
    int seconds() const { return seconds_->value(); }
    int line() const; // -1 when no line can hold at the chosen time.

Q_SIGNALS:
    void changed();
    void taken();
    void closed();

protected:
    void hideEvent(QHideEvent*) override { Q_EMIT closed(); }
    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void showWhen();
    void fitLines();
    void take();

    QString thing_;
    QRect room_;
    QVector<OfferLine> lines_;
    QLabel* title_;
    QListWidget* list_;
    QLabel* none_;
    SegmentSwitch* when_;
    QSpinBox* seconds_;
};

} // namespace maqueta::views
