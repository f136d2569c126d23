// The card below the palette that lists five things to try, and ticks those that are done.
//
// A click on a step performs it. A step is ticked by what happens in the cluster, whatever caused
// it.
#pragma once

#include <QFrame>
#include <QLabel>
#include <QToolButton>

#include <array>
#include <bitset>

namespace maqueta::views {

class FirstStepsCard final : public QFrame {
    Q_OBJECT

public:
    enum Step : quint8 { AddWorker, Deploy, Failover, Restore, Export, StepCount };
    using Steps = std::bitset<StepCount>;

    explicit FirstStepsCard(QWidget* parent = nullptr);

    void setDone(Steps done);
    // It shows only the next step, to leave room for another card.
    void setCompact(bool compact);
    Step next() const; // The first that is not done, or StepCount.

Q_SIGNALS:
    void chosen(int step);
    void lessonWanted();
    void closeWanted();

protected:
    void changeEvent(QEvent* event) override;

private:
    void fill();
    void showSteps();

    QLabel* title_;
    QLabel* count_;
    QToolButton* close_;
    std::array<QToolButton*, StepCount> steps_{};
    QToolButton* lesson_;
    Steps done_;
    Steps passed_; // Those that were done when the steps were last shown.
    bool compact_ = false;
};

} // namespace maqueta::views
