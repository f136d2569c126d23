// The page that shows a course: its chapters, their lessons and exercises, and what comes next.
#pragma once

#include "views/lessons/browser/course_lists.h"
#include "views/lessons/browser/entry_details.h"

#include <QComboBox>
#include <QToolButton>

namespace maqueta::views {

class CourseBrowser final : public QWidget {
    Q_OBJECT

public:
    explicit CourseBrowser(QWidget* parent = nullptr);

    // Call it again after a change of language.
    void setState(const CourseState& state);
    // Chooses what comes next, and gives the entries the focus.
    void begin();
    // The page covers the caption, so it has its own line for notices.
    void notify(const QString& text, bool refusal);
    EntryDetails* details() const { return details_; }

Q_SIGNALS:
    void startWanted(const QString& name);
    void courseChosen(int index);
    void fileWanted();
    void folderWanted();
    void resetWanted();
    void forgetWanted(); // The shown folder is to leave the list of courses.
    void closeWanted();
    void languageChanged();

protected:
    void changeEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void showChosen();
    void shareRoom();

    QLabel* title_;
    QLabel* summary_;
    QLabel* notice_;
    QLabel* empty_;
    QComboBox* courses_;
    ChapterList* chapters_;
    LessonList* entries_;
    EntryDetails* details_;
    QPushButton* file_;
    QPushButton* folder_;
    QPushButton* close_;
    QToolButton* reset_;
    QToolButton* forget_;
    QLabel* keys_;
};

} // namespace maqueta::views
