#include "app/window/experiments/placing_acts.h"

#include "api/names.h"
#include "application/remedy.h"
#include "views/canvas/drag/drop.h"
#include "views/canvas/object_ids.h"
#include "views/style/as_is.h"
#include "views/style/texts.h"

#include <QMenu>

namespace maqueta::app {
namespace {

Part workloadOfPart(const Part& part, const cluster::Picture& now) {
    return views::partnerOfNew("Service", part, now);
}

} // namespace

// The entry is disabled for a workload that a person cannot edit, such as one of the cluster's own.
void PlacingActs::addPin(QMenu& menu, const QString& text, const Part& part,
                         const QString& worker) {
    const auto moment = session().latest();
    const api::ObjectId id = views::idOf(workloadOfPart(part, *moment->frame.picture).object);
    const std::string spec = api::info(id.kind).templatePointer() + "/spec";
    const cluster::EditObjects pin = application::editsOf(
        {{{id, spec + "/nodeName"}, nullptr},
         {{id, spec + "/nodeSelector/kubernetes.io~1hostname"}, worker.toStdString()}},
        *moment->frame.application);

    menu.addAction(text, this, [this, pin] { session().edit(pin, /*isBuiltIn=*/true); })
        ->setEnabled(!pin.edits.empty());
}

void PlacingActs::fillPartMenu(QMenu& menu, const Part& part, QPoint) {
    constexpr qsizetype mostWorkers = 30; // Beyond that, a person edits the nodeSelector.
    if (part.kind != Part::Kind::Pod ||
        !views::canBePinned(workloadOfPart(part, *picture()).object))
        return;

    QMenu* workers = menu.addMenu(kubectl(tr("Pin its workload to"), cluster::EditObjects{}));
    for (const cluster::MachinePicture& machine : picture()->machines)
        if (const QString name = views::toQString(machine.spec.name);
            machine.spec.servesPods() && machine.registered &&
            workers->actions().size() < mostWorkers)
            addPin(*workers, views::menuAsIs(name), part, name);
}

void PlacingActs::offerPlaces(const Part& dragged, const QString& worker, QPoint at) {
    auto* menu = new QMenu(workspace_.window);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("Pods never move: a node is chosen once. They are replaced."))
        ->setEnabled(false);

    const views::ObjectReference workload = workloadOfPart(dragged, *picture()).object;
    if (dragged.kind == Part::Kind::Pod)
        addAct(*menu,
               kubectl(workload.is(api::Kind::Pod) ? tr("Delete it; nothing replaces it")
                                                   : tr("Delete it, and let the Scheduler choose")),
               aimedAt<cluster::DeleteObject>(dragged));
    if (views::canBePinned(workload))
        addPin(*menu,
               kubectl(views::menuAsIs(tr("Pin %1 to %2 by nodeSelector; all its pods are replaced")
                                           .arg(workload.name, worker)),
                       cluster::EditObjects{}),
               dragged, worker);

    sign(*menu);
    menu->popup(at);
}

bool PlacingActs::use(const Drop& drop) {
    const QString& machine = drop.target.machine;
    if (machine.isEmpty()) return false;

    if (const auto* pod = std::get_if<views::DraggedPod>(&drop.item))
        offerPlaces(views::objectPart({"Pod", pod->ns, pod->name}), machine, drop.at);
    else if (const auto* record = std::get_if<views::DraggedRecord>(&drop.item))
        offerPlaces(views::objectPart({record->kind, record->ns, record->name}), machine, drop.at);
    else if (std::holds_alternative<views::Crown>(drop.item))
        act(cluster::MoveLeader{machine.toStdString()});
    else
        return false;
    return true;
}

} // namespace maqueta::app
