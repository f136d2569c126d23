#include "visits/day_curve.h"

#include <algorithm>
#include <array>

namespace maqueta::cluster {
namespace {

// The table gives the percentage of the rate for each hour of a day.
constexpr std::array<std::int64_t, 24> dayCurve = {20, 15, 10, 10, 10, 15, 25, 45,  65, 80, 90, 95,
                                                   90, 85, 90, 95, 90, 80, 85, 100, 90, 70, 50, 30};

} // namespace

std::int64_t rateOf(const SetVisitors& wish, sim::Time now) {
    if (wish.curve == SetVisitors::Curve::Steady) return wish.perSecond;
    const auto hour = static_cast<std::size_t>(now.ns / 3'600'000'000'000 % 24);
    return std::max<std::int64_t>(1, wish.perSecond * dayCurve[hour] / 100);
}

} // namespace maqueta::cluster
