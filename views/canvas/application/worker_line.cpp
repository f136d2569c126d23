#include "views/canvas/application/worker_line.h"

#include "picture/machine_marks.h"
#include "picture/machine_state.h"
#include "picture/pod_table.h"
#include "views/canvas/application/board_items.h"
#include "views/canvas/application/board_painter.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/legend/message_signs.h"
#include "views/canvas/pods/pod_signs.h"
#include "views/canvas/words.h"
#include "views/style/fonts.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <numeric>

namespace maqueta::views {
namespace {

constexpr double beforeWorkerName = 48; // The switch stands there.
constexpr Words lineWords{.px = 13, .weight = semiBold, .above = true};

constexpr Words markWords{.px = 12, .weight = semiBold, .above = true};

constexpr double countdownWidth = 48;
// Of a pill, with its gap.
constexpr double narrowestPill = 108, withWholeName = 126, widestPill = 280, withUsualMarks = 227;

// The switch shows a power cut, so only other faults need words.
QString marksOfPill(const cluster::MachinePicture& machine) {
    QStringList words;
    if (isOutOfReach(machine) && machine.on) words << sentenceText(shortWordsFor(stateOf(machine)));
    for (const cluster::MachineMark& mark : marksOf(machine)) words << sentenceText({mark.says});
    return words.join(" · ");
}

double markWidthOf(const cluster::MachinePicture& machine) {
    const QString marks = marksOfPill(machine);
    const double countdown = hasFailed(machine) ? countdownWidth : 0;
    return countdown + (marks.isEmpty() ? 0 : textWidth({}, marks, markWords) + 6);
}

bool isShownInPill(const cluster::PodTable& table, std::uint32_t pod) {
    return table.rows()[pod].machine >= 0 && table.rows()[pod].look != cluster::PodLook::Succeeded;
}

// Returns for each machine whether it has a pod that is highlighted or selected.
std::vector<bool> machinesWithLitPods(const CanvasScene& scene, const cluster::PodTable& table) {
    const cluster::Picture& now = scene.picture();
    std::vector<bool> lit(now.machines.size());
    const auto light = [&](std::uint32_t pod) {
        if (isShownInPill(table, pod))
            lit[static_cast<std::size_t>(table.rows()[pod].machine)] = true;
    };

    for (const cluster::PodRun& run : table.runs()) {
        if (!scene.lightsWorkloadOf(now.pods[run.first])) continue;
        for (std::uint32_t pod = run.first; pod < run.end; ++pod) light(pod);
    }

    for (const Part& part : scene.marks().selected) {
        const std::int32_t pod =
            now.podIndex(part.object.ns.toStdString(), part.object.name.toStdString());
        if (part.kind == Part::Kind::Pod && pod >= 0) light(static_cast<std::uint32_t>(pod));
    }
    return lit;
}

// All pills are equally wide, and leave room for the marks of one. Where that is too little, the
// last give way first, so that the switch that was pressed stays where it is.
std::vector<double> pitchesFor(const std::vector<double>& needed, double room) {
    const auto count = static_cast<double>(needed.size());
    const double beside = count > 1 ? (room - withUsualMarks) / (count - 1) : room;
    const double usual = std::clamp(std::min(room / count, std::max(beside, withWholeName)),
                                    narrowestPill, widestPill);

    std::vector<double> pitches;
    double later = std::reduce(needed.begin(), needed.end());
    for (const double own : needed) {
        later -= own;
        pitches.push_back(std::max(own, std::min(usual, room - later)));
        room -= pitches.back();
    }
    return pitches;
}

} // namespace

int WorkerLine::controlsWidthIn(double view) {
    constexpr double mostOfView = 0.65;
    return std::min(scaled(int(controlsWidth)), int(mostOfView * view));
}

WorkerLine workerLineOf(const CanvasScene& scene, double larger) {
    constexpr double margin = 14;
    constexpr double roadHeight = 34;
    constexpr double inset = 4;
    constexpr double apart = 6;
    constexpr double forCount = 70;

    const cluster::Picture& now = scene.picture();
    const auto table = cluster::podTableOf(now);
    const std::vector<bool> lit = machinesWithLitPods(scene, *table);
    std::vector<WorkerLine::Pill> all;
    all.reserve(now.machines.size());
    for (std::uint32_t i = 0; i < now.machines.size(); ++i)
        if (now.machines[i].spec.servesPods()) all.push_back({.machine = i});

    const QRectF seen = scene.seen();
    const double scale = scene.look().scale;
    const double controls = scene.hasControls()
                                ? WorkerLine::controlsWidthIn(seen.width() * scale) / scale
                                : margin * larger;
    const double width = std::max(narrowestPill, (seen.width() - controls) / larger - margin);
    const double name =
        textWidth({}, partName({.kind = Part::Kind::Network}), lineWords) + 2 * margin;
    WorkerLine line{.named = name + withUsualMarks * static_cast<double>(all.size()) <= width,
                    .larger = larger};
    double x = line.named ? name : inset;
    double room = width - x - inset + apart;

    const auto neededFor = [&](const WorkerLine::Pill& pill) {
        return narrowestPill + markWidthOf(now.machines[pill.machine]);
    };
    const auto needed = [&] {
        return std::transform_reduce(all.begin(), all.end(), 0.0, std::plus(), neededFor);
    };

    // If not all workers fit, failed ones are kept first, then marked and highlighted ones.
    if (narrowestPill * static_cast<double>(all.size()) > room || needed() > room) {
        room -= forCount;
        std::ranges::stable_sort(all, {}, [&](const auto& pill) {
            if (cluster::hasFailed(now.machines[pill.machine])) return 0;
            return lit[pill.machine] || !marksOf(now.machines[pill.machine]).empty() ? 1 : 2;
        });

        line.unseen = all.size();
        all.resize(std::min(all.size(), static_cast<std::size_t>(room / narrowestPill)));
        while (!all.empty() && needed() > room) all.pop_back();
        line.unseen -= all.size();
        std::ranges::sort(all, {}, &WorkerLine::Pill::machine);
    }

    std::vector<double> needs(all.size());
    std::ranges::transform(all, needs.begin(), neededFor);
    const std::vector<double> pitches = pitchesFor(needs, room);
    const diagram::Point corner{seen.left() + margin * larger,
                                seen.bottom() - (roadHeight + 7) * larger};
    for (std::size_t i = 0; i < all.size(); ++i) {
        WorkerLine::Pill& pill = all[i];
        for (const std::uint32_t pod : table->on(pill.machine))
            if (isShownInPill(*table, pod)) pill.pods.push_back(pod);

        const double pitch = pitches[i];
        pill.box = {corner.x + x * larger, corner.y + inset * larger, (pitch - apart) * larger,
                    (roadHeight - 2 * inset) * larger};
        x += pitch;
    }
    line.pills = std::move(all);
    line.road = {corner.x, corner.y,
                 (x - apart + inset + (line.unseen > 0 ? forCount : 0)) * larger,
                 roadHeight * larger};
    return line;
}

QString WorkerRoadItem::spoken() const {
    return partName(part());
}

double WorkerRoadItem::larger() const {
    return canvas().workerLine().larger;
}

QRectF WorkerRoadItem::boundingRect() const {
    const double around = box().height() / 4;
    return box().adjusted(-2 * around, -around / 2, canvas().seen().width(), around);
}

void WorkerRoadItem::draw(Drawing& d) {
    d.painter().fillRect(boundingRect(), d(Tone::Canvas)); // A board that is panned passes below.
    const WorkerLine& line = canvas().workerLine();
    drawEnlarged(d, box().topLeft(), larger(), 1, [&](Drawing& inner) {
        const QRectF road({}, box().size() / larger());
        inner.pill(road, inner(Tone::Road), border(inner.look(), Tone::RoadLine), 1.3);
        Words words = lineWords;
        words.ink = inner(Tone::InkSoft);
        if (line.named) inner.text({16, 21.5}, spoken(), words);
        words.align = Qt::AlignRight;
        if (line.unseen > 0)
            inner.text({road.width() - 14, 21.5}, QStringLiteral("+%1").arg(line.unseen), words);
    });
}

double WorkerPillItem::larger() const {
    return canvas().workerLine().larger;
}

void WorkerPillItem::drawPods(Drawing& d, const QRectF& room) const {
    const cluster::Picture& now = canvas().picture();
    std::vector<std::uint32_t> pods =
        std::ranges::find(canvas().workerLine().pills, index(), &WorkerLine::Pill::machine)->pods;
    const auto lit = [&](std::uint32_t pod) { return canvas().lights(now.pods[pod], true); };
    const double pitch = std::clamp(
        room.width() / static_cast<double>(std::max<std::size_t>(pods.size(), 1)), 11.0, 19.0);
    const Words more{.px = 12, .ink = d(Tone::InkSoft), .align = Qt::AlignRight, .above = true};
    if (pitch * static_cast<double>(pods.size()) > room.width() + 0.5) {
        const double left =
            room.width() - d.width(QStringLiteral("+%1").arg(pods.size()), more) - 2;
        if (left < 0) return;
        const auto fit = static_cast<std::size_t>(left / pitch);
        d.text({room.right(), 17.5}, QStringLiteral("+%1").arg(pods.size() - fit), more);
        std::stable_partition(pods.begin(), pods.end(), lit);
        pods.resize(fit);
    }
    const double radius = std::min(7.0, pitch / 2);
    QPointF at(room.left() + pitch / 2, room.center().y());
    for (const std::uint32_t pod : pods) {
        paintPlainPod(d, at, radius,
                      {.hue = canvas().hueOf(now.pods[pod].ns, now.pods[pod].workload),
                       .hollow = !machine().on || now.pods[pod].look != cluster::PodLook::Ready});
        if (lit(pod)) d.strokeAt(at, hexagon({}, radius + 1), d(Tone::Ink), 2);
        at.rx() += pitch;
    }
}

void WorkerPillItem::drawCountdown(Drawing& d, QPointF left) const {
    const auto& rings = canvas().pose().rings;
    const auto ring = std::ranges::find(rings, index(), &diagram::Ring::machine);
    if (ring == rings.end()) return;

    Words words = markWords;
    words.ink = d(Tone::Ink);
    drawEmptyingRing(d, left + QPointF(6, 0), 5, ring->left, d(Tone::NotReady));
    d.label(left + QPointF(15, 0), ringTime(*ring), words);
}

void WorkerPillItem::draw(Drawing& d) {
    drawEnlarged(d, box().topLeft(), larger(), 1, [&](Drawing& inner) {
        const QRectF pill({}, box().size() / larger());
        const bool troubled = cluster::hasFailed(machine());
        inner.pill(pill, inner(machine().on ? Tone::Panel : Tone::DarkMachine),
                   troubled ? inner(Tone::NotReady) : border(inner.look(), Tone::Border),
                   troubled ? 1.8 : 1);
        drawSwitch(inner, {23, pill.height() / 2});
        Words words = lineWords;
        words.ink = inner(Tone::Ink);
        const double mark = markWidthOf(machine());
        const double room = pill.width() - beforeWorkerName - 8 - mark;
        words.widest = std::max(room * 0.6, std::min(room, 60.0));

        const QString host = toQString(diagram::hostOf(machine().spec.name));
        double left = beforeWorkerName + 6 + inner.text({beforeWorkerName, 17.5}, host, words);
        Words style = markWords;
        style.ink = inner(troubled ? Tone::Failed : Tone::Ink);
        inner.text({left, 17.5}, marksOfPill(machine()), style);
        left += mark;
        if (troubled) drawCountdown(inner, {left - countdownWidth, pill.height() / 2});
        drawPods(inner, {left, 0, pill.width() - left - 8, pill.height()});
    });
}

} // namespace maqueta::views
