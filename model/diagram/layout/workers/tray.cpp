#include "diagram/layout/workers/tray.h"

#include "diagram/layout/workers/card_content.h"
#include "picture/pod_table.h"

#include <algorithm>
#include <cmath>

namespace maqueta::diagram {
namespace {

using cluster::Picture;
using cluster::PodLook;
using cluster::PodPicture;

constexpr double trayInset = 14;
constexpr double trayTitle = 11; // In units of the small font size.
constexpr double trayCount = 3;  // Room for "+12", in the same units.
constexpr std::size_t mostStuckShown = 4;
constexpr std::size_t mostStuckGroups = 24;

// A bound pod stands on its node, so that no pod is drawn twice.
bool waitsInTray(const cluster::PodRow& pod) {
    return pod.machine < 0 && pod.look != PodLook::Succeeded && pod.look != PodLook::Failed;
}

double trayLine(double words) {
    return std::max(30.0, linePitch * words + 8);
}

// The slots in the tray follow the height of its line.
double trayPitch(double line) {
    return 0.85 * line;
}

std::size_t shownOf(const StuckPods& stuck) {
    return stuck.pods.size() > mostStuckShown ? 1 : stuck.pods.size();
}

double stuckWidth(const StuckPods& stuck, double words) {
    return trayPitch(trayLine(words)) * static_cast<double>(shownOf(stuck)) +
           (noteWidth(stuck.who, stuck.trouble) + 1) * words;
}

// Returns how many lines of that width the stuck pods fill.
std::size_t trayLinesFor(const WaitingPods& waiting, double words, double width) {
    std::size_t lines = 1;
    double x = 0;
    for (const StuckPods& each : waiting.stuck) {
        if (x > 0 && x + stuckWidth(each, words) > width) ++lines, x = 0;
        x += stuckWidth(each, words);
    }
    return lines;
}

} // namespace

WaitingPods waitingPodsOf(const Picture& picture) {
    std::vector<std::uint32_t> pods;
    const auto table = cluster::podTableOf(picture);
    for (const std::uint32_t i : table->unwell())
        if (waitsInTray(table->rows()[i])) pods.push_back(i);
    std::stable_sort(pods.begin(), pods.end(), [&](std::uint32_t a, std::uint32_t b) {
        return table->rows()[a].created < table->rows()[b].created;
    });
    WaitingPods out{{}, {}, pods.size()};
    for (const std::uint32_t index : pods) {
        const PodPicture& pod = picture.pods[index];
        cluster::Trouble trouble = picture.troubleOf(pod);
        const auto same = std::find_if(out.stuck.begin(), out.stuck.end(), [&](const auto& each) {
            const PodPicture& first = picture.pods[each.pods.front()];
            return first.workload == pod.workload && first.ns == pod.ns &&
                   first.revision == pod.revision && each.trouble.word == trouble.word;
        });
        if (trouble.empty())
            out.passing.push_back(index);
        else if (same != out.stuck.end())
            same->pods.push_back(index);
        else if (out.stuck.size() < mostStuckGroups)
            out.stuck.push_back({{index}, std::move(trouble)});
    }
    for (StuckPods& each : out.stuck) {
        const PodPicture& pod = picture.pods[each.pods.front()];
        PodSlot label;
        label.version = picture.versionOf(pod);
        if (each.pods.size() > mostStuckShown) label.standsFor = each.pods.size();
        each.who = labelOf(pod, label);
    }
    return out;
}

Point Tray::placeOf(std::size_t nth) const {
    if (nth < waiting.size()) return waiting[nth].at;
    if (box.empty()) return box.centre();
    if (waiting.empty())
        return {std::max(title.right(), box.x + trayInset) + trayPitch(box.h) / 2, box.centre().y};
    const PodSlot& last = waiting.back();
    const bool said =
        !notes.empty() && notes.back().box.x > last.at.x && notes.back().box.bottom() > last.at.y;
    return {(said ? notes.back().box.right() : last.at.x + last.radius) + 1.3 * last.radius,
            last.at.y};
}

double sizeTray(const WaitingPods& waiting, const Band& band, Tray& tray) {
    constexpr double narrowestTray = 28;
    const double words = band.words, edges = 2 * trayInset + trayCount * words;
    double width = edges + trayTitle * words;
    for (const StuckPods& each : waiting.stuck) width += stuckWidth(each, words);
    width = std::min(band.width, std::max(width, narrowestTray * words));
    const std::size_t most = band.onPaper ? mostStuckGroups : band.fold < Fold::Line ? 3 : 2;
    const std::size_t lines = waiting.stuck.empty() && band.fold != Fold::None
                                  ? 0
                                  : std::min(most, trayLinesFor(waiting, words, width - edges));
    tray.box = {band.x + (band.width - width) / 2, band.y, width,
                trayLine(words) * static_cast<double>(lines)};
    return tray.box.bottom();
}

void fillTray(const WaitingPods& waiting, double words, Tray& tray) {
    const Box box = tray.box;
    tray = {.box = box, .unseen = waiting.all};
    if (box.empty()) return;
    const double lines = std::max(1.0, std::floor(box.h / trayLine(words) + 0.01));
    const double line = box.h / lines, pitch = trayPitch(std::min(line, trayLine(words)));
    const double right = box.right() - trayInset - trayCount * words;
    double left = box.x + trayInset;
    const double title = trayTitle * words;
    // The title gives way to the reasons.
    double wanted = 0;
    for (const StuckPods& each : waiting.stuck) wanted = std::max(wanted, stuckWidth(each, words));
    if (waiting.all == 0 ||
        (left + title + std::max(wanted, pitch) <= right + 0.01 &&
         static_cast<double>(trayLinesFor(waiting, words, right - left - title + 0.01)) <= lines)) {
        tray.title = {left, box.y, std::min(title, box.w - 2 * trayInset), line};
        left += title;
    }
    Point at{left, box.y + line / 2};
    // Returns false when the tray is full.
    const auto makeRoom = [&](double width, double least) {
        if (at.x == left || at.x + width <= right + 0.01) return true;
        if (at.y + line > box.bottom()) return at.x + least <= right;
        at = {left, at.y + line};
        return true;
    };
    const auto put = [&](std::uint32_t pod, std::size_t standsFor) {
        tray.waiting.push_back({.pod = pod,
                                .at = {at.x + pitch / 2, at.y},
                                .radius = 0.46 * pitch,
                                .standsFor = standsFor});
        tray.unseen -= standsFor;
        at.x += pitch;
    };
    for (const StuckPods& each : waiting.stuck) {
        const double width = stuckWidth(each, words);
        if (!makeRoom(width, 0.7 * width)) break;
        const double end = std::min(at.x + width - words / 2, right);
        for (std::size_t i = 0; i < shownOf(each); ++i)
            put(each.pods[i], each.pods.size() / shownOf(each));
        const double text = linePitch * words;
        tray.notes.push_back(
            {each.pods.front(), each.who, {at.x + 4, at.y - text / 2, end - at.x - 4, text}});
        at.x = end + words / 2;
    }
    for (const std::uint32_t pod : waiting.passing) {
        if (!makeRoom(pitch, pitch)) break;
        put(pod, 1);
    }
    // The last words may have the room of the number while all pods are seen.
    if (tray.unseen == 0 && waiting.passing.empty() && !tray.notes.empty())
        tray.notes.back().box.w = box.right() - trayInset - tray.notes.back().box.x;
}

} // namespace maqueta::diagram
