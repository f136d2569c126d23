#include "app/window/course/browser/path_sorter.h"

#include "app/course/course.h"
#include "app/course/hand_in_files.h"
#include "app/platform/files.h"
#include "base/bytes/encoding.h"
#include "base/json.h"

#include <QApplication>
#include <QDir>
#include <QDropEvent>
#include <QFileOpenEvent>
#include <QMimeData>
#include <QWidget>

namespace maqueta::app {
namespace {

enum class PathsHold : std::uint8_t { Others, Lesson, Course, HandIns };

constexpr const char* ownDropsProperty = "takesOwnDrops";

bool takesOwnDrops(const QWidget* widget) {
    return widget &&
           (widget->property(ownDropsProperty).toBool() || takesOwnDrops(widget->parentWidget()));
}

bool isZipFile(const QString& path) {
    QFile file(path);
    return QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly) && file.read(4) == "PK\3\4";
}

PathsHold whatFolderHolds(const QString& path, const std::atomic<bool>* stop) {
    const QDir folder(path);
    const auto has = [&](const QStringList& names) {
        return folder.entryList(names, QDir::Files).size();
    };
    if (has({"Chart.yaml", "kustomization.yaml", "kustomization.yml", "Kustomization"}) > 0)
        return PathsHold::Others;
    std::size_t lessons = 0;
    const auto course = courseInFolder(folder.absolutePath().toStdString(), stop);
    if (course)
        for (const Chapter& chapter : course->chapters) lessons += chapter.entries.size();
    // A teacher keeps the exercise with its hand-ins, and may keep hand-ins below a course.
    if (lessons > 1 && has({"*.maqueta"}) < qsizetype(lessons)) return PathsHold::Course;
    const int handIns = handInsAmong({path.toStdString()}, stop);
    const bool manifests = has({"*.yaml", "*.yml", "*.json"}) > 0;
    if (handIns > 1 || (handIns == 1 && !manifests)) return PathsHold::HandIns;
    return lessons > 0 ? PathsHold::Course : PathsHold::Others;
}

PathsHold whatPathsHold(const QStringList& paths, const std::atomic<bool>* stop) {
    if (paths.size() == 1 && !isZipFile(paths.constFirst()))
        return whatFolderHolds(paths.constFirst(), stop);
    std::vector<std::string> documents;
    for (const QString& path : paths) {
        if (QFileInfo(path).isDir() && whatFolderHolds(path, stop) == PathsHold::HandIns)
            return PathsHold::HandIns;
        if (QFileInfo(path).isFile()) documents.push_back(path.toStdString());
    }
    if (handInsAmong(documents, stop) > 0) return PathsHold::HandIns;
    if (std::ranges::all_of(paths, isLessonFile)) return PathsHold::Course;
    return isLessonFile(paths.constFirst()) ? PathsHold::Lesson : PathsHold::Others;
}

} // namespace

QStringList localPathsOf(const QMimeData& data) {
    QStringList paths;
    for (const QUrl& url : data.urls())
        if (url.isLocalFile()) paths << url.toLocalFile();
    return paths;
}

bool isLessonFile(const QString& path) {
    if (QFileInfo(path).isDir()) return false;
    if (path.endsWith(QLatin1String(lessons::fileEnding.data()), Qt::CaseInsensitive)) return true;
    const auto bytes = platform::readPlainFile(path.toStdString(), lessons::largestFile);
    if (!bytes) return false;
    std::string converted;
    const std::string_view text = base::asUtf8(*bytes, converted);
    if (text.find("\"stage\"") == std::string_view::npos) return false;
    const auto json = base::parseSavedJson(text, {});
    return json && json->contains("stage") && !json->contains("kind");
}

bool holdHandIns(const QStringList& paths) {
    return whatPathsHold(paths, nullptr) == PathsHold::HandIns;
}

PathSorter::PathSorter(QWidget* window) : QObject(window), window_(window) {
    window->setAcceptDrops(true);
    qApp->installEventFilter(this);
    // Files that were chosen together come one by one. They also wait while a question is open.
    afterHandOver_.setInterval(100);
    connect(&afterHandOver_, &QTimer::timeout, this, [this] {
        if (QApplication::activeModalWidget()) return;
        afterHandOver_.stop();
        open(std::exchange(handedOver_, {}));
    });
}

void PathSorter::leaveDropsTo(QWidget& widget) {
    widget.setAcceptDrops(true);
    widget.setProperty(ownDropsProperty, true);
}

void PathSorter::open(const QStringList& paths) {
    if (paths.isEmpty()) return;
    const QFileInfo first(paths.constFirst());
    const auto tell = [this, paths, first](PathsHold holds) {
        switch (holds) {
        case PathsHold::Others: return Q_EMIT others(paths);
        case PathsHold::Lesson: return Q_EMIT lesson(first.absoluteFilePath());
        case PathsHold::HandIns: return Q_EMIT handIns(paths);
        case PathsHold::Course: break;
        }
        Q_EMIT course(first.isDir() ? first.absoluteFilePath() : first.absolutePath());
    };
    if (paths.size() == 1 && !first.isDir() && !isZipFile(paths.constFirst()))
        return tell(isLessonFile(paths.constFirst()) ? PathsHold::Lesson : PathsHold::Others);
    jobs_.start(
        [paths](Job& job) {
            return base::Result<PathsHold>(whatPathsHold(paths, job.cancelled()));
        },
        [this, tell](const base::Result<PathsHold>& holds) {
            holds ? tell(*holds) : Q_EMIT failed(holds.error());
        });
}

bool PathSorter::eventFilter(QObject* watched, QEvent* event) {
    const QEvent::Type type = event->type();
    if (type == QEvent::FileOpen) {
        const QString path = static_cast<QFileOpenEvent*>(event)->file();
        if (!path.isEmpty()) handedOver_ << path;
        afterHandOver_.start();
        return true;
    }
    if (type != QEvent::DragEnter && type != QEvent::DragMove && type != QEvent::Drop) return false;
    const auto* widget = qobject_cast<QWidget*>(watched);
    if (!widget || widget->window() != window_) return false;
    if (takesOwnDrops(widget)) return false;
    auto* drag = static_cast<QDropEvent*>(event);
    const QStringList paths = localPathsOf(*drag->mimeData());
    if (paths.isEmpty()) return false;
    // The canvas says what it would do with one document or manifest, so it keeps those.
    if (type == QEvent::DragEnter)
        takesDrag_ = widget == window_ || paths.size() > 1 || QFileInfo(paths[0]).isDir() ||
                     isZipFile(paths[0]) || isLessonFile(paths[0]);
    if (!takesDrag_) return false;
    drag->setDropAction(Qt::CopyAction);
    drag->accept();
    // A question about unsaved work must not keep the file manager waiting in its drag.
    if (type == QEvent::Drop) QTimer::singleShot(0, this, [this, paths] { open(paths); });
    return true;
}

} // namespace maqueta::app
