// The line of workers at the foot of the Application view.
#include "diagram/application/worker_line.h"
#include "views/canvas/application/board_items.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/pods/pod_signs.h"
#include "views/canvas/view_items.h"
#include "views/canvas/words.h"
#include "views/style/fonts.h"
#include "views/style/glyphs.h"

namespace maqueta::views {
namespace {

void drawWorkersRoad(Drawing& d, const Item& item, bool isNamed, std::size_t unseen) {
    d.box(item.beyond, 0, d(Tone::Canvas)); // A board that is panned passes below.
    d.pill(item.box, d(Tone::Road), item.border(d.look(), Tone::RoadLine), 1.3);

    Words words{.px = 13, .weight = semiBold, .ink = d(Tone::InkSoft), .above = true};
    if (isNamed) d.label({16, item.box.center().y()}, partName(item.part), words);
    words.align = Qt::AlignRight;
    if (unseen > 0)
        d.label({item.box.right() - 14, item.box.center().y()}, QStringLiteral("+%1").arg(unseen),
                words);
}

// People point at the pods on the board, so these are only drawn.
void drawPodsInLine(Drawing& d, const CanvasScene& scene,
                    std::span<const diagram::WorkerCard> strips) {
    for (const diagram::WorkerCard& strip : strips)
        for (const diagram::PodSlot& slot : strip.pods) {
            const cluster::PodPicture& pod = scene.picture().pods[slot.pod];
            const bool serves =
                scene.picture().machines[strip.machine].on && pod.look == cluster::PodLook::Ready;
            paintPlainPod(d, toQt(slot.at), slot.radius,
                          {.hue = scene.hueOf(pod.ns, pod.workload), .hollow = !serves});
            if (scene.lights(pod, true))
                d.strokeAt(toQt(slot.at), hexagon({}, slot.radius + 1), d(Tone::Ink), 2);
        }
}

} // namespace

int boardControlsWidthIn(double view) {
    constexpr double mostOfView = 0.65;
    return std::min(scaled(boardControlsWidth), int(mostOfView * view));
}

void addWorkerLine(SceneItems& items, const diagram::LayoutOptions& options) {
    constexpr double margin = 14, aboveFoot = 41;
    const CanvasScene& scene = items.scene;
    const QRectF seen = scene.seen();
    if ((scene.board()->onPaper && !scene.board()->isLive) || seen.isEmpty()) return;

    const double unit = scene.unitOfWorkerLine(), scale = scene.look().scale;
    const bool hasControls = scene.hasControls() && !scene.board()->isLive;
    const double controls =
        hasControls ? boardControlsWidthIn(seen.width() * scale) / scale : margin * unit;
    std::function<bool(std::uint32_t)> isLit;
    if (!scene.marks().selected.isEmpty())
        isLit = [&](std::uint32_t pod) { return scene.lights(scene.picture().pods[pod], true); };
    diagram::WorkerLine line = diagram::workerLineOf(
        scene.picture(), options, (seen.width() - controls) / unit - margin, isLit);

    items.units = {seen.bottomLeft() + QPointF(margin, -aboveFoot) * unit, unit, true};
    const auto strips = items.keep(std::move(line.strips));
    items.add(
        {.key = "network",
         .part = {.kind = Part::Kind::Network},
         .box = toQt(line.road),
         .level = level::bridge,
         .draw = [isNamed = line.isNamed, unseen = line.unseen](
                     Drawing& d, const Item& item) { drawWorkersRoad(d, item, isNamed, unseen); },
         .spoken = [](const Item& item) { return partName(item.part); },
         .inFocus = always,
         .corner = line.road.h / 2,
         .beyond = items.units.fromScene(seen) &
                   QRectF(-margin, -4, seen.width() / unit, aboveFoot + 4)});
    addMachines(items, strips);
    items.add({.key = "pods of workers",
               .box = toQt(line.road),
               .level = level::onBridge,
               .draw = [strips](Drawing& d, const Item& item) {
                   drawPodsInLine(d, item.scene(), strips);
               }});
    items.units = {};
}

} // namespace maqueta::views
