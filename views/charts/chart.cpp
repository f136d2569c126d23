#include "views/charts/chart.h"

#include "views/charts/charts_page.h"
#include "views/chrome/chrome.h"
#include "views/style/as_is.h"
#include "views/style/fonts.h"
#include "views/style/texts.h"

#include <QGraphicsLayout>
#include <QLegend>
#include <QMouseEvent>
#include <QToolTip>

#include <algorithm>
#include <cmath>

namespace maqueta::views {
namespace {

// Returns the next round number whose half is round, too.
double roundUp(double value) {
    if (value <= 1) return 1;
    if (value <= 10) return 2 * std::ceil(value / 2);
    const double power = std::pow(10, std::floor(std::log10(value)));
    for (const double step : {1.0, 2.0, 3.0, 4.0, 6.0, 8.0})
        if (value <= step * power) return step * power;
    return 10 * power;
}

QString timeText(double seconds) {
    return clockLabel(sim::Time() + sim::seconds(static_cast<qint64>(seconds)));
}

QString numberText(double value) {
    return shownLocale().toString(value, 'g', 4);
}

} // namespace

ChartFace* makeChartFace(ChartsPage& page) {
    auto* chart = new Chart(page.widget());
    QObject::connect(chart, &Chart::momentChosen, &page, &ChartsPage::momentChosen);
    return chart;
}

bool drawsCharts() {
    return true;
}

Chart::Chart(QWidget* parent)
    : QChartView(parent)
    , time_(new QCategoryAxis(chart()))
    , scale_(new QValueAxis(chart()))
    , stroke_(new QLineSeries(chart())) {
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setFrameShape(QFrame::NoFrame);
    setRenderHint(QPainter::Antialiasing);
    chart()->layout()->setContentsMargins(0, 0, 0, 0);
    chart()->setBackgroundRoundness(0);
    chart()->legend()->hide();
    chart()->addAxis(time_, Qt::AlignBottom);
    chart()->addAxis(scale_, Qt::AlignLeft);
    time_->setLabelsPosition(QCategoryAxis::AxisLabelsPositionOnValue);
    time_->setGridLineVisible(false);
    time_->setTruncateLabels(false);
    scale_->setTruncateLabels(false);
    scale_->setLabelFormat(QStringLiteral("%.6g"));
    chart()->addSeries(stroke_);
    stroke_->attachAxis(time_);
    stroke_->attachAxis(scale_);
    fillAxes();
    onStyleChange(this, [this] { paint(); });
}

void Chart::setData(ChartData data) {
    if (data == data_) return;
    data_ = std::move(data);
    if (lines_.size() != data_.lines.size()) makeLines();
    fillAxes();
    fillLines();
    placeNow();
    paint();
    setAccessibleName(data_.title);
    setAccessibleDescription(data_.seconds.empty() ? QString() : readAt(data_.seconds.back()));
}

void Chart::makeLines() {
    for (QLineSeries* line : lines_) {
        chart()->removeSeries(line);
        delete line;
    }
    lines_.clear();
    for (std::size_t i = 0; i < data_.lines.size(); ++i) {
        auto* line = new QLineSeries(chart());
        chart()->addSeries(line);
        line->attachAxis(time_);
        line->attachAxis(scale_);
        lines_.push_back(line);
    }
}

void Chart::fillLines() {
    for (std::size_t i = 0; i < lines_.size(); ++i) {
        QList<QPointF> points;
        for (std::size_t k = 0; k < data_.seconds.size(); ++k) {
            if (data_.steps && k > 0) points.append({data_.seconds[k], points.last().y()});
            points.append({data_.seconds[k], data_.lines[i].values[k]});
        }
        lines_[i]->replace(points);
    }
}

void Chart::fillAxes() {
    double most = 0;
    for (const ChartLine& line : data_.lines)
        for (const double value : line.values) most = std::max(most, value);
    const double top = roundUp(most * 1.04); // A line at the very top would be cut in half.
    scale_->setRange(0, top);
    scale_->setTickCount(top >= 2 ? 3 : 2);
    const double end = std::max(begin_ + 1, data_.seconds.empty() ? 0 : data_.seconds.back());
    for (const QString& label : time_->categoriesLabels()) time_->remove(label);
    time_->setRange(begin_, end);
    time_->setStartValue(begin_);
    for (const double at : {begin_, (begin_ + end) / 2, end}) time_->append(timeText(at), at);
}

// The stroke at the displayed moment.
void Chart::placeNow() {
    if (data_.seconds.empty()) return stroke_->clear();
    const double x = std::min(now_, data_.seconds.back());
    stroke_->replace(QList<QPointF>{{x, 0}, {x, scale_->max()}});
}

void Chart::setBegin(double seconds) {
    if (std::exchange(begin_, seconds) != seconds) fillAxes();
}

void Chart::setNow(double seconds) {
    if (now_ == seconds) return;
    now_ = seconds;
    placeNow();
}

void Chart::setRoom(int height) {
    if (room_ == height) return;
    room_ = height;
    paint();
}

void Chart::paint() {
    const QColor soft = panelColour(Tone::InkSoft);
    const QPen grid(panelColour(Tone::Line), 1);
    setBackgroundBrush(panelColour(Tone::Panel));
    chart()->setBackgroundBrush(panelColour(Tone::Panel));
    chart()->setBackgroundPen(Qt::NoPen);
    for (QAbstractAxis* axis :
         {static_cast<QAbstractAxis*>(time_), static_cast<QAbstractAxis*>(scale_)}) {
        axis->setLabelsFont(fontOf(regular));
        axis->setLabelsColor(soft);
        axis->setLinePen(grid);
        axis->setGridLinePen(grid);
    }
    for (std::size_t i = 0; i < lines_.size(); ++i) lines_[i]->setPen(penOf(data_.lines[i]));
    stroke_->setPen(QPen(panelColour(Tone::Ink), 1.4));
    placePlot();
}

// Words are as large as small ones beside the chart. In a low room the head and the times, which
// are five and a half letters high, leave half of it to the plot.
QFont Chart::fontOf(int weight) const {
    const double usual = QFontInfo(font()).pixelSize() * 12 / 13.0;
    return textFont(std::max(12.0, room_ > 0 ? std::min(usual, room_ / 11.0) : usual), weight);
}

QPen Chart::penOf(const ChartLine& line) const {
    return QPen(panelColour(line.tone), 1.8, line.pen, Qt::FlatCap);
}

double Chart::writeHead(QPainter* painter) const {
    const QFontMetricsF bold(fontOf(semiBold)), plain(fontOf(regular));
    const double high = plain.height(), sample = 1.45 * high;
    const QString title = bold.elidedText(data_.title, Qt::ElideRight, width());
    double names = 0;
    for (const ChartLine& line : data_.lines)
        names += sample + plain.horizontalAdvance(line.name) + 13;
    QPointF at(bold.horizontalAdvance(title) + high, 0);
    if (at.x() + names > width()) at = {0, high};
    if (painter) {
        painter->setFont(fontOf(semiBold));
        painter->setPen(panelColour(Tone::Ink));
        painter->drawText(QPointF(0, bold.ascent()), title);
        painter->setFont(fontOf(regular));
    }
    for (const ChartLine& line : data_.lines) {
        const double wide = sample + 4 + plain.horizontalAdvance(line.name);
        if (at.x() > 0 && at.x() + wide > width()) at = {0, at.y() + high};
        if (painter) {
            painter->setPen(penOf(line));
            painter->drawLine(at + QPointF(0, 0.55 * high), at + QPointF(sample, 0.55 * high));
            painter->setPen(panelColour(Tone::InkSoft));
            painter->drawText(at + QPointF(sample + 4, plain.ascent()), line.name);
        }
        at.rx() += wide + 9;
    }
    return at.y() + high;
}

// Qt keeps no room for the half of the last time that stands beyond the plot.
void Chart::placePlot() {
    const QFontMetrics metrics(fontOf(regular));
    const int head = int(writeHead(nullptr)) + 2;
    if (room_ > 0) {
        setFixedHeight(std::max(room_, head + 3 * metrics.height()));
    } else {
        setMaximumHeight(QWIDGETSIZE_MAX);
        setMinimumHeight(head + 4 * metrics.height());
    }
    chart()->setMargins({0, head, metrics.horizontalAdvance(timeText(time_->max())) / 2 + 2, 0});
    viewport()->update();
}

void Chart::drawForeground(QPainter* painter, const QRectF&) {
    writeHead(painter);
}

double Chart::xOf(double seconds) const {
    return chart()->mapToPosition({seconds, 0}, stroke_).x();
}

double Chart::secondsAt(QPointF at) const {
    if (data_.seconds.empty()) return 0;
    return std::clamp(chart()->mapToValue(at, stroke_).x(), 0.0, data_.seconds.back());
}

QString Chart::readAt(double seconds) const {
    const auto after = std::upper_bound(data_.seconds.begin(), data_.seconds.end(), seconds);
    if (after == data_.seconds.begin()) return {};
    const auto row = static_cast<std::size_t>(after - data_.seconds.begin() - 1);
    QStringList values;
    for (const ChartLine& line : data_.lines)
        values.append(line.name + QLatin1Char(' ') + numberText(line.values[row]));
    return timeText(data_.seconds[row]) + ": " + values.join(", ");
}

void Chart::mousePressEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton && !data_.seconds.empty())
        Q_EMIT momentChosen(secondsAt(event->position()));
}

void Chart::mouseMoveEvent(QMouseEvent* event) {
    if (event->buttons() & Qt::LeftButton) {
        if (!data_.seconds.empty()) Q_EMIT momentChosen(secondsAt(event->position()));
        return;
    }
    QToolTip::showText(event->globalPosition().toPoint(),
                       shownAsIs(readAt(secondsAt(event->position()))), this);
}

void Chart::resizeEvent(QResizeEvent* event) {
    QChartView::resizeEvent(event);
    placePlot();
}

void Chart::leaveEvent(QEvent*) {
    QToolTip::hideText();
}

} // namespace maqueta::views
