#include "views/canvas/items/workloads/plate_item.h"

#include "application/graph.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/workloads/plate_signs.h"
#include "views/canvas/items/workloads/pod_item.h"
#include "views/canvas/words.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr double plateInset = 12;
constexpr double upperLine = 22;
constexpr double kindLine = 16;
constexpr double figureHeight = 44;
constexpr double besideFigure = 10;
constexpr double largePod = 14;
constexpr double smallPod = 9;
constexpr double pitchOfPod = 2.3; // of its radius

const cluster::DeploymentPicture* deploymentOf(const cluster::Picture& now,
                                               const diagram::WorkloadPlate& plate) {
    for (const cluster::DeploymentPicture& d : now.deployments)
        if (plate.kind == "Deployment" && d.ns == plate.ns && d.name == plate.name) return &d;
    return nullptr;
}

// "nginx:1.27" of "registry.example.org/library/nginx:1.27".
QString shortImage(const std::string& image) {
    return toQString(image.substr(image.rfind('/') + 1));
}

// Its tag, or the end of that, which tells the versions of one program apart.
QString briefImage(const std::string& image) {
    const QString tag = shortImage(image).section(':', -1);
    return tag.size() <= 10 ? tag : QStringLiteral("…") + tag.right(9);
}

} // namespace

const diagram::WorkloadPlate& PlateItem::plate() const {
    return std::get<diagram::WorkloadsLayout>(canvas().layout().subject).plates[plate_];
}

const cluster::WorkloadPicture* PlateItem::workload() const {
    for (const cluster::WorkloadPicture& each : canvas().picture().workloads)
        if (each.kind == plate().kind && each.ns == plate().ns && each.name == plate().name)
            return &each;
    return nullptr;
}

const cluster::AutoscalerPicture* PlateItem::scaler() const {
    return canvas().picture().autoscalerOf(plate().kind, plate().ns, plate().name);
}

PlateItem::Count PlateItem::count() const {
    const cluster::Picture& now = canvas().picture();
    if (const auto* d = deploymentOf(now, plate())) return {d->available, d->replicas};
    if (const cluster::WorkloadPicture* w = workload()) {
        if (w->kind == "Job") return {w->succeeded, w->wanted};
        if (w->kind == "CronJob") return {w->running, w->running};
        return {w->ready, w->wanted};
    }
    Count out;
    for (const std::uint32_t pod : plate().pods) {
        const cluster::PodLook look = now.pods[pod].look;
        out.ready += look == cluster::PodLook::Ready || look == cluster::PodLook::Succeeded;
        out.wanted += look != cluster::PodLook::Terminating;
    }
    return out;
}

PlateItem::Lines PlateItem::lines(const Count& now) const {
    const QString number = CanvasText::tr("%1 of %2").arg(now.ready).arg(now.wanted);
    if (const auto& graph = canvas().frame().application)
        for (const application::Problem& problem : graph->problems)
            if (problem.kind == application::Problem::Kind::Quota &&
                problem.object == application::ObjectId{plate().kind, plate().ns, plate().name})
                return {number, CanvasText::tr("a quota refuses"), CanvasText::tr("quota")};
    if (const cluster::AutoscalerPicture* s = scaler()) {
        const QString use =
            s->use.empty() ? CanvasText::tr("aim %1").arg(toQString(s->aim))
                           : CanvasText::tr("%1, aim %2").arg(toQString(s->use), toQString(s->aim));
        QString brief = toQString(s->aim); // "20 / 60 %"
        if (!s->use.empty())
            brief.prepend(toQString(s->use).remove(QStringLiteral(" %")) + QStringLiteral(" / "));
        if (s->wanted != s->replicas && s->wanted > 0)
            return {CanvasText::tr("%1 pods → %2").arg(s->replicas).arg(s->wanted), use, brief};
        return {number, use, brief};
    }
    if (const auto* d = deploymentOf(canvas().picture(), plate()))
        return d->updated < d->replicas
                   ? Lines{number, CanvasText::tr("%1 of %2 new").arg(d->updated).arg(d->replicas)}
                   : Lines{number, shortImage(d->image), briefImage(d->image)};
    const cluster::WorkloadPicture* w = workload();
    if (!w) return {number, {}};
    if (w->kind == "StatefulSet") return {number, CanvasText::tr("in order")};
    if (w->kind == "DaemonSet") return {number, CanvasText::tr("one per node")};
    if (w->kind == "Job") {
        const bool failed = w->ended && w->succeeded < w->wanted;
        return {number, w->suspended ? CanvasText::tr("suspended")
                        : failed     ? CanvasText::tr("has failed")
                                     : CanvasText::tr("done")};
    }
    if (w->kind == "CronJob") {
        const QString schedule = scheduleText(w->schedule);
        if (w->suspended) return {CanvasText::tr("suspended"), schedule};
        if (w->running > 0) return {CanvasText::tr("runs now"), schedule};
        if (!w->next) return {CanvasText::tr("never again"), schedule};
        return {CanvasText::tr("again in %1").arg(timeLeft(*w->next - canvas().picture().now)),
                schedule};
    }
    return {number, shortImage(w->image), briefImage(w->image)};
}

