#include "views/canvas/control_plane/record_items.h"
#include "views/canvas/control_plane/shelf_item.h"
#include "views/canvas/items/ground.h"
#include "views/canvas/items/machines.h"
#include "views/canvas/items/story/arrow_item.h"
#include "views/canvas/sync/scene_sync.h"

namespace maqueta::views {
namespace {

cluster::ProcessKind processKindOf(diagram::Chip chip) {
    switch (chip) {
    case diagram::Chip::ApiServer: return cluster::ProcessKind::ApiServer;
    case diagram::Chip::Etcd: return cluster::ProcessKind::Etcd;
    case diagram::Chip::Scheduler: return cluster::ProcessKind::Scheduler;
    case diagram::Chip::ControllerManager: return cluster::ProcessKind::ControllerManager;
    }
    return cluster::ProcessKind::ApiServer;
}

std::int32_t processIndexOf(const cluster::Picture& picture, std::uint32_t machine,
                            cluster::ProcessKind kind) {
    for (std::size_t i = 0; i < picture.processes.size(); ++i)
        if (picture.processes[i].machine == machine && picture.processes[i].kind == kind)
            return static_cast<std::int32_t>(i);
    return -1;
}

void syncCard(SceneSync& sync, const diagram::ControlPlaneCard& card) {
    const QString name = sync.machine<ControlPlaneItem>(card.machine, card.box)->part().machine;
    for (std::size_t k = 0; k < diagram::chipCount; ++k) {
        if (card.chips[k].empty()) continue;
        const cluster::ProcessKind kind = processKindOf(static_cast<diagram::Chip>(k));
        const Part part{.kind = Part::Kind::Process, .machine = name, .process = kind};
        auto* chip = sync.keep<ChipItem>(QStringLiteral("chip:%1:%2").arg(name).arg(k), part);
        chip->setProcess(processIndexOf(sync.scene.picture(), card.machine, kind), card.slim);
        chip->place(card.chips[k]);
        sync.stack(chip, Level::Chip, card.machine);
    }
}

// A pod's part is its hexagon, so its record has none.
void syncRecord(SceneSync& sync, const diagram::RecordCard& card) {
    const std::string &ns = card.workload.ns, &name = card.workload.name;
    const bool exists = card.record ? card.record->exists : !card.kind.empty();
    const Part part = exists && card.kind != "Pod" ? objectPart(card.kind, ns, name) : Part{};
    const QString key = QStringLiteral("record:%1/%2/%3/%4")
                            .arg(toQString(card.kind), toQString(ns), toQString(name))
                            .arg(exists);
    if (card.record)
        sync.keep<ObjectRecordItem>(key, part)->setCard(card);
    else
        sync.keep<RecordItem>(key, part)->setCard(card);
}

} // namespace

void syncControlPlane(SceneSync& sync, const diagram::ControlPlaneLayout& plane) {
    const CanvasScene& scene = sync.scene;
    if (!plane.rail.empty()) sync.single<RailItem>("rail", plane.rail);
    sync.single<ShelfItem>("shelf", plane.shelf);
    for (const auto& [machine, box] : {std::pair(plane.clientMachine, plane.client),
                                       std::pair(plane.loadBalancerMachine, plane.loadBalancer)})
        if (machine >= 0) // What travels on the network passes under them.
            sync.machine<PillItem>(static_cast<std::uint32_t>(machine), box)
                ->setZValue(static_cast<double>(Level::Bridge));
    if (!plane.records.box.empty()) {
        sync.single<RecordBandItem>("records", scene.layout().bounds);
        sync.single<ArrowItem>("arrow", scene.layout().bounds);
        sync.single<ArrowLabelItem>("arrow's label", scene.layout().bounds);
    }
    for (const diagram::RecordCard& card : plane.records.cards) syncRecord(sync, card);
    if (!plane.photo.empty()) {
        const quint32 number = scene.picture().snapshots[plane.snapshot].number;
        const Part part{.kind = Part::Kind::Snapshot, .snapshot = number};
        sync.keep<SnapshotItem>(QStringLiteral("photo:%1").arg(number), part)->place(plane.photo);
    }
    for (const diagram::ControlPlaneCard& card : plane.cards) syncCard(sync, card);
}

} // namespace maqueta::views
