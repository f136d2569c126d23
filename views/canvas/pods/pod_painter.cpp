#include "views/canvas/pods/pod_painter.h"

#include "picture/words/workload_trouble.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/pods/pod_inside.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"

#include <algorithm>
#include <cmath>

namespace maqueta::views {
namespace {

using cluster::PodLook;

// The lines are clipped by geometry, because SVG generators ignore a painter's clips.
void hatch(Drawing& d, QPointF at, double radius, const QColor& ink, double width, double step) {
    QPainterPath lines;
    for (double x = -2 * radius; x <= 2 * radius; x += step) {
        lines.moveTo(at + QPointF(x - radius, radius));
        lines.lineTo(at + QPointF(x + radius, -radius));
    }
    QPainterPathStroker stroker(QPen(ink, width));
    d.fill(stroker.createStroke(lines).intersected(hexagon(at, radius)), ink);
}

// Returns whether the pod is there because an autoscaler has just asked for more.
bool isAdded(const cluster::Picture& now, const cluster::PodPicture& pod) {
    constexpr sim::Duration atOnce = sim::seconds(10);
    if (pod.look != PodLook::Waiting && pod.look != PodLook::Assigned &&
        pod.look != PodLook::Starting)
        return false;
    const auto* scaler = now.autoscalerOf(pod.workloadKind, pod.ns, pod.workload);
    return scaler && scaler->scaled && pod.created >= *scaler->scaled - sim::seconds(1) &&
           pod.created - *scaler->scaled < atOnce;
}

// One thing takes the middle of a hexagon. The first of these that a pod has gets it.
enum class Middle : quint8 { Names, Version, Containers, Core };

class PodPainter {
public:
    PodPainter(const Look& look, const cluster::PodPicture& pod, const PodStyle& style)
        : pod_(pod)
        , style_(style)
        , r_(style.radius)
        , hue_(workloadHue(style.hue, look.theme))
        , line_(look.stroke(std::max(1.0, 2 * r_ / 19))) {
        if (style.slotOnly) return;
        version_ = versionThatFits(look, style.version, r_);
        const bool lives =
            pod.running && (pod.look == PodLook::Starting || pod.look == PodLook::Running ||
                            pod.look == PodLook::Ready);
        if (lives && (style.zoomedIn || pod.containers.size() > 1) && showsNames(look, pod, r_))
            middle_ = Middle::Names;
        else if (!version_.isEmpty() && pod.look != PodLook::Failed)
            middle_ = Middle::Version;
        else if (lives && pod.containers.size() > 1 && r_ > 6 && !style.old)
            middle_ = Middle::Containers;
    }

    // All that drawShape() looks at is in the key.
    Stock::Key key() const {
        Stock::Key key{qint64(pod_.look),
                       style_.hue,
                       std::llround(r_ * 64),
                       qint64(middle_),
                       qint64(signOf(pod_)),
                       ordinalOf(pod_),
                       0};
        for (const bool bit :
             {style_.plain, style_.inGrid, style_.added, style_.old, style_.slotOnly, style_.dim,
              pod_.running, pod_.onlyRunning, troubled(), pod_.claims.empty(), assumed()})
            key.last() = key.last() * 2 + bit;
        if (middle_ == Middle::Containers)
            for (const cluster::ContainerPicture& c : pod_.containers)
                key << qint64(c.role) * 8 + qint64(c.state);
        return key;
    }

    // Centred on the origin.
    void drawShape(Drawing& d) const {
        if (style_.dim) d.setOpacity(d.opacity() * dimmedPod(d.look().theme));
        const bool disk =
            !pod_.claims.empty() && r_ > 5 && !style_.slotOnly && !style_.plain && !style_.inGrid;
        drawOutline(d);
        if (middle_ == Middle::Containers) drawContainers(d, pod_, {}, r_, style_.hue);
        if (middle_ == Middle::Core && !style_.slotOnly) drawCore(d);
        if (disk) drawDisk(d, {}, r_);
        if (assumed()) drawAssumed(d, {}, r_);
        if (middle_ != Middle::Core && (troubled() || pod_.look == PodLook::Unknown)) drawAlarm(d);
    }

