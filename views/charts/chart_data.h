// A chart as plain data, in the reader's language: up to three lanes over one time axis. Times are
// simulated seconds.
#pragma once

#include "views/style/colours.h"

#include <QCoreApplication>

#include <optional>
#include <vector>

namespace maqueta::views {

struct ChartText {
    Q_DECLARE_TR_FUNCTIONS(ChartText)
};

// In the order of the chooser.
enum class ChartScope : quint8 { Story, Selection, Autoscaler, ControlPlane, WholeRun };

// A value that holds for a time.
struct ChartSegment {
    double from = 0;
    double to = 0;
    double value = 0;
    friend bool operator==(const ChartSegment&, const ChartSegment&) = default;
};
using ChartCurve = std::vector<ChartSegment>; // In order of time, with holes where it is unknown.

struct ChartLine {
    QString name;
    ChartCurve curve;
    Tone tone = Tone::Ink;
    Qt::PenStyle pen = Qt::SolidLine;
    std::optional<int> hue = {}; // A workload's colour replaces the tone.
    bool drawn = true;           // Otherwise areas show it, or it is zero throughout.
    friend bool operator==(const ChartLine&, const ChartLine&) = default;
};

// Between two curves whose segments have the same times.
struct ChartArea {
    ChartCurve upper = {};
    ChartCurve lower = {};
    Tone tone = Tone::Pending; // Failed is loss. Pending is a gap to the target or the truth.
    QString figure = {};
    friend bool operator==(const ChartArea&, const ChartArea&) = default;
};

struct ChartLane {
    QString title;
    QString subtitle;
    std::vector<ChartLine> lines; // The lane is about the first one.
    std::vector<ChartArea> areas = {};
    QString unit = {}; // Follows each number.
    friend bool operator==(const ChartLane&, const ChartLane&) = default;
};

// A step of a story, or an action. Its number is its place in the list.
struct ChartMark {
    double at = 0;
    QString title;
    quint64 beat = 0;
    bool decisive = false; // It explains the curves, so its title stands in the first lane.
    friend bool operator==(const ChartMark&, const ChartMark&) = default;
};

// A time that the caption names, in the caption's words.
struct ChartSpan {
    double from = 0;
    double to = 0;
    QString text;
    QString brief = {}; // Replaces a text that does not fit.
    friend bool operator==(const ChartSpan&, const ChartSpan&) = default;
};

struct ChartData {
    QString title;
    double from = 0;
    double to = 1;
    double earliestClick = 0; // An earlier moment has another story, and so another chart.
    std::vector<ChartMark> marks;
    std::optional<ChartSpan> outage; // It replaces the times between the steps that it meets.
    std::vector<ChartLane> lanes;
    QString refusal; // Why it has no lanes. Empty for a chart that can be drawn.
    friend bool operator==(const ChartData&, const ChartData&) = default;
};

std::optional<double> valueAt(const ChartCurve& curve, double seconds);
double highestOf(const ChartCurve& curve);
// Lengthens the last segment if it has the same value.
void extendCurve(ChartCurve& curve, const ChartSegment& segment);

QString chartNumber(double value);
QString chartTime(double seconds);
// The first of 1 s, 2 s, 5 s, 10 s, 15 s, 30 s, 1 min and so on that is at least as long.
double roundInterval(double seconds);
// All values at one moment, for the tooltip and for screen readers.
QString readChartAt(const ChartData& chart, double seconds);

} // namespace maqueta::views
