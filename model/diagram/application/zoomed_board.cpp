#include "diagram/application/zoomed_board.h"

#include "diagram/application/arrangement.h"
#include "diagram/application/board.h"

#include <cmath>

namespace maqueta::diagram {
namespace {

constexpr double boardStep = 1.04;

} // namespace

double upToBoardStep(double larger) {
    return std::pow(boardStep,
                    std::max(0.0, std::ceil(std::log(larger) / std::log(boardStep) - 1e-6)));
}

double scaleToFit(const Box& box, Point room) {
    return std::min(room.x / box.w, room.y / box.h);
}

const Board& ZoomedBoard::board() const {
    return *layout.as<ApplicationLayout>()->board;
}

void ZoomedBoard::layOut() {
    LayoutOptions zoomed = options;
    zoomed.wider *= wider;
    if (zoomed.pageWidth == 0) zoomed.larger = larger;

    const Board* before = layout.as<ApplicationLayout>() ? &board() : nullptr;
    layout = layoutAround(boardOf(picture.get(), zoomed, graph, before), *picture, zoomed);
}

void ZoomedBoard::fitInto(const BoardRoom& room) {
    layOutToFit(room);
    unfoldAroundProblems(room);

    const double most = larger > 1 ? room.words / larger : room.largestScale * room.words;
    scale = std::min(scaleToFit(layout.bounds, room.size), most);
    if (room.scrolls) keepTextReadable(room);
}

// The board is zoomed out until it fits, and its text is enlarged to make up for that. Larger text
// changes the layout, so this takes several tries. If the height limits the zoom, the columns take
// the spare width.
void ZoomedBoard::layOutToFit(const BoardRoom& room) {
    constexpr int mostTries = 8;
    constexpr double step = 0.05;
    const Box whole = board().whole;
    double nextLarger = upToBoardStep(room.words / scaleToFit(whole, room.size));
    double narrower = 1;

    for (int tries = 0; tries < mostTries; ++tries) {
        const double across = std::min(1.0, room.size.x / room.words / whole.w) * narrower;
        const double nextWider = std::max(1.0, std::floor(across * nextLarger / step) * step);
        const bool same = nextLarger == larger && nextWider == wider;
        larger = nextLarger;
        wider = nextWider;
        if (!same) layOut();

        const double overflow = room.words / larger / scaleToFit(layout.bounds, room.size);
        if (overflow <= 1 || board().larger < larger) return;

        const double tooWide = layout.bounds.w * room.words / larger / room.size.x;
        if (tooWide > 1 && wider > 1)
            narrower /= std::max(tooWide, 1.02);
        else
            nextLarger = upToBoardStep(larger * std::min(overflow, 1.15));
    }
}

// The text of a problem is never folded away, so cards and pods would be folded to make room for
// it. A small diagram in a window keeps them instead, and scrolls vertically.
void ZoomedBoard::unfoldAroundProblems(const BoardRoom& room) {
    constexpr std::size_t fewUnits = 8;
    if (!room.isOfWindow || board().graph->problems.empty() || board().units.size() > fewUnits)
        return;

    const double across = std::min(1.0, room.size.x / room.words / board().whole.w);
    while (board().arrangement->fold >= UnitFold::Pods && across * larger >= boardStep) {
        larger = upToBoardStep(larger / boardStep);
        wider = std::max(1.0, wider / boardStep);
        layOut();
    }
}

// Zooms in until the text can be read, even if the board must then scroll. Zooming in may reduce
// the enlargement of the text, so this repeats until the enlargement is stable.
void ZoomedBoard::keepTextReadable(const BoardRoom& room) {
    while (true) {
        scale = std::max(scale, room.leastWords / board().larger);
        const double needed = upToBoardStep(room.words / scale);
        if (std::exchange(larger, needed) == needed) return;

        layOut();
    }
}

} // namespace maqueta::diagram
