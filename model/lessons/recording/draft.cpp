#include "lessons/recording/draft.h"

#include <algorithm>

namespace maqueta::lessons {

const Pin* Draft::pin(std::string_view id) const {
    const auto found = std::ranges::find(pins, id, &Pin::id);
    return found == pins.end() ? nullptr : &*found;
}

Pin* Draft::pin(std::string_view id) {
    const auto found = std::ranges::find(pins, id, &Pin::id);
    return found == pins.end() ? nullptr : &*found;
}

const Pin* Draft::first(Pin::Kind kind) const {
    const auto found = std::ranges::find(pins, kind, &Pin::kind);
    return found == pins.end() ? nullptr : &*found;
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
