// This part of the window has to do with what is opened: files, folders, and the window's title.
#include "app/window/course/browser/course_connections.h"
#include "app/window/course/browser/path_sorter.h"
#include "app/window/course/results/results_connections.h"
#include "app/window/files/cluster_opener.h"
#include "app/window/main_window.h"
#include "document/origin.h"

#include <QFileInfo>

namespace maqueta::app {

void MainWindow::connectFiles() {
    connect(files_, &DocumentFiles::opened, this, [this] {
        layout_->showBoard();
        wasRecorded_ = saidRecorded_ = false;
        caption_->notify({}, false); // It spoke of the cluster before.
        if (!readsCommands())
            caption_->notify(tr("In this document containers do not run their commands. The "
                                "Cluster menu turns that on."),
                             false);
        canvas_->select({});
        select({});
    });
    connect(&session_, &Session::openedWhileBuilding, this,
            [this] { showSubject(cluster::Subject::Application); });
    connect(files_, &DocumentFiles::pathChanged, this, [this] {
        showMoment(); // The status line says whether the document has a file.
        setTitle();
    });
    // Qt would give the focus to what is next to the bar.
    connect(files_, &DocumentFiles::recoveryOver, canvas_, [this] { canvas_->setFocus(); });
    files_->begin();
    clusters_ = new ClusterOpener(session_, *files_, this);
}

void MainWindow::connectPaths() {
    // A page needs a cluster behind it, and at the program's start there is none.
    const auto overCluster = [this](const std::function<void()>& show) {
        if (session_.latest()) return show();
        connect(files_, &DocumentFiles::opened, this, show, Qt::SingleShotConnection);
        session_.openDefault();
    };
    paths_ = new PathSorter(this);
    connect(files_, &DocumentFiles::chosen, paths_, &PathSorter::open);
    connect(paths_, &PathSorter::lesson, course_, &CourseConnections::start);
    connect(paths_, &PathSorter::course, this, [this, overCluster](const QString& folder) {
        overCluster([this, folder] { course_->openFolder(folder); });
    });
    connect(paths_, &PathSorter::handIns, this, [this, overCluster](const QStringList& paths) {
        overCluster([this, paths] {
            course_->whenFilesAreKnown([this, paths] { results_->open(paths); });
        });
    });
    connect(paths_, &PathSorter::others, this, &MainWindow::openOthers);
    connect(acts_, &Acts::fileDropped, this, [this](const QString& path) { openOthers({path}); });
}

void MainWindow::openAfterStart(const QStringList& paths) {
    connect(
        files_, &DocumentFiles::opened, this, [this, paths] { paths_->open(paths); },
        Qt::SingleShotConnection);
}

// Manifests are applied, and a snapshot comes to the shelf. A document or a dump takes the
// cluster's place.
void MainWindow::openOthers(const QStringList& paths) {
    const bool manifests = std::ranges::all_of(paths, [](const QString& path) {
        return std::get<views::DroppedFile>(views::itemOfFile(path)).holds ==
               views::DroppedFile::Holds::Manifests;
    });
    layout_->showBoard();
    if (manifests) return clusters_->openIfDump(paths, [this, paths] { openManifests(paths); });
    if (!session_.latest()) return session_.open(paths.constFirst());
    acts_->use(views::itemOfFile(paths.constFirst()), {}, centreOfCanvas());
}

void MainWindow::openManifests(const QStringList& paths) {
    if (session_.latest()) return acts_->applyFiles(paths);
    session_.openEmpty();
    showSubject(cluster::Subject::Application);
    connect(
        files_, &DocumentFiles::opened, this, [this, paths] { acts_->applyFiles(paths); },
        Qt::SingleShotConnection);
}

void MainWindow::setTitle() {
    const QFileInfo file(files_->path());
    QStringList names{lessonTitle_, file.fileName()};
    if (const auto moment = session_.latest(); moment && moment->origin && names.last().isEmpty())
        names << QString::fromStdString(moment->origin->source);
    names.removeAll(QString());
    QString name = names.isEmpty() ? tr("New cluster") : names.join(QStringLiteral(" · "));
    pictures_->setName(file.completeBaseName());
    // Qt takes "[*]" for the place of the mark of changes, unless it is doubled.
    name.replace(QLatin1String("[*]"), QLatin1String("[*][*]"));
    setWindowTitle(name + QStringLiteral("[*] – Maqueta"));
    setWindowModified(wasChanged_);
}

} // namespace maqueta::app
