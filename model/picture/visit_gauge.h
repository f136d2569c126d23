// Reads from the flow logs what the gauge of the visitors shows.
#pragma once

#include "picture/picture.h"

namespace maqueta::cluster {

struct VisitGauge {

    struct Bar {
        std::int64_t answered = 0, lost = 0;
        std::optional<sim::Duration> median = {};
        friend bool operator==(const Bar&, const Bar&) = default;
    };
    static constexpr sim::Duration usualSpan = sim::minutes(1);

    VisitSummary now = {};
    std::optional<sim::Duration> median = {}; // It covers the last five seconds.
    std::vector<Bar> bars = {};               // The oldest comes first.

    sim::Duration slowest() const;
    friend bool operator==(const VisitGauge&, const VisitGauge&) = default;
};

// Over a longer span, each bar has the seconds of its time that the log has kept.
VisitGauge gaugeOf(const Picture& picture, sim::Duration span = VisitGauge::usualSpan);

} // namespace maqueta::cluster
