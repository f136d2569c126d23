#include "lessons/recording/outline.h"

#include <algorithm>

namespace maqueta::lessons {

const Outline::Place* Outline::placeOf(std::string_view pin) const {
    const auto found = std::ranges::find(places, pin, &Place::pin);
    return found == places.end() ? nullptr : &*found;
}

} // namespace maqueta::lessons
