#include "picture/visit_gauge.h"

#include <algorithm>

namespace maqueta::cluster {

sim::Duration VisitGauge::slowest() const {
    sim::Duration most;
    for (const Bar& bar : bars) most = std::max(most, bar.median.value_or(most));
    return most;
}

VisitGauge gaugeOf(const Picture& picture, sim::Duration span) {
    constexpr std::int64_t mostBars = 60, secondsOfMedian = 5;
    const std::int64_t seconds = std::max<std::int64_t>(1, span.wholeSeconds());
    const std::int64_t perBar = (seconds + mostBars - 1) / mostBars;

    VisitGauge out{.now = picture.visits().lately};
    out.bars.resize(std::size_t((seconds + perBar - 1) / perBar));
    std::vector<sim::Duration> medians;
    for (const VisitorsPicture& group : picture.visitors)
        for (const auto& second : group.flows.seconds) {
            const std::int64_t age = (picture.now - second->ended).wholeSeconds();
            if (age < secondsOfMedian && second->median) medians.push_back(*second->median);
            if (age >= seconds) continue;

            VisitGauge::Bar& bar = out.bars[out.bars.size() - 1 - std::size_t(age / perBar)];
            bar.answered += second->answered;
            bar.lost += second->lost();
            bar.median = std::max(bar.median, second->median);
        }

    // Beyond a minute the log has only some seconds, and each stands for those after it.
    const std::size_t whole = std::size_t(VisitGauge::usualSpan.wholeSeconds() / perBar);
    for (std::size_t i = 1; i + whole < out.bars.size(); ++i)
        if (out.bars[i] == VisitGauge::Bar{}) out.bars[i] = out.bars[i - 1];

    out.median = medianOf(std::move(medians));
    return out;
}

} // namespace maqueta::cluster
