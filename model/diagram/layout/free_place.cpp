#include "diagram/layout/free_place.h"

#include <limits>

namespace maqueta::diagram {

namespace {

// Returns the first `most` of these starts, moved between `low` and `high`. The first is wanted.
std::vector<double> nearestStarts(std::vector<double> starts, double low, double high,
                                  std::size_t most) {
    const double wanted = starts.front();
    for (double& start : starts) start = std::max(low, std::min(start, high));

    std::ranges::stable_sort(starts, {}, [&](double start) { return std::abs(start - wanted); });
    starts.erase(std::ranges::unique(starts).begin(), starts.end());
    starts.resize(std::min(most, starts.size()));
    return starts;
}

} // namespace

double areaCoveredBy(const Box& place, std::span<const Box> taken) {
    double area = 0;
    for (const Box& other : taken)
        if (other.intersects(place))
            area += (std::min(other.right(), place.right()) - std::max(other.x, place.x)) *
                    (std::min(other.bottom(), place.bottom()) - std::max(other.y, place.y));
    return area;
}

Box bestPlaceOf(std::span<const Box> places, std::span<const Box> taken) {
    Box best;
    double least = std::numeric_limits<double>::max();
    for (const Box& place : places) {
        const double covered = areaCoveredBy(place, taken);
        if (covered == 0) return place;
        if (covered >= least) continue;
        least = covered;
        best = place;
    }
    return best;
}

// A place that is as near as can be touches a box, or stays level with the wanted one.
Box bestPlaceNear(const Box& wanted, const Box& within, std::span<const Box> taken,
                  std::size_t tries) {
    constexpr double gap = 1.5;
    if (liesWhollyIn(wanted, within) && areaCoveredBy(wanted, taken) == 0) return wanted;

    std::vector<double> lefts{wanted.x};
    std::vector<double> tops{wanted.y};
    for (const Box& box : taken) {
        if (!box.intersects(within)) continue;
        lefts.insert(lefts.end(), {box.x - gap - wanted.w, box.right() + gap});
        tops.insert(tops.end(), {box.y - gap - wanted.h, box.bottom() + gap});
    }

    std::vector<Box> places;
    tops = nearestStarts(std::move(tops), within.y, within.bottom() - wanted.h, tries);
    for (const double x :
         nearestStarts(std::move(lefts), within.x, within.right() - wanted.w, tries))
        for (const double y : tops) places.push_back({x, y, wanted.w, wanted.h});
    std::ranges::stable_sort(places, {}, [&](const Box& place) {
        return std::abs(place.x - wanted.x) + std::abs(place.y - wanted.y);
    });
    return bestPlaceOf(places, taken);
}

} // namespace maqueta::diagram
