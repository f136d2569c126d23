#include "diagram/layout/room.h"

#include <cmath>

namespace maqueta::diagram {
namespace {

// Each step shrinks until its small words have `words` scene units, and then the next is tried.
struct FoldStep {
    Fold band;
    Fold workers;
    bool legend;
    int words;
};
constexpr int mostWords = 24;
constexpr FoldStep foldSteps[] = {
    {Fold::None, Fold::None, true, 19},          {Fold::None, Fold::None, false, 19},
    {Fold::Low, Fold::None, false, 19},          {Fold::Low, Fold::Low, false, 20},
    {Fold::Line, Fold::Low, false, 21},          {Fold::Line, Fold::Line, false, mostWords},
    {Fold::Line, Fold::Least, false, mostWords}, {Fold::Least, Fold::Least, false, mostWords}};

// Fonts come in whole units, so a scale lets the smallest text have a whole number of them. These
// steps also keep a small change of the cluster from moving the picture.
double scaleOf(const Room& room, int words) {
    return room.lettering.smallest / words;
}

} // namespace

Point Stretch::shown(Point kept, bool ofWorker) const {
    if (usual == now) return kept;
    return {kept.x * (ofWorker ? now.pitch.x / usual.pitch.x : now.width / usual.width),
            kept.y < usual.top ? kept.y * now.top / usual.top
                               : now.top + (kept.y - usual.top) * now.pitch.y / usual.pitch.y};
}

Fit fitFor(const Room& room, const std::function<Fitting(const Fit&)>& tryOut) {
    // The picture was drawn for this width, and a narrower one has no room for its top row.
    constexpr double leastUnits = 1100;
    const double largest = std::min(room.largestScale, room.w / leastUnits);
    Fit fit;
    for (const FoldStep& step : foldSteps) {
        const auto at = [&](int words) {
            const double scale = scaleOf(room, words);
            return Fit{scale, room.lettering.px(smallWords, scale), step.band, step.workers,
                       step.legend};
        };
        // A narrow room has no larger scale, whatever is folded.
        int low =
            std::min(static_cast<int>(std::ceil(room.lettering.smallest / largest)), mostWords);
        int high = std::max(low, step.words);
        fit = at(high);
        const Fitting best = tryOut(fit);
        if (best == Fitting::TooHigh) continue;
        if (step.workers == Fold::Least)
            return fit; // With less detail, the workers would fit at any scale.
        while (low < high) {
            const int middle = (low + high) / 2;
            if (tryOut(at(middle)) >= best)
                high = middle;
            else
                low = middle + 1;
        }
        return at(high);
    }

    Fit crowded = fit;
    crowded.isCrowded = true;
    return tryOut(crowded) == Fitting::TooHigh ? fit : crowded;
}

Fit fitOfText(const Lettering& lettering, double pixels) {
    // Fonts come in whole units.
    int words = static_cast<int>(smallWords);
    while (std::round(lettering.px(smallWords, pixels / words)) > words) ++words;
    return {pixels / words, static_cast<double>(words)};
}

} // namespace maqueta::diagram
