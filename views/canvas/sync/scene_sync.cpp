#include "views/canvas/sync/scene_sync.h"

#include "diagram/application/board.h"
#include "diagram/layout/named_parts.h"
#include "views/canvas/fleet/fleet_item.h"
#include "views/canvas/items/ground.h"
#include "views/canvas/items/legend_item.h"
#include "views/canvas/items/motion.h"
#include "views/canvas/items/shapes/store_machine_item.h"
#include "views/canvas/items/story/label_item.h"
#include "views/canvas/notes/note_item.h"
#include "views/canvas/pods/pod_item.h"

namespace maqueta::views {
namespace {

void syncNetwork(SceneSync& sync) {
    const diagram::Layout& layout = sync.scene.layout();
    sync.single<ZonesItem>("zones", layout.bounds);
    sync.single<RoadsItem>("roads", layout.bounds);
    sync.single<HighwayItem>("highway", layout.highway)->count();
    sync.single<NetworkSignItem>("sign", layout.highway);
    sync.single<WaysItem>("ways", layout.bounds);
    sync.single<TokensItem>("tokens", layout.bounds);
    sync.single<GlyphsItem>("glyphs", layout.bounds);
}

// Each subject has one of these.
void syncSubject(SceneSync& sync, const diagram::ControlPlaneLayout& plane) {
    syncNetwork(sync);
    syncControlPlane(sync, plane);
}
void syncSubject(SceneSync& sync, const diagram::WorkloadsLayout& workloads) {
    if (sync.scene.layout().fleetAlone()) return;
    if (workloads.showsNetwork) syncNetwork(sync);
    syncWorkloads(sync, workloads);
}
void syncSubject(SceneSync& sync, const diagram::TrafficLayout&) {
    syncNetwork(sync);
}
void syncSubject(SceneSync& sync, const diagram::StoreLayout&) {
    for (const diagram::WorkerCard& card : sync.scene.layout().workers) {
        sync.machine<StoreMachineItem>(card.machine, card.box, "store:");
        for (const diagram::PodSlot& slot : card.pods) sync.pod(slot, false);
    }
}

void syncSubject(SceneSync& sync, const diagram::ApplicationLayout& application) {
    syncBoard(sync, *application.board);
}

} // namespace

void syncScene(SceneSync& sync, const diagram::LayoutOptions& options) {
    const CanvasScene& scene = sync.scene;
    const diagram::Layout& layout = scene.layout();
    std::visit([&](const auto& subject) { syncSubject(sync, subject); }, layout.subject);
    syncShapes(sync);
    if (!layout.grid() && !layout.as<diagram::StoreLayout>()) syncWorkers(sync);
    if (layout.fleet) syncFleet(sync, *layout.fleet);
    for (const diagram::PodSlot& slot : layout.podsApart) sync.pod(slot, false);
    if (scene.frame().whatIf && !layout.fleet && !scene.board())
        sync.single<RanksItem>("ranks", layout.bounds);
    if (layout.as<diagram::ControlPlaneLayout>() || scene.board()) syncVisitors(sync);
    if (!scene.board()) syncFaults(sync);
    if (!options.notes.empty())
        for (diagram::PlacedNote& note : diagram::placeNotes(scene.picture(), layout, options,
                                                             scene.look().px(diagram::noteWords))) {
            const quint32 id = note.note.id;
            const QString key = QStringLiteral("note:%1:%2").arg(id).arg(note.piece);
            sync.keep<NoteItem>(key, id)->setNote(std::move(note));
        }
    if (scene.frame().teaches) sync.single<LessonLabelsItem>("labels", layout.bounds);
    sync.single<LegendItem>("legend", layout.legend);
}

QString SceneSync::keyOf(const Part& part) {
    const QChar apart = '/';
    return QChar('a' + int(part.kind)) + part.object.kind + apart + part.object.ns + apart +
           part.object.name + apart + part.to.kind + apart + part.to.ns + apart + part.to.name +
           part.visitors;
}

Part SceneSync::machinePart(std::uint32_t machine) const {
    return {.kind = Part::Kind::Machine,
            .machine = toQString(scene.picture().machines[machine].spec.name)};
}

void SceneSync::stack(PartItem* item, Level level, std::uint32_t machine) const {
    const auto& all = scene.picture().machines;
    const bool moved = scene.frame().options().positions.contains(all[machine].spec.name);
    item->stack(level, machine + (moved ? all.size() : 0), 2 * all.size());
}

void SceneSync::pod(const diagram::PodSlot& slot, bool inTray) {
    if (diagram::isReplaced(slot, scene.layout())) return;

    const cluster::PodPicture& p = scene.picture().pods[slot.pod];
    // Another cluster, or another branch, gives the same uids to other pods.
    const QString key = (inTray ? QStringLiteral("tray:") : QStringLiteral("pod:")) +
                        toQString(p.ns + "/" + p.name + "/" + p.uid);
    auto* item = keep<PodItem>(key, objectPart("Pod", p.ns, p.name));
    item->setSlot(slot, inTray);
    if (inTray || p.machine < 0 || scene.layout().grid()) return;
    stack(item, Level::Pod, static_cast<std::uint32_t>(p.machine));
    // Small pods touch. Which lies above must not depend on when its item was made.
    item->setZValue(item->zValue() + 1e-12 * slot.pod);
}

} // namespace maqueta::views
