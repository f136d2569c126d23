#include "diagram/machine/pod_line.h"

#include "diagram/machine/machine_forms.h"

#include <algorithm>
#include <cmath>

namespace maqueta::diagram {
namespace {

constexpr double smallPodCell = 1.3, counterWidth = 2.6; // In small words.

// They stand in two rows.
double widthOfSmallPods(std::size_t count, double words) {
    return std::ceil(double(count) / 2) * smallPodCell * words;
}

void placeNamedInLine(Box room, std::span<PodInLine> pods, const PodLineStyle& style,
                      const auto& widthOf, WorkerCard& card) {
    std::ranges::sort(pods, {}, &PodInLine::place);
    double needed = 0;
    for (const PodInLine& each : pods) needed += widthOf(each);

    for (const PodInLine& each : pods) {
        const double width = needed > room.w
                                 ? widthOf(each) * room.w / needed
                                 : widthOf(each) + (room.w - needed) / double(pods.size());
        const double lines = each.pod.name * card.words > width ? double(style.nameLines) : 1;

        PodSlot& slot = card.pods.emplace_back(each.pod.slot);
        slot.at = {room.x + width / 2, room.y + style.radius};
        slot.radius = std::min(style.radius, width / 2);
        slot.nameBox = {room.x + 1, room.y + 2 * style.radius + 0.4 * card.words, width - 2,
                        lines * linePitch * card.words};
        room.x += width;
    }
}

} // namespace

void placePodLine(const Box& room, std::vector<PodInLine> pods, const PodLineStyle& style,
                  WorkerCard& card) {
    using enum PodInLine::Name;
    const double words = card.words, counter = counterWidth * words;
    const auto wholeWidthOf = [&](const PodInLine& each) {
        return ((style.nameLines > 1 ? each.pod.broken : each.pod.name) + 0.4) * words;
    };
    const auto widthOf = [&](const PodInLine& each) {
        return std::max(std::min(wholeWidthOf(each), room.w - counter), 2.4 * style.radius);
    };

    std::size_t named = 0;
    double taken = 0;
    for (; named < pods.size(); taken += widthOf(pods[named++])) {
        double rest = widthOfSmallPods(pods.size() - named - 1, words);
        if (pods[named].name != Optional) rest = std::min(rest, counter);
        // The first name may be shortened, unless it is only a bystander's.
        const bool isCut = wholeWidthOf(pods[named]) > room.w - rest;
        if (pods[named].name == Optional && isCut) break;
        if (pods[named].name != Needed && named > 0 && taken + widthOf(pods[named]) + rest > room.w)
            break;
    }

    std::vector<std::uint32_t> others;
    for (const PodInLine& each : std::span(pods).subspan(named))
        others.push_back(each.pod.slot.pod);
    const double small =
        std::min(std::max(counter, room.w - taken), widthOfSmallPods(others.size(), words));
    const double cell = smallPodCell * words;

    placeNamedInLine({room.x, room.y, room.w - small, room.h}, std::span(pods).first(named), style,
                     widthOf, card);
    placePodsIn({room.right() - small, room.y - 0.1 * cell, small, 3 * cell}, others, {cell, cell},
                card);
}

} // namespace maqueta::diagram
