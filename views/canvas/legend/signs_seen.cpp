#include "views/canvas/legend/signs_seen.h"

#include "diagram/layout/workers/card_content.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/application/board_painter.h"
#include "views/canvas/items/fault_item.h"
#include "views/canvas/items/workers/taint_signs.h"
#include "views/canvas/items/workloads/pod_painter.h"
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
    "Crown",    "Key",        "LostVisit", "Missed",      "Unschedulable", "Failed",
    "Troubled", "Unknown",    "FullQuota", "Blocked",     "NoEntry",       "PreVote",
    "Vote",     "Hourglass",  "Countdown", "Timer",       "New",           "Old",
    "Visit",    "Waiting",    "Starting",  "Running",     "Terminating",   "Cordon",
    "Taint",    "Request",    "Heartbeat", "Replication", "Watch",         "Ready",
    "Asks",     "Fence",      "Restarts",  "Proxy",       "Requested",     "Used",
    "Disk",     "Containers", "Succeeded", "Dial",        "Quota",         "Ordinal",
    "Flag",     "Handle",     "Reply",     "Switch"};

std::string_view keyOfLook(const cluster::PodPicture& pod) {
    using enum cluster::PodLook;
    switch (pod.look) {
    case Waiting: return pod.trouble ? "Unschedulable" : "Waiting";
    case Assigned:
    case Starting: return pod.trouble ? "Troubled" : "Starting";
    case Running: return "Running";
    case Ready: return "Ready";
    case Unknown: return "Unknown";
    case Terminating: return "Terminating";
    case Succeeded: return "Succeeded";
    case Failed: return "Failed";
    }
    return {};
}

void seePods(SeenKeys& seen, const cluster::Picture& picture, const diagram::Layout& layout) {
    const bool traffic = layout.as<diagram::TrafficLayout>() != nullptr;
    for (const cluster::PodPicture& pod : picture.pods) {
        if (pod.machine < 0 && !layout.tray()) continue;
        seen.insert(keyOfLook(pod));
        if (picture.versionOf(pod) > 0) seen.insert(picture.isOld(pod) ? "Old" : "New");
        if (restartsOf(pod) > 0) seen.insert("Restarts");
        if (!pod.claims.empty()) seen.insert("Disk");
        if (pod.containers.size() > 1) seen.insert("Containers");
        if (signOf(pod) != PodSign::None)
            seen.insert(signOf(pod) == PodSign::Flag ? "Flag" : "Ordinal");
        if (traffic && !pod.policies.empty()) seen.insert("Fence");
        if (traffic &&
            (pod.look == cluster::PodLook::Running || pod.look == cluster::PodLook::Failed))
            seen.insert("NoEntry");
    }
}

void seeCards(SeenKeys& seen, const cluster::Picture& picture, const diagram::Layout& layout) {
    for (const diagram::WorkerCard& card : layout.workers) {
        if (card.rows.proxyRow) seen.insert("Proxy");
        if (card.bars) seen.insert({"Requested", "Used"});
        if (!card.taintBox.empty() && !card.taints.empty()) seen.insert("Taint");
        if (picture.machines[card.machine].unschedulable) seen.insert("Cordon");
    }
}

void seeSubject(SeenKeys& seen, const CanvasScene& scene) {
    // Nobody can click a picture that has left the window.
    if (scene.look().stock && scene.frame().switches && !scene.layout().workers.empty())
        seen.insert("Switch");
    const cluster::Picture& picture = scene.picture();
    const diagram::Layout& layout = scene.layout();
    const diagram::Pose& pose = scene.pose();
    if (layout.as<diagram::ControlPlaneLayout>())
        seen.insert({"Crown", "Key", "Request", "Reply", "Heartbeat", "Replication", "Watch"});
    for (const diagram::ControlPlaneCard& card : layout.controlPlanes())
        for (const std::string& taint : diagram::ownTaintsOf(picture.machines[card.machine]))
            if (taint != controlPlaneTaint) seen.insert("Taint");
    if (layout.as<diagram::WorkloadsLayout>()) {
        if (!picture.deployments.empty()) seen.insert("Handle");
        if (!picture.autoscalers.empty()) seen.insert("Dial");
        for (const cluster::QuotaPicture& quota : picture.quotas)
            seen.insert(quota.share >= 1 ? "FullQuota" : "Quota");
    }
    if (const diagram::SignBand* band = layout.signs()) {
        for (const diagram::CallEdge& edge : band->callEdges)
            seen.insert(edge.refused ? "Blocked" : "Asks");
        for (const diagram::Sign& sign : band->signs)
            if (!sign.trouble.empty()) seen.insert("NoEntry");
    }
    if (!picture.visitors.empty()) seen.insert("Visit");
    if (picture.visits().answeredOfThousand < 1000) seen.insert("LostVisit");
    if (!pose.timers.empty()) seen.insert({"PreVote", "Vote", "Timer"});
    if (!pose.hourglasses.empty()) seen.insert("Hourglass");
    for (const diagram::Ring& ring : pose.rings)
        seen.insert(ring.kind == diagram::Wait::Kind::LeaderLease ? "Timer" : "Countdown");
    // The sign comes and goes with each heartbeat, and the legend would flicker with it.
    for (const cluster::ProcessPicture& process : picture.processes)
        if (diagram::mayBeMissed(picture, process)) seen.insert("Missed");
}

std::vector<std::string> keysSeen(const CanvasScene& scene) {
    if (const diagram::Board* board = scene.board()) {
        std::vector<std::string> keys = signsOn(*board);
        std::stable_partition(keys.begin(), keys.end(), [](const std::string& key) {
            return key == "Problem" || key == "Refused";
        });
        return keys;
    }
    SeenKeys seen;
    seeSubject(seen, scene);
    if (!scene.layout().fleet) { // Tiles show no pods, and have a legend of their own.
        seePods(seen, scene.picture(), scene.layout());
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
        const auto paint = [=, tone = FaultItem::tone(faults[i])](Drawing& d, QPointF at, double) {
            d.pill(boxAround(at, width, 2 * half - 2), d(Tone::Panel), d(tone),
                   d.look().stroke(1.4));
            d.text(at + QPointF(0, d.look().px(12) * 0.36), name, bold);
        };
        entries.push_back({name, {}, paint, {}, faultMeaning(faults[i]), width / (2 * half)});
    }
    const auto cross = [](Drawing& d, QPointF at, double) {
        d.strokeAt(at, crossGlyph(3.6), d(Tone::Ink), d.look().stroke(1.8));
    };
    if (!entries.empty()) entries.push_back({{}, {}, cross, {}, CanvasText::tr("heals it"), 0.6});
    return entries;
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
    std::vector<CanvasSign> signs = faultSignsSeen(scene, look);
    for (const std::string& key : keysSeen(scene))
        if (const CanvasSign& sign = signCalled(key);
            std::ranges::count(signs, sign.brief, &CanvasSign::brief) == 0)
            signs.push_back(sign);
    return signs;
}

} // namespace maqueta::views
