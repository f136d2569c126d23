#include "views/charts/chart_data.h"

#include "views/style/texts.h"

#include <algorithm>
#include <cmath>

namespace maqueta::views {

std::optional<double> valueAt(const ChartCurve& curve, double seconds) {
    const auto after = std::ranges::upper_bound(curve, seconds, {}, &ChartSegment::from);
    if (after == curve.begin() || std::prev(after)->to < seconds) return std::nullopt;
    return std::prev(after)->value;
}

double highestOf(const ChartCurve& curve) {
    return curve.empty() ? 0 : std::ranges::max(curve, {}, &ChartSegment::value).value;
}

void extendCurve(ChartCurve& curve, const ChartSegment& segment) {
    const bool goesOn =
        !curve.empty() && curve.back().to == segment.from && curve.back().value == segment.value;
    if (goesOn)
        curve.back().to = segment.to;
    else
        curve.push_back(segment);
}

QString chartNumber(double value) {
    return value < 10 ? shownLocale().toString(value, 'g', 2)
                      : shownLocale().toString(qRound64(value));
}

QString chartTime(double seconds) {
    return clockLabel(sim::Time() + sim::seconds(static_cast<qint64>(seconds)));
}

double roundInterval(double seconds) {
    constexpr double hour = 3600;
    for (const int interval : {1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800})
        if (interval >= seconds) return interval;
    return hour * std::ceil(seconds / hour);
}

QString readChartAt(const ChartData& chart, double seconds) {
    QStringList rows{chartTime(seconds)};
    for (const ChartLane& lane : chart.lanes) {
        QStringList values;
        for (const ChartLine& line : lane.lines)
            if (const auto value = valueAt(line.curve, seconds))
                values << chartNumber(*value) + lane.unit + ' ' + line.name;
        if (!values.isEmpty()) rows << lane.title + ": " + values.join(", ");
    }
    return rows.join('\n');
}

} // namespace maqueta::views
