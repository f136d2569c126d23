#include "app/playback/charts/measurements.h"

#include <algorithm>

namespace maqueta::app {

using history::Usage;
using views::ChartCurve;

Measurements::Measurements(std::span<const Sample> samples, Usage usage, double from, double to)
    : usage_(std::move(usage))
    , secondsToAverage_(views::roundInterval(std::max(30.0, (to - from) / 20))) {
    const auto timeOf = [](const Sample& sample) { return secondOfSample(sample.at); };
    samples_ = {std::ranges::lower_bound(samples, from, {}, timeOf),
                std::ranges::upper_bound(samples, to, {}, timeOf)};
}

bool Measurements::hasVisits() const {
    return std::ranges::any_of(samples_, [](const Sample& sample) { return sample.visitRate > 0; });
}

ChartCurve Measurements::track(const Usage::Points& points, std::size_t column) const {
    ChartCurve curve;
    if (samples_.empty()) return curve;

    const sim::Time begin = samples_.front().at;
    const sim::Time end = samples_.back().at;
    for (std::size_t i = 0; i < points.size() && points[i].at <= end; ++i) {
        const sim::Time next = i + 1 < points.size() ? points[i + 1].at : sim::Time::never();
        const float value = points[i].values[column];
        if (next <= begin || value == Usage::unknown) continue;

        views::extendCurve(curve, {secondOfSample(std::max(points[i].at, begin)),
                                   secondOfSample(std::min(next, end)), value});
    }
    return curve;
}

ChartCurve Measurements::levels(const std::function<double(const Sample&)>& read) const {
    ChartCurve curve;
    for (std::size_t i = 0; i < samples_.size(); ++i) {
        const Sample& next = samples_[std::min(i + 1, samples_.size() - 1)];
        views::extendCurve(
            curve, {secondOfSample(samples_[i].at), secondOfSample(next.at), read(samples_[i])});
    }
    return curve;
}

ChartCurve Measurements::pods(std::uint32_t Sample::*count) const {
    return levels(count);
}

ChartCurve Measurements::milliseconds(sim::Duration Sample::*latency) const {
    ChartCurve curve =
        levels([&](const Sample& sample) { return (sample.*latency).seconds() * 1000; });
    std::erase_if(curve,
                  [](const views::ChartSegment& each) { return each.value == 0; }); // Unknown.
    return curve;
}

ChartCurve Measurements::messages(cluster::TransitKind kind) const {
    constexpr std::size_t mostSegments = 150; // More would blur into a band.
    const std::size_t stride = 1 + samples_.size() / mostSegments;

    ChartCurve curve;
    for (std::size_t first = 0; first + 1 < samples_.size(); first += stride) {
        const std::size_t last = std::min(first + stride, samples_.size() - 1);
        double sent = 0;
        for (std::size_t i = first + 1; i <= last; ++i)
            sent += samples_[i].messages[std::size_t(kind)];

        const double from = secondOfSample(samples_[first].at);
        const double to = secondOfSample(samples_[last].at);
        views::extendCurve(curve, {from, to, sent / (to - from)});
    }
    return curve;
}

// Visitors come at random, so single seconds would show mostly noise. A mean never reaches across
// a change of their rate, or the edge of an outage.
std::size_t Measurements::endOfVisitPhase(std::size_t first) const {
    const auto stateBefore = [&](std::size_t i) {
        return std::pair(samples_[i].visitRate,
                         samples_[i].failedVisits > samples_[i - 1].failedVisits);
    };

    std::size_t last = first + 1;
    while (last + 1 < samples_.size() && stateBefore(last + 1) == stateBefore(last)) {
        ++last;
        const double length = (samples_[last].at - samples_[first].at).seconds();
        if (length >= 2 * secondsToAverage_) return (first + last) / 2; // Leaves no short rest.
    }
    return last;
}

ChartCurve Measurements::visits(const std::function<std::int64_t(const Sample&)>& total) const {
    ChartCurve curve;
    for (std::size_t first = 0; first + 1 < samples_.size();) {
        const std::size_t last = endOfVisitPhase(first);
        const double from = secondOfSample(samples_[first].at);
        const double to = secondOfSample(samples_[last].at);
        const auto count = double(total(samples_[last]) - total(samples_[first]));
        views::extendCurve(curve, {from, to, count / (to - from)});
        first = last;
    }
    return curve;
}

std::vector<views::ChartArea> areasBetween(const ChartCurve& upper, const ChartCurve& lower) {
    std::vector<views::ChartArea> areas;
    auto high = upper.begin();
    auto low = lower.begin();
    while (high != upper.end() && low != lower.end()) {
        const double from = std::max(high->from, low->from);
        const double to = std::min(high->to, low->to);
        if (from < to && high->value > low->value) {
            if (areas.empty() || areas.back().upper.back().to != from) areas.emplace_back();
            areas.back().upper.push_back({from, to, high->value});
            areas.back().lower.push_back({from, to, low->value});
        }
        ++(high->to < low->to ? high : low);
    }
    return areas;
}

} // namespace maqueta::app
