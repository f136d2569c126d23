#include "views/charts/chart_layout.h"

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr double stepsRowHeight = 28;
constexpr double waitsRowHeight = 20;
constexpr double timesRowHeight = 26;

double gapAboveLane(bool narrow) {
    return narrow ? 36 : 18;
}

// The names of its lines must fit beside it.
double leastLaneHeight(const ChartLane& lane) {
    const auto names = std::ranges::count(lane.lines, true, &ChartLine::drawn);
    return chartRowHeight * std::max(2.0, double(names - 1));
}

double highestIn(const ChartLane& lane) {
    double highest = 0;
    for (const ChartLine& line : lane.lines) highest = std::max(highest, highestOf(line.curve));
    for (const ChartArea& area : lane.areas) highest = std::max(highest, highestOf(area.upper));
    return highest > 0 ? highest : 1;
}

// Steps often lie milliseconds apart, so their badges stand side by side.
std::vector<QPointF> badgePlaces(const ChartData& chart, const LaneScale& scale) {
    std::vector<double> places;
    places.reserve(chart.marks.size());
    for (const ChartMark& mark : chart.marks) places.push_back(scale.x(mark.at));
    spreadApart(places, 2 * chartBadgeRadius + 2, scale.box.right());

    std::vector<QPointF> badges;
    badges.reserve(places.size());
    for (const double x : places) badges.emplace_back(x, stepsRowHeight / 2);
    return badges;
}

} // namespace

void spreadApart(std::vector<double>& places, double distance, double last) {
    for (std::size_t i = 1; i < places.size(); ++i)
        places[i] = std::max(places[i], places[i - 1] + distance);

    for (std::size_t i = places.size(); i-- > 0;) {
        places[i] = std::min(places[i], last);
        last = places[i] - distance;
    }
}

double leastChartHeight(const ChartData& chart, bool narrow) {
    double height = stepsRowHeight + timesRowHeight;
    for (const ChartLane& lane : chart.lanes)
        height += gapAboveLane(narrow) + leastLaneHeight(lane);
    return height;
}

ChartLayout layOutChart(const ChartData& chart, QSizeF size) {
    ChartLayout layout;
    layout.size = size;
    layout.narrow = size.width() < ChartLayout::leastWideWidth;
    double spare = std::max(0.0, size.height() - leastChartHeight(chart, layout.narrow));
    layout.hasWaits = chart.marks.size() > 1 && spare > 5 * waitsRowHeight;
    if (layout.hasWaits) spare -= waitsRowHeight;

    const double left = layout.narrow ? 52 : 220;
    const double forNames = std::min(180.0, 0.34 * size.width());
    const double width = std::max(1.0, size.width() - left - forNames);
    const double top = stepsRowHeight + (layout.hasWaits ? waitsRowHeight : 0);

    double y = top;
    for (const ChartLane& lane : chart.lanes) {
        const double height = leastLaneHeight(lane) + spare / double(chart.lanes.size());
        const QRectF box(left, y + gapAboveLane(layout.narrow), width, height);
        layout.lanes.push_back({box, chart.from, chart.to, highestIn(lane)});
        y = box.bottom();
    }

    layout.all = {QRectF(left, top, width, y - top), chart.from, chart.to};
    layout.badges = badgePlaces(chart, layout.all);
    return layout;
}

} // namespace maqueta::views
