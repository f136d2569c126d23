// The lines and areas of one lane, drawn by Qt Charts. Its own labels are off: they would give each
// lane another left edge, and read people's names as HTML.
#include "views/charts/chart_painter.h"

#include <QAreaSeries>
#include <QChart>
#include <QGraphicsLayout>
#include <QGraphicsScene>
#include <QLineSeries>
#include <QValueAxis>

namespace maqueta::views {
namespace {

// The corners of a curve, in one list for each piece between its holes.
QList<QList<QPointF>> cornersOfCurve(const ChartCurve& curve) {
    QList<QList<QPointF>> pieces;
    for (const ChartSegment& segment : curve) {
        if (pieces.isEmpty() || pieces.last().last().x() != segment.from) pieces.emplace_back();
        pieces.last() << QPointF(segment.from, segment.value) << QPointF(segment.to, segment.value);
    }
    return pieces;
}

class LanePlot {
public:
    explicit LanePlot(const LaneScale& scale) : box_(scale.box.adjusted(-rim, -rim, rim, rim)) {
        scene_.addItem(chart_);
        chart_->setBackgroundVisible(false);
        chart_->legend()->hide();

        const double beyond = rim * scale.highest / scale.box.height();
        addAxis(Qt::AlignBottom, scale.secondsAt(box_.left()), scale.secondsAt(box_.right()));
        addAxis(Qt::AlignLeft, -beyond, scale.highest + beyond);
    }

    void addLine(const QList<QPointF>& corners, const QPen& pen) {
        QLineSeries* line = seriesOf(corners);
        line->setPen(pen);
        add(line);
    }

    void addArea(const QList<QPointF>& upper, const QList<QPointF>& lower, const QColor& fill) {
        auto* area = new QAreaSeries(chart_);
        area->setUpperSeries(seriesOf(upper));
        area->setLowerSeries(seriesOf(lower));
        area->setPen(Qt::NoPen);
        area->setBrush(fill);
        add(area);
    }

    void draw(QPainter& painter) {
        const QRectF own({0, 0}, box_.size());
        chart_->setGeometry(own);
        chart_->setPlotArea(own);
        chart_->layout()->activate();
        scene_.render(&painter, box_, own);
    }

private:
    static constexpr double rim = 3; // Qt would cut a line on the edge in half.

    void addAxis(Qt::Alignment side, double least, double most) {
        auto* axis = new QValueAxis(chart_);
        axis->setRange(least, most);
        axis->setTickCount(2);
        axis->hide();
        chart_->addAxis(axis, side);
    }

    QLineSeries* seriesOf(const QList<QPointF>& corners) {
        auto* series = new QLineSeries(chart_);
        series->replace(corners);
        return series;
    }

    void add(QAbstractSeries* series) {
        chart_->addSeries(series);
        for (QAbstractAxis* axis : chart_->axes()) series->attachAxis(axis);
    }

    QRectF box_;
    QGraphicsScene scene_;
    QChart* chart_ = new QChart; // Owned by the scene.
};

} // namespace

QColor colourOfLine(const ChartLine& line, Theme theme) {
    return line.hue ? workloadHue(*line.hue, theme) : colour(line.tone, theme);
}

void plotLane(Drawing& d, const ChartLane& lane, const LaneScale& scale) {
    LanePlot plot(scale);
    const ChartLine& first = lane.lines.front();
    QColor tint = colourOfLine(first, d.look().theme);
    tint.setAlphaF(first.tone == Tone::Ink && !first.hue ? 0.06F : 0.15F);
    for (const QList<QPointF>& piece : cornersOfCurve(first.curve))
        plot.addArea(piece, {{piece.first().x(), 0}, {piece.last().x(), 0}}, tint);

    const auto addAreas = [&](Tone tone, double opacity) {
        for (const ChartArea& area : lane.areas)
            if (area.tone == tone)
                plot.addArea(cornersOfCurve(area.upper).first(), cornersOfCurve(area.lower).first(),
                             d(tone, opacity));
    };
    addAreas(Tone::Pending, 0.35);

    for (const ChartLine& line : lane.lines) {
        if (!line.drawn) continue;

        const QPen pen(colourOfLine(line, d.look().theme), &line == &first ? 2.8 : 1.8, line.pen);
        for (const QList<QPointF>& piece : cornersOfCurve(line.curve)) plot.addLine(piece, pen);
    }

    addAreas(Tone::Failed, 1); // Last, or the line would hide a short loss.
    plot.draw(d.painter());
}

} // namespace maqueta::views
