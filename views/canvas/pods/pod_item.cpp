// A pod in its slot, with its name and what is wrong with it.
#include "base/strings.h"
#include "diagram/layout/named_parts.h"
#include "diagram/machine/card_content.h"
#include "diagram/text/short_names.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/small_signs.h"
#include "views/canvas/pods/pod_painter.h"
#include "views/canvas/pods/pod_signs.h"
#include "views/canvas/view_items.h"
#include "views/canvas/words.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {
namespace {

using cluster::PodLook;

// To its machine, to its workload, or to a Service that leads to it.
bool belongsTo(const cluster::Picture& now, const cluster::PodPicture& pod, const Part& part) {
    if (part.kind == Part::Kind::Machine)
        return pod.machine >= 0 &&
               part.machine ==
                   toQString(now.machines[static_cast<std::size_t>(pod.machine)].spec.name);
    if (!part.object.is(api::Kind::Service))
        return part == objectPart(pod.workloadKind, pod.ns, pod.workload);
    const auto* service = now.service(part.object.ns.toStdString(), part.object.name.toStdString());
    return service && service->leadsTo(pod.ns, pod.workload);
}

cluster::PodPicture withoutState(cluster::PodPicture pod) {
    pod.look = PodLook::Unknown;
    pod.running = false;
    return pod;
}

bool isHeldInTray(const CanvasScene& scene, const cluster::PodPicture& pod) {
    const diagram::Tray* tray = scene.layout().tray();
    return tray && pod.machine >= 0 && tray->held == story::Named{pod.ns, pod.name};
}

bool isPodInFocus(const Item& item) {
    if (item.isLookedAt()) return true;
    const cluster::Picture& now = item.picture();

    const cluster::PodPicture& pod = now.pods[item.index];
    // A lesson dims little, and such a pod would have too little contrast. A story spares trouble.
    if (item.scene().spotlight().lit.isEmpty()
            ? pod.look != PodLook::Ready
            : pod.trouble || pod.onlyRunning || pod.look == PodLook::Unknown)
        return true;
    if (item.scene().spotlight().records &&
        item.scene().spotlight().actor.kind == Part::Kind::Snapshot)
        return !pod.running;
    const QVector<Part>& focus = item.frame().focus;
    return std::ranges::any_of(focus, [&](const Part& part) { return belongsTo(now, pod, part); });
}

QString spokenPod(const Item& item, std::size_t standsFor) {
    const cluster::PodPicture& pod = item.picture().pods[item.index];
    const QString said =
        QStringLiteral("%1, %2").arg(toQString(pod.name), podInWords(item.picture(), pod));
    if (standsFor > 1) return CanvasText::tr("%1 pods, such as %2").arg(standsFor).arg(said);
    return item.scene().marks().victims.contains(item.part)
               ? said + ", " + DropText::tr("makes room for the selected pod")
               : said;
}

// It tells of restarts where the hexagon is too small for their number. The revision goes before
// the name would be cut, because the hexagon has its number too.
QStringList nameLinesOfPod(const cluster::Picture& picture, diagram::PodSlot slot,
                           const Look& look) {
    const cluster::PodPicture& pod = picture.pods[slot.pod];
    std::vector<std::string> lines = diagram::nameLinesOf(pod, slot, look.px(12), look.paper);
    const auto fits = [&](const std::string& text) {
        return textWidth(look, toQString(text), {.px = 12}) <= slot.nameBox.w;
    };

    if (lines.size() == 1) {
        const auto names = look.names ? std::span(look.names->all) : std::span<const std::string>();
        const bool hidesRestarts = restartsOf(pod) > 0 && slot.standsFor == 1 &&
                                   !countFits(look, slot.radius, picture.versionOf(pod) > 0);
        const std::string more =
            hidesRestarts ? lines[0] + " ↻" + std::to_string(restartsOf(pod)) : "";
        if (hidesRestarts && fits(more))
            lines = {more};
        else if (std::exchange(slot.version, 0) > 0 && !fits(lines[0]) &&
                 diagram::withShorterNames(lines[0], names, fits).empty())
            lines = {diagram::labelOf(pod, slot)};
    }

    QStringList all;
    for (const std::string& line : lines) all << toQString(line);
    return all;
}

// The frame of a selected pod goes around the name below it.
double marginOfFrame(const Item& item, const diagram::PodSlot& slot) {
    const Look look = item.units.lookOf(item.scene().look());
    double margin = 4;
    for (const QString& line : nameLinesOfPod(item.picture(), slot, look))
        margin = std::max(margin, std::min(slot.nameBox.w, textWidth(look, line, {.px = 12})) / 2 +
                                      4 - slot.radius);
    return margin;
}

// Dimmed pods keep their contrast, so the one that a sentence names needs a sign of its own.
void drawRingOfPod(Drawing& d, const Item& item, const diagram::PodSlot& slot,
                   const PodStyle& style) {
    const CanvasScene& scene = item.scene();
    const cluster::PodPicture& pod = scene.picture().pods[slot.pod];
    const story::Step* step = scene.frame().step.get();
    const bool isInTraffic = scene.layout().as<diagram::TrafficLayout>() != nullptr;
    const bool isTold = step && !style.slotOnly && step->pod == story::Named{pod.ns, pod.name};
    const bool showsRequest = isInTraffic && !scene.spotlight().lit.isEmpty();
    const bool hasLittleRoom = slot.name != diagram::PodName::Below || isInTraffic;

    if (isTold)
        d.dot(style.at, style.radius + (hasLittleRoom ? 2.5 : 3.5), {}, d(Tone::Ink),
              d.look().stroke(2.8));
    else if (scene.frame().focus.contains(item.part) && !showsRequest)
        d.stroke(hexagon(style.at, style.radius + std::max(4.0, 0.2 * slot.radius)), d(Tone::Ink),
                 d.look().stroke(1.4));
}

void drawNameOfPod(Drawing& d, const Item& item, const diagram::PodSlot& slot, Tone ink) {
    const bool isBelow = slot.name == diagram::PodName::Below;
    const QStringList lines = nameLinesOfPod(item.picture(), slot, d.look());
    const QRectF room = toQt(slot.nameBox);
    const double pitch = diagram::linePitch * d.look().px(12);
    const Words words{.px = 12,
                      .ink = d(ink),
                      .align = isBelow ? Qt::AlignHCenter : Qt::AlignLeft,
                      .widest = room.width()};

    double y = isBelow ? room.top() : room.center().y() - pitch * double(lines.size()) / 2;
    for (const QString& line : lines) {
        d.label({isBelow ? room.center().x() : room.left(), y + pitch / 2}, line, words);
        y += pitch;
    }
}

void drawPodItem(Drawing& d, const Item& item, const diagram::PodSlot& slot, bool inTray) {
    const CanvasScene& scene = item.scene();
    const cluster::PodPicture& pod = scene.picture().pods[slot.pod];
    const bool isHeld = isHeldInTray(scene, pod);
    const bool travels =
        base::findBy(scene.pose().leadIn.cargo, &diagram::Cargo::kind, diagram::Cargo::Kind::Pod);
    if (inTray && isHeld && travels) return;

    const double r = slot.radius;
    const cluster::MachinePicture* machine = scene.picture().machineAt(pod.machine);
    PodStyle style = styleOf(scene, pod, toQt(slot.at), r);
    style.slotOnly = isHeld && !inTray;
    style.plain = inTray;
    if (machine && !inTray) style.dim = !machine->on && pod.look != PodLook::Unknown;

    // A small pod stands close to its neighbours, so it steps back to make room for its fence.
    const bool isInTraffic = scene.layout().as<diagram::TrafficLayout>() != nullptr;
    if (isInTraffic && !pod.policies.empty()) {
        const bool isSmall = slot.name != diagram::PodName::Below;
        drawPodFence(d, style.at, isSmall ? r + 0.5 : r + diagram::fenceRoom);
        if (isSmall) style.radius *= 0.8;
    }

    drawRingOfPod(d, item, slot, style);
    if (d.look().shapes) d.record(PaintedShape::Kind::Pod, hexagon(style.at, style.radius));
    if (inTray && isHeld) // Its record is all that the band shows.
        drawPod(d, asRecord(pod), style);
    else if (scene.frame().hidesPods)
        drawPod(d, withoutState(pod), style);
    else
        drawPod(d, pod, style);

    if (isInTraffic && (pod.look == PodLook::Running || pod.look == PodLook::Failed))
        drawNoEntry(d, style.at + QPointF(0.7 * r, -0.7 * r), std::max(4.0, 0.3 * r));
    drawNameOfPod(d, item, slot, style.slotOnly ? Tone::InkSoft : Tone::Ink);
}

} // namespace

