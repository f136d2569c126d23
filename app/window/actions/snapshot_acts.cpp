#include "app/window/actions/snapshot_acts.h"

#include "app/session/snapshot_files.h"
#include "app/window/dialogs/common.h"
#include "app/window/dialogs/restore_form.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/controls/picture_buttons.h"
#include "views/canvas/words.h"

#include <QFileDialog>

namespace maqueta::app {

namespace {

QString snapshotFilter() {
    return SnapshotActs::tr("Snapshots of etcd (*.snapshot);;All files (*)");
}

// Null for a part that is not drawn.
QRect placeOnScreen(const views::CanvasView& canvas, const views::Part& part) {
    const QRectF box = canvas.boxOf(part);
    if (box.isNull()) return {};
    return canvas.mapFromScene(box).boundingRect().translated(
        canvas.viewport()->mapToGlobal(QPoint()));
}

} // namespace

SnapshotActs::SnapshotActs(Workspace& workspace) : ActFeature(workspace) {
    connect(workspace.buttons, &views::PictureButtons::snapshotWanted, this,
            [this] { act(cluster::SaveSnapshot{}); });
    connect(workspace.buttons, &views::PictureButtons::restoreWanted, this,
            &SnapshotActs::askRestore);
}

std::vector<Action> SnapshotActs::actions() {
    constexpr auto ctrlAlt = Qt::CTRL | Qt::ALT;
    const auto restore = [this] {
        if (const auto snapshot = snapshotOf(selected().snapshot))
            askRestore(snapshot->number, centre());
    };
    return {
        {"restore",
         tr("Restore a snapshot…"),
         {},
         restore,
         {},
         allowed(cluster::RestoreSnapshot{})},
        {"takeSnapshot",
         tr("Take a snapshot"),
         {},
         [this] { act(cluster::SaveSnapshot{}); },
         {},
         allowed(cluster::SaveSnapshot{})},
        Action::provider("snapshotList",
                         [this](QMenu& menu) {
                             fillRestores(menu, centre());
                             sign(menu);
                         }),
        {"loadSnapshot",
         tr("Load snapshot from file…"),
         {ctrlAlt | Qt::Key_O},
         [this] { askSnapshotFile(); },
         {},
         allowed(cluster::LoadSnapshot{})},
        {"saveSnapshot",
         tr("Save snapshot as file…"),
         {ctrlAlt | Qt::Key_S},
         [this] { saveSnapshotAs(selected().snapshot); }},
    };
}

void SnapshotActs::fillRestores(QMenu& menu, QPoint at) {
    const auto now = picture();
    if (!now) return;
    for (const cluster::SnapshotPicture& s : now->snapshots) {
        const QString text = tr("Snapshot %1 · %2…").arg(s.number).arg(views::clockLabel(s.taken));
        menu.addAction(hands(text, cluster::RestoreSnapshot{}), this,
                       [this, at, number = s.number] { askRestore(number, at); });
    }
}

void SnapshotActs::fillPartMenu(QMenu& menu, const Part& part, QPoint at) {
    const auto now = picture();
    if (!now) return;
    const auto* machine = now->machine(part.machine.toStdString());
    const bool shelf = part.kind == Part::Kind::Shelf || part.kind == Part::Kind::Snapshot;
    const bool etcd = part.kind == Part::Kind::Process
                          ? part.process == cluster::ProcessKind::Etcd
                          : machine && machine->exists && machine->spec.hostsMember(now->etcdRole);
    if (part.kind == Part::Kind::Snapshot) {
        menu.addAction(
            hands(tr("Restore snapshot %1…").arg(part.snapshot), cluster::RestoreSnapshot{}), this,
            [=, this] { askRestore(part.snapshot, at); });
        menu.addAction(hands(tr("Save snapshot %1 as file…").arg(part.snapshot), std::nullopt),
                       this, [=, this] { saveSnapshotAs(part.snapshot); });
        menu.addSeparator();
    }
    // The picture has room for the newest snapshots alone, so the menu offers all.
    if (shelf && !now->snapshots.empty())
        fillRestores(*menu.addMenu(hands(tr("Restore snapshot"), cluster::RestoreSnapshot{})), at);
    if (shelf || etcd)
        addAct(menu, hands(tr("Take a snapshot"), cluster::SaveSnapshot{}),
               cluster::SaveSnapshot{part.machine.toStdString()});
    if (shelf)
        menu.addAction(hands(tr("Load snapshot from file…"), cluster::LoadSnapshot{}), this,
                       [this] { askSnapshotFile(); });
}

bool SnapshotActs::use(const Drop& drop) {
    const auto* file = std::get_if<views::DroppedFile>(&drop.item);
    if (const auto* snapshot = std::get_if<views::ShelvedSnapshot>(&drop.item))
        askRestore(snapshot->number, drop.at);
    else if (file && file->holds == views::DroppedFile::Holds::Snapshot)
        load(file->path);
    else
        return false;
    return true;
}

std::optional<cluster::SnapshotPicture> SnapshotActs::snapshotOf(std::uint32_t number) const {
    const auto now = picture();
    if (!now || now->snapshots.empty()) {
        refuse(tr("There is no snapshot yet: take one first."));
        return {};
    }
    const auto found = std::ranges::find(now->snapshots, number, &cluster::SnapshotPicture::number);
    return found == now->snapshots.end() ? now->snapshots.back() : *found;
}

void SnapshotActs::saveSnapshotAs(std::uint32_t number) {
    const auto snapshot = snapshotOf(number);
    if (!snapshot) return;
    const QString path =
        askSavePath(workspace_.window,
                    {tr("Save snapshot %1").arg(snapshot->number), snapshotFilter(), "snapshot",
                     QStringLiteral("etcd-%1.snapshot").arg(snapshot->revision)});
    if (!path.isEmpty()) saveSnapshot(session(), snapshot->number, path);
}

void SnapshotActs::askSnapshotFile() {
    const QString path = QFileDialog::getOpenFileName(workspace_.window, tr("Load a snapshot"), {},
                                                      snapshotFilter());
    if (!path.isEmpty()) load(path);
}

void SnapshotActs::load(const QString& path) {
    loadSnapshot(session(), path, this,
                 [=, this](const QString& why) { askForeignSnapshot(path, why); });
}

void SnapshotActs::askForeignSnapshot(const QString& path, const QString& why) {
    auto* form =
        new Popover(tr("A snapshot of another cluster"), tr("Load anyway"), workspace_.window);
    form->addWords(why);
    form->onAccept([=, this] { loadSnapshot(session(), path, this); });
    form->openAt(centre());
}

void SnapshotActs::askRestore(std::uint32_t snapshot, QPoint at) {
    session().ask(
        [snapshot](const Player& player) {
            return previewRestore(player.history().world(), snapshot);
        },
        this, [=, this](const RestorePreview& preview) { showRestore(snapshot, preview, at); });
}

void SnapshotActs::showRestore(std::uint32_t snapshot, const RestorePreview& preview, QPoint at) {
    if (preview.title.isEmpty()) return; // A rewind has taken the snapshot away.
    auto* form = new RestoreForm(snapshot, preview, workspace_.window);
    form->onAccept([=, this] { act(form->chosen()); });

    views::CanvasView* canvas = workspace_.canvas;
    canvas->setAffected(preview.marked);
    connect(form, &QObject::destroyed, canvas, [canvas] { canvas->setAffected({}); });

    QList<QRect> marked;
    for (const Part& part : preview.marked) marked << placeOnScreen(*canvas, part);
    form->openClearOf(at, marked);
}

} // namespace maqueta::app
