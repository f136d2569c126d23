#include "views/canvas/legend/signs_seen.h"

#include "base/strings.h"
#include "diagram/application/board.h"
#include "picture/pod_table.h"
#include "views/canvas/application/board_painter.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/fleet/fleet_words.h"
#include "views/canvas/fleet/tile_painter.h"
#include "views/canvas/items/fault_items.h"
#include "views/canvas/pods/pod_painter.h"
#include "views/canvas/view_items.h"
#include "views/canvas/words.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>
#include <map>
#include <set>

namespace maqueta::views {
namespace {

using SeenKeys = std::set<std::string_view>;

constexpr std::string_view keysByImportance[] = {
    "Crown",       "Confirmed",     "Unconfirmed", "Conflicting", "Key",        "LostVisit",
    "Missed",      "Unschedulable", "Failed",      "Troubled",    "Stopped",    "Unknown",
    "FullQuota",   "NoEntry",       "PreVote",     "Vote",        "Hourglass",  "Countdown",
    "Timer",       "Version",       "Visit",       "Waiting",     "Starting",   "Running",
    "Terminating", "Cordon",        "Taint",       "Request",     "Heartbeat",  "Replication",
    "Watch",       "Ready",         "Endpoint",    "Packet",      "Fence",      "Restarts",
    "Assumed",     "Requested",     "Used",        "Disk",        "Containers", "Succeeded",
    "GridVolume",  "Quota",         "Ordinal",     "Flag",        "Spare",      "Handle",
    "Reply",       "Switch"};

std::string_view keyOfLook(const cluster::PodPicture& pod) {
    using enum cluster::PodLook;
    switch (pod.look) {
    case Waiting: return pod.trouble ? "Unschedulable" : "Waiting";
    case Assigned:
    case Starting:
        if (pod.trouble) return "Troubled";
        return pod.running ? "Starting" : "Waiting";
    case Running: return "Running";
    case Ready: return "Ready";
    case Unknown: return "Unknown";
    case Terminating: return "Terminating";
    case Succeeded: return "Succeeded";
    case Failed: return "Failed";
    }
    return {};
}

// Returns all unhealthy pods, and the first pods of each workload, whose healthy pods look alike.
std::vector<std::uint32_t> podsSampledForLegend(const cluster::Picture& picture) {
    const auto table = cluster::podTableOf(picture);
    std::vector<std::uint32_t> pods = table->unwell();
    constexpr std::uint32_t mostOfOneWorkload = 200;
    for (const cluster::PodRun& run : table->runs())
        for (std::uint32_t i = run.first; i < std::min(run.end, run.first + mostOfOneWorkload); ++i)
            pods.push_back(i);
    return pods;
}

void seePodTraffic(SeenKeys& seen, const cluster::PodPicture& pod) {
    if (!pod.policies.empty()) seen.insert("Fence");
    if (pod.look == cluster::PodLook::Running || pod.look == cluster::PodLook::Failed)
        seen.insert("NoEntry");
}

void seePods(SeenKeys& seen, const CanvasScene& scene) {
    const cluster::Picture& picture = scene.picture();
    const diagram::Layout& layout = scene.layout();
    const bool traffic = layout.as<diagram::TrafficLayout>();

    for (const std::uint32_t index : podsSampledForLegend(picture)) {
        const cluster::PodPicture& pod = picture.pods[index];
        if (pod.machine < 0 && !layout.tray()) continue;

        seen.insert(keyOfLook(pod));
        if (picture.versionOf(pod) > 0) seen.insert("Version");
        if (restartsOf(pod) > 0) seen.insert("Restarts");
        if (pod.assumption) seen.insert("Assumed");
        if (!pod.claims.empty() && !layout.grid()) seen.insert("Disk");
        if (pod.containers.size() > 1) seen.insert("Containers");
        if (signOf(pod) != PodSign::None)
            seen.insert(signOf(pod) == PodSign::Flag ? "Flag" : "Ordinal");
        if (traffic) seePodTraffic(seen, pod);
    }
}

void seeCards(SeenKeys& seen, const cluster::Picture& picture, const diagram::Layout& layout) {
    for (const diagram::WorkerCard& card : layout.workers) {
        if (card.bars) seen.insert({"Requested", "Used"});
        if (base::findBy(card.lines, &diagram::FactLine::kind, diagram::FactLine::Kind::Taints))
            seen.insert("Taint");
        if (picture.machines[card.machine].unschedulable) seen.insert("Cordon");
    }
}

void seeProcesses(SeenKeys& seen, const cluster::Picture& picture) {
    using enum cluster::ProcessKind;
    if (picture.etcdLeader >= 0) seen.insert("Crown");
    for (const cluster::ProcessPicture& process : picture.processes) {
        const bool elected = process.kind == Scheduler || process.kind == ControllerManager;
        if (elected && process.running) seen.insert(process.leads ? "Key" : "Spare");
        if (!process.running && (elected || process.kind == ApiServer)) seen.insert("Stopped");
    }
}

void seeGrid(SeenKeys& seen, const diagram::WorkloadsLayout& grid,
             const cluster::Picture& picture) {
    if (!grid.handles.empty()) seen.insert("Handle");
    if (!picture.claims.empty()) seen.insert("GridVolume");
    for (const cluster::QuotaPicture& quota : picture.quotas)
        seen.insert(quota.share >= 1 ? "FullQuota" : "Quota");
}

void seeWhatMoves(SeenKeys& seen, const CanvasScene& scene) {
    const diagram::Pose& pose = scene.pose();
    if (!pose.timers.empty()) seen.insert({"PreVote", "Vote", "Timer"});
    if (!pose.hourglasses.empty()) seen.insert("Hourglass");
    for (const diagram::Ring& ring : pose.rings)
        seen.insert(ring.kind == diagram::Wait::Kind::LeaderLease ? "Timer" : "Countdown");
    if (scene.layout().grid()) return;

    const cluster::Picture& picture = scene.picture();
    const bool hasMessages = !scene.look().paper || !pose.tokens.empty();
    if (scene.layout().as<diagram::ControlPlaneLayout>() && hasMessages)
        seen.insert({"Request", "Reply", "Heartbeat", "Replication", "Watch"});
    if (!picture.visitors.empty()) seen.insert("Visit");
    if (picture.visits().lately.failed > 0) seen.insert("LostVisit");
    // The sign comes and goes with each heartbeat, and the legend would flicker with it.
    for (const cluster::ProcessPicture& process : picture.processes)
        if (diagram::mayBeMissed(picture, process) && (!scene.look().paper || !pose.missed.empty()))
            seen.insert("Missed");
}

void seeSubject(SeenKeys& seen, const CanvasScene& scene) {
    const cluster::Picture& picture = scene.picture();
    const diagram::Layout& layout = scene.layout();
    // Nobody can click a picture that has left the window.
    if (scene.look().isOfWindow() && scene.frame().switches && !layout.workers.empty())
        seen.insert("Switch");

    if (layout.as<diagram::StoreLayout>())
        return seen.insert({"Crown", "Confirmed", "Unconfirmed", "Conflicting"});
    if (layout.as<diagram::ControlPlaneLayout>()) seeProcesses(seen, picture);
    for (const diagram::ControlPlaneCard& card : layout.controlPlanes())
        for (const std::string& taint : diagram::ownTaintsOf(picture.machines[card.machine]))
            if (taint != diagram::controlPlaneTaint) seen.insert("Taint");
    if (const auto* grid = layout.grid()) seeGrid(seen, *grid, picture);

    const bool hasServices = !layout.grid() && !layout.shapes.shapes.empty();
    if (hasServices && !picture.services.empty()) seen.insert("Endpoint");
    for (const diagram::DrawnLine& line : layout.shapes.lines)
        if (line.kind == diagram::DrawnLine::Kind::Packet) seen.insert("Packet");

    seeWhatMoves(seen, scene);
}

std::vector<std::string> keysSeen(const CanvasScene& scene) {
    if (const diagram::Board* board = scene.board()) {
        std::vector<std::string> keys = signsOn(*board);
        std::stable_partition(keys.begin(), keys.end(), [](const std::string& key) {
            return key == "Problem" || key == "Refused";
        });
        return keys;
    }
    // The legend of an animation must not change from frame to frame.
    if (scene.look().film)
        return scene.layout().as<diagram::ControlPlaneLayout>()
                   ? std::vector<std::string>{"Crown", "Key", "Waiting", "Ready"}
                   : std::vector<std::string>{"Waiting", "Ready"};
    SeenKeys seen;
    seeSubject(seen, scene);
    if (!scene.layout().fleet) { // Tiles show no pods, and have a legend of their own.
        seePods(seen, scene);
        seeCards(seen, scene.picture(), scene.layout());
    }
    std::vector<std::string> keys;
    for (const std::string_view key : keysByImportance)
        if (seen.contains(key)) keys.emplace_back(key);
    return keys;
}

// Each kind of badge is told once, without its x. That comes last.
std::vector<CanvasSign> faultSignsSeen(const CanvasScene& scene, const Look& look) {
    const double half = legendSignHalf(look);
    std::vector<CanvasSign> entries;
    const Words bold{
        .px = 12, .weight = semiBold, .ink = look(Tone::Ink), .align = Qt::AlignHCenter};
    const auto& faults = scene.picture().faults;
    for (std::size_t i = 0; i < faults.size(); ++i) {
        const Part badge{.kind = Part::Kind::Fault, .fault = static_cast<quint32>(i)};
        const QString name = faultName(faults[i]);
        if (std::ranges::count(entries, name, &CanvasSign::name) > 0 || scene.boxOf(badge).isNull())
            continue;
        const double width = textWidth(look, name, bold) + 16;
        const auto paint = [=, tone = FaultBadge::tone(faults[i])](Drawing& d, QPointF at, double) {
            d.pill(boxAround(at, width, 2 * half - 2), d(Tone::Panel), d(tone),
                   d.look().stroke(1.4));
            d.label(at, name, bold);
        };
        entries.push_back({name, {}, paint, {}, faultMeaning(faults[i]), width / (2 * half)});
    }
    const auto cross = [](Drawing& d, QPointF at, double) {
        d.strokeAt(at, crossGlyph(3.6), d(Tone::Ink), d.look().stroke(1.8));
    };
    if (!entries.empty() && scene.look().controls)
        entries.push_back({{}, {}, cross, {}, CanvasText::tr("repairs it"), 0.6});
    return entries;
}

// Returns its name where one whole zone is lost, and nothing else.
QString lostZone(const diagram::Fleet& fleet, const diagram::FleetCensus& census) {
    QStringList lost;
    for (std::size_t zone = 0; zone < census.zones.size(); ++zone) {
        const diagram::FleetCount& count = census.zones[zone];
        if (count.silent == census.zonesToday[zone].silent) continue;
        if (count.silent < count.nodes) return {};
        lost << namesOfZone(fleet, zone).first();
    }
    return lost.size() == 1 ? lost.first() : QString();
}

// Exports are drawn on other threads.
const CanvasSign& signCalled(std::string_view key) {
    thread_local std::map<std::string_view, CanvasSign> table;
    thread_local QString language;
    if (const QString now = SignText::tr("Machines"); std::exchange(language, now) != now)
        for (SignGroup& group : allSigns())
            for (CanvasSign& sign : group.signs) table[sign.key] = std::move(sign);
    return table.at(key);
}

} // namespace

std::vector<CanvasSign> signsSeen(const CanvasScene& scene, const Look& look) {
    std::vector<CanvasSign> signs;
    if (!look.paper && !scene.look().film)
        signs = faultSignsSeen(scene, look); // A figure lists what is wrong in words.
    for (const std::string& key : keysSeen(scene)) {
        CanvasSign sign = signCalled(key);
        if (key == "Pod" && !scene.board()->graph->running) sign.brief = SignText::tr("pod");
        if (std::ranges::count(signs, sign.brief, &CanvasSign::brief) == 0) signs.push_back(sign);
    }
    // Everywhere else tiles have their legend at their foot.
    if (const diagram::Layout& layout = scene.layout(); layout.fleet && look.paper)
        std::ranges::move(
            tileSignsSeen(*layout.fleet,
                          diagram::censusOf(scene.picture(), *layout.fleet, layout.workers)),
            std::back_inserter(signs));
    return signs;
}

QRectF drawSigns(Drawing& d, std::span<const CanvasSign> signs, const SignRows& rows) {
    constexpr double besideSign = 5, between = 15;
    std::vector<QRectF> free{rows.first};
    for (const CanvasSign& sign : signs) {
        const double lead = 2 * rows.half * sign.wide + besideSign;
        const double width = lead + d.width(sign.brief, rows.words);
        const auto hasRoom = [&](const QRectF& row) { return width <= row.width(); };
        if (free.size() < rows.most && std::ranges::none_of(free, hasRoom))
            free.push_back(rows.first.translated(0, rows.first.height() * double(free.size())));

        const auto row = std::ranges::find_if(free, hasRoom);
        if (row == free.end()) continue;
        sign.paint(d, {row->x() + rows.half * sign.wide, row->center().y()}, rows.half);
        d.label({row->x() + lead, row->center().y()}, sign.brief, rows.words);
        row->setLeft(row->x() + width + between);
    }
    return free.back();
}

std::vector<CanvasSign> tileSignsSeen(const diagram::Fleet& fleet,
                                      const diagram::FleetCensus& census) {
    constexpr std::size_t always = 3;
    std::vector<CanvasSign> signs;
    for (const TileSign& tile : tileSigns())
        if (signs.size() < always || std::ranges::any_of(census.tiles, tile.shows))
            signs.push_back(tile.row());
    // The rank follows "silent", because the signs behind that have their tips.
    const auto ranked =
        std::ranges::find_if(census.zones, [](const auto& zone) { return !zone.ranks.empty(); });
    if (ranked != census.zones.end()) {
        const auto paint = [rank = ranked->ranks.front()](Drawing& d, QPointF at, double) {
            drawRank(d, at, rank);
        };
        signs.insert(signs.begin() + always,
                     {{}, {}, paint, {}, CanvasText::tr("weak spot that is hit")});
    }
    // A what-if is about what the nodes take over, which is the last sign.
    if (std::ranges::any_of(census.tiles, &diagram::TileState::tookOver)) {
        std::rotate(signs.begin() + 1, signs.end() - 1, signs.end());
        signs[0].brief = CanvasText::tr("requested today");
        if (const QString zone = lostZone(fleet, census); !zone.isEmpty())
            signs[1].brief = CanvasText::tr("taken over from %1").arg(zone);
    }
    return signs;
}

// The legend below a picture that has no button for it.
void addLegend(SceneItems& items) {
    if (items.scene.hasButtons()) return;

    const auto draw = [](Drawing& d, const Item& item) {
        const double half = legendSignHalf(d.look());
        const auto rows = std::min<std::size_t>(2, std::size_t(item.box.height() / (2 * half)));
        if (rows == 0) return; // A person has zoomed out, and the words have outgrown the box.

        const QRectF first(item.box.topLeft(),
                           QSizeF(item.box.width(), item.box.height() / double(rows)));
        drawSigns(d, signsSeen(item.scene(), d.look()), {first, half, softWords(d), rows});
    };
    items.add({.key = "legend", .box = toQt(items.scene.layout().legend), .draw = draw});
}

} // namespace maqueta::views
