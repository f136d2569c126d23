// What the gauge of the visitors shows. It is a query of their flow logs.
#pragma once

#include "picture/picture.h"

namespace maqueta::cluster {

struct VisitGauge {
    // A bar without visits has a gap in the log, or lies before the first visitor.
    struct Bar {
        std::int64_t answered = 0, lost = 0;
        std::optional<sim::Duration> median = {};
        friend bool operator==(const Bar&, const Bar&) = default;
    };
    static constexpr sim::Duration usualSpan = sim::minutes(1);

    VisitSummary now = {};
    std::optional<sim::Duration> median = {}; // Of the last five seconds.
    std::vector<Bar> bars = {};               // The oldest comes first.

    sim::Duration slowest() const;
    friend bool operator==(const VisitGauge&, const VisitGauge&) = default;
};

// Over a longer span, each bar has the seconds of its time that the log has kept.
VisitGauge gaugeOf(const Picture& picture, sim::Duration span = VisitGauge::usualSpan);

} // namespace maqueta::cluster
