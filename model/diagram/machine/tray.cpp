#include "diagram/machine/tray.h"

#include "diagram/machine/card_content.h"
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
        if (x > 0 && x + stuckWidth(each, words) > width) {
            ++lines;
            x = 0;
        }
        x += stuckWidth(each, words);
    }
    return lines;
}

// Fills a tray from left to right, line by line. `words` is the small font size.
class TrayFiller {
public:
    TrayFiller(Tray& tray, double words)
        : tray_(tray)
        , words_(words)
        , lines_(std::max(1.0, std::floor(tray.box.h / trayLine(words) + tolerance)))
        , lineHeight_(tray.box.h / lines_)
        , pitch_(trayPitch(std::min(lineHeight_, trayLine(words))))
        , right_(tray.box.right() - trayInset - trayCount * words)
        , left_(tray.box.x + trayInset) {}

    void fill(const WaitingPods& waiting) {
        const Box& box = tray_.box;
        const double title = trayTitle * words_;
        if (hasRoomForTitle(waiting, title)) {
            tray_.title = {left_, box.y, std::min(title, box.w - 2 * trayInset), lineHeight_};
            left_ += title;
        }

        at_ = {left_, box.y + lineHeight_ / 2};
        for (const StuckPods& each : waiting.stuck) {
            const double width = stuckWidth(each, words_);
            if (!makeRoom(width, 0.7 * width)) break;
            putStuck(each, width);
        }
        for (const std::uint32_t pod : waiting.passing) {
            if (!makeRoom(pitch_, pitch_)) break;
            putPod(pod, 1);
        }

        // If no pod is hidden, the last note may use the room kept for "+12".
        if (tray_.unseen == 0 && waiting.passing.empty() && !tray_.notes.empty())
            tray_.notes.back().box.w = box.right() - trayInset - tray_.notes.back().box.x;
    }

private:
    static constexpr double tolerance = 0.01; // For rounding errors.

    // The title is left out if the stuck pods and their notes need its room.
    bool hasRoomForTitle(const WaitingPods& waiting, double title) const {
        if (waiting.all == 0) return true;

        double widest = 0;
        for (const StuckPods& each : waiting.stuck)
            widest = std::max(widest, stuckWidth(each, words_));
        const double rest = right_ - left_ - title + tolerance;
        return left_ + title + std::max(widest, pitch_) <= right_ + tolerance &&
               static_cast<double>(trayLinesFor(waiting, words_, rest)) <= lines_;
    }

    // Starts a new line unless `width` fits. In the last line, `least` is enough. Returns false
    // when the tray is full.
    bool makeRoom(double width, double least) {
        if (at_.x == left_ || at_.x + width <= right_ + tolerance) return true;
        if (at_.y + lineHeight_ > tray_.box.bottom()) return at_.x + least <= right_;
        at_ = {left_, at_.y + lineHeight_};
        return true;
    }

    void putPod(std::uint32_t pod, std::size_t standsFor) {
        tray_.waiting.push_back({.pod = pod,
                                 .at = {at_.x + pitch_ / 2, at_.y},
                                 .radius = 0.46 * pitch_,
                                 .standsFor = standsFor});
        tray_.unseen -= standsFor;
        at_.x += pitch_;
    }

    void putStuck(const StuckPods& stuck, double width) {
        const double end = std::min(at_.x + width - words_ / 2, right_);
        for (std::size_t i = 0; i < shownOf(stuck); ++i)
            putPod(stuck.pods[i], stuck.pods.size() / shownOf(stuck));

        const double text = std::min(lineHeight_, 2 * linePitch * words_);
        tray_.notes.push_back(
            {stuck.pods.front(), stuck.who, {at_.x + 4, at_.y - text / 2, end - at_.x - 4, text}});
        at_.x = end + words_ / 2;
    }

    Tray& tray_;
    const double words_;
    const double lines_;
    const double lineHeight_;
    const double pitch_; // From one pod to the next.
    const double right_;
    double left_;
    Point at_ = {}; // The left edge of the next pod, in the middle of its line.
};

} // namespace

WaitingPods waitingPodsOf(const Picture& picture, const story::Named& held) {
    std::vector<std::uint32_t> pods;
    const auto table = cluster::podTableOf(picture);
    for (const std::uint32_t i : table->unwell())
        if (waitsInTray(table->rows()[i])) pods.push_back(i);
    std::stable_sort(pods.begin(), pods.end(), [&](std::uint32_t a, std::uint32_t b) {
        return table->rows()[a].created < table->rows()[b].created;
    });

    WaitingPods out{{}, {}, pods.size()};
    if (const std::int32_t index = held.empty() ? -1 : picture.podIndex(held.ns, held.name);
        index >= 0 && picture.podAt(index)->machine >= 0) {
        out.passing.push_back(std::uint32_t(index));
        ++out.all;
    }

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

void fillTray(const WaitingPods& waiting, double words, Tray& tray) {
    const Box box = tray.box;
    tray = {.box = box, .held = tray.held, .unseen = waiting.all};
    if (!box.empty()) TrayFiller(tray, words).fill(waiting);
}

} // namespace maqueta::diagram
