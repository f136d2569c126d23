#include "app/window/course/results/results_connections.h"

#include "app/course/grade_tables.h"
#include "app/platform/files.h"
#include "app/window/course/browser/course_connections.h"
#include "app/window/course/browser/path_sorter.h"
#include "app/window/course/results/class_grading.h"
#include "app/window/course/results/confirm_students.h"
#include "app/window/course/results/replay_pane.h"
#include "app/window/dialogs/common.h"
#include "app/window/files/document_files.h"
#include "app/window/frame/view_commands.h"
#include "app/window/panels/window_layout.h"
#include "views/chrome/caption_strip.h"
#include "views/lessons/lesson_words.h"
#include "views/lessons/results/results_page.h"
#include "views/style/file_names.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QDropEvent>
#include <QFileDialog>
#include <QMimeData>
#include <QPushButton>

namespace maqueta::app {
namespace {

// Returns the subject that the students had in front when their turn began.
cluster::Subject subjectAtTurn(const lessons::Lesson& lesson) {
    cluster::Subject subject = lesson.subject;
    for (const lessons::ScriptBeat& beat : lesson.beats) subject = beat.subject.value_or(subject);
    return subject;
}

} // namespace

ResultsConnections::ResultsConnections(Workspace& workspace, CourseConnections& course)
    : Feature(workspace), course_(course) {
    connect(workspace.paths, &PathSorter::handIns, this, [this](const QStringList& paths) {
        course_.overCluster([=, this] { course_.whenFilesAreKnown([=, this] { open(paths); }); });
    });
}

std::vector<Action> ResultsConnections::actions() {
    return {{"results", tr("Class results…"), {}, [this] { choose(); }}};
}

// The notice would cover the caption of the student's first action.
void ResultsConnections::setMoment(const Moment& moment) {
    if (moment.frame.step && !moment.rests &&
        std::exchange(whose_, {}) == workspace_.caption->text())
        notify({});
}

void ResultsConnections::choose() {
    if (page_ && page_->isHidden() && !grading_->files().isEmpty()) return showPage();
    askForClass();
}

void ResultsConnections::open(const QStringList& paths) {
    if (!page_) makePage();
    grading_->clear();
    grading_->add(paths, course_.lessonFiles());
    showPage();
}

void ResultsConnections::makePage() {
    using views::ResultsPage;
    grading_ = new ClassGrading(this);
    replay_ = new ReplayPane;
    page_ = new ResultsPage(replay_, workspace_.window);
    replay_->addButton(page_->panel().firstErrorButton());
    workspace_.layout->addPage(page_);
    PathSorter::leaveDropsTo(*page_);
    page_->installEventFilter(this);
    connect(workspace_.layout, &WindowLayout::lookChanged, page_, [this] { showLook(); });
    connect(page_, &ResultsPage::boardWanted, workspace_.layout, &WindowLayout::showBoard);
    connect(page_, &ResultsPage::addWanted, this, &ResultsConnections::askForHandIns);
    connect(page_, &ResultsPage::csvWanted, this, &ResultsConnections::saveCsv);
    connect(page_, &ResultsPage::classWanted, this, &ResultsConnections::askForClass);
    connect(page_, &ResultsPage::exerciseWanted, this, &ResultsConnections::askForExercise);
    connect(page_, &ResultsPage::noticeAnswered, this, &ResultsConnections::answerNotice);
    connect(page_, &ResultsPage::namesChanged, this, &ResultsConnections::showState);
    connect(page_, &ResultsPage::openWanted, this, &ResultsConnections::openOnBoard);
    connect(page_, &ResultsPage::playWanted, this, [this] {
        if (page_->shownGrade()) replay_->togglePlay();
    });
    connect(page_, &ResultsPage::runShown, this, [this](bool sameMoment) {
        const lessons::Grade& grade = *page_->shownGrade();
        replay_->setReducedMotion(workspace_.preferences->reducedMotion());
        replay_->setSubject(subjectAtTurn(*page_->results().lesson()));
        replay_->open(grade.replay, views::marksOf(grade),
                      sameMoment ? replay_->now() : lessons::momentToShow(grade));
    });
    connect(&page_->panel(), &views::HandInPanel::momentWanted, replay_, &ReplayPane::seek);
    connect(replay_, &ReplayPane::moved, &page_->panel(), &views::HandInPanel::setNow);
    connectGrading();
    showLook();
}

void ResultsConnections::connectGrading() {
    connect(grading_, &ClassGrading::exerciseChanged, page_,
            [this] { page_->results().reset(grading_->exercise().lesson); });
    connect(grading_, &ClassGrading::graded, page_,
            [this](const std::vector<lessons::Grade>& grades) {
                page_->results().numberFiles(grading_->files());
                page_->results().add(grades);
                if (grading_->waiting() == 0) page_->chooseFirstRow();
            });
    connect(grading_, &ClassGrading::solutionGraded, page_, &views::ResultsPage::setSolution);
    connect(grading_, &ClassGrading::changed, page_, [this] {
        said_.clear();
        showState();
    });
}

void ResultsConnections::showPage() {
    session().pause();
    page_->show();
    page_->setFocus();
}

void ResultsConnections::showLook() {
    page_->setPresenting(workspace_.layout->isPresenting());
}

void ResultsConnections::showState() {
    const FoundExercise& exercise = grading_->exercise();
    const int all = int(grading_->files().size()), done = all - int(grading_->waiting());
    const bool hidden = page_->results().namesHidden();
    views::ResultsPage::Notice notice;
    if (!said_.isEmpty()) {
        notice = {said_, tr("OK")};
    } else if (grading_->working() && !exercise.lesson) {
        notice = {tr("Looking for the exercise of these submissions."), {}, -1};
    } else if (grading_->working()) {
        notice = {tr("Replaying the submissions: %1 of %2.").arg(done).arg(all),
                  {},
                  double(done) / std::max(all, 1)};
    } else if (grading_->failure()) {
        notice = {views::errorText(*grading_->failure()),
                  all == 0 ? tr("Another class…") : tr("Choose the exercise…")};
    } else if (grading_->cancelled()) {
        notice = {tr("You cancelled after %1 of %2 submissions.").arg(done).arg(all), tr("Go on")};
    } else if (all == 0) {
        notice = {tr("There is no submission here."), tr("Another class…")};
    } else if (!exercise.lesson) {
        notice = {exercise.claimedTitle.empty()
                      ? tr("None of these files is a submission that can be read. With the "
                           "exercise, each gets a row with the reason.")
                      : tr("These submissions are for “%1”. Choose your own file of that exercise: "
                           "Maqueta grades each submission by replaying it from that file.")
                            .arg(views::inLanguage(exercise.claimedTitle).simplified()),
                  tr("Choose the exercise…")};
    }
    page_->setNotice(notice);

    QString files = all == 1 ? tr("1 file") : tr("%1 files").arg(all);
    // A folder may have the name of a student.
    if (const QFileInfo folder(grading_->paths().value(0));
        grading_->paths().size() == 1 && folder.isDir() && !hidden)
        files = tr("%1 in the folder %2").arg(files, QDir(folder.filePath()).dirName());
    const QFileInfo file(exercise.name);
    page_->setSources(
        files, !exercise.lesson ? QString()
               : file.isAbsolute()
                   ? tr("Graded by replaying from %1")
                         .arg(hidden ? file.fileName()
                                     : file.dir().dirName() + QDir::separator() + file.fileName())
                   : tr("Graded by replaying from the built-in exercise"));
}

void ResultsConnections::answerNotice() {
    if (!std::exchange(said_, {}).isEmpty()) return showState();
    if (grading_->working()) return grading_->cancel();
    if (grading_->cancelled()) return grading_->goOn();
    grading_->files().isEmpty() ? askForClass() : askForExercise();
}

QString ResultsConnections::nearFolder() const {
    if (!grading_ || grading_->paths().isEmpty()) return {};
    const QFileInfo first(grading_->paths().constFirst());
    return first.isDir() ? first.filePath() : first.path();
}

void ResultsConnections::askForClass() {
    const QString folder =
        askFolder(workspace_.window, tr("The folder with the submissions, or with their zip file"),
                  nearFolder());
    if (!folder.isEmpty()) open({folder});
}

void ResultsConnections::askForHandIns() {
    const QStringList files =
        QFileDialog::getOpenFileNames(workspace_.window, tr("Add submissions"), nearFolder());
    if (!files.isEmpty()) grading_->add(files, course_.lessonFiles());
}

void ResultsConnections::askForExercise() {
    const QString file =
        QFileDialog::getOpenFileName(workspace_.window, tr("Your own file of the exercise"),
                                     nearFolder(), tr("Exercises (*.maqueta-lesson)"));
    if (!file.isEmpty()) grading_->useExercise(file);
}

// A folder is another class. Single files join the class that is shown.
void ResultsConnections::drop(const QStringList& paths) {
    if (std::ranges::any_of(paths, [](const QString& path) { return QFileInfo(path).isDir(); }))
        return open(paths);
    grading_->add(paths, course_.lessonFiles());
}

void ResultsConnections::saveCsv(bool toImport) {
    std::vector<lessons::Grade> grades = page_->results().grades();
    const bool isPartial = grading_->waiting() > 0;
    const double maximum = page_->results().maximum();
    std::optional<GradebookImport> wish;
    if (toImport) {
        wish = confirmStudents(grades,
                               {page_->results().gradebook(), views::lessonLanguage(), maximum},
                               workspace_.window);
        if (!wish) return;
    }

    const QString name =
        QFileInfo(grading_->exercise().name).completeBaseName() + (toImport ? "-import" : "");
    const QString path =
        askSavePath(workspace_.window, {tr("Save as CSV"), tr("Tables (*.csv)"), "csv",
                                        views::portableFileName(name, ".csv"), nearFolder()});
    if (path.isEmpty() || !page_->results().lesson()) return;
    std::ranges::sort(grades, {}, &lessons::Grade::file);
    const lessons::Lesson& lesson = *page_->results().lesson();
    const base::Status saved =
        platform::replaceFile(path.toStdString(), wish ? gradesToImport(lesson, grades, *wish)
                                                       : gradesAsCsv(lesson, grades, maximum));
    said_ = !saved ? views::errorText(saved.error())
            : isPartial
                ? tr("%1 has only the %2 submissions that are checked so far, with their names.")
                      .arg(QFileInfo(path).fileName(), QString::number(grades.size()))
            : toImport
                ? tr("%1 has a grade from 0 to %2 for each student who was identified and checked.")
                      .arg(QFileInfo(path).fileName(), views::shownLocale().toString(maximum))
                : tr("%1 has all rows, with their names.").arg(QFileInfo(path).fileName());
    showState();
}

void ResultsConnections::openOnBoard() {
    const lessons::Grade* grade = page_->shownGrade();
    if (!grade) return;
    document::Document run = *grade->replay;
    // At the end there would be nothing left to replay.
    run.cursor = replay_->now() < grade->end ? replay_->now() : grade->turn;
    const sim::Time turn = grade->turn;
    const QString says =
        tr("In this copy, “You” is %1. The menu Lessons › Class results leads back.")
            .arg(page_->shownName());
    const lessons::Lesson& lesson = *page_->results().lesson();
    const QString title = views::inLanguage(lesson.title) + " · " + page_->shownName();
    const cluster::Subject subject = subjectAtTurn(lesson);
    workspace_.files->leave([=, this] {
        // The window clears the caption's notice when a run opens, so this one comes after that.
        connect(
            workspace_.files, &DocumentFiles::opened, this,
            [=, this] {
                session().pause();
                workspace_.files->setRunTitle(title);
                workspace_.view->setSubject(subject);
                notify(whose_ = says);
            },
            Qt::SingleShotConnection);
        session().openRun(run, turn);
    });
}

bool ResultsConnections::eventFilter(QObject*, QEvent* event) {
    switch (event->type()) {
    case QEvent::KeyPress: {
        const auto& key = *static_cast<QKeyEvent*>(event);
        if (!page_->shownGrade() || !replay_->takeKey(key)) return false;
        page_->revealReplay();
        event->accept();
        return true;
    }
    case QEvent::DragEnter:
    case QEvent::Drop: {
        auto* drag = static_cast<QDropEvent*>(event);
        const QStringList paths = localPathsOf(*drag->mimeData());
        if (paths.isEmpty()) return false;
        drag->setDropAction(Qt::CopyAction);
        drag->accept();
        if (event->type() == QEvent::Drop) drop(paths);
        return true;
    }
    case QEvent::LanguageChange: said_.clear(), showState(); return false;
    default: return false;
    }
}

} // namespace maqueta::app
