// A face shows the figures of one chart. Chart draws them as lines, and a build without Qt Charts
// writes them as numbers.
#pragma once

#include "views/style/colours.h"

#include <QString>

#include <vector>

class QWidget;

namespace maqueta::views {

class ChartsPage;

struct ChartLine {
    QString name;
    Tone tone = Tone::Ink;
    Qt::PenStyle pen = Qt::SolidLine;
    std::vector<double> values; // one for each moment
    friend bool operator==(const ChartLine&, const ChartLine&) = default;
};

struct ChartData {
    QString title;
    std::vector<double> seconds; // rising
    std::vector<ChartLine> lines;
    bool steps = false; // A value holds until the next moment.
    friend bool operator==(const ChartData&, const ChartData&) = default;
};

class ChartFace {
public:
    virtual ~ChartFace() = default;

    virtual QWidget* asWidget() = 0;
    virtual void setData(ChartData data) = 0;
    virtual void setBegin(double seconds) = 0; // The axis of time begins there.
    virtual void setNow(double seconds) = 0;
    // A low page gives it this height, and its words shrink for the plot. 0 lifts the limit.
    virtual void setRoom(int height) = 0;
};

// The page owns the face.
ChartFace* makeChartFace(ChartsPage& page);
bool drawsCharts();

} // namespace maqueta::views
