#include "views/canvas/items/gauge_item.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/workloads/plate_line.h"
#include "views/canvas/items/workloads/plate_words.h"
#include "views/canvas/words.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr double inset = 10;
constexpr int mostSlots = 12; // above that the track is one bar

} // namespace

const cluster::WorkloadPicture& GaugeItem::deployment() const {
    return canvas().picture().workloads[gauge_.deployment];
}

QString GaugeItem::spoken() const {
    const cluster::WorkloadPicture& d = deployment();
    if (gauge_.kind == diagram::Gauge::Kind::Counts)
        return CanvasText::tr("%1: the cluster counts %2, really running %3")
            .arg(toQString(d.name))
            .arg(d.available)
            .arg(gauge_.running);
    if (gauge_.kind == diagram::Gauge::Kind::Kept)
        return CanvasText::tr("%1: %2 available; empty ReplicaSets of %3 are kept as the way back")
            .arg(toQString(d.name))
            .arg(d.available)
            .arg(keptTags().join(", "));
    QStringList all{CanvasText::tr("Rolling update of %1: %2 old, %3 new, %4 available; at least "
                                   "%5, at most %6 pods")
                        .arg(toQString(d.name))
                        .arg(gauge_.older)
                        .arg(gauge_.newer)
                        .arg(d.available)
                        .arg(d.least)
                        .arg(d.most)};
    for (const cluster::ReplicaSetPicture& set : d.replicaSets)
        if (set.wanted > 0) all << spokenSet(set);
    return all.join(". ");
}

QString GaugeItem::versions() const {
    const auto& sets = deployment().replicaSets;
    if (sets.size() < 2 || gauge_.kind == diagram::Gauge::Kind::Kept)
        return sets.empty() ? QString() : versionText(sets.front().revision);
    const auto from =
        std::max_element(sets.begin() + 1, sets.end(),
                         [](const auto& a, const auto& b) { return a.ready < b.ready; });
    return versionText(from->revision) + " → " + versionText(sets.front().revision);
}

QStringList GaugeItem::keptTags() const {
    QStringList tags;
    for (const cluster::ReplicaSetPicture& set : deployment().replicaSets)
        if (set.wanted == 0) tags << versionText(set.revision);
    return tags;
}

// The empty ReplicaSets, faint, from the right. Returns what they leave free.
double GaugeItem::drawKept(Drawing& d, double right) {
    constexpr int most = 2;
    const Look& look = d.look();
    const Words words = softWords(d, Qt::AlignHCenter);
    const QStringList tags = keptTags();
    const double h = std::min(box().height() - 8, std::max(18.0, look.px(12) + 5));
    for (int i = std::min(most, int(tags.size())) - 1; i >= 0; --i) {
        const double w = d.width(tags[i], words) + 14;
        if (w > box().width() / 3) continue;
        const QRectF bar(right - w, box().center().y() - h / 2, w, h);
        d.box(bar, 4, {}, look(Tone::Border), look.stroke(1.2), Qt::CustomDashLine);
        d.label(bar.center(), tags[i], words);
        right -= w + 6;
    }
    return right;
}

// Each pod has a slot, and those that serve come first. As on a pod, an old version fills only the
// bottom and the new one all. The thick line is the floor, and the track ends at the ceiling.
void GaugeItem::drawTrack(Drawing& d, const QRectF& track) {
    const Look& look = d.look();
    const cluster::WorkloadPicture& deployment = this->deployment();
    const int slots = std::max(1, deployment.most);
    const QColor hue = workloadHue(canvas().hueOf(deployment.ns, deployment.name), look.theme);
    const double step = track.width() / slots;
    const auto stretch = [&](int from, int to) {
        return QRectF(track.x() + step * from, track.y(), step * (to - from), track.height());
    };
    const auto parts = [&](int from, int to, auto draw) {
        to = std::min(to, slots);
        if (slots > mostSlots) {
            if (to > from) draw(stretch(from, to));
            return;
        }
        for (int i = from; i < to; ++i) draw(stretch(i, i + 1).adjusted(1, 0, -1, 0));
    };
    const int oldOnes = gauge_.olderReady;
    const int serving = oldOnes + gauge_.newerReady;
    const int coming = serving + gauge_.newer - gauge_.newerReady;
    d.box(track, 3, look(Tone::Line));
    parts(0, oldOnes, [&](const QRectF& r) {
        d.box(r, 2, look(Tone::Panel), hue, 1.2);
        d.box(r.adjusted(0, 0.65 * r.height(), 0, 0), 1, hue);
    });
    parts(oldOnes, serving, [&](const QRectF& r) { d.box(r, 2, hue); });
    parts(serving, coming,
          [&](const QRectF& r) { d.box(r, 2, look(Tone::Canvas), look(Tone::Pending), 1.6); });
    const double over = track.height() / 3; // of the two lines, beyond the track
    for (const int at : {deployment.least, deployment.most}) {
        d.stroke(polyline({{track.x() + step * at, track.y() - over},
                           {track.x() + step * at, track.bottom() + over}}),
                 look(Tone::Ink), look.stroke(at == deployment.least ? 2.4 : 1.6));
    }
}

