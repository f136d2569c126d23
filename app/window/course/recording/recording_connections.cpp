#include "app/window/course/recording/recording_connections.h"

#include "app/course/lesson_file.h"
#include "app/window/course/browser/course_connections.h"
#include "app/window/course/recording/goal_connections.h"
#include "app/window/course/recording/pin_connections.h"
#include "app/window/dialogs/common.h"
#include "app/window/files/document_files.h"
#include "app/window/files/picture_saver.h"
#include "app/window/frame/view_commands.h"
#include "app/window/panels/dock_pages.h"
#include "app/window/panels/window_layout.h"
#include "views/canvas/canvas_view.h"
#include "views/chrome/caption_strip.h"
#include "views/chrome/top_bar.h"
#include "views/lessons/lesson_words.h"
#include "views/style/file_names.h"
#include "views/style/system_keys.h"
#include "views/style/trace_words.h"

#include <QMessageBox>

namespace maqueta::app {

using views::RecordingPanel;

RecordingConnections::RecordingConnections(Workspace& workspace, CourseConnections& course)
    : Feature(workspace)
    , course_(course)
    , recorder_(new Recorder(*workspace.session, this))
    , edits_(new DraftEdits(workspace, *recorder_))
    , sign_(new views::RecordingSign(workspace.top))
    , panel_(new RecordingPanel(workspace.window))
    , bar_(new views::RecordingBar(workspace.window))
    , pins_(new PinConnections(workspace, *recorder_, *edits_, *bar_))
    , goals_(new GoalConnections(workspace, *recorder_, *edits_, *panel_)) {
    workspace.top->addSign(sign_);
    workspace.layout->addSidePanel(panel_);
    workspace.layout->addBottomPanel(bar_);
    connect(recorder_, &Recorder::activeChanged, this, &RecordingConnections::showPanels);
    connect(recorder_, &Recorder::changed, this, &RecordingConnections::showDraft);
    connect(recorder_, &Recorder::checkChanged, this, &RecordingConnections::showCheck);
    connect(recorder_, &Recorder::failed, this, &RecordingConnections::refuse);
    connect(edits_, &DraftEdits::changed, this, [this] {
        savesWhenChecked_ = false;
        showDraft();
    });
    connect(pins_, &PinConnections::goalWanted, goals_, &GoalConnections::ask);
    connect(&course, &CourseConnections::editWanted, this, &RecordingConnections::edit);
    workspace.pictures->findLesson = [this] { return lessonToExport(); };
    connect(workspace.layout, &WindowLayout::lookChanged, this, &RecordingConnections::showPanels);
    connect(workspace.dock, &views::Dock::pageChanged, this, &RecordingConnections::shareHeight);
    // The recorder has heard of it first. Pins would slide away below a film that plays.
    connect(workspace.session, &Session::opened, this, [this] {
        edits_->forget();
        if (!recorder_->active()) return;
        session().pause();
        workspace_.view->setSubject(recorder_->draft().subject);
    });
    connect(workspace.files, &DocumentFiles::documentNeeded, this, &RecordingConnections::comeBack);
    connect(sign_, &QToolButton::clicked, this, [this] {
        if (recorder_->trying()) return comeBack();
        QMenu menu(sign_);
        fillSignMenu(menu);
        menu.exec(sign_->mapToGlobal(sign_->rect().bottomLeft()));
    });
    connectPanel();
    workspace.window->installEventFilter(this);
}

void RecordingConnections::connectPanel() {
    connect(panel_, &RecordingPanel::edited, this,
            [this](const lessons::Draft& draft, const QString& what, const QString& field) {
                edits_->set(what, draft, field);
            });
    connect(panel_, &RecordingPanel::languageChosen, this, &RecordingConnections::showDraft);
    connect(panel_, &RecordingPanel::goalWanted, this,
            [this] { pins_->add(views::PinSign::Goals); });
    connect(panel_, &RecordingPanel::tryWanted, this, &RecordingConnections::tryAsStudent);
    connect(panel_, &RecordingPanel::saveForClassWanted, this, &RecordingConnections::saveForClass);
    connect(panel_, &RecordingPanel::saveWorkWanted, workspace_.files, &DocumentFiles::save);
}

void RecordingConnections::fillSignMenu(QMenu& menu) {
    menu.addAction(tr("Save your work, to go on later"), workspace_.files, &DocumentFiles::save);
    menu.addAction(tr("Save for the class…"), this, &RecordingConnections::saveForClass);
    if (const auto lesson = recorder_->lesson(); lesson && lesson->exercise)
        menu.addAction(tr("Export with the solution, for another teacher…"), this,
                       [this] { save(Copy::Own); });
    menu.addSeparator();
    menu.addAction(tr("End the recording…"), this, &RecordingConnections::end);
}

bool RecordingConnections::eventFilter(QObject*, QEvent* event) {
    if (event->type() == QEvent::Resize) shareHeight();
    if (event->type() != QEvent::LanguageChange) return false;
    showDraft();
    showCheck();
    return false;
}

std::vector<Action> RecordingConnections::actions() {
    const auto keys = [](const QString& names, const QString& text) {
        return Action::handledByView(views::withSystemKeys(names), text, "lessonKeys");
    };
    return {
        {"record", tr("Record"), {}, [this] { record(); }, [this] { return recorder_->active(); }},
        keys("N, Q, G, H", tr("Record: sentence, question, goal, hint")),
        keys("T", tr("Record: the exercise start")),
        keys("Ctrl+B", tr("Record: end the bold words")),
        keys("Ctrl + ← →", tr("Record: move a marker by a step")),
    };
}

// The draft as it stands, or else the lesson that is being told.
std::optional<LessonToExport> RecordingConnections::lessonToExport() const {
    if (recorder_->active()) {
        const base::Result<lessons::Lesson> made = recorder_->lesson();
        return LessonToExport{made ? QString::fromStdString(made->id) : QString(),
                              [made] { return base::Result<lessons::Lesson>(made); }};
    }
    const QString name = course_.shownLesson();
    return name.isEmpty() ? std::nullopt : std::optional(LessonToExport::named(name));
}

void RecordingConnections::record() {
    const auto moment = session().latest();
    if (!moment) return;
    if (recorder_->trying()) return comeBack();
    if (recorder_->active()) return end();
    // The run of an exercise holds what was done to the cluster before the student's turn.
    if (moment->exercise || moment->lesson.isExercise)
        return refuse(tr("Not in this exercise: open another cluster to record one of your own."));
    recorder_->start(workspace_.canvas->subject());
}

void RecordingConnections::edit(const QString& lesson) {
    auto loaded = loadLesson(lesson.toStdString());
    if (!loaded) return refuse(views::errorText(loaded.error()));
    workspace_.files->leave([this, opened = *std::move(loaded)] {
        workspace_.layout->showBoard();
        recorder_->edit(opened);
    });
}

void RecordingConnections::end() {
    const lessons::Draft& draft = recorder_->draft();
    if ((draft.pins.empty() && draft.title.empty() && draft.goals.empty()) ||
        confirmLoss(
            workspace_.window, tr("End the recording"),
            tr("Discard the sentences, goals and hints of this recording?"), tr("&Discard"),
            tr("The cluster and its run stay, and so do the lesson files that you have saved.")))
        recorder_->discard();
}

// A projector must not show the solution, so the panels go while somebody presents.
void RecordingConnections::showPanels() {
    const bool active = recorder_->active();
    if (std::exchange(wasActive_, active) != active) {
        edits_->forget();
        // A draft that has only the other language opens in that one.
        const lessons::Words& title = recorder_->draft().title;
        panel_->setLanguage(title.en.empty() == title.es.empty() ? views::windowLanguage()
                            : title.en.empty()                   ? lessons::Language::Spanish
                                                                 : lessons::Language::English);
    }
    const bool shown = active && !recorder_->trying() && !workspace_.layout->isPresenting();
    const QWidget* focus = workspace_.window->focusWidget();
    if (!shown && (panel_->isAncestorOf(focus) || bar_->isAncestorOf(focus)))
        workspace_.canvas->setFocus();
    savesWhenChecked_ = false;
    sign_->setVisible(active);
    panel_->setVisible(shown);
    bar_->setVisible(shown);
    pins_->setShown(shown);
    goals_->setShown(shown);
    shareHeight();
    showDraft();
    showCheck();
    workspace_.top->fit();
}

// The board keeps half of the window's height, and an open dock gets what the cards can spare.
void RecordingConnections::shareHeight() {
    constexpr int dockRoom = 150;
    const bool dockBelow = !workspace_.dock->isHidden() && !workspace_.dock->isBeside();
    bar_->setRoom(workspace_.window->height() / 2 - workspace_.top->height() -
                  workspace_.caption->sizeHint().height() -
                  (dockBelow ? views::scaled(dockRoom) : 0));
}

void RecordingConnections::showDraft() {
    const lessons::Draft& draft = recorder_->draft();
    workspace_.files->setLoss(
        !recorder_->active() ? QString()
        : draft.first(lessons::Pin::Kind::Turn)
            ? tr("Save keeps your work: the recording, with your solution. Discard loses what is "
                 "not saved of it. The file for the class does not hold your solution.")
            : tr("Save keeps your work, so that you can go on recording. Discard loses all that is "
                 "in no file yet."));
    if (!recorder_->active()) return;
    const QString says = recorder_->trying()                     ? tr("Back to the recording")
                         : draft.first(lessons::Pin::Kind::Turn) ? tr("Recording an exercise")
                                                                 : tr("Recording a lesson");
    if (says != sign_->text()) {
        sign_->setText(says);
        workspace_.top->fit();
    }
    panel_->setDraft(draft, recorder_->outline().tools);
    panel_->setNextStep(RecordingWords::nextStep(*recorder_), recorder_->check().passed());
    pins_->setLanguage(panel_->language());
    goals_->showDraft();
}

void RecordingConnections::showCheck() {
    const LessonCheck& check = recorder_->check();
    panel_->setCheck(check.findings,
                     check.running ? std::optional(double(check.done) / std::max(1, check.all))
                                   : std::nullopt);
    panel_->setNextStep(RecordingWords::nextStep(*recorder_), check.passed());
    if (savesWhenChecked_ && !check.running) {
        savesWhenChecked_ = false;
        QMetaObject::invokeMethod(this, &RecordingConnections::saveForClass, Qt::QueuedConnection);
    }
}

void RecordingConnections::tryAsStudent() {
    if (const auto lesson = recorder_->lesson(); !lesson)
        return refuse(views::errorText(lesson.error()));
    changedBeforeTrying_ = workspace_.files->typed().keep() || session().latest()->changed;
    recorder_->tryAsStudent();
}

// Whoever saves or leaves asks at once whether something has changed, before the session answers.
void RecordingConnections::comeBack() {
    if (!recorder_->trying()) return;
    workspace_.files->typed().keep(); // What was typed in the trial goes with it.
    recorder_->backToRecording();
    workspace_.files->setChanged(changedBeforeTrying_);
}

void RecordingConnections::saveForClass() {
    const LessonCheck& check = recorder_->check();
    if (check.passed()) return save(Copy::ForClass);
    const QString why = RecordingWords::failure(check);
    savesWhenChecked_ = why.isEmpty();
    workspace_.caption->notify(
        why.isEmpty()
            ? tr("It is saved as soon as its check has passed.")
            : tr("It is not ready for a class, but Ctrl+S saves the recording as it is. %1")
                  .arg(why),
        !why.isEmpty());
}

bool RecordingConnections::mayOutdateHandIns() {
    QMessageBox box(QMessageBox::Warning, tr("Save for the class"),
                    tr("Earlier submissions will not be graded against this version."),
                    QMessageBox::Save | QMessageBox::Cancel, workspace_.window);
    box.setInformativeText(
        tr("Its start, goals, rules or tools have changed. If students have the earlier file, keep "
           "it to grade their work, and save this one under another name."));
    return box.exec() == QMessageBox::Save;
}

// A draft that is no lesson yet can only be saved in its document.
void RecordingConnections::save(Copy copy) {
    const auto lesson = recorder_->lesson();
    if (!lesson) return workspace_.files->save();
    const bool own = copy == Copy::Own;
    if (!own && recorder_->outdatesHandIns(*lesson) && !mayOutdateHandIns()) return;
    const QString ending = views::toQString(lessons::fileEnding);
    const QString folderKey =
        own ? QStringLiteral("recording/ownFolder") : QStringLiteral("recording/classFolder");
    QSettings& settings = workspace_.preferences->settings();
    const QString name = QString::fromStdString(lesson->id);
    QString path =
        askSavePath(workspace_.window,
                    {own ? tr("Export with the solution") : tr("Save for the class"),
                     tr("Lessons (*.maqueta-lesson)"), ending.mid(1),
                     views::portableFileName(own ? tr("%1-with-solution").arg(name) : name, ending),
                     settings.value(folderKey).toString()});
    if (path.isEmpty()) return;
    if (!path.endsWith(ending, Qt::CaseInsensitive)) {
        path += ending;
        if (QFileInfo::exists(path))
            return refuse(tr("%1 is there already.").arg(views::shownPath(path)));
    }
    settings.setValue(folderKey, QFileInfo(path).absolutePath());
    const base::Status saved =
        saveLesson(own ? *lesson : lessons::forClass(*lesson), path.toStdString());
    if (!saved) return refuse(views::errorText(saved.error()));
    recorder_->noteSaved(*lesson, !own);
    const QString file = QFileInfo(path).fileName();
    notify(!lesson->exercise ? tr("%1 is saved.").arg(file)
           : own ? tr("%1 is saved. It holds your solution, so do not hand it out.").arg(file)
                 : tr("%1 is saved for the class, without your solution. Ctrl+S saves your work.")
                       .arg(file));
}

} // namespace maqueta::app
