#include "app/window/course/browser/course_connections.h"

#include "app/course/lesson_file.h"
#include "app/window/files/document_files.h"
#include "app/window/panels/window_layout.h"
#include "views/canvas/canvas_view.h"
#include "views/chrome/caption_strip.h"
#include "views/lessons/browser/course_browser.h"
#include "views/lessons/browser/now_you_bar.h"
#include "views/lessons/lesson_words.h"
#include "views/style/as_is.h"
#include "views/style/trace_words.h"

#include <QFileDialog>
#include <QMainWindow>
#include <QMessageBox>

namespace maqueta::app {

CourseConnections::CourseConnections(const CourseViews& views)
    : QObject(views.window)
    , views_(views)
    , shelf_(views.preferences->settings())
    , nowYou_(new views::NowYouBar) {
    WindowLayout* layout = views.layout;
    layout->addBar(nowYou_);
    const auto dress = [this, layout] {
        nowYou_->setLook(layout->theme(), layout->isPresenting());
        if (browser_) browser_->setTheme(layout->theme());
    };
    dress();
    connect(layout, &WindowLayout::lookChanged, this, dress);
    connect(nowYou_, &views::NowYouBar::nextWanted, this, [this] { startAfter(endedId_); });
    const auto closeNowYou = [this] {
        if (nowYou_->isAncestorOf(views_.window->focusWidget())) views_.canvas->setFocus();
        nowYou_->hide();
    };
    connect(nowYou_, &views::NowYouBar::closeWanted, this, closeNowYou);
    connect(views.files, &DocumentFiles::opened, this, [this, closeNowYou] {
        endedId_.clear();
        closeNowYou();
    });
    // The first cluster comes first.
    connect(views.files, &DocumentFiles::opened, &shelf_, &CourseShelf::read,
            Qt::SingleShotConnection);
    connect(views.session, &Session::changed, this, &CourseConnections::followLesson);
    connect(&shelf_, &CourseShelf::changed, this, [this] {
        if (browser_) browser_->setState(shelf_.state());
    });
    connect(&shelf_, &CourseShelf::folderAdded, this, &CourseConnections::browse);
    connect(&shelf_, &CourseShelf::refused, this, &CourseConnections::refuse);
}

void CourseConnections::makeBrowser() {
    using views::CourseBrowser;
    using views::EntryDetails;
    browser_ = new CourseBrowser;
    views_.layout->addPage(browser_);
    browser_->setTheme(views_.layout->theme());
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
        if (resumes_) views_.session->play();
    });
    const EntryDetails* details = browser_->details();
    connect(details, &EntryDetails::editWanted, this, &CourseConnections::editWanted);
    connect(details, &EntryDetails::pageWanted, this, &CourseConnections::pageWanted);
    connect(details, &EntryDetails::finishedChosen, this,
            [this](const QString& name, bool is) { shelf_.setFinished(shelf_.named(name), is); });
}

void CourseConnections::browse() {
    if (!browser_) makeBrowser();
    if (browser_->isHidden()) {
        const auto moment = views_.session->latest();
        resumes_ = moment && moment->playing;
        views_.session->pause();
        shelf_.read(); // A teacher may have changed a folder meanwhile.
    }
    browser_->show();
    browser_->begin();
}

void CourseConnections::start(const QString& name) {
    errands_.run([name](const std::atomic<bool>*) { return loadLesson(name.toStdString()); },
                 [this, name, wish = ++starts_](const base::Result<lessons::Lesson>& loaded) {
                     if (wish != starts_) return;
                     if (!loaded) return refuse(views::errorText(loaded.error()));
                     views_.files->leave([this, name, lesson = *loaded] { begin(name, lesson); });
                 });
}

void CourseConnections::begin(const QString& name, const lessons::Lesson& lesson) {
    startedName_ = name;
    startedId_ = QString::fromStdString(lesson.id);
    if (const auto found = shelf_.named(name)) shelf_.show(*found.course);
    if (QDir::isAbsolutePath(name)) views_.preferences->addRecentFile(name);
    views_.layout->showBoard();
    views_.canvas->setFocus();
    views_.session->openLesson(lesson);
}

