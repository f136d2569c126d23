#include "app/window/course/browser/course_shelf.h"

#include "views/lessons/lesson_words.h"
#include "views/style/file_names.h"
#include "views/style/trace_words.h"

#include <QDir>

namespace maqueta::app {
namespace {

constexpr std::size_t mostCourseFolders = 12;
const QLatin1String courseFoldersKey("course/folders"), shownCourseKey("course/shown"),
    finishedKey("course/finished");

// A file stays finished when its folder moves, and a copy of a lesson is another lesson.
QString keyOfFinished(const Course& course, const CourseEntry& entry) {
    const QString name = QString::fromStdString(entry.name);
    if (course.folder.empty()) return name;
    return QString::fromStdString(entry.id) + '/' + QFileInfo(name).fileName();
}

std::vector<const CourseEntry*> entriesThatOpen(const Course& course) {
    std::vector<const CourseEntry*> entries;
    for (const Chapter& chapter : course.chapters)
        for (const CourseEntry& entry : chapter.entries)
            if (!entry.fault) entries.push_back(&entry);
    return entries;
}

views::CourseRow rowOfEntry(const CourseEntry& entry) {
    views::CourseRow row;
    row.name = QString::fromStdString(entry.name);
    row.title = views::inLanguage(entry.title);
    row.subtitle = views::inLanguage(entry.subtitle);
    row.about = views::inLanguage(entry.about);
    row.exercise = entry.exercise;
    row.minutes = entry.minutes;
    row.questions = entry.questions;
    row.goals = entry.goals;
    row.hints = entry.hints;
    if (!entry.fault) return row;
    const base::Error& fault = *entry.fault;
    row.fault = views::errorText({.message = fault.message, .sentence = fault.sentence});
    if (fault.line > 0) row.fault = CourseShelf::tr("Line %1: %2").arg(fault.line).arg(row.fault);
    return row;
}

} // namespace

CourseShelf::CourseShelf(QSettings& settings) : settings_(settings), courses_{{builtInCourse()}} {
    for (const QString& folder : settings_.value(courseFoldersKey).toStringList()) {
        if (folder.isEmpty()) continue;
        if (folder == settings_.value(shownCourseKey).toString()) shown_ = courses_.size();
        courses_.push_back(
            {{folder.toStdString(), {QDir(folder).dirName().toStdString(), {}}, {}}});
    }
}

void CourseShelf::readFolder(const std::string& folder,
                             const std::function<void(base::Result<Course>)>& then) {
    jobs_.start(
        [folder](Job& job) {
            const lessons::Stop stop = job.cancelled();
            auto course = folder.empty() ? builtInCourse() : courseInFolder(folder, stop);
            if (course) describe(*course, stop);
            return course;
        },
        then);
}

std::size_t CourseShelf::indexOf(const std::string& folder) const {
    std::size_t index = 0;
    while (index < courses_.size() && courses_[index].course.folder != folder) ++index;
    return index;
}

void CourseShelf::read() {
    for (const Shelved& shelved : courses_) {
        const std::string& folder = shelved.course.folder;
        if (folder.empty() && shelved.read) continue;
        readFolder(folder, [this, folder](base::Result<Course> course) {
            const std::size_t index = indexOf(folder);
            if (index == courses_.size()) return;
            Shelved& place = courses_[index];
            if (course)
                place = {*std::move(course), true};
            else
                place = {{folder, place.course.title, {}}, true, course.error()};
            Q_EMIT changed();
        });
    }
}

void CourseShelf::whenRead(const std::function<void()>& then) {
    if (std::ranges::all_of(courses_, &Shelved::read)) return then();
    connect(
        this, &CourseShelf::changed, this, [this, then] { whenRead(then); },
        Qt::ConnectionType(Qt::QueuedConnection | Qt::SingleShotConnection));
}

void CourseShelf::addFolder(const QString& folder) {
    const QString path = QDir::cleanPath(QDir(folder).absolutePath());
    readFolder(path.toStdString(), [this](base::Result<Course> course) {
        if (!course) return Q_EMIT refused(views::errorText(course.error()));
        std::erase_if(courses_,
                      [&](const Shelved& one) { return one.course.folder == course->folder; });
        if (courses_.size() > mostCourseFolders) courses_.pop_back();
        courses_.insert(courses_.begin() + 1, {*std::move(course), true});
        show(1);
        Q_EMIT folderAdded();
    });
}

void CourseShelf::removeShown() {
    if (shown_ > 0) courses_.erase(courses_.begin() + std::ptrdiff_t(shown_));
    show(0);
}

void CourseShelf::show(int index) {
    shown_ = std::min(std::size_t(index), courses_.size() - 1);
    QStringList folders;
    for (std::size_t i = 1; i < courses_.size(); ++i)
        folders << QString::fromStdString(courses_[i].course.folder);
    settings_.setValue(courseFoldersKey, folders);
    settings_.setValue(shownCourseKey, QString::fromStdString(shown().folder));
    Q_EMIT changed();
}

void CourseShelf::show(const Course& course) {
    show(int(indexOf(course.folder)));
}

std::vector<CourseShelf::Found> CourseShelf::all() const {
    std::vector<Found> found;
    const auto add = [&](const Course& course) {
        for (const CourseEntry* entry : entriesThatOpen(course)) found.push_back({&course, entry});
    };
    add(shown());
    for (const Shelved& shelved : courses_)
        if (&shelved.course != &shown()) add(shelved.course);
    return found;
}

CourseShelf::Found CourseShelf::named(const QString& name) const {
    for (const Found& one : all())
        if (one.entry->name == name.toStdString()) return one;
    return {};
}

CourseShelf::Found CourseShelf::withId(const QString& id) const {
    for (const Found& one : all())
        if (one.entry->id == id.toStdString()) return one;
    return {};
}

// The list is in the order in which they were finished.
QStringList CourseShelf::finished() const {
    return settings_.value(finishedKey).toStringList();
}

const CourseEntry* CourseShelf::nextIn(const Course& course) const {
    const std::vector<const CourseEntry*> entries = entriesThatOpen(course);
    const QStringList done = finished();
    std::vector<qsizetype> when;
    when.reserve(entries.size());
    for (const CourseEntry* entry : entries)
        when.push_back(done.indexOf(keyOfFinished(course, *entry)));
    const auto last = std::size_t(std::ranges::max_element(when) - when.begin());
    for (std::size_t step = 0; step < entries.size(); ++step)
        if (const std::size_t i = (last + step) % entries.size(); when[i] < 0) return entries[i];
    return nullptr;
}

const CourseEntry* CourseShelf::nextAfter(const Found& found) const {
    if (const CourseEntry* next = nextIn(*found.course); next && next != found.entry) return next;
    const std::vector<const CourseEntry*> entries = entriesThatOpen(*found.course);
    const auto after = std::ranges::find(entries, found.entry) + 1;
    return after == entries.end() ? nullptr : *after;
}

void CourseShelf::setFinished(const Found& found, bool isFinished) {
    if (!found) return;
    const QString key = keyOfFinished(*found.course, *found.entry);
    QStringList done = finished();
    done.removeAll(key);
    if (isFinished) done << key;
    settings_.setValue(finishedKey, done);
    Q_EMIT changed();
}

void CourseShelf::resetShown() {
    QStringList done = finished();
    for (const CourseEntry* entry : entriesThatOpen(shown()))
        done.removeAll(keyOfFinished(shown(), *entry));
    settings_.setValue(finishedKey, done);
    Q_EMIT changed();
}

views::CourseState CourseShelf::state() const {
    const auto& [course, isRead, fault] = courses_[shown_];
    views::CourseState state;
    for (const Shelved& shelved : courses_)
        state.courses << views::inLanguage(shelved.course.title);
    state.shown = int(shown_);
    state.folder = views::shownPath(QString::fromStdString(course.folder));
    state.reading = !isRead;
    if (fault) state.fault = views::errorText(*fault);
    if (!isRead) return state;
    const QStringList done = finished();
    const CourseEntry* next = nextIn(course);
    for (const Chapter& chapter : course.chapters) {
        state.chapters.append({views::inLanguage(chapter.title), {}});
        for (const CourseEntry& entry : chapter.entries) {
            views::CourseRow row = rowOfEntry(entry);
            const PlaceInCourse place = placeIn(course, entry.name).value_or(PlaceInCourse());
            row.number = place.number;
            row.of = place.of;
            row.finished = done.contains(keyOfFinished(course, entry));
            row.next = &entry == next;
            state.chapters.last().rows.append(row);
        }
    }
    return state;
}

} // namespace maqueta::app
