#include "app/window/files/file_commands.h"

#include "app/desktop/menu_entry.h"
#include "app/session/ready_made_clusters.h"
#include "app/window/actions/acts.h"
#include "app/window/actions/object_acts.h"
#include "app/window/course/browser/path_sorter.h"
#include "app/window/dialogs/cluster_boxes.h"
#include "app/window/dialogs/common.h"
#include "app/window/files/cluster_opener.h"
#include "app/window/files/document_files.h"
#include "app/window/files/picture_saver.h"
#include "app/window/frame/selection.h"
#include "app/window/frame/view_commands.h"
#include "app/window/panels/dock_pages.h"
#include "app/window/panels/window_layout.h"
#include "document/origin.h"
#include "views/chrome/widgets.h"
#include "views/lessons/exercise/exercise_state.h"
#include "views/style/as_is.h"
#include "views/style/file_names.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"
#include "views/timeline/timeline_bar.h"

#include <QFileInfo>
#include <QMessageBox>

namespace maqueta::app {
namespace {

// Adds the entry when it is missing and removes it otherwise, without making the window wait.
void changeMenuEntry(Jobs& jobs, QAction* action, QWidget* window) {
    action->setEnabled(false);
    const auto change = [wanted = menuEntry() != MenuEntry::Added](Job&) {
        return wanted ? addMenuEntry() : removeMenuEntry();
    };
    jobs.start(change, [action, window](const base::Status& done) {
        action->setEnabled(true);
        action->setChecked(menuEntry() == MenuEntry::Added);
        if (done.ok()) return;
        auto* box = new QMessageBox(QMessageBox::Warning, action->text(),
                                    views::errorText(done.error()), QMessageBox::Ok, window);
        box->setTextFormat(Qt::PlainText);
        box->setAttribute(Qt::WA_DeleteOnClose);
        box->open();
    });
}

} // namespace

FileCommands::FileCommands(Workspace& workspace, ObjectActs& objects)
    : Feature(workspace)
    , objects_(objects)
    , clusters_(new ClusterOpener(workspace))
    , copy_(views::newNamed<QLabel>("copy")) {
    DocumentFiles* files = workspace.files;
    workspace.timeline->addButton(copy_);
    connect(files, &DocumentFiles::opened, this, &FileCommands::showOpened);
    connect(files, &DocumentFiles::pathChanged, this, &FileCommands::showTitle);
    // Qt would give the focus to what is next to the bar.
    connect(workspace.paths, &PathSorter::others, this,
            [this](const QStringList& paths) { openOthers(paths, true); });
    connect(workspace.paths, &PathSorter::failed, this,
            [this](const base::Error& error) { refuse(views::errorText(error)); });
    showTitle();
}

std::vector<Action> FileCommands::newActions() {
    const std::map<std::string_view, QList<QKeySequence>> keys{
        {"newShop", {QKeySequence::New}}, {"newEmpty", {Qt::CTRL | Qt::SHIFT | Qt::Key_N}}};

    std::vector<Action> rows;
    for (const ReadyMadeCluster& made : readyMadeClusters()) {
        const auto open = [=, this] { workspace_.files->leave([=, this] { openNew(made); }); };
        const auto own = keys.find(made.id);
        rows.push_back(
            {made.id, made.text, own == keys.end() ? QList<QKeySequence>() : own->second, open});
    }
    rows.push_back(Action::provider("versions", [this](QMenu& menu) { fillVersions(menu); }));
    return rows;
}

void FileCommands::fillVersions(QMenu& menu) {
    const auto moment = session().latest();
    for (const api::Version version : api::allVersions()) {
        const QString name = "Kubernetes " + views::toQString(version.text());
        const bool isOpen = moment && moment->frame.picture->version == version;
        QAction* action =
            menu.addAction(isOpen ? tr("%1 (the open cluster)").arg(name) : name, this, [=, this] {
                session().setNewVersion(version);
                Q_EMIT session().told(tr("The next cluster from File > New gets %1.").arg(name));
            });
        action->setCheckable(true);
        action->setChecked(version == session().newVersion());
    }
}

std::vector<Action> FileCommands::actions() {
    constexpr auto ctrlShift = Qt::CTRL | Qt::SHIFT;
    const Workspace* w = &workspace_;
    const auto openFolder = [=] {
        const QString path = askFolder(w->window, {});
        if (!path.isEmpty()) w->paths->open({path});
    };

    std::vector<Action> rows = newActions();
    rows.insert(
        rows.end(),
        {
            {"open", tr("Open…"), {QKeySequence::Open}, [=] { w->files->chooseAndOpen(); }},
            {"openFolder", tr("Open a folder…"), {}, openFolder},
            Action::provider("recentFiles", [this](QMenu& menu) { fillRecentFiles(menu); }),
            {"openCluster", tr("Import a real cluster…"), {}, [this] { clusters_->choose(); }},

            {"save", tr("Save"), {QKeySequence::Save}, [=] { w->files->save(); }},
            {"saveAs", tr("Save as…"), {ctrlShift | Qt::Key_S}, [=] { w->files->saveAs(); }},
            {"export",
             tr("Export picture…"),
             {Qt::CTRL | Qt::Key_E},
             [=] { w->pictures->exportPicture(); }},
            {"saveBack",
             tr("Save to the opened files"),
             {},
             [=] { w->files->saveToOpenedFiles(); }},
            {"saveManifests", tr("Save as YAML…"), {}, [=] { w->files->saveAsManifests(); }},
            {"copyPicture",
             tr("Copy picture"),
             {ctrlShift | Qt::Key_C},
             [=] { w->pictures->copy(); }},
            {"quit", tr("Quit"), {Qt::CTRL | Qt::Key_Q}, [=] { w->window->close(); }},
        });

    if (menuEntry() != MenuEntry::OfSystem)
        rows.push_back(
            {"menuEntry",
             menuIsStartMenu() ? tr("Show Maqueta in the Start menu")
                               : tr("Show Maqueta in the applications menu"),
             {},
             [=, this] { changeMenuEntry(jobs_, w->registry->action("menuEntry"), w->window); },
             [] { return menuEntry() == MenuEntry::Added; }});
    return rows;
}

void FileCommands::fillRecentFiles(QMenu& menu) {
    for (const QString& path : workspace_.preferences->recentFiles()) {
        const QFileInfo file(path);
        menu.addAction(views::menuAsIs(file.fileName() + "  –  " + views::shownPath(file.path())),
                       this, [this, path] {
                           if (isLessonFile(path)) return workspace_.paths->open({path});
                           workspace_.files->leave([this, path] { session().open(path); });
                       });
    }
}

bool FileCommands::use(const Drop& drop) {
    using enum views::DroppedFile::Holds;
    const auto* file = std::get_if<views::DroppedFile>(&drop.item);
    if (!file || file->holds == Snapshot) return false;
    if (file->holds == Document)
        workspace_.files->leave([this, path = file->path] { session().open(path); });
    else if (file->path.isEmpty())
        objects_.askFiles();
    else
        openOthers({file->path}, false);
    return true;
}

void FileCommands::openNew(const ReadyMadeCluster& made) {
    session().openReadyMade(made);
    if (made.opensTerminal) workspace_.dock->showPage(DockPages::Page::Terminal);
    if (std::string_view(made.id) != "newEmpty") return;

    // The Edit panel is open from the start, so that the diagram keeps its size while one builds.
    workspace_.view->show(cluster::Subject::Application);
    workspace_.dock->showPage(DockPages::Page::Edit);
    workspace_.canvas->setFocus();
}

// Manifests are applied, and a snapshot joins the others. A document or a dump takes the cluster's
// place.
void FileCommands::openOthers(const QStringList& paths, bool ask) {
    const bool manifests = std::ranges::all_of(paths, [](const QString& path) {
        return std::get<views::DroppedFile>(views::itemOfFile(path)).holds ==
               views::DroppedFile::Holds::Manifests;
    });
    workspace_.layout->showBoard();
    if (manifests)
        return clusters_->openIfDump(paths, [this, paths, ask] { openManifests(paths, ask); });
    if (!session().latest()) return session().open(paths.constFirst());
    workspace_.acts->drop(
        {views::itemOfFile(paths.constFirst()), {}, workspace_.selection->centreOfCanvas()});
}

void FileCommands::openManifests(const QStringList& paths, bool ask) {
    if (session().latest())
        return objects_.applyFiles(paths, ask ? ImportOccasion::Open : ImportOccasion::Apply);
    session().openEmpty();
    workspace_.view->show(cluster::Subject::Application);
    connect(
        workspace_.files, &DocumentFiles::opened, this,
        [this, paths] { objects_.applyFiles(paths, ImportOccasion::Start, startOptions_); },
        Qt::SingleShotConnection);
}

void FileCommands::showOpened() {
    workspace_.layout->showBoard();
    wasRecorded_ = saidRecorded_ = false;
    const auto moment = session().latest();
    notify({}); // An earlier notice spoke of the cluster before.
    workspace_.selection->clear();
    if (moment && moment->viewOfPicture) workspace_.view->show(*moment->viewOfPicture);
}

void FileCommands::setMoment(const Moment& moment) {
    showWhereRecorded(moment);
    const QString lesson = moment.exercise        ? moment.exercise->title
                           : moment.lesson.isLeft ? lessonTitle_
                                                  : moment.lesson.title;
    if (lessonTitle_ == lesson && changed_ == moment.changed && origin_ == moment.origin.get())
        return;
    if (changed_ != moment.changed) workspace_.files->setChanged(moment.changed);
    lessonTitle_ = lesson;
    changed_ = moment.changed;
    origin_ = moment.origin.get();
    showTitle();
}

// Another version made the document: what it ran can be read, and is not run again.
void FileCommands::showWhereRecorded(const Moment& moment) {
    if (!moment.runBegins) return;
    const bool entered = !std::exchange(wasRecorded_, moment.recorded) && moment.recorded;
    if (std::exchange(saidRecorded_, true) && !entered) return;
    notify(DocumentFiles::whyRunBeginsLater(moment));
}

void FileCommands::showTitle() {
    const QFileInfo file(workspace_.files->path());
    const auto moment = session().latest();
    const document::Origin* origin = moment ? moment->origin.get() : nullptr;
    QStringList names{lessonTitle_, workspace_.files->runTitle(), file.fileName()};
    if (origin && names.last().isEmpty()) names << QString::fromStdString(origin->source);
    names.removeAll(QString());
    QString name = names.isEmpty() ? tr("New cluster") : names.join(" · ");
    workspace_.pictures->setName(file.completeBaseName());
    // Qt takes "[*]" for the place of the mark of changes, unless it is doubled.
    name.replace(QLatin1String("[*]"), QLatin1String("[*][*]"));
    if (changed_) name = tr("%1 (not saved)").arg(name);
    workspace_.window->setWindowTitle(name + "[*] – Maqueta");
    workspace_.window->setWindowModified(changed_);
    copy_->setVisible(origin != nullptr);
    if (!origin) return;
    copy_->setText(tr("A copy"));
    copy_->setToolTip(views::shownAsIs(tr("A copy: nothing here reaches your cluster") + '\n' +
                                       QString::fromStdString(origin->source) + " · " +
                                       countsOf(*origin)));
}

} // namespace maqueta::app
