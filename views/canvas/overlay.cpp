#include "views/canvas/overlay.h"

#include "diagram/shapes/shape_sketch.h"
#include "views/canvas/items/fault_items.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

namespace maqueta::views {
namespace {

constexpr double podStep = 48;

void dashed(Drawing& d, const QRectF& box, double corner) {
    const QPainterPath path = roundedOutline(box, corner);
    d.fill(path, d.look()(Tone::Leader, 0.10));
    d.stroke(path, d(Tone::Leader), d.look().stroke(2), {6, 4});
}

// The others have stepped aside.
void drawNewcomer(Drawing& d, const QRectF& box, const DragItem& item) {
    dashed(d, box, 12);
    d.text(box.center(),
           newMachineOf(item) == cluster::Role::Worker ? DropText::tr("new worker")
           : newMachineOf(item) == cluster::Role::Etcd ? DropText::tr("new member of etcd")
                                                       : DropText::tr("new control plane"),
           {.px = 13,
            .weight = semiBold,
            .ink = d(Tone::Ink),
            .align = Qt::AlignHCenter,
            .widest = box.width() - 16,
            .above = true});
}

// Pods begin in the tray, unless they are pinned.
void drawNewPods(Drawing& d, const CanvasScene& scene) {
    const Marks& marks = scene.marks();
    const diagram::Layout& layout = scene.layout();
    const diagram::Tray* tray = layout.tray();
    QPointF at = tray ? toQt(tray->placeOf(tray->waiting.size())) : QPointF();
    double radius = 11, step = 30;
    int count = marks.context.count;
    const std::int32_t machine =
        marks.context.pinned ? scene.picture().machineIndex(marks.dropTarget.machine.toStdString())
                             : -1;
    if (machine >= 0) {
        const diagram::WorkerCard* card = layout.worker(static_cast<std::uint32_t>(machine));
        if (!card || card->podArea.empty()) return;
        radius = card->pods.empty() ? 19 : card->pods.back().radius;
        at = card->pods.empty() ? QPointF(card->podArea.x + radius, card->podArea.y + radius)
                                : toQt(card->pods.back().at) + QPointF(podStep, 0);
        step = podStep;
        if (marks.dragged == DragItem(NewObject{"DaemonSet"})) count = 1;
    }
    for (int i = 0; i < count; ++i, at += QPointF(step, 0)) {
        if (machine < 0 && (!tray || at.x() > tray->box.right() - radius)) break;
        d.fill(hexagon(at, radius), d.look()(Tone::Leader, 0.16));
        d.stroke(hexagon(at, radius), d(Tone::Leader), d.look().stroke(2), {4, 3});
    }
}

// Beside the badges that are there, where there is room.
void drawBadgeToCome(Drawing& d, const CanvasScene& scene, std::uint32_t machine) {
    constexpr double usual = 90;
    const QRectF edge = scene.upperEdgeOf(machine);
    const QRectF card = toQt(scene.layout().boxOf(machine));
    const double x = edge.x() > card.x() ? edge.x() : FaultBadge::firstX(card);
    const double width = std::min(usual, edge.right() - FaultBadge::inset(card) - x);
    const double height = FaultBadge::height(d.look());
    if (width > height) dashed(d, {x, FaultBadge::top(card, d.look()), width, height}, height / 2);
}

void drawHands(Drawing& d, const CanvasScene& scene) {
    const Marks& marks = scene.marks();
    const DragItem& item = marks.dragged;
    const QRectF target = scene.boxOf(marks.dropTarget);
    const std::int32_t machine =
        scene.picture().machineIndex(marks.dropTarget.machine.toStdString());
    if (target.isNull() || machine < 0 || !scene.verdictFor(marks.dropTarget).accepted) return;
    const QRectF card = toQt(scene.layout().boxOf(static_cast<std::uint32_t>(machine)));
    if (item == DragItem(Tool::PowerCut)) {
        d.box(card, 12, d.look()(Tone::DarkMachine, 0.72), d(Tone::Failed), d.look().stroke(2));
    } else if (item == DragItem(Tool::Cable)) {
        d.strokeAt({card.center().x(), card.y()}, polyline({{-18, -8}, {-6, 6}, {4, -8}, {18, 8}}),
                   d(Tone::Partitioned), d.look().stroke(4));
    } else if (item == DragItem(Tool::Crash) ||
               item == DragItem(NewFault{cluster::FaultKind::CrashLoop})) {
        d.strokeAt(target.center(), crossGlyph(std::min(16.0, target.height() / 3)),
                   d(Tone::Failed), d.look().stroke(3.4));
    } else if (std::holds_alternative<NewFault>(item)) {
        drawBadgeToCome(d, scene, static_cast<std::uint32_t>(machine));
    }
}

// The words stand beside the pod or below its name, where there is room.
void drawPodThatWouldStop(Drawing& d, const CanvasScene& scene, const QRectF& box) {
    const double radius = box.width() / 2 + 3;
    const QPointF centre(box.center().x(), box.y() + box.width() / 2);
    QPainterPath ring;
    ring.addEllipse(centre, radius, radius);
    d.stroke(ring, d(Tone::Leader), d.look().stroke(2.4));

    const QString text = DropText::tr("would stop");
    const Words words{.px = 13, .weight = semiBold, .ink = d(Tone::Ink)};
    const QSizeF size(d.width(text, words), d.look().px(13));
    const QRectF beside(centre + QPointF(radius + 6, -size.height() / 2), size);
    const QRectF below(QPointF(box.left(), box.bottom() + 4), size);

    const QRectF place = scene.placer().bestOf({beside, below});
    if (!scene.placer().isFree(place)) return d.drop(text);
    scene.placer().take(place);
    d.label({place.x(), place.center().y()}, text, words);
}

} // namespace

void drawGhost(Drawing& d, const CanvasScene& scene) {
    const DragItem& item = scene.marks().dragged;
    if (isNothing(item) || scene.empty()) return;
    if (!scene.newcomer().isEmpty()) return drawNewcomer(d, scene.newcomer(), item);
    if (isWorkload(item)) return drawNewPods(d, scene);
    drawHands(d, scene);
}

void drawAffected(Drawing& d, const CanvasScene& scene) {
    for (const Part& part : scene.marks().affected) {
        const QRectF box = scene.boxOf(part);
        if (box.isEmpty()) continue;
        if (part.kind == Part::Kind::Pod) {
            drawPodThatWouldStop(d, scene, box);
            continue;
        }

        const double corner = part.kind == Part::Kind::Machine ? 12 : 3;
        d.stroke(roundedOutline(box, corner), d(Tone::Leader), d.look().stroke(2.6));
    }
}

void drawVictims(Drawing& d, const CanvasScene& scene) {
    for (const Part& victim : scene.marks().victims) {
        const QRectF box = scene.boxOf(victim);
        if (box.isEmpty()) continue;
        const double r = box.width() / 2;
        const QPointF at(box.center().x(), box.y() + r);
        d.stroke(hexagon(at, r + 3), d(Tone::Pending), d.look().stroke(2.2), {5, 3});
        const double sign = std::max(6.0, r * 0.42);
        const QPointF corner = at + QPointF(r * 0.8, -r * 0.8);
        d.dot(corner, sign, d(Tone::Panel), d(Tone::Pending), d.look().stroke(1.4));
        d.strokeAt(corner, crossGlyph(sign * 0.45), d(Tone::Pending), d.look().stroke(1.8));
    }
}

} // namespace maqueta::views
