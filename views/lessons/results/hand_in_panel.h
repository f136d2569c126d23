// The panel beside the table shows one hand-in: its replay, and what its student did.
#pragma once

#include "views/chrome/elided_label.h"
#include "views/lessons/results/student_action_list.h"

class QBoxLayout;
class QPushButton;
class QToolButton;

namespace maqueta::views {

class HandInPanel final : public QWidget {
    Q_OBJECT

public:
    // The panel takes `replay` as its child, and only gives it its place.
    HandInPanel(QWidget* replay, QWidget* parent);

    void showGrade(const QString& name, const lessons::Lesson& lesson, const lessons::Grade& grade);
    // Shows a text instead of a replay.
    void showWords(const QString& title, const QString& words);
    void setNow(sim::Time now);
    void setClosable(bool closable);
    QPushButton* compareButton() const { return compare_; }
    QPushButton* firstErrorButton() const { return firstError_; } // The replay gives it its place.

Q_SIGNALS:
    void momentWanted(maqueta::sim::Time at);
    void openWanted();
    void closeWanted();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void retranslate();
    void fit();

    ElidedLabel* name_;
    ElidedLabel* standing_;
    QLabel* clock_;
    QToolButton* close_;
    QLabel* words_;
    QWidget* body_;
    ElidedLabel* heading_;
    ElidedLabel* howTo_;
    StudentActionList* studentActions_;
    QPushButton* firstError_;
    QPushButton* compare_;
    QPushButton* open_;
    QBoxLayout* buttons_;
    sim::Time now_;
    sim::Time errorAt_;
    bool idle_ = false; // The student did nothing.
};

} // namespace maqueta::views
