#include "views/canvas/pods/pod_item.h"

#include "diagram/machine/pod_grid.h"
#include "diagram/text/short_names.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/small_signs.h"
#include "views/canvas/pods/pod_signs.h"
#include "views/canvas/words.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>
#include <cmath>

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

} // namespace

bool PodItem::inFocus() const {
    if (PartItem::inFocus()) return true;
    const cluster::Picture& now = canvas().picture();
    if (slot_.pod >= now.pods.size()) return false;
    const cluster::PodPicture& pod = now.pods[slot_.pod];
    // A lesson dims little, and such a pod would have too little contrast. A story spares trouble.
    if (canvas().spotlight().lit.isEmpty()
            ? pod.look != PodLook::Ready
            : pod.trouble || pod.onlyRunning || pod.look == PodLook::Unknown)
        return true;
    if (canvas().spotlight().records && canvas().spotlight().actor.kind == Part::Kind::Snapshot)
        return !pod.running;
    const QVector<Part>& focus = canvas().frame().focus;
    return std::ranges::any_of(focus, [&](const Part& part) { return belongsTo(now, pod, part); });
}

void PodItem::setSlot(const diagram::PodSlot& slot, bool inTray) {
    prepareGeometryChange(); // Its name may have moved.
    slot_ = slot;
    inTray_ = inTray;
    setZValue(static_cast<double>(inTray ? Level::OnBridge : Level::Pod));
    const double r = slot.radius, top = slot.at.y - r;
    const bool below = slot.name == diagram::PodName::Below;
    place({slot.at.x - r, top, 2 * r,
           std::max(2 * r, below ? slot.nameBox.y + slot.nameBox.h - top : 0)});
}

QRectF PodItem::boundingRect() const {
    return PartItem::boundingRect() | toQt(slot_.nameBox);
}

double PodItem::dimmedStrength() const {
    return dimmedPod(canvas().look().theme);
}

QString PodItem::spoken() const {
    const cluster::PodPicture& pod = canvas().picture().pods[slot_.pod];
    const QString said =
        QStringLiteral("%1, %2").arg(toQString(pod.name), podInWords(canvas().picture(), pod));
    if (slot_.standsFor > 1)
        return CanvasText::tr("%1 pods, such as %2").arg(slot_.standsFor).arg(said);
    return canvas().marks().victims.contains(part())
               ? said + ", " + DropText::tr("makes room for the selected pod")
               : said;
}

// The revision goes before the name would be cut, because the hexagon has its number too.
QString PodItem::nameInOneLine(const Look& look, const QString& label) const {
    const auto fits = [&](const std::string& text) {
        return textWidth(look, toQString(text), {.px = 12}) <= slot_.nameBox.w;
    };
    const auto names = look.names ? std::span(look.names->all) : std::span<const std::string>();
    if (slot_.version == 0 || !diagram::withShorterNames(label.toStdString(), names, fits).empty())
        return label;

    diagram::PodSlot withoutRevision = slot_;
    withoutRevision.version = 0;
    return toQString(diagram::labelOf(canvas().picture().pods[slot_.pod], withoutRevision));
}

// A name that is too long takes a second line where its box has one. It also tells of restarts
// where the hexagon is too small for their number.
QStringList PodItem::nameLines(const Look& look) const {
    const double px = look.px(12), room = slot_.nameBox.w;
    if (slot_.name == diagram::PodName::None || px > slot_.nameBox.h) return {};
    const cluster::PodPicture& pod = canvas().picture().pods[slot_.pod];
    const QString name = toQString(diagram::labelOf(pod, slot_));
    const auto fits = [&](const QString& text) {
        return textWidth(look, text, {.px = 12}) <= room;
    };
    if (restartsOf(pod) > 0 && slot_.standsFor == 1 &&
        !countFits(look, slot_.radius, canvas().picture().versionOf(pod) > 0))
        if (const QString more = name + QStringLiteral(" ↻%1").arg(restartsOf(pod)); fits(more))
            return {more};
    if (fits(name)) return {name};
    if (slot_.nameBox.h < 2 * diagram::linePitch * px - 0.5) return {nameInOneLine(look, name)};

    const qsizetype middle = (name.size() + 1) / 2;
    for (qsizetype off = 0; off < middle - 1; ++off)
        for (const qsizetype at : {middle + off, middle - off})
            if (QStringView(u"-./ ").contains(name[at - 1]) && fits(name.left(at)) &&
                fits(name.mid(at)))
                return {name.left(at), name.mid(at)};

    // On paper no tooltip has the whole name, so it rather breaks inside a word.
    const bool breaks = look.paper && fits(name.left(middle)) && fits(name.mid(middle));
    return breaks ? QStringList{name.left(middle), name.mid(middle)} : QStringList{name};
}