void CourseConnections::startVariant(const QString& id) {
    const auto found = shelf_.withId(id);
    start(found ? QString::fromStdString(found.entry->name) : id);
}

void CourseConnections::refuse(const QString& why) {
    if (views_.layout->shownPage() != browser_) views_.layout->showBoard();
    views_.files->refuseOpening(why);
}

void CourseConnections::notify(const QString& text, bool refusal) {
    views_.caption->notify(text, refusal);
    if (browser_ && !browser_->isHidden()) browser_->notify(text, refusal);
}

void CourseConnections::chooseLesson() {
    const QString path = QFileDialog::getOpenFileName(
        views_.window, tr("Open a lesson"), QFileInfo(lessonFiles().value(0)).path(),
        tr("Lessons and exercises (*.maqueta-lesson *.json);;All files (*)"));
    if (!path.isEmpty()) start(path);
}

void CourseConnections::chooseFolder() {
    const QString folder = QFileDialog::getExistingDirectory(
        views_.window, tr("Open a course folder"), QString::fromStdString(shelf_.shown().folder));
    if (!folder.isEmpty()) openFolder(folder);
}

void CourseConnections::askAboutReset() {
    QMessageBox box(QMessageBox::Question, tr("Maqueta"),
                    tr("Mark every lesson and exercise of this course as not finished?"),
                    QMessageBox::Cancel, views_.window);
    const QPushButton* reset = box.addButton(tr("&Reset"), QMessageBox::DestructiveRole);
    box.setDefaultButton(QMessageBox::Cancel);
    box.exec();
    if (box.clickedButton() != reset) return;
    shelf_.resetShown();
    browser_->begin();
}

CourseShelf::Found CourseConnections::running(const QString& id) const {
    if (id.isEmpty()) return {};
    return id == startedId_ ? shelf_.named(startedName_) : shelf_.withId(id);
}

QString CourseConnections::shownLesson() const {
    const auto moment = views_.session->latest();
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

void CourseConnections::followLesson() {
    const auto moment = views_.session->latest();
    if (!moment) return;
    const views::LessonState& lesson = moment->lesson;
    if (lesson.finished && !lesson.isExercise && !moment->recording) {
        task_ = lesson.nowYou;
        if (std::exchange(endedId_, lesson.id) != lesson.id) {
            markFinished(lesson.id);
            return showNowYou();
        }
    }
    if (!nowYou_->isHidden()) showNowYou(); // The language may have changed.
}

void CourseConnections::showNowYou() {
    const QString next = titleAfter(endedId_);
    nowYou_->setWords(task_, next);
    nowYou_->setVisible(!next.isEmpty() || !task_.isEmpty());
}

QStringList CourseConnections::lessonFiles() const {
    QStringList paths;
    for (const QString& path : views_.preferences->recentFiles())
        if (!path.endsWith(QLatin1String(".maqueta"), Qt::CaseInsensitive)) paths << path;
    for (const auto& [course, entry] : shelf_.all())
        if (!course->folder.empty()) paths << QString::fromStdString(entry->name);
    paths.removeDuplicates();
    return paths;
}

void CourseConnections::fillMenu(QMenu& menu) {
    const CourseEntry* next = shelf_.nextIn(shelf_.shown());
    if (!next || next->title.empty()) return;
    menu.addAction(views::menuAsIs(tr("Next: %1").arg(views::inLanguage(next->title))), this,
                   [this, name = QString::fromStdString(next->name)] { start(name); });
}

std::vector<Findable> CourseConnections::findables() {
    std::vector<Findable> lines;
    for (const auto& [course, entry] : shelf_.all()) {
        QString where = entry->exercise ? tr("Exercise") : tr("Lesson");
        // The English word finds it in every language.
        const QString keywords = where + (entry->exercise ? " exercise" : " lesson");
        if (!course->folder.empty())
            where += QStringLiteral(" · ") + views::inLanguage(course->title);
        if (!entry->title.empty())
            lines.push_back({views::inLanguage(entry->title), where,
                             [this, name = QString::fromStdString(entry->name)] { start(name); },
                             keywords});
    }
    return lines;
}

} // namespace maqueta::app
