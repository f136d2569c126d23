// The window's way to lessons: the strip of cards and the menu.
#include "app/session/lesson_catalog.h"
#include "app/window/main_window.h"
#include "views/lessons/lesson_words.h"
#include "views/style/fonts.h"

namespace maqueta::app {

void MainWindow::startLesson(const QString& id) {
    files_->leave([this, id] {
        const auto lesson = loadLesson(id);
        using Of = lessons::Lesson::Subject;
        const Of subject = lesson ? lesson->subject : Of::ControlPlane;
        showSubject(subject == Of::Workloads ? diagram::Subject::Workloads
                    : subject == Of::Traffic ? diagram::Subject::Traffic
                                             : diagram::Subject::ControlPlane);
        session_.openLesson(id);
    });
}

void MainWindow::makeLessonCards() {
    QVector<views::LessonCard> cards;
    for (const QString& id : welcomeLessons())
        if (const auto lesson = loadLesson(id))
            cards.append(
                {id, views::inLanguage(lesson->title), views::inLanguage(lesson->subtitle)});
    lessons_->setCards(cards);
    dock_->setLessonCards(cards);
    showLessons();
}

// Not while presenting; and where there is little room, not beside the dock. The same holds for the
// subjects' tabs, whose keys go on working.
void MainWindow::showLessons() {
    const bool panel = makeRoomForPanel();
    const bool room = height() >= (dock_->openPage() ? roomyHeight : smallHeight);
    subjects_->setVisible(room && height() >= lowHeight && !panel);
    const bool crowded = views::panelScale() > 1 && height() < views::scaled(lowHeight);
    lessons_->setVisible(preferences_.settings().value("lessons", !crowded).toBool() &&
                         !isPresenting() && room);
}

void MainWindow::makeLessonMenu() {
    QMenu* menu = top_->addMenu(tr("&Lessons"));
    for (const QStringList& ids : {welcomeLessons(), nodeLessons(), workloadLessons()}) {
        for (const QString& id : ids)
            if (const auto lesson = loadLesson(id))
                add(menu, views::inLanguage(lesson->title), {}, [this, id] { startLesson(id); });
        menu->addSeparator();
    }
    add(menu, tr("Start-up: from power-on"), {},
        [this] { startLesson(QStringLiteral("start-up")); });
    menu->addSeparator();
    QAction* shown = add(menu, tr("Show the lessons under the menus"), {}, [this] {
        preferences_.settings().setValue("lessons", !lessons_->isVisible());
        showLessons();
    });
    shown->setCheckable(true);
    connect(menu, &QMenu::aboutToShow, shown,
            [this, shown] { shown->setChecked(lessons_->isVisible()); });
}

} // namespace maqueta::app
