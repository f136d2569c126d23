// What the canvas and the palette ask for, and who does it.
#include "app/window/main_window.h"
#include "app/window/whatif/whatif_connections.h"
#include "views/canvas/words.h"

namespace maqueta::app {

using views::CanvasView;

void MainWindow::connectCanvas() {
    connect(subjects_, &views::SubjectTabs::chosen, this,
            [this](cluster::Subject subject) { showSubject(subject); });
    connect(canvas_, &CanvasView::selectionChanged, this, &MainWindow::select);
    connect(canvas_, &CanvasView::powerToggled, acts_, &Acts::power);
    connect(canvas_, &CanvasView::contextMenuWanted, this, &MainWindow::contextMenu);
    connect(canvas_, &CanvasView::deleteWanted, this,
            [this](const views::Part& part) { acts_->remove(part, centreOfCanvas()); });
    connect(&session_, &Session::snapshotForeign, this,
            [this](const QString& path, const QString& why) {
                acts_->askForeignSnapshot(path, why, centreOfCanvas());
            });
    connect(canvas_, &CanvasView::healWanted, acts_, &Acts::heal);
    connect(canvas_, &CanvasView::cutWanted, acts_, &Acts::cutNetwork);
    connect(acts_, &Acts::openAsked, this,
            [this](const QString& path) { files_->leave([this, path] { session_.open(path); }); });
    // What was said of the one before.
    connect(acts_, &Acts::began, this, [this] { caption_->notify({}, false); });
    connect(acts_, &Acts::cutAsked, canvas_, &CanvasView::beginCut);
    connect(canvas_, &CanvasView::activated, this, [this](const views::Part& part) {
        if (canvas_->subject() == cluster::Subject::Application && !part.object.kind.isEmpty())
            return editing_->edit(part);
        inspector_->show();
        inspect(part);
    });
    connect(editing_, &EditorConnections::partWanted, this, &MainWindow::goToPart);
    connect(editing_, &EditorConnections::subjectWanted, this, &MainWindow::showSubject);
    connect(editing_, &EditorConnections::namespaceWanted, this, [this](const QString& ns) {
        scope_.ns = ns.toStdString();
        showScope();
    });
    connect(canvas_, &CanvasView::renameWanted, this, &MainWindow::rename);
    connect(canvas_, &CanvasView::dragBegan, this, [this](const views::DragItem& item) {
        if (const auto* object = std::get_if<views::NewObject>(&item);
            object && views::isWorkload(item))
            session_.judgeNewPod(*object);
    });
    connect(
        canvas_, &CanvasView::dropped, this,
        [this](const views::DragItem& item, const views::Part& target, QPointF at, bool pinned) {
            const QPoint below = canvas_->mapFromScene(at);
            acts_->use(item, target, canvas_->viewport()->mapToGlobal(below), pinned);
        });
    connect(canvas_, &CanvasView::cardsMoved, this, [this](const views::CardMoves& moves) {
        std::vector<CardPlace> places;
        for (const auto& [machine, at] : moves)
            places.push_back({machine.toStdString(), std::pair{at.x(), at.y()}});
        caption_->notify({}, false); // what was said of an earlier move
        session_.moveCards(std::move(places));
    });
    connect(canvas_, &CanvasView::refused, this,
            [this](const QString& why) { caption_->notify(why, true); });
    connect(canvas_, &CanvasView::placed, palette_, &views::PaletteView::disarm);
    connect(palette_, &views::PaletteView::used, this, &MainWindow::useOnSelection);
    connect(palette_, &views::PaletteView::armedChanged, this, [this](const QString& item) {
        canvas_->arm(views::itemNamed(item));
        caption_->notify(item.isEmpty() ? QString()
                                        : tr("Now click where it shall go. Escape leaves it."),
                         false);
    });
}

void MainWindow::useOnSelection(const QString& item) {
    const views::DragItem used = views::itemNamed(item);
    if (const auto* note = std::get_if<views::NewNote>(&used)) return editing_->addNote(note->kind);
    if (!canvas_->use(used)) acts_->use(used, selected(), centreOfCanvas());
}

void MainWindow::contextMenu(const views::Part& part, QPoint at) {
    QMenu menu(this);
    if (part && part.kind != views::Part::Kind::Note) {
        menu.addAction(tr("What is it?"), this, [this, part] {
            inspector_->show();
            inspect(part);
        });
        menu.addSeparator();
    }
    fillPartMenu(menu, part, at);
    menu.exec(at);
}

void MainWindow::fillPartMenu(QMenu& menu, const views::Part& part, QPoint at) {
    // What the canvas offers matters most on an arrow and on a problem.
    const bool line =
        part.kind == views::Part::Kind::Edge || part.kind == views::Part::Kind::Problem;
    if (line) canvas_->fillMenu(menu, part);
    acts_->fillMenu(menu, part, at);
    whatIfs_->fillMenu(menu, part);
    menu.addSeparator();
    if (!line) canvas_->fillMenu(menu, part);
}

QString MainWindow::forkNote(const Moment& moment) {
    if (moment.fork.empty()) return {};
    return tr("at %1, starts %2; %3 is kept")
        .arg(QString::fromStdString(sim::clockText(moment.frame.picture->now, 0)),
             QString::fromStdString(moment.fork), QString::fromStdString(moment.branch));
}

// Branches have names that people give; whatever is in the cluster has its own, and why it keeps it
// is said.
void MainWindow::rename(const views::Part& part) {
    using Kind = views::Part::Kind;
    QString why;
    const auto moment = session_.latest();
    const auto* machine =
        moment ? moment->frame.picture->machine(part.machine.toStdString()) : nullptr;
    switch (part.kind) {
    case Kind::Machine:
        if (machine && !machine->registered) {
            why = tr("%1 is called so for the life of this cluster.").arg(part.machine);
            break;
        }
        [[fallthrough]];
    case Kind::Pod:
    case Kind::Object:
    case Kind::Visitors:
        why = tr("Kubernetes knows %1 by this name for life: delete it, and make one with another.")
                  .arg(views::partName(part));
        break;
    case Kind::Process: why = tr("A process is called after its program."); break;
    case Kind::Snapshot:
        why = tr("A snapshot goes by its number and revision; saved as a file it has a name.");
        break;
    case Kind::Fault: why = tr("A fault is called after what it does."); break;
    case Kind::Edge:
    case Kind::Problem:
    case Kind::Note: why = tr("This has no name of its own."); break;
    case Kind::Network:
    case Kind::Tray:
    case Kind::Shelf: why = tr("There is one of it: its name stays."); break;
    case Kind::None: return timeActs_->renameShown();
    }
    caption_->notify(why, true);
}

void MainWindow::arrange(views::Arrangement how, const QString& label) {
    const auto moment = session_.latest();
    if (!moment) return;
    std::map<std::string, CardPlace> places; // of every machine, so that nothing is left over
    for (const auto& machine : moment->frame.picture->machines)
        places[machine.spec.name] = {machine.spec.name, {}};
    for (const auto& [machine, at] : canvas_->placesOf(how, label))
        places[machine.toStdString()].at = std::pair{at.x(), at.y()};
    std::vector<CardPlace> all;
    for (auto& [name, place] : places) all.push_back(std::move(place));
    caption_->notify({}, false);
    session_.moveCards(std::move(all));
    canvas_->fit();
}

} // namespace maqueta::app
