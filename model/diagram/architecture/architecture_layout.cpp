#include "diagram/architecture/architecture_layout.h"

#include "diagram/figure/architecture.h"
#include "diagram/figure/sketch.h"

#include <algorithm>

namespace maqueta::diagram {

// Only the room decides the size of the text, so it stays whatever happens.
Layout architectureLayoutOf(const cluster::Picture& picture, const LayoutOptions& options) {
    constexpr Point usual{740, 390}; // It holds three control planes and five workers.
    constexpr double margin = 8;
    const Room& room = options.room;
    const double words = figurePlain.px;

    LayoutOptions page = options;
    page.pageWidth = usual.x;
    page.fillsPage = true;

    Layout layout;
    layout.fit = {.words = words, .legend = false};
    if (!room.empty()) {
        const double roomy =
            std::min({room.w / usual.x, room.h / usual.y, 1.5 * room.largestScale});
        layout.fit.scale = std::max(roomy, room.lettering.smallest / words);
        page.pageWidth = std::min(room.w / layout.fit.scale - 2 * margin, 1.2 * usual.x);
        page.pageHeight = room.h / layout.fit.scale - 2 * margin;
    }

    auto board = std::make_shared<const Board>(architectureOf(picture, page));
    layout.bounds = grown(united(board->bounds, {0, 0, page.pageWidth, 1}), margin);
    layout.subject = ArchitectureLayout{std::move(board)};
    return layout;
}

} // namespace maqueta::diagram
