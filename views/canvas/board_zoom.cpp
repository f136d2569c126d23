#include "views/canvas/board_zoom.h"

#include "diagram/board/arrangement.h"
#include "diagram/board/board.h"
#include "views/canvas/canvas_scene.h"

namespace maqueta::views {
namespace {

// The size of a board's words changes in these steps, so that a zoom seldom lays it out.
constexpr double boardStep = 1.04;

double upToBoardStep(double larger) {
    return std::pow(boardStep,
                    std::max(0.0, std::ceil(std::log(larger) / std::log(boardStep) - 1e-6)));
}

} // namespace

double BoardZoom::leastWords() const {
    return scene_.look_.smallestText() / diagram::smallWords;
}

double BoardZoom::wantedWords() const {
    return leastWords() * std::max(1.0, scene_.look_.letters);
}

void BoardZoom::follow() {
    if (scene_.frame_.options().pageWidth > 0) return;
    const double larger = upToBoardStep(wantedWords() / scene_.look_.scale);
    if (std::exchange(larger_, larger) != larger) scene_.relayout();
}

// The words of a problem never fold, so all else would give way to them. A small diagram in a
// window keeps its cards and pods instead, and scrolls up and down.
void BoardZoom::unfoldAroundProblems(double width) {
    constexpr std::size_t fewUnits = 8;
    if (!scene_.look_.stock || scene_.board()->graph->problems.empty() ||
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

// The board is zoomed out until it fits, and its words grow by as much. Where the height decides,
// the columns take the spare width.
QRectF BoardZoom::fit(QSizeF room, double largest) {
    constexpr double margin = 14, above = 8, buttons = 22, largestOfBoard = 1.25;
    constexpr int mostTries = 8;
    const double words = wantedWords();
    double& scale = scene_.look_.scale;
    const bool paper = scene_.board()->onPaper;
    const double foot =
        paper ? 0 : WorkerLine::height * words + (scene_.hasButtons_ ? buttons : above);
    const QSizeF free =
        paper ? room : (room - QSizeF(2 * margin, foot + above)).expandedTo({60, 30});
    const auto scaleFor = [&](const diagram::Box& box) {
        return std::min(free.width() / box.w, free.height() / box.h);
    };
    const diagram::Box whole = scene_.board()->whole;
    double larger = upToBoardStep(words / scaleFor(whole)), narrower = 1;
    for (int tries = 0; !paper && tries < mostTries; ++tries) {
        constexpr double step = 0.05;
        const double across = std::min(1.0, free.width() / words / whole.w) * narrower;
        const double wider = std::max(1.0, std::floor(across * larger / step) * step);
        const bool same = larger == larger_ && wider == wider_;
        larger_ = larger;
        wider_ = wider;
        if (!same) scene_.relayout();
        const double lack = words / larger / scaleFor(scene_.layout_.bounds);
        if (lack <= 1 || scene_.board()->larger < larger) break;
        const double tooWide = scene_.layout_.bounds.w * words / larger / free.width();
        if (tooWide > 1 && wider > 1)
            narrower /= std::max(tooWide, 1.02);
        else
            larger = upToBoardStep(larger * std::min(lack, 1.15));
    }
    if (!paper) unfoldAroundProblems(free.width());
    const double most = paper         ? largest
                        : larger_ > 1 ? words / larger_
                                      : std::min(largest, largestOfBoard) * words;
    scale = std::min(scaleFor(scene_.layout_.bounds), most);
    // Words never get too small to read. A board that still has no room scrolls.
    // A larger scale may bring smaller words again, so this goes on until their size stays.
    for (double before = 0; !paper && std::exchange(before, larger_) != larger_;) {
        scale = std::max(scale, leastWords() / scene_.board()->larger);
        follow();
    }
    const QRectF all = toQt(scene_.layout_.bounds);
    const double spare = std::max(0.0, free.height() / scale - all.height());
    const double x = std::min(all.center().x() - room.width() / scale / 2,
                              all.x() - (paper ? 0 : margin / scale));
    return QRectF({x, all.y() - spare * 0.35 - (paper ? 0 : above / scale)}, room / scale);
}

} // namespace maqueta::views
