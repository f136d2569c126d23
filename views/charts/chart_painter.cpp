#include "views/charts/chart_painter.h"

#include <cmath>

namespace maqueta::views {
namespace {

void drawChartRule(Drawing& d, QPointF from, QPointF to, Tone tone,
                   const QVector<double>& dashes = {}) {
    QPainterPath path(from);
    path.lineTo(to);
    d.stroke(path, d(tone), 1, dashes);
}

void drawTimeAxis(Drawing& d, const LaneScale& scale) {
    constexpr double leastTickDistance = 80;
    const double interval =
        roundInterval((scale.to - scale.from) * leastTickDistance / scale.box.width());
    const Words words = chartWords(d(Tone::InkSoft), regular, Qt::AlignHCenter);

    for (int tick = int(std::ceil(scale.from / interval)); tick * interval <= scale.to; ++tick) {
        const QPointF foot(scale.x(tick * interval), scale.box.bottom());
        drawChartRule(d, foot, foot + QPointF(0, 5), Tone::Border);
        d.label(foot + QPointF(0, 16), chartTime(tick * interval), words);
    }
}

void drawStepMarks(Drawing& d, const ChartData& chart, const ChartLayout& layout) {
    for (std::size_t i = 0; i < chart.marks.size(); ++i) {
        const QPointF foot = layout.badges[i] + QPointF(0, chartBadgeRadius);
        const QPointF top(layout.all.x(chart.marks[i].at), foot.y() + 7);
        drawChartRule(d, foot, top, Tone::InkFaint);
        drawChartBadge(d, layout.badges[i], i + 1);

        // A narrow chart has titles between its lanes.
        if (!layout.narrow)
            drawChartRule(d, top, {top.x(), layout.all.box.bottom()}, Tone::InkFaint, {3, 3});
        else
            for (const LaneScale& lane : layout.lanes)
                drawChartRule(d, {top.x(), lane.box.top()}, {top.x(), lane.box.bottom()},
                              Tone::InkFaint, {3, 3});
    }
}

// A title stands behind its badge, or before it, or is left to the tooltip.
void writeStepTitles(Drawing& d, const ChartData& chart, const ChartLayout& layout) {
    constexpr double offBadge = chartBadgeRadius + 6;
    constexpr double offOthers = 14;
    constexpr double beyondLanes = 50;
    const Words words = chartWords(d(Tone::Ink), semiBold);

    double freeFrom = layout.all.box.left() - beyondLanes;
    for (std::size_t i = 0; i < chart.marks.size(); ++i) {
        const QString& title = chart.marks[i].title;
        const QPointF badge = layout.badges[i];
        const double reach = offBadge + d.width(title, words);
        const double freeTo = i + 1 < chart.marks.size()
                                  ? layout.badges[i + 1].x() - offBadge - offOthers
                                  : layout.all.box.right() + beyondLanes;

        const bool fitsBehind = badge.x() + reach <= freeTo;
        if (fitsBehind)
            d.label(badge + QPointF(offBadge, 0), title, words);
        else if (badge.x() - reach >= freeFrom)
            d.label(badge - QPointF(reach, 0), title, words);
        freeFrom = badge.x() + (fitsBehind ? reach : offBadge) + offOthers;
    }
}

void drawBracket(Drawing& d, const ChartSpan& span, const ChartLayout& layout) {
    const Words words = chartWords(d(Tone::Ink), medium, Qt::AlignHCenter);
    const double y = layout.all.box.top() - 2;
    const double left = layout.all.x(span.from) + 3;
    const double right = layout.all.x(span.to) - 3;
    const double arm = (right - left - d.width(span.text, words)) / 2 - 6;
    if (arm < 4 && !span.brief.isEmpty())
        return drawBracket(d, {span.from, span.to, span.brief}, layout);
    if (arm < 4) return;

    d.label({(left + right) / 2, y}, span.text, words);
    drawChartRule(d, {left, y}, {left + arm, y}, Tone::Ink);
    drawChartRule(d, {right - arm, y}, {right, y}, Tone::Ink);
    for (const double x : {left, right}) drawChartRule(d, {x, y - 5}, {x, y + 5}, Tone::Ink);
}

void drawWaitsBetweenSteps(Drawing& d, const ChartData& chart, const ChartLayout& layout) {
    constexpr double sameMoment = 2.5; // The last visit fails about when its pod is dropped.
    if (chart.outage) drawBracket(d, *chart.outage, layout);

    for (std::size_t i = 1; i < chart.marks.size(); ++i) {
        const double from = chart.marks[i - 1].at, to = chart.marks[i].at;
        if (chart.outage && from < chart.outage->to - sameMoment) continue;

        const QString text = to - from < 120 ? chartNumber(to - from) + " s"
                                             : chartNumber((to - from) / 60) + " min";
        drawBracket(d, {from, to, text}, layout);
    }
}

} // namespace

void drawChartBadge(Drawing& d, QPointF centre, std::size_t number) {
    d.dot(centre, chartBadgeRadius, d(Tone::Ink));
    d.label(centre, QString::number(number),
            chartWords(d(Tone::Panel), semiBold, Qt::AlignHCenter));
}

void drawChart(Drawing& d, const ChartData& chart, const ChartLayout& layout) {
    drawTimeAxis(d, layout.all);
    drawStepMarks(d, chart, layout);
    writeStepTitles(d, chart, layout);
    if (layout.hasWaits) drawWaitsBetweenSteps(d, chart, layout);

    for (std::size_t i = 0; i < chart.lanes.size(); ++i) {
        const LaneScale& scale = layout.lanes[i];
        drawChartRule(d, scale.box.bottomLeft(), scale.box.bottomRight(), Tone::Border);
        plotLane(d, chart.lanes[i], scale);
        labelLane(d, chart, layout, i);
    }
}

} // namespace maqueta::views
