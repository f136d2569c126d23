// Where the parts of a chart stand. Titles are left of the lanes, or above them in a narrow chart.
// The numbered steps are at the top, the times at the bottom, and the names of lines at the right.
#pragma once

#include "views/charts/chart_data.h"

#include <QRectF>

namespace maqueta::views {

inline constexpr double chartTextSize = 15;
inline constexpr double chartRowHeight = 17;
inline constexpr double chartBadgeRadius = 11;
inline constexpr double chartMargin = 12;

// Turns times and values into places.
struct LaneScale {
    QRectF box;
    double from = 0;
    double to = 1;
    double highest = 1;

    double x(double seconds) const {
        return box.left() + box.width() * (seconds - from) / (to - from);
    }
    double y(double value) const { return box.bottom() - box.height() * value / highest; }
    double secondsAt(double place) const {
        return from + (to - from) * (place - box.left()) / box.width();
    }
};

struct ChartLayout {
    static constexpr double leastWideWidth = 800;

    QSizeF size;
    bool narrow = false;
    bool hasWaits = false; // A row below the steps says how long it took from one to the next.
    LaneScale all;         // Around all lanes.
    std::vector<LaneScale> lanes;
    std::vector<QPointF> badges; // One for each mark.
};

ChartLayout layOutChart(const ChartData& chart, QSizeF size);
double leastChartHeight(const ChartData& chart, bool narrow);

// Moves rising places apart until they keep that distance, and none lies beyond `last`.
void spreadApart(std::vector<double>& places, double distance, double last);

} // namespace maqueta::views
