#include "views/canvas/application/board_zoom.h"
#include "diagram/application/arrangement.h"
#include "diagram/application/piece.h"
#include "diagram/application/worker_line.h"
#include "views/canvas/canvas_scene.h"
#include "views/style/drawing.h"

namespace maqueta::views {
namespace {

// The size of a board's words changes in these steps, so that a zoom seldom lays it out.
constexpr double boardStep = 1.04;

double upToBoardStep(double larger) {
    return std::pow(boardStep,
                    std::max(0.0, std::ceil(std::log(larger) / std::log(boardStep) - 1e-6)));
}

double scaleToFitBoard(const diagram::Box& box, QSizeF room) {
    return std::min(room.width() / box.w, room.height() / box.h);
}

} // namespace

double BoardZoom::leastWords() const {
    return scene_.look_.smallestText() / diagram::smallWords;
}

double BoardZoom::wantedWords() const {
    return leastWords() * std::max(1.0, scene_.look_.letters);
}

void BoardZoom::follow() {
    if (scene_.board()->onPaper) return;
    const double larger = upToBoardStep(wantedWords() / scene_.look_.scale);
    if (std::exchange(larger_, larger) != larger) scene_.relayout();
}

// The text of a problem is never folded away, so cards and pods would be folded to make room for
// it. A small diagram in a window keeps them instead, and scrolls vertically.
void BoardZoom::unfoldAroundProblems(double width) {
    constexpr std::size_t fewUnits = 8;
    if (!scene_.look_.isOfWindow() || scene_.board()->graph->problems.empty() ||
        scene_.board()->units.size() > fewUnits)
        return;
    const double across = std::min(1.0, width / wantedWords() / scene_.board()->whole.w);
    while (scene_.board()->arrangement->fold >= diagram::UnitFold::Pods &&
           across * larger_ >= boardStep) {
        larger_ = upToBoardStep(larger_ / boardStep);
        wider_ = std::max(1.0, wider_ / boardStep);
        scene_.relayout();
    }
}

// The board is zoomed out until it fits, and its text is enlarged to make up for that. Larger text
// changes the layout, so this takes several tries. If the height limits the zoom, the columns take
// the spare width.
void BoardZoom::layOutToFit(QSizeF free, double words) {
    constexpr int mostTries = 8;
    constexpr double step = 0.05;
    const diagram::Box whole = scene_.board()->whole;
    double larger = upToBoardStep(words / scaleToFitBoard(whole, free));
    double narrower = 1;

    for (int tries = 0; tries < mostTries; ++tries) {
        const double across = std::min(1.0, free.width() / words / whole.w) * narrower;
        const double wider = std::max(1.0, std::floor(across * larger / step) * step);
        const bool same = larger == larger_ && wider == wider_;
        larger_ = larger;
        wider_ = wider;
        if (!same) scene_.relayout();

        const double overflow = words / larger / scaleToFitBoard(scene_.layout_.bounds, free);
        if (overflow <= 1 || scene_.board()->larger < larger) return;

        const double tooWide = scene_.layout_.bounds.w * words / larger / free.width();
        if (tooWide > 1 && wider > 1)
            narrower /= std::max(tooWide, 1.02);
        else
            larger = upToBoardStep(larger * std::min(overflow, 1.15));
    }
}

// Zooms in until the text can be read, even if the board must then scroll. Zooming in may reduce
// the enlargement of the text, so this repeats until the enlargement is stable.
void BoardZoom::keepTextReadable() {
    double before = 0;
    while (before != larger_) {
        before = larger_;
        scene_.look_.scale = std::max(scene_.look_.scale, leastWords() / scene_.board()->larger);
        follow();
    }
}

// It stands in the middle of the room above the workers, and is never folded.
QRectF BoardZoom::fitLiveFigure(QSizeF room) {
    constexpr double margin = 14, largest = 1.9;
    const double foot = diagram::WorkerLine::height * wantedWords() + (scene_.hasButtons_ ? 22 : 0);
    const QSizeF free = (room - QSizeF(2 * margin, foot + margin)).expandedTo({60, 30});
    const double scale = scene_.look_.scale =
        std::min(scaleToFitBoard(scene_.layout_.bounds, free), largest * scene_.look_.slide);

    const QPointF middle(room.width() / 2, margin + free.height() / 2);
    return {toQt(scene_.layout_.bounds).center() - middle / scale, room / scale};
}

QRectF BoardZoom::fit(QSizeF room, double largest) {
    if (scene_.board()->isLive) return fitLiveFigure(room);

    constexpr double margin = 14;
    constexpr double above = 8;
    constexpr double buttons = 22;
    constexpr double largestOfBoard = 1.25;
    const bool paper = scene_.board()->onPaper;
    double& scale = scene_.look_.scale;

    QSizeF free = room;
    if (paper) {
        scale = std::min(scaleToFitBoard(scene_.layout_.bounds, free), largest);
    } else {
        const double words = wantedWords();
        const double foot =
            diagram::WorkerLine::height * words + (scene_.hasButtons_ ? buttons : above);
        free = (room - QSizeF(2 * margin, foot + above)).expandedTo({60, 30});
        layOutToFit(free, words);
        unfoldAroundProblems(free.width());

        const double most =
            larger_ > 1 ? words / larger_ : std::min(largest, largestOfBoard) * words;
        scale = std::min(scaleToFitBoard(scene_.layout_.bounds, free), most);

        const bool isExportedSlide =
            scene_.look_.presenting && !scene_.look_.isOfWindow(); // It cannot scroll.
        if (!isExportedSlide) keepTextReadable();
    }

    const QRectF all = toQt(scene_.layout_.bounds);
    const double spare = std::max(0.0, free.height() / scale - all.height());
    const double x = std::min(all.center().x() - room.width() / scale / 2,
                              all.x() - (paper ? 0 : margin / scale));
    return QRectF({x, all.y() - spare * 0.35 - (paper ? 0 : above / scale)}, room / scale);
}

} // namespace maqueta::views
