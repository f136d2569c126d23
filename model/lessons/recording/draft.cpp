#include "lessons/recording/draft.h"

#include <algorithm>

namespace maqueta::lessons {

const Pin* Draft::pin(std::string_view pinId) const {
    const auto found = std::ranges::find(pins, pinId, &Pin::id);
    return found == pins.end() ? nullptr : &*found;
}

Pin* Draft::pin(std::string_view pinId) {
    const auto found = std::ranges::find(pins, pinId, &Pin::id);
    return found == pins.end() ? nullptr : &*found;
}

const Pin* Draft::first(Pin::Kind kind) const {
    const auto found = std::ranges::find(pins, kind, &Pin::kind);
    return found == pins.end() ? nullptr : &*found;
}

// The {fields} of an opened lesson may still name a pin that was removed, so its id stays taken.
std::string Draft::freePinId() const {
    for (int number = 1;; ++number) {
        const std::string pinId = "pin-" + std::to_string(number);
        if (!pin(pinId) &&
            (!origin || std::ranges::count(origin->lesson.beats, pinId, &ScriptBeat::id) == 0))
            return pinId;
    }
}

void Draft::removeGoal(std::size_t index) {
    goals.erase(goals.begin() + static_cast<std::ptrdiff_t>(index));
    const auto renumber = [gone = index + 1](std::size_t& number) {
        if (number >= gone) number = number == gone ? 0 : number - 1;
    };
    for (Goal& goal : goals) renumber(goal.needs);
    for (Hint& hint : hints) renumber(hint.goal);
}

} // namespace maqueta::lessons