QString PlateItem::spoken() const {
    const Lines says = lines(count());
    const QString sentence =
        QStringLiteral("%1 %2: %3")
            .arg(toQString(plate().kind), toQString(plate().name), says.number);
    return says.more.isEmpty() ? sentence : sentence + QStringLiteral(", ") + says.more;
}

// Each as it is; the rest is a number.
double PlateItem::drawPods(Drawing& d, const QRectF& room) {
    const auto& pods = plate().pods;
    const auto count = static_cast<double>(pods.size());
    const double r = count * pitchOfPod * largePod <= room.width() ? largePod : smallPod;
    const double pitch = pitchOfPod * r;
    const auto fits = static_cast<std::size_t>(std::max(0.0, room.width() / pitch));
    const std::size_t seen =
        pods.size() <= fits ? pods.size() : fits - std::min<std::size_t>(fits, 1);
    for (std::size_t i = 0; i < seen; ++i) {
        const cluster::PodPicture& pod = canvas().picture().pods[pods[i]];
        drawPod(d, pod,
                {.at = {room.left() + r + pitch * static_cast<double>(i), room.center().y()},
                 .radius = r,
                 .hue = canvas().hueOf(plate().ns, plate().name),
                 .old = canvas().picture().isOld(pod)});
    }
    double used = pitch * static_cast<double>(seen);
    if (seen < pods.size() && fits > 0)
        used += d.text({room.left() + used, room.center().y() + d.look().px(12) * 0.36},
                       QStringLiteral("+%1").arg(pods.size() - seen),
                       {.px = 12, .weight = semiBold, .ink = d(Tone::Ink)});
    return used;
}

double PlateItem::drawFigure(Drawing& d, const QRectF& room) {
    const QColor hue = workloadHue(canvas().hueOf(plate().ns, plate().name), d.look().theme);
    if (const cluster::AutoscalerPicture* s = scaler()) return drawDial(d, room, *s);
    const cluster::WorkloadPicture* w = workload();
    if (w && w->kind == "DaemonSet") return drawFloors(d, room, *w, hue);
    if (w && w->kind == "Job") return drawCompletions(d, room, *w, hue);
    if (w && w->kind == "CronJob") return drawClock(d, room, *w, canvas().picture().now);
    return drawPods(d, room);
}

void PlateItem::drawHeader(Drawing& d) {
    const Look& look = d.look();
    const QRectF b = box();
    const double line = b.y() + upperLine;
    d.fill(hexagon({b.x() + plateInset + 8, line}, 9),
           workloadHue(canvas().hueOf(plate().ns, plate().name), look.theme));
    const Words name{.px = 15, .weight = semiBold, .ink = look(Tone::Ink)};
    const Words kind{.px = 12, .ink = look(Tone::InkSoft), .align = Qt::AlignRight};
    const double nameX = b.x() + plateInset + 24;
    const double room = b.right() - plateInset - nameX;
    const QString called = toQString(plate().name);
    const double baseline = line + look.px(15) * 0.36;
    const double left = room - d.width(called, name) - 10;
    Words whole = name;
    whole.widest = room;
    d.text({nameX, baseline}, called, whole);
    const QString says = toQString(plate().kind);
    QStringList ways{says};
    if (scaler()) ways = {says + QStringLiteral(" · HPA"), QStringLiteral("HPA")};
    // On paper every plate tells its kind, below the name.
    if (look.paper)
        d.text({nameX, baseline + kindLine}, ways.first(), {.ink = kind.ink, .widest = room});
    else if (const QString fits = d.firstThatFits(ways, kind, left); !fits.isEmpty())
        d.text({b.right() - plateInset, baseline}, fits, kind);
}

void PlateItem::draw(Drawing& d) {
    const Look& look = d.look();
    const QRectF b = box();
    const Count now = count();
    const bool lacks = now.ready < now.wanted;
    const QPainterPath shape = outline(b, corner());
    d.fill(shape, look(Tone::Panel));
    d.stroke(shape, lacks ? look(Tone::Pending) : border(look, Tone::Border),
             look.stroke(lacks ? 1.8 : 1));
    drawHeader(d);
    const Lines says = lines(now);
    const Words number{.px = 13, .weight = semiBold, .ink = look(Tone::Ink)};
    const Words more{.px = 12, .ink = look(Tone::InkSoft)};
    const double room = b.width() - 2 * plateInset;
    const double middle = b.bottom() - 9 - figureHeight / 2;
    const double numberWidth = d.width(says.number, number);
    // The second line gives way to the figure.
    const double half = 0.58 * room;
    const double moreWidth = std::min(d.width(says.more, more), std::max(numberWidth, half));
    const double words = std::max(numberWidth, moreWidth);
    const double used = drawFigure(d, {b.x() + plateInset, middle - figureHeight / 2,
                                       room - words - besideFigure, figureHeight});
    const double x = b.x() + plateInset + (used > 0 ? used + besideFigure : 0);
    const double line = look.px(13);
    const bool two = !says.more.isEmpty();
    d.text({x, middle + (two ? -line * 0.2 : line * 0.36)}, says.number, number);
    if (!two) return;
    d.text({x, middle + line * 1.1},
           d.firstThatFits({says.more, says.brief}, more, b.right() - plateInset / 2 - x), more);
}

} // namespace maqueta::views