    void drawWords(Drawing& d) const {
        if (middle_ == Middle::Names)
            drawNamedContainers(d, pod_, style_.at, r_, style_.hue, version_);
        if (middle_ == Middle::Version)
            drawVersion(d, style_.at, r_, version_, d(solid() ? Tone::Panel : Tone::Ink));
        if (!style_.slotOnly) drawRestarts(d);
    }

private:
    bool troubled() const { return pod_.trouble && !isOfResize(*pod_.trouble); }
    bool assumed() const {
        return pod_.assumption && pod_.running && r_ > 5 && !style_.slotOnly && !style_.plain;
    }
    bool roomy() const { return r_ > 7.5; }
    bool solid() const { return pod_.look == PodLook::Ready && pod_.running; }
    QColor tint(double alpha) const {
        QColor c = hue_;
        c.setAlphaF(static_cast<float>(alpha));
        return c;
    }

    void drawOutline(Drawing& d) const {
        const QPainterPath outer = hexagon({}, r_);
        if (style_.slotOnly) return d.stroke(outer, d(Tone::Pending), line_, {2, 4});
        if (pod_.onlyRunning) return;
        const bool versioned = middle_ == Middle::Version;
        switch (pod_.look) {
        case PodLook::Waiting:
        case PodLook::Assigned:
        case PodLook::Starting:
            d.fill(outer, d(Tone::Panel));
            if (!troubled()) return d.stroke(outer, hue_, line_);
            if (pod_.look == PodLook::Waiting)
                return d.stroke(outer, d(Tone::Pending), line_, {2, 3});
            return d.stroke(outer, d(Tone::Pending), line_);
        case PodLook::Running:
        case PodLook::Ready:
            if (!pod_.running)
                d.fill(outer, d(Tone::Panel));
            else if (versioned && pod_.look == PodLook::Ready)
                d.fill(outer, hue_);
            else
                d.fill(outer, tint(0.17));
            return d.stroke(outer, hue_, line_);
        case PodLook::Unknown: return d.stroke(outer, d(Tone::InkFaint), line_, {4, 3});
        case PodLook::Terminating:
            d.fill(outer, tint(0.1));
            d.stroke(outer, d(Tone::Terminating), line_);
            // The lines are pale, so that the version can be read.
            if (middle_ != Middle::Core && pod_.running)
                hatch(d, {}, r_, d.look()(Tone::Terminating, 0.4), r_ / 9.5, r_ / 3.45);
            return;
        case PodLook::Succeeded: return d.stroke(outer, tint(0.6), line_);
        case PodLook::Failed:
            d.fill(outer, tint(0.1));
            return d.stroke(outer, d(Tone::Failed), line_ * 1.6);
        }
    }

    void fillCore(Drawing& d, const QColor& fill, bool patterned) const {
        const QPainterPath core = hexagon({}, r_ * 0.66);
        if (style_.old) {
            QPainterPath lower;
            lower.addRect(-r_, 0, 2 * r_, r_);
            d.fill(core.intersected(lower), fill);
            return d.stroke(core, fill, line_ * 0.6);
        }
        d.fill(core, fill);
        if (patterned && !showsSign(d.look(), pod_, r_))
            d.fill(patternOf(style_.hue, {}, r_ * 0.66), d(Tone::Panel));
    }

    // An old pod is only half filled, so its symbol needs a colour that shows on the background.
    void drawKindSign(Drawing& d, Tone ink) const {
        if (showsSign(d.look(), pod_, r_) && !style_.plain)
            drawSign(d, pod_, {}, r_, d(style_.old ? Tone::Ink : ink));
    }

    void drawLetter(Drawing& d, char letter, Tone ink) const {
        if (roomy()) drawMark(d, {}, r_, QString(QLatin1Char(letter)), d(ink));
    }

    void drawEmptyCore(Drawing& d) const {
        if (troubled()) return drawMark(d, {}, r_, QStringLiteral("!"), d(Tone::Ink));
        if (pod_.look == PodLook::Unknown) return drawLetter(d, '?', Tone::InkSoft);
        if (style_.added) return drawPlus(d, {}, r_, hue_);
        drawKindSign(d, Tone::Ink);
    }