void GaugeItem::drawRollout(Drawing& d) {
    const QRectF b = box();
    const double em = d.look().px(12), leastTrack = 3 * em;
    const Words bold = boldWords(d);
    const Words plain{.px = 12, .ink = d(Tone::Ink)};
    if (b.height() < 1.2 * em) return;
    PlateLine line(d, b.x() + inset, b.right() - inset, b.center().y());
    if (gauge_.kind == diagram::Gauge::Kind::Kept)
        line.right = drawKept(d, line.right);
    else
        line.putRight({readyText(deployment().available, deployment().wanted)}, bold);
    const double spared = leastTrack + line.takes(versions(), plain);
    line.putCut(toQString(deployment().name), bold, std::clamp(line.room() - 3 * em, 0.0, spared));
    line.put({versions()}, plain);
    if (line.room() > 0.6 * leastTrack) drawTrack(d, {line.left, line.middle - 6, line.room(), 12});
}

// How long the cluster goes on trying, in words of their own line above the track.
void GaugeItem::drawProgress(Drawing& d, const diagram::Ring& wait) {
    const Look& look = d.look();
    const QRectF b = box();
    constexpr double r = 5;
    const double trackHeight = std::clamp(b.height() - 3 - 1.6 * look.px(12), 4.0, 8.0);
    const double middle = b.y() + 3 + look.px(12) * 0.55;
    const double base = middle + look.px(12) * 0.36;
    const QPointF at(b.right() - inset - r, middle);
    d.dot(at, r, {}, look(Tone::Line), 2.4);
    QPainterPath arc;
    const QRectF circle = squareAround(at, r);
    arc.arcMoveTo(circle, 90);
    arc.arcTo(circle, 90, -360 * wait.left);
    d.stroke(arc, look(Tone::Failed), 2.4);
    // Its words first, and of its Deployment's name what has room beside them.
    const Words words{.px = 12, .weight = medium, .ink = look(Tone::Ink), .align = Qt::AlignRight};
    const double right = at.x() - r - 6;
    const QString says =
        d.firstThatFits({ringText(wait), ringTime(wait)}, words, right - b.x() - inset);
    d.text({right, base}, says, words);
    const Words name = boldWords(d);
    const QString called = toQString(deployment().name);
    PlateLine(d, b.x() + inset, right - d.width(says, words) - 8, middle)
        .put({called + ' ' + versions(), called}, name);
    drawTrack(d, {b.x() + inset, b.bottom() - 4 - trackHeight, b.width() - 2 * inset, trackHeight});
}

void GaugeItem::drawCounts(Drawing& d) {
    const Look& look = d.look();
    const QRectF b = box();
    const cluster::WorkloadPicture& deployment = this->deployment();
    const Words bold{
        .px = 12, .weight = semiBold, .ink = look(Tone::Ink), .widest = b.width() - 20};
    Words soft = bold;
    soft.weight = regular;
    const double line = std::max(14.0, look.px(12) * 1.15);
    const double base = b.center().y() + look.px(12) * 0.36;
    const QString name = toQString(deployment.name);
    if (2 * line > b.height()) { // larger words have one line
        d.text({b.x() + inset, base},
               d.firstThatFits({CanvasText::tr("%1: %2 counted, %3 run")
                                    .arg(name)
                                    .arg(deployment.available)
                                    .arg(gauge_.running),
                                CanvasText::tr("%1 counted, %2 run")
                                    .arg(deployment.available)
                                    .arg(gauge_.running)},
                               bold, bold.widest),
               bold);
        return;
    }
    d.text({b.x() + inset, base - line / 2},
           d.firstThatFits(
               {CanvasText::tr("%1: the cluster counts %2").arg(name).arg(deployment.available),
                CanvasText::tr("%1: %2 are counted").arg(name).arg(deployment.available),
                CanvasText::tr("%1 are counted").arg(deployment.available)},
               soft, soft.widest),
           soft);
    d.text({b.x() + inset, base + line / 2},
           CanvasText::tr("really running %1").arg(gauge_.running), bold);
}

void GaugeItem::draw(Drawing& d) {
    if (gauge_.deployment >= canvas().picture().workloads.size()) return;
    const bool counts = gauge_.kind == diagram::Gauge::Kind::Counts;
    d.box(box(), corner(), d(Tone::Panel), d(counts ? Tone::Partitioned : Tone::Border),
          d.look().stroke(counts ? 1.8 : 1));
    if (counts)
        drawCounts(d);
    else if (canvas().pose().progress && gauge_.kind == diagram::Gauge::Kind::Rollout)
        drawProgress(d, *canvas().pose().progress);
    else
        drawRollout(d);
}

} // namespace maqueta::views