void addPod(SceneItems& items, const diagram::PodSlot& slot, bool inTray) {
    const CanvasScene& scene = items.scene;
    if (diagram::isReplaced(slot, scene.layout())) return;

    const cluster::PodPicture& pod = scene.picture().pods[slot.pod];
    const bool isOnCard = !inTray && pod.machine >= 0 && !scene.layout().grid();
    const bool hasNameBelow = slot.name == diagram::PodName::Below;
    QRectF box = squareAround(toQt(slot.at), slot.radius);
    if (hasNameBelow) box.setBottom(std::max(box.bottom(), slot.nameBox.bottom()));

    const auto outline = [slot, hasNameBelow](const Item& item, const QRectF& around,
                                              double round) {
        const double margin = hasNameBelow ? marginOfFrame(item, slot) : 0,
                     above = hasNameBelow ? 3 : 0;
        return roundedOutline(around.adjusted(-margin, -above, margin, above), round);
    };
    // Another cluster, or another branch, gives the same uids to other pods.
    items.add(
        {.key = toQString((!isHeldInTray(scene, pod) ? "pod "
                           : inTray                  ? "held "
                                                     : "slot ") +
                          pod.ns + '/' + pod.name + '/' + pod.uid),
         .part = objectPart("Pod", pod.ns, pod.name),
         .box = box,
         .level = isOnCard ? items.levelOn(std::uint32_t(pod.machine), level::pod)
                  : inTray ? level::onBridge
                           : level::pod,
         .index = slot.pod,
         .draw = [slot, inTray](Drawing& d,
                                const Item& item) { drawPodItem(d, item, slot, inTray); },
         .spoken = [count = slot.standsFor](const Item& item) { return spokenPod(item, count); },
         .inFocus = isPodInFocus,
         .outline = outline,
         .corner = 6,
         .dimmed = dimmedPod(scene.look().theme),
         .beyond = toQt(slot.nameBox),
         .isStop = !inTray || !isHeldInTray(scene, pod)});
}

} // namespace maqueta::views