    void drawCore(Drawing& d) const {
        const bool ended = pod_.look == PodLook::Succeeded || pod_.look == PodLook::Failed;
        if (!pod_.running && !ended) return drawEmptyCore(d);

        switch (pod_.look) {
        case PodLook::Waiting:
        case PodLook::Assigned:
        case PodLook::Starting: // The API has not heard of its container yet.
            fillCore(d, tint(troubled() ? 0.35 : 0.75), !troubled());
            return troubled() ? drawLetter(d, '!', Tone::Ink) : drawKindSign(d, Tone::Panel);
        case PodLook::Running: // Not ready yet, so hollow.
            d.fill(hexagon({}, r_ * 0.66), tint(0.3));
            d.stroke(hexagon({}, r_ * 0.66), hue_, line_);
            return troubled() ? drawLetter(d, '!', Tone::Ink) : drawKindSign(d, Tone::Ink);
        case PodLook::Ready: fillCore(d, hue_, true); return drawKindSign(d, Tone::Panel);
        case PodLook::Unknown:
            fillCore(d, pod_.onlyRunning ? hue_ : tint(0.5), false);
            if (!pod_.onlyRunning) drawLetter(d, '?', Tone::Ink);
            return;
        case PodLook::Terminating:
            return hatch(d, {}, r_ * 0.7, d(Tone::Terminating), r_ / 9.5, r_ / 3.45);
        case PodLook::Succeeded: // A StatefulSet's pod ends only when it is deleted.
            if (signOf(pod_) == PodSign::Ordinal) return drawKindSign(d, Tone::Ink);
            if (roomy()) d.stroke(tickGlyph(r_ * 0.4), d(Tone::Running), line_);
            return;
        case PodLook::Failed: return d.stroke(crossGlyph(r_ * 0.32), d(Tone::Failed), line_ * 1.3);
        }
    }

    // The middle is taken, so "!" or "?" stands in a corner.
    void drawAlarm(Drawing& d) const {
        const double size = middle_ == Middle::Names ? 0.16 * r_ : std::max(3.0, 0.32 * r_);
        const QPointF at(r_ - size, size - r_);
        const bool lost = pod_.look == PodLook::Unknown;
        d.dot(at, size, d(lost ? Tone::InkSoft : Tone::Failed), d(Tone::Panel), 0.8);
        drawMark(d, at, 1.8 * size, QString(QLatin1Char(lost ? '?' : '!')), d(Tone::Panel));
    }

    void drawRestarts(Drawing& d) const {
        const int restarts = restartsOf(pod_);
        if (restarts == 0) return;
        if (!countFits(d.look(), r_, style_.version > 0))
            return d.dot(style_.at + QPointF(0.68, 0.68) * r_, 0.26 * r_, d(Tone::Panel),
                         d(Tone::Failed), 1.2);
        const Words words = boldWords(d, Qt::AlignHCenter);
        const QString count = restarts > 99 ? QStringLiteral("99+") : QString::number(restarts);
        const double high = 1.1 * d.look().px(12);
        const double wide = std::max(high, d.width(count, words) + 0.35 * high);
        const QRectF badge(style_.at + QPointF(1.1 * r_ - wide, 1.15 * r_ - high),
                           QSizeF(wide, high));
        d.pill(badge, d(Tone::Panel), d(Tone::Failed), 1.2);
        d.text({badge.center().x(), badge.center().y() + 0.33 * high}, count, words);
    }

    const cluster::PodPicture& pod_;
    const PodStyle& style_;
    double r_;
    QColor hue_;
    double line_;
    QString version_;
    Middle middle_ = Middle::Core;
};

} // namespace

PodStyle styleOf(const CanvasScene& scene, const cluster::PodPicture& pod, QPointF at,
                 double radius) {
    const cluster::Picture& now = scene.picture();
    return {.at = at,
            .radius = radius,
            .hue = scene.hueOf(pod.ns, pod.workload),
            .old = now.isOld(pod),
            .added = isAdded(now, pod),
            .version = now.versionOf(pod),
            .inGrid = scene.layout().grid() != nullptr,
            .zoomedIn =
                !scene.layout().grid() || scene.look().scale > 1.1 * scene.layout().fit.scale};
}

void drawPod(Drawing& d, const cluster::PodPicture& pod, const PodStyle& style) {
    const PodPainter painter(d.look(), pod, style);
    const double room = style.radius * 1.2 + 3; // A disk stands out below.
    d.symbol(painter.key(), style.at, {-room, -room, 2 * room, 2 * room},
             [&](Drawing& inner) { painter.drawShape(inner); });
    painter.drawWords(d);
}

cluster::PodPicture asRecord(cluster::PodPicture pod) {
    pod.look = PodLook::Assigned;
    pod.running = false;
    return pod;
}

int restartsOf(const cluster::PodPicture& pod) {
    int restarts = 0;
    for (const cluster::ContainerPicture& each : pod.containers) restarts += each.restarts;
    return restarts;
}

bool countFits(const Look& look, double radius, bool versioned) {
    return radius >= (versioned ? 1.15 : 0.98) * look.px(12);
}

} // namespace maqueta::views
