// The panel of a student has, always in this order: title, task, goals, what must hold all the
// time, hints, and the way to hand in. It draws and asks, and decides nothing.
#pragma once

#include "views/lessons/exercise/exercise_state.h"

#include <QWidget>

class QBoxLayout;
class QLabel;
class QPushButton;
class QScrollArea;

namespace maqueta::views {

class GoalRow;

// The file that was last handed in holds the work as it stood at this moment.
struct HandedIn {
    int met = 0;
    int broken = 0;
    sim::Time at = {};
    friend bool operator==(const HandedIn&, const HandedIn&) = default;
};

class ExercisePanel final : public QWidget {
    Q_OBJECT

public:
    // What is dropped when room is short, in this order. What still does not fit scrolls.
    enum class GivenWay : quint8 { Nothing, SecondLines, EarlierHints, MetGoals, Task };

    explicit ExercisePanel(QWidget* parent = nullptr);

    void setState(const ExerciseState& state);
    void setPlace(int number, int of);  // "Exercise 3 of 6". 0 hides it.
    void setNext(const QString& title); // Offered once the exercise is solved.
    void setHandedIn(const std::optional<HandedIn>& handedIn);
    // The goals count from 0, and the rules follow them. With -1 the first open goal stands out.
    void setChosen(int index);
    GivenWay givenWay() const { return givenWay_; }

Q_SIGNALS:
    void chosen(int index);
    void hintWanted();
    void failedCopyWanted(int goal);
    void goBackWanted(int rule);
    void startAgainWanted();
    void handInWanted();
    void nextWanted();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Row {
        GoalRow* row;
        QPushButton* link; // Below the row.
    };
    void addRows(QBoxLayout* into, QVector<Row>& rows, std::size_t count, bool rules);
    QWidget* makeOutcome();
    QWidget* makeHints();
    void restyle();
    void fit();
    void fill();
    void fillTools();
    void fillOutcome();
    void fillHandedIn();
    void fillGoals();
    void fillRules();
    void fillHints();

    ExerciseState state_;
    std::pair<int, int> place_;
    QString nextTitle_;
    std::optional<HandedIn> handedIn_;
    int chosen_ = -1;
    GivenWay givenWay_ = GivenWay::Nothing;
    QScrollArea* scroll_ = nullptr;
    QLabel *about_ = nullptr, *title_ = nullptr, *task_ = nullptr, *tools_ = nullptr;
    QLabel *goalsHead_ = nullptr, *metCount_ = nullptr, *rulesHead_ = nullptr;
    GoalRow* metGoals_ = nullptr;
    QVector<Row> goals_, rules_;
    QWidget* outcome_ = nullptr;
    GoalRow* verdict_ = nullptr;
    QPushButton* next_ = nullptr;
    QLabel* handedInNote_ = nullptr;
    QWidget* hints_ = nullptr;
    QLabel *bulb_ = nullptr, *hintHead_ = nullptr, *hintFor_ = nullptr;
    QLabel *earlierHints_ = nullptr, *hint_ = nullptr, *hintNote_ = nullptr;
    QBoxLayout* buttons_ = nullptr;
    QPushButton *nextHint_ = nullptr, *again_ = nullptr, *handIn_ = nullptr;
};

} // namespace maqueta::views
