#include "app/window/course/browser/course_connections.h"

#include "app/course/lesson_file.h"
#include "app/window/course/browser/path_sorter.h"
#include "app/window/dialogs/common.h"
#include "app/window/files/document_files.h"
#include "app/window/files/picture_saver.h"
#include "app/window/panels/dock_pages.h"
#include "app/window/panels/window_layout.h"
#include "views/canvas/canvas_view.h"
#include "views/chrome/caption_strip.h"
#include "views/lessons/browser/course_browser.h"
#include "views/lessons/browser/now_you_bar.h"
#include "views/lessons/lesson_offers.h"
#include "views/lessons/lesson_words.h"
#include "views/lessons/question_bar.h"
#include "views/style/as_is.h"
#include "views/style/trace_words.h"

#include <QFileDialog>

namespace maqueta::app {

CourseConnections::CourseConnections(Workspace& workspace)
    : Feature(workspace)
    , shelf_(workspace.preferences->settings())
    , nowYou_(new views::NowYouBar)
    , offers_(new views::LessonOffers(workspace.caption)) {
    workspace.layout->addBar(nowYou_);
    connect(nowYou_, &views::NowYouBar::accepted, this, [this] { startAfter(endedId_); });
    const auto closeNowYou = [this] {
        if (nowYou_->isAncestorOf(workspace_.window->focusWidget())) workspace_.canvas->setFocus();
        nowYou_->hide();
    };
    connect(nowYou_, &views::NowYouBar::closeWanted, this, closeNowYou);
    connect(workspace.files, &DocumentFiles::opened, this, [this, closeNowYou] {
        endedId_.clear();
        closeNowYou();
    });
    // The first cluster comes first.
    connect(workspace.files, &DocumentFiles::opened, &shelf_, &CourseShelf::read,
            Qt::SingleShotConnection);
    connect(&shelf_, &CourseShelf::changed, this, [this] {
        if (browser_) browser_->setState(shelf_.state());
    });
    connect(&shelf_, &CourseShelf::folderAdded, this, &CourseConnections::browse);
    connect(&shelf_, &CourseShelf::refused, this, &CourseConnections::refuseOpening);
    connectWindow();
}

void CourseConnections::connectWindow() {
    using views::LessonOffers;
    using views::QuestionBar;
    const Workspace& w = workspace_;
    connect(w.question, &QuestionBar::answered, w.session, w.session->slot(&LessonRun::answer));
    connect(w.question, &QuestionBar::skipped, w.session, w.session->slot(&Playhead::stepForward));
    connect(offers_, &LessonOffers::backWanted, w.session, w.session->slot(&LessonRun::goBack));
    connect(offers_, &LessonOffers::roomTaken, w.caption, &views::CaptionStrip::keepFree);
    connect(offers_, &LessonOffers::lessonWanted, this, &CourseConnections::startVariant);
    connect(w.dock, &DockPages::courseWanted, this, &CourseConnections::browse);
    connect(w.paths, &PathSorter::lesson, this, &CourseConnections::start);
    connect(w.paths, &PathSorter::course, this, [this](const QString& folder) {
        overCluster([this, folder] { shelf_.addFolder(folder); });
    });
}

std::vector<Action> CourseConnections::actions() {
    const auto lessonKeys = [](const QString& keys, const QString& text) {
        return Action::handledByView(keys, text, "lessonKeys");
    };
    const auto showDemonstrations = [this] {
        workspace_.registry->action("demonstrations")
            ->menu()
            ->popup(workspace_.canvas->mapToGlobal(QPoint()));
    };
    return {
        {"course", tr("Course…"), {Qt::Key_F9}, [this] { browse(); }},
        {.id = "backToLesson",
         .text = tr("Back to the lesson"),
         .keys = {Qt::Key_B},
         .run = [this] { session().change(&LessonRun::goBack); },
         .enabled = [this] { return session().latest() && session().latest()->lesson.isLeft; }},
        Action::provider("nextLesson", [this](QMenu& menu) { fillNext(menu); }),
        Action::provider("demonstrationList", [this](QMenu& menu) { fillDemonstrations(menu); }),
        {"lessonStrip", tr("Choose a demonstration"), {}, showDemonstrations},
        {"openLesson", tr("Open a lesson…"), {}, [this] { chooseLesson(); }},
        {"openCourse", tr("Open a course folder…"), {}, [this] { chooseFolder(); }},
        lessonKeys("A, B, C, D", tr("Lesson: choose an answer")),
        lessonKeys("H", tr("Exercise: open a hint")),
    };
}

void CourseConnections::overCluster(const std::function<void()>& show) {
    if (session().latest()) return show();
    connect(workspace_.files, &DocumentFiles::opened, this, show, Qt::SingleShotConnection);
    session().openDefault();
}

void CourseConnections::makeBrowser() {
    using views::CourseBrowser;
    using views::EntryDetails;
    browser_ = new CourseBrowser;
    workspace_.layout->addPage(browser_);
    browser_->setState(shelf_.state());
    connect(browser_, &CourseBrowser::languageChanged, &shelf_, &CourseShelf::changed);
    connect(browser_, &CourseBrowser::startWanted, this, &CourseConnections::start);
    connect(browser_, &CourseBrowser::courseChosen, this,
            [this](int index) { shelf_.show(index); });
    connect(browser_, &CourseBrowser::fileWanted, this, &CourseConnections::chooseLesson);
    connect(browser_, &CourseBrowser::folderWanted, this, &CourseConnections::chooseFolder);
    connect(browser_, &CourseBrowser::resetWanted, this, &CourseConnections::askAboutReset);
    connect(browser_, &CourseBrowser::forgetWanted, &shelf_, &CourseShelf::removeShown);
    connect(browser_, &CourseBrowser::closeWanted, this, [this] {
        browser_->hide();
        if (resumes_) session().play();
    });
    const EntryDetails* details = browser_->details();
    connect(details, &EntryDetails::editWanted, workspace_.layout, &WindowLayout::showBoard);
    connect(details, &EntryDetails::editWanted, this, &CourseConnections::editWanted);
    connect(details, &EntryDetails::pageWanted, this, [this](const QString& name) {
        workspace_.pictures->exportLesson(LessonToExport::named(name));
    });
    connect(details, &EntryDetails::sheetWanted, this, [this](const QString& name, bool answers) {
        workspace_.pictures->exportSheet(LessonToExport::named(name), answers);
    });
    // The browser covers the captions.
    connect(workspace_.caption, &views::CaptionStrip::notified, browser_,
            [this](const QString& text, bool refusal) {
                if (!browser_->isHidden() && !text.isEmpty()) browser_->notify(text, refusal);
            });
    connect(details, &EntryDetails::finishedChosen, this,
            [this](const QString& name, bool is) { shelf_.setFinished(shelf_.named(name), is); });
}

void CourseConnections::browse() {
    if (!browser_) makeBrowser();
    if (browser_->isHidden()) {
        const auto moment = session().latest();
        resumes_ = moment && moment->playing;
        session().pause();
        shelf_.read(); // A teacher may have changed a folder meanwhile.
    }
    browser_->show();
    browser_->begin();
}

void CourseConnections::start(const QString& name) {
    jobs_.start([name](Job&) { return loadLesson(name.toStdString()); },
                [this, name, wish = ++starts_](const base::Result<lessons::Lesson>& loaded) {
                    if (wish != starts_) return;
                    if (!loaded) return refuseOpening(views::errorText(loaded.error()));
                    workspace_.files->leave(
                        [this, name, lesson = *loaded] { begin(name, lesson); });
                });
}

void CourseConnections::begin(const QString& name, const lessons::Lesson& lesson) {
    startedName_ = name;
    startedId_ = QString::fromStdString(lesson.id);
    if (const auto found = shelf_.named(name)) shelf_.show(*found.course);
    if (QDir::isAbsolutePath(name)) workspace_.preferences->addRecentFile(name);
    workspace_.layout->showBoard();
    workspace_.canvas->setFocus();
    session().openLesson(lesson);
}

void CourseConnections::startVariant(const QString& id) {
    const auto found = shelf_.withId(id);
    start(found ? QString::fromStdString(found.entry->name) : id);
}

void CourseConnections::refuseOpening(const QString& why) {
    if (workspace_.layout->shownPage() != browser_) workspace_.layout->showBoard();
    workspace_.files->refuseOpening(why);
}

void CourseConnections::chooseLesson() {
    const QString path = QFileDialog::getOpenFileName(
        workspace_.window, tr("Open a lesson"), QFileInfo(lessonFiles().value(0)).path(),
        tr("Lessons and exercises (*.maqueta-lesson *.json);;All files (*)"));
    if (!path.isEmpty()) start(path);
}

void CourseConnections::chooseFolder() {
    const QString folder = askFolder(workspace_.window, tr("Open a course folder"),
                                     QString::fromStdString(shelf_.shown().folder));
    if (!folder.isEmpty()) shelf_.addFolder(folder);
}

void CourseConnections::askAboutReset() {
    if (!confirmLoss(workspace_.window, tr("Maqueta"),
                     tr("Mark every lesson and exercise of this course as not finished?"),
                     tr("&Reset")))
        return;
    shelf_.resetShown();
    browser_->begin();
}

CourseShelf::Found CourseConnections::running(const QString& id) const {
    if (id.isEmpty()) return {};
    return id == startedId_ ? shelf_.named(startedName_) : shelf_.withId(id);
}

QString CourseConnections::shownLesson() const {
    const auto moment = session().latest();
    if (!moment || moment->lesson.id.isEmpty()) return {};
    return moment->lesson.id == startedId_ ? startedName_ : moment->lesson.id;
}

const CourseEntry* CourseConnections::entryAfter(const QString& id) const {
    const auto found = running(id);
    return found ? shelf_.nextAfter(found) : nullptr;
}

QString CourseConnections::titleAfter(const QString& id) const {
    const CourseEntry* next = entryAfter(id);
    return next ? views::inLanguage(next->title) : QString();
}

void CourseConnections::startAfter(const QString& id) {
    if (const CourseEntry* next = entryAfter(id)) start(QString::fromStdString(next->name));
}

void CourseConnections::markFinished(const QString& id) {
    shelf_.setFinished(running(id), true);
}

std::optional<PlaceInCourse> CourseConnections::placeOf(const QString& id) const {
    const auto found = running(id);
    return found ? placeIn(*found.course, found.entry->name) : std::nullopt;
}

void CourseConnections::setMoment(const Moment& moment) {
    const views::LessonState& lesson = moment.lesson;
    workspace_.question->setAnswers(lesson.answers);
    offers_->setState(lesson);
    if (lesson.finished && !lesson.isExercise && !moment.recording) {
        task_ = lesson.nowYou;
        if (std::exchange(endedId_, lesson.id) != lesson.id) {
            markFinished(lesson.id);
            return showNowYou();
        }
    }
    if (!lesson.id.isEmpty() && !lesson.finished && !std::exchange(endedId_, {}).isEmpty())
        nowYou_->hide();
    if (!nowYou_->isHidden()) showNowYou(); // The language may have changed.
}

void CourseConnections::showNowYou() {
    nowYou_->setWords(task_, titleAfter(endedId_));
}

QStringList CourseConnections::lessonFiles() const {
    QStringList paths;
    for (const QString& path : workspace_.preferences->recentFiles())
        if (!path.endsWith(QLatin1String(".maqueta"), Qt::CaseInsensitive)) paths << path;
    for (const auto& [course, entry] : shelf_.all())
        if (!course->folder.empty()) paths << QString::fromStdString(entry->name);
    paths.removeDuplicates();
    return paths;
}

void CourseConnections::fillNext(QMenu& menu) {
    const CourseEntry* next = shelf_.nextIn(shelf_.shown());
    if (!next || next->title.empty()) return;
    menu.addAction(views::menuAsIs(tr("Next: %1").arg(views::inLanguage(next->title))), this,
                   [this, name = QString::fromStdString(next->name)] { start(name); });
}

void CourseConnections::fillDemonstrations(QMenu& menu) {
    for (const std::string& id : welcomeLessons())
        if (const auto found = shelf_.named(QString::fromStdString(id)))
            menu.addAction(views::menuAsIs(views::inLanguage(found.entry->title)), this,
                           [this, id] { start(QString::fromStdString(id)); });
}

std::vector<Findable> CourseConnections::findables() {
    std::vector<Findable> lines;
    for (const auto& [course, entry] : shelf_.all()) {
        QString where = entry->exercise ? tr("Exercise") : tr("Lesson");
        // The English word finds it in every language.
        const QString keywords = where + (entry->exercise ? " exercise" : " lesson");
        if (!course->folder.empty()) where += " · " + views::inLanguage(course->title);
        if (!entry->title.empty())
            lines.push_back({views::inLanguage(entry->title), where,
                             [this, name = QString::fromStdString(entry->name)] { start(name); },
                             keywords});
    }
    return lines;
}

} // namespace maqueta::app
