// The teacher's panel has what belongs to no moment: the title, the task, the goals, the tools, the
// outcome of the check, and the next step. It changes a copy of the draft, and tells of it.
#pragma once

#include "lessons/exercise/check.h"
#include "lessons/recording/draft.h"
#include "views/lessons/recording/draft_goal_row.h"

class QProgressBar;
class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace maqueta::views {

class RecordingPanel final : public QWidget {
    Q_OBJECT

public:
    explicit RecordingPanel(QWidget* parent);

    lessons::Language language() const { return lessons::Language(languages_->current()); }
    void setLanguage(lessons::Language language);
    void setDraft(const lessons::Draft& draft, const lessons::Tools& tools);
    // The row of a goal that is being chosen stands below the others.
    void setOffered(const std::optional<DraftGoalRow::Facts>& offered);
    // `part` goes from 0 to 1 while the check runs.
    void setCheck(const std::vector<lessons::Finding>& findings, std::optional<double> part);
    void setNextStep(const QString& text, bool maySave);
    void typeOverGoal(int index); // The rules count after the goals.

    QSize sizeHint() const override;

Q_SIGNALS:
    // Changes of one field in a row are one step of undo. A change without a field is its own.
    void edited(const maqueta::lessons::Draft& draft, const QString& what, const QString& field);
    void languageChosen();
    void goalWanted();
    void tryWanted();
    void saveForClassWanted();
    void saveWorkWanted();

protected:
    void changeEvent(QEvent* event) override;

private:
    struct Field {
        lessons::Words lessons::Draft::*words;
        QLabel* label;
        WordsEdit* edit;
    };
    Field makeField(lessons::Words lessons::Draft::*words, const char* name, QWidget* parent);
    void makeGoals(QVBoxLayout& rows);
    void makeTools(QVBoxLayout& rows);
    void makeFoot(QVBoxLayout& rows);
    void retranslate();
    void showGoals();
    void removeGoal(std::size_t index);

    lessons::Draft draft_;
    lessons::Tools tools_;
    std::optional<DraftGoalRow::Facts> offered_;
    SegmentSwitch* languages_;
    QScrollArea* scroll_;
    Field title_{}, task_{}, subtitle_{}, nowYou_{}, note_{};
    QWidget* exercise_; // Holds what only an exercise has.
    QLabel *goalsTitle_ = nullptr, *toolsTitle_ = nullptr, *checkTitle_, *next_ = nullptr;
    QToolButton *addGoal_ = nullptr, *outcome_ = nullptr, *saveWork_ = nullptr;
    QVector<DraftGoalRow*> goals_;
    DraftGoalRow* offeredRow_ = nullptr;
    QVector<QToolButton*> toolButtons_;
    QFrame* findings_;
    QProgressBar* progress_ = nullptr;
    QPushButton *try_ = nullptr, *save_ = nullptr;
};

} // namespace maqueta::views
