// One chart: lines over the cluster's time, with the displayed moment as a stroke across. A click
// goes to that moment; the pointer reads the values. Qt Charts draws it, in the colours of the one
// table; each line has a dash of its own, so that everyone can tell it from the others.
//
// Qt's legend cuts names in a low dock, so the class draws the legend and the title itself.
#pragma once

#include "views/charts/chart_face.h"

#include <QCategoryAxis>
#include <QChartView>
#include <QLineSeries>
#include <QString>
#include <QValueAxis>

#include <vector>

namespace maqueta::views {

class Chart final : public QChartView, public ChartFace {
    Q_OBJECT

public:
    explicit Chart(QWidget* parent = nullptr);

    QWidget* asWidget() override { return this; }
    void setData(ChartData data) override;
    void setBegin(double seconds) override;
    void setNow(double seconds) override;
    void setRoom(int height) override;
    const ChartData& data() const { return data_; }
    double xOf(double seconds) const;
    // "00:40: Ready 12, Starting 3", of the sample at or before that moment.
    QString readAt(double seconds) const;

Q_SIGNALS:
    void momentChosen(double seconds);

protected:
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void drawForeground(QPainter* painter, const QRectF& rect) override;

private:
    double secondsAt(QPointF at) const;
    void makeLines();
    void fillLines();
    void fillAxes();
    void placeNow();
    void paint();
    QFont fontOf(int weight) const;
    QPen penOf(const ChartLine& line) const;
    // Places the title and the names of the lines, and draws them when there is a painter. Returns
    // their height. Qt's legend would cut the names, and take half of a low chart.
    double writeHead(QPainter* painter) const;
    void placePlot();

    ChartData data_;
    double begin_ = 0;
    double now_ = 0;
    int room_ = 0;
    // Owned by the chart.
    QCategoryAxis* time_;
    QValueAxis* scale_;
    std::vector<QLineSeries*> lines_;
    QLineSeries* stroke_;
};

} // namespace maqueta::views
