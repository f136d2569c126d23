// The records of a view, where they do not all fit. A view has at most one such list, and the wheel
// scrolls it (LayoutOptions::firstInList).
#pragma once

#include "api/view/object_id.h"
#include "diagram/layout/geometry.h"

#include <vector>

namespace maqueta::diagram {

struct ScrolledList {
    Box box = {};
    bool isVertical = false;
    std::size_t all = 0;
    // The entries from `first` on that are shown without a gap. Until the list is scrolled, it
    // prefers those that matter to the story, so it may also show later ones.
    std::size_t first = 0, following = 0;
    std::vector<api::ObjectId> shown = {};

    bool hidesSome() const { return first > 0 || following < all; }
    bool showsEnd() const { return first + following >= all; }
};

} // namespace maqueta::diagram
