#include "views/canvas/wiring/moved_places.h"

#include "diagram/application/board.h"

#include <algorithm>

namespace maqueta::views {

bool hasMovedUnits(const Frame& frame) {
    const auto& saved = frame.options().positions;
    const auto isMoved = [&](const auto& place) {
        const auto moved = saved.find(movedKeyOf(place.first));
        return moved != saved.end() && moved->second == saved.at(place.first);
    };
    // The place of a unit that is gone stays saved.
    return std::ranges::any_of(saved, isMoved) &&
           std::ranges::any_of(
               diagram::boardOf(frame.picture.get(), frame.options(), frame.application).places,
               [&](const auto& place) { return saved.contains(place.first) && isMoved(place); });
}

std::map<std::string, diagram::Box> arrangementOf(const Frame& window) {
    std::map<std::string, diagram::Box> boxes;
    for (const diagram::Unit& unit :
         diagram::boardOf(window.picture.get(), window.options(), window.application).units)
        boxes[unit.key] = unit.box;
    return boxes;
}

std::map<std::string, diagram::Point> placesOnPage(const Frame& window, const Frame& print,
                                                   double pageHeight) {
    constexpr double forLines = 24;
    diagram::LayoutOptions options = print.options();
    const auto layOut = [&] {
        return diagram::boardOf(print.picture.get(), options, print.application);
    };
    const auto& saved = window.options().positions;
    std::map<std::string, diagram::Box> boxes;
    diagram::Box all;
    const diagram::Board anew = layOut();
    for (const diagram::Unit& unit : anew.units)
        if (const auto at = saved.find(unit.key); at != saved.end())
            all =
                united(all, boxes[unit.key] = {at->second.x, at->second.y, unit.box.w, unit.box.h});
    // What only paper shows stands above the rest.
    for (const diagram::Unit& unit : anew.units)
        if (!boxes.contains(unit.key))
            all = united(all, boxes[unit.key] = {all.x, all.y - unit.box.h - 2 * forLines,
                                                 unit.box.w, unit.box.h});
    double across = 1;
    for (const auto& [key, box] : boxes)
        if (box.x > all.x)
            across = std::min(across, (options.pageWidth - 2 * forLines - box.w) / (box.x - all.x));
    for (const auto& [key, box] : boxes) {
        for (const auto& [otherKey, other] : boxes) {
            const bool beside =
                other.x >= box.right() && other.y < box.bottom() && box.y < other.bottom();
            if (beside && (other.x - box.x) * across < box.w + forLines / 2) return {};
        }
        options.positions[key] = {forLines + std::floor((box.x - all.x) * across), box.y - all.y};
    }
    const diagram::Box needed = layOut().bounds;
    if (needed.w > options.pageWidth || needed.h > pageHeight) return {};
    return options.positions;
}

} // namespace maqueta::views