// The frame of a selected pod goes around the name below it.
QPainterPath PodItem::outline(const QRectF& box, double round) const {
    if (slot_.name != diagram::PodName::Below || slot_.pod >= canvas().picture().pods.size())
        return PartItem::outline(box, round);
    double wider = 4;
    for (const QString& line : nameLines(canvas().look())) {
        const double name = std::min(slot_.nameBox.w, textWidth(canvas().look(), line, {.px = 12}));
        wider = std::max(wider, name / 2 + 4 - slot_.radius);
    }
    return PartItem::outline(box.adjusted(-wider, -3, wider, 3), round);
}

void PodItem::draw(Drawing& d) {
    const cluster::PodPicture& pod = canvas().picture().pods[slot_.pod];
    const bool flying = canvas().pose().flightOf(slot_.pod) != nullptr;
    const double appear = canvas().pose().appearOf(slot_.pod), r = slot_.radius;
    const QPointF at = toQt(slot_.at);
    PodStyle style = styleOf(canvas(), pod, at, r * (0.6 + 0.4 * appear));
    style.slotOnly = flying;
    if (pod.machine >= 0 && !inTray_) {
        const auto& machine = canvas().picture().machines[static_cast<std::size_t>(pod.machine)];
        style.dim = !machine.on && pod.look != PodLook::Unknown;
    }
    style.plain = inTray_;
    d.painter().setOpacity(appear);
    const bool traffic = !inTray_ && canvas().layout().as<diagram::TrafficLayout>();
    if (traffic && !pod.policies.empty()) {
        // A small pod stands close to its neighbours, so it steps back to make room for its fence.
        const bool small = slot_.name != diagram::PodName::Below;
        drawPodFence(d, at, small ? r + 0.5 : r + diagram::fenceRoom);
        if (small) style.radius *= 0.8;
    }
    const bool showsRequest =
        canvas().layout().as<diagram::TrafficLayout>() && !canvas().spotlight().lit.isEmpty();
    const bool hasLittleRoom = slot_.name != diagram::PodName::Below || traffic;
    const double ringGap = hasLittleRoom ? 2.5 : 3.5;
    // Dimmed pods keep their contrast, so the one that a sentence names needs a sign of its own.
    if (const auto& step = canvas().frame().step;
        step && step->pod == story::Named{pod.ns, pod.name})
        d.dot(at, style.radius + ringGap, {}, d(Tone::Ink), d.look().stroke(2.8));
    else if (canvas().frame().focus.contains(part()) && !showsRequest)
        d.stroke(hexagon(at, style.radius + std::max(4.0, 0.2 * r)), d(Tone::Ink),
                 d.look().stroke(1.4));
    if (d.look().shapes) d.record(PaintedShape::Kind::Pod, hexagon(at, style.radius));
    if (canvas().frame().hidesPods)
        drawStillPod(d, withoutState(pod), style);
    else
        drawStillPod(d, pod, style);
    if (traffic && (pod.look == PodLook::Running || pod.look == PodLook::Failed))
        drawNoEntry(d, at + QPointF(0.7 * r, -0.7 * r), std::max(4.0, 0.3 * r));
    const bool below = slot_.name == diagram::PodName::Below;
    const QStringList lines = nameLines(d.look());
    const QRectF room = toQt(slot_.nameBox);
    const double px = d.look().px(12), pitch = diagram::linePitch * px;
    double y = below ? room.top() : room.center().y() - pitch * double(lines.size()) / 2;
    for (const QString& line : lines) {
        d.label({below ? room.center().x() : room.left(), y + pitch / 2}, line,
                {.px = 12,
                 .ink = d(style.slotOnly ? Tone::InkSoft : Tone::Ink),
                 .align = below ? Qt::AlignHCenter : Qt::AlignLeft,
                 .widest = room.width()});
        y += pitch;
    }
}

} // namespace maqueta::views
