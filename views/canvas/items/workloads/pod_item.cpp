#include "views/canvas/items/workloads/pod_item.h"

#include "diagram/layout/workers/pod_grid.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/request_item.h"
#include "views/canvas/items/workloads/plate_signs.h"
#include "views/canvas/items/workloads/pod_signs.h"
#include "views/canvas/words.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>
#include <cmath>

namespace maqueta::views {
namespace {

using cluster::PodLook;

// Strokes of the inside: hatches of pods that end, and of workloads beyond the eighth.
void hatch(Drawing& d, QPointF at, double radius, const QColor& ink, double width, double step,
           bool falling) {
    QPainterPath lines;
    for (double x = -2 * radius; x <= 2 * radius; x += step) {
        lines.moveTo(at + QPointF(x - radius, falling ? -radius : radius));
        lines.lineTo(at + QPointF(x + radius, falling ? radius : -radius));
    }
    // Clipped by geometry, not by the painter: SVG generators ignore clips.
    QPainterPathStroker stroker(QPen(ink, width));
    d.fill(stroker.createStroke(lines).intersected(hexagon(at, radius)), ink);
}

bool troubled(const cluster::PodPicture& pod) {
    return pod.reason == "ImagePullBackOff" || pod.reason == "ErrImagePull" ||
           pod.reason == "CreateContainerConfigError" || pod.reason == "CrashLoopBackOff" ||
           pod.reason == "Unschedulable" || pod.reason == "OutOfcpu" || pod.reason == "OutOfmemory";
}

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

} // namespace

// The same pod in frame after frame: all that drawPod() looks at is in the key.
void drawStillPod(Drawing& d, const cluster::PodPicture& pod, const PodStyle& style) {
    const double room = style.radius * 1.2 + 3; // a disk stands out below
    d.shape({qint64(pod.look), qint64(style.hue), std::llround(style.radius * 64),
             style.plain * 64 + style.added * 32 + style.old * 16 + style.slotOnly * 8 +
                 style.dim * 4 + pod.onlyRunning * 2 + troubled(pod) * 1,
             qint64(pod.reason == "Unschedulable"), qint64(signOf(pod)), ordinalOf(pod)},
            style.at, {-room, -room, 2 * room, 2 * room}, [&](Drawing& inner) {
                PodStyle here = style;
                here.at = {};
                drawPod(inner, pod, here);
            });
}

bool isAdded(const cluster::Picture& now, const cluster::PodPicture& pod) {
    constexpr sim::Duration atOnce = sim::seconds(10);
    if (pod.look != PodLook::Waiting && pod.look != PodLook::Assigned &&
        pod.look != PodLook::Starting)
        return false;
    const auto* scaler = now.autoscalerOf(pod.workloadKind, pod.ns, pod.workload);
    return scaler && scaler->scaled && pod.created >= *scaler->scaled - sim::seconds(1) &&
           pod.created - *scaler->scaled < atOnce;
}

// Of a followed request: who asks, and all who might answer. Problems are never dimmed.
bool PodItem::inRequest(const cluster::RequestLeg& leg) const {
    const cluster::PodPicture& pod = canvas().picture().pods[slot_.pod];
    if (pod.look != PodLook::Ready) return true;
    if (pod.ns == leg.ns && pod.name == leg.pod) return true;
    if (!leg.toWorkload.empty()) return pod.ns == leg.toNs && pod.workload == leg.toWorkload;
    const auto* service = canvas().picture().service(leg.serviceNs, leg.service);
    return service && service->leadsTo(pod.ns, pod.workload);
}

bool PodItem::inFocus() const {
    const cluster::RequestLeg* leg = canvas().followed();
    if (leg && canvas().frame().focus.isEmpty() && slot_.pod < canvas().picture().pods.size())
        return inRequest(*leg);
    if (PartItem::inFocus()) return true;
    const cluster::Picture& now = canvas().picture();
    if (slot_.pod >= now.pods.size()) return false;
    const cluster::PodPicture& pod = now.pods[slot_.pod];
    if (pod.look != PodLook::Ready) return true; // dimmed, it would have too little contrast
    const QVector<Part>& focus = canvas().frame().focus;
    return std::any_of(focus.cbegin(), focus.cend(),
                       [&](const Part& part) { return belongsTo(now, pod, part); });
}

void drawPod(Drawing& d, const cluster::PodPicture& pod, const PodStyle& style) {
    const Look& look = d.look();
    const double r = style.radius;
    const double small = r / 19;
    const QPainterPath outer = hexagon(style.at, r);
    const QPainterPath inner = hexagon(style.at, r * 0.66);
    const QColor hue = workloadHue(style.hue, look.theme);
    const double line = look.stroke(std::max(1.0, 2 * small));
    const auto tint = [&](double alpha) {
        QColor c = hue;
        c.setAlphaF(static_cast<float>(alpha));
        return c;
    };
    const bool roomy = r > 7.5;
    d.painter().save();
    if (style.dim) d.painter().setOpacity(d.painter().opacity() * dimmedPod(look.theme));
    const auto fillInner = [&](const QColor& fill) {
        if (style.old) { // the lower half
            QPainterPath half;
            half.addRect(style.at.x() - r, style.at.y(), 2 * r, r);
            d.fill(inner.intersected(half), fill);
            d.stroke(inner, fill, line * 0.6);
            return;
        }
        d.fill(inner, fill);
        if (style.hue >= hueCount)
            hatch(d, style.at, r * 0.66, look(Tone::Panel), 1.6 * small, 5 * small, true);
    };
    // In an old pod the sign stands half on the ground.
    const auto sign = [&](const QColor& ink) {
        if (style.plain) return;
        if (r > 7.5) drawSign(d, pod, style.at, r, style.old ? look(Tone::Ink) : ink);
    };
    if (style.slotOnly || pod.look == PodLook::Waiting) {
        const QVector<double> dots =
            roomy && !style.slotOnly ? QVector<double>{2, 3} : QVector<double>{2, 4};
        d.stroke(outer, look(Tone::Pending), line, dots);
        if (!style.slotOnly && pod.reason == "Unschedulable")
            drawMark(d, style.at, r, QStringLiteral("!"), look(Tone::Ink));
        else if (style.added)
            drawPlus(d, style.at, r, hue);
        else if (!style.slotOnly)
            sign(look(Tone::Ink));
    } else if (pod.onlyRunning) {
        d.fill(outer, tint(0.17));
        d.stroke(outer, look(Tone::InkFaint), line, {4, 3});
        fillInner(tint(0.5));
        if (roomy) drawMark(d, style.at, r, QStringLiteral("?"), look(Tone::Ink));
    } else {
        switch (pod.look) {
        case PodLook::Waiting: break;
        case PodLook::Assigned:
        case PodLook::Starting:
            d.fill(outer, tint(0.17));
            d.stroke(outer, look(Tone::Pending), line, {3, 3});
            if (style.added && !troubled(pod)) {
                drawPlus(d, style.at, r, hue);
                break;
            }
            fillInner(tint(troubled(pod) ? 0.35 : 0.75));
            if (troubled(pod) && roomy)
                drawMark(d, style.at, r, QStringLiteral("!"), look(Tone::Ink));
            else
                sign(look(Tone::Panel));
            break;
        case PodLook::Running: // runs, does not count yet: hollow inside
            d.fill(outer, tint(0.17));
            d.stroke(outer, hue, line);
            d.stroke(inner, hue, line);
            sign(look(Tone::Ink));
            break;
        case PodLook::Ready:
            d.fill(outer, tint(0.17));
            d.stroke(outer, hue, line);
            fillInner(hue);
            sign(look(Tone::Panel));
            break;
        case PodLook::Unknown:
            d.stroke(outer, look(Tone::InkFaint), line, {4, 3});
            if (roomy) drawMark(d, style.at, r, QStringLiteral("?"), look(Tone::InkSoft));
            break;
        case PodLook::Terminating:
            d.fill(outer, tint(0.1));
            d.stroke(outer, look(Tone::Terminating), line);
            hatch(d, style.at, r * 0.7, look(Tone::Terminating), 2 * small, 5.5 * small, false);
            break;
        case PodLook::Succeeded:
            d.stroke(outer, tint(0.6), line);
            if (signOf(pod) == PodSign::Ordinal) // a StatefulSet's pod ends only when deleted
                sign(look(Tone::Ink));
            else if (roomy)
                d.strokeAt(style.at, tickGlyph(r * 0.4), look(Tone::Running), line);
            break;
        case PodLook::Failed:
            d.fill(outer, tint(0.1));
            d.stroke(outer, look(Tone::Failed), line * 1.6);
            d.strokeAt(style.at, crossGlyph(r * 0.32), look(Tone::Failed), line * 1.3);
            break;
        }
    }
    if (signOf(pod) == PodSign::Ordinal && roomy && !style.slotOnly && !style.plain)
        drawDisk(d, style.at, r);
    d.painter().restore();
}

void PodItem::setSlot(const diagram::PodSlot& slot, bool inTray) {
    slot_ = slot;
    inTray_ = inTray;
    setZValue(static_cast<double>(inTray ? Level::OnBridge : Level::Pod));
    const double r = slot.radius;
    const bool below = slot.name == diagram::PodName::Below;
    const double name = std::max(18.0, 0.3 * r + 1.05 * canvas().look().px(12));
    place({slot.at.x - r, slot.at.y - r, 2 * r, 2 * r + (below ? name : 0)});
}

double PodItem::dimmedStrength() const {
    return dimmedPod(canvas().look().theme);
}

QString PodItem::spoken() const {
    const cluster::PodPicture& pod = canvas().picture().pods[slot_.pod];
    const QString said =
        QStringLiteral("%1, %2").arg(toQString(pod.name), podState(canvas().picture(), pod));
    return canvas().marks().victims.contains(part())
               ? said + QStringLiteral(", ") + DropText::tr("makes room for the selected pod")
               : said;
}

// Whether requests may come to it: its policies are a fence, and one that is not ready gets none.
void PodItem::drawTraffic(Drawing& d, const cluster::PodPicture& pod) {
    const double r = slot_.radius;
    const QPointF at = toQt(slot_.at);
    if (!pod.policies.empty() && d.look().paper) { // A double line would lie on the names there.
        d.box({at.x() - r - 1.5, at.y() - r - 1.5, 2 * r + 3, 2 * r + 3}, 3, {}, d(Tone::Ink));
    } else if (!pod.policies.empty()) {
        const bool named = slot_.name == diagram::PodName::Below && d.look().podNamesFit();
        const double side =
            named ? std::max(r + 5, std::min(slot_.nameRoom / 2 - 3, 1.5 * r)) : r + 3;
        drawFence(d, {at.x() - side, at.y() - r - 4, 2 * side,
                      2 * r + 8 + (named ? 0.35 * r + d.look().px(12) : 0)});
    }
    if (pod.look == PodLook::Running || pod.look == PodLook::Failed)
        drawNoEntry(d, at + QPointF(0.75 * r, -0.75 * r), std::max(4.0, 0.3 * r));
}

void PodItem::draw(Drawing& d) {
    const cluster::PodPicture& pod = canvas().picture().pods[slot_.pod];
    const bool flying = canvas().flightOf(slot_.pod) != nullptr;
    const bool assigned = pod.look == PodLook::Assigned;
    if (inTray_ && (flying || (assigned && canvas().heardOf(slot_.pod)))) return;
    const double appear = canvas().appearOf(slot_.pod);
    PodStyle style{.at = toQt(slot_.at),
                   .radius = slot_.radius * (0.6 + 0.4 * appear),
                   .hue = canvas().hueOf(pod.ns, pod.workload)};
    style.slotOnly = !inTray_ && (flying || assigned);
    if (pod.machine >= 0 && !inTray_) {
        const auto& machine = canvas().picture().machines[static_cast<std::size_t>(pod.machine)];
        style.dim = !machine.on && pod.look != PodLook::Unknown;
    }
    style.plain = inTray_;
    style.old = canvas().picture().isOld(pod);
    style.added = isAdded(canvas().picture(), pod);
    d.painter().setOpacity(appear);
    // Dimmed pods keep their contrast, so the one that a sentence names needs a sign of its own.
    if (canvas().frame().focus.contains(part()))
        d.stroke(hexagon(style.at, style.radius + 4), d(Tone::Ink), d.look().stroke(1.4));
    if (inTray_ && assigned) {
        cluster::PodPicture bound = pod; // still hollow: nothing runs yet
        bound.look = PodLook::Waiting;
        bound.reason.clear();
        drawStillPod(d, bound, style);
    } else {
        drawStillPod(d, pod, style);
    }
    const bool onPaper = canvas().frame().options().onPaper;
    if ((canvas().layout().as<diagram::TrafficLayout>() || onPaper) && !inTray_)
        drawTraffic(d, pod);
    if (!d.look().podNamesFit() || slot_.name == diagram::PodName::None) return;
    const bool below = slot_.name == diagram::PodName::Below;
    // Clear of the disk that a StatefulSet's pod stands on, in all pods of a row alike.
    const double underPod = 1.3 * slot_.radius + 0.8 * d.look().px(12);
    d.text(below ? QPointF(slot_.at.x, slot_.at.y + underPod)
                 : QPointF(slot_.at.x + slot_.radius + 5,
                           slot_.at.y + 4.5 + 0.36 * (d.look().px(12) - 12)),
           toQString(diagram::labelOf(pod, slot_)),
           {.px = 12,
            .ink = d(style.slotOnly ? Tone::InkSoft : Tone::Ink),
            .align = below ? Qt::AlignHCenter : Qt::AlignLeft,
            .widest = slot_.nameRoom});
}

} // namespace maqueta::views
