#include "diagram/layout/room.h"

#include <cmath>

namespace maqueta::diagram {
namespace {

// Each step shrinks until its small words have `words` scene units, and then the next is tried.
struct Step {
    Fold band;
    Fold workers;
    bool legend;
    double words;
};
constexpr Step steps[] = {
    {Fold::None, Fold::None, true, 19},   {Fold::None, Fold::None, false, 19},
    {Fold::Low, Fold::None, false, 19},   {Fold::Low, Fold::Low, false, 20},
    {Fold::Line, Fold::Low, false, 21},   {Fold::Line, Fold::Line, false, 24},
    {Fold::Line, Fold::Least, false, 24}, {Fold::Least, Fold::Least, false, 24}};

// Scales come in steps of this ratio, so a small change of the cluster seldom moves the picture.
constexpr double scaleStep = 1.04;

} // namespace

Point Stretch::shown(Point kept) const {
    if (usual == now) return kept;
    return {kept.x * now.width / usual.width,
            kept.y < usual.top ? kept.y * now.top / usual.top
                               : now.top + (kept.y - usual.top) * now.pitch / usual.pitch};
}

Fit fitFor(const Room& room, const std::function<bool(const Fit&)>& fits) {
    // The picture was drawn for this width, and a narrower one has no room for its top row.
    constexpr double leastUnits = 1100;
    const double largest = std::min(room.largestScale, room.w / leastUnits);
    Fit fit;
    for (const Step& step : steps) {
        const double least = room.lettering.smallest / step.words;
        const auto at = [&](int larger) {
            const double scale = least * std::pow(scaleStep, larger);
            return Fit{scale, room.lettering.px(smallWords, scale), step.band, step.workers,
                       step.legend};
        };
        fit = at(0);
        if (least > largest || !fits(fit)) continue;
        int low = 0, high = static_cast<int>(std::log(largest / least) / std::log(scaleStep));
        while (low < high) {
            const int middle = (low + high + 1) / 2;
            if (fits(at(middle)))
                low = middle;
            else
                high = middle - 1;
        }
        return at(low);
    }
    return fit;
}

} // namespace maqueta::diagram
