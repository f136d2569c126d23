#include "views/charts/chart.h"

#include "views/charts/chart_painter.h"
#include "views/chrome/chrome.h"
#include "views/style/as_is.h"
#include "views/style/fonts.h"

#include <QMouseEvent>
#include <QToolTip>

#include <algorithm>

namespace maqueta::views {

Chart::Chart(QWidget* parent) : QWidget(parent) {
    constexpr int pauseMs = 150;
    setMouseTracking(true);
    pause_.setSingleShot(true);
    pause_.setInterval(pauseMs);
    connect(&pause_, &QTimer::timeout, this, qOverload<>(&QWidget::update));
    onStyleChange(this, [this] { arrange(); });
}

void Chart::setContent(ChartData content, double now) {
    const bool changed = content != content_;
    if (!changed && now == now_) return;

    content_ = std::move(content);
    now_ = now;
    setAccessibleName(content_.title);
    setAccessibleDescription(content_.refusal.isEmpty()
                                 ? readChartAt(content_, std::floor(std::min(now, content_.to)))
                                 : content_.refusal);
    if (changed) arrange();
    update();
}

// In a low panel the words shrink to 12 pixels. Below that, the page scrolls.
void Chart::arrange() {
    constexpr double leastZoom = 12 / chartTextSize;
    const auto heightAt = [&](double zoom) {
        return zoom * leastChartHeight(content_, width() / zoom < ChartLayout::leastWideWidth);
    };
    setMinimumHeight(int(heightAt(leastZoom)));

    zoom_ = std::max(leastZoom, panelScale());
    while (zoom_ > leastZoom && heightAt(zoom_) > height())
        zoom_ = std::max(leastZoom, zoom_ - 1 / chartTextSize);

    layout_ = layOutChart(content_, QSizeF(size()) / zoom_);
    outdated_ = true;
    update();
}

void Chart::resizeEvent(QResizeEvent*) {
    pause_.stop();
    arrange();
}

void Chart::drawPicture() {
    picture_ = QPixmap(size() * devicePixelRatioF());
    picture_.setDevicePixelRatio(devicePixelRatioF());
    picture_.fill(Qt::transparent);
    outdated_ = false;
    if (content_.lanes.empty()) return;

    SmoothPainter painter(&picture_);
    painter.scale(zoom_, zoom_);
    const Look look{.theme = panelTheme()};
    Drawing drawing(painter, look);
    drawChart(drawing, content_, layout_);
    pause_.start();
}

void Chart::drawRefusal(QPainter& painter) const {
    const int margin = scaled(24);
    painter.setFont(panelFont(14));
    painter.setPen(panelColour(Tone::InkSoft));
    painter.drawText(rect().adjusted(margin, 0, -margin, 0), Qt::AlignCenter | Qt::TextWordWrap,
                     content_.refusal);
}

void Chart::paintEvent(QPaintEvent*) {
    const bool onOtherScreen = picture_.devicePixelRatio() != devicePixelRatioF();
    if (onOtherScreen || (outdated_ && !pause_.isActive())) drawPicture();

    SmoothPainter painter(this);
    if (!content_.refusal.isEmpty()) return drawRefusal(painter);

    painter.drawPixmap(0, 0, picture_);
    if (now_ < content_.from || now_ > content_.to) return;

    const LaneScale& all = layout_.all;
    painter.scale(zoom_, zoom_);
    painter.setPen(QPen(panelColour(Tone::Leader), 1.5));
    painter.drawLine(QLineF(all.x(now_), all.box.top() + 8, all.x(now_), all.box.bottom() + 5));
}

const ChartMark* Chart::markAt(QPointF place) const {
    for (std::size_t i = 0; i < layout_.badges.size(); ++i)
        if (squareAround(layout_.badges[i], chartBadgeRadius).contains(place / zoom_))
            return &content_.marks[i];
    return nullptr;
}

std::optional<double> Chart::secondsAt(QPointF place) const {
    if (content_.lanes.empty()) return std::nullopt;

    const double seconds = layout_.all.secondsAt(place.x() / zoom_);
    if (seconds < content_.from || seconds > content_.to) return std::nullopt;
    return seconds;
}

void Chart::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return;

    if (const ChartMark* mark = markAt(event->position()))
        Q_EMIT stepChosen(mark->beat);
    else if (const auto seconds = secondsAt(event->position()))
        Q_EMIT momentChosen(std::max(*seconds, content_.earliestClick));
}

void Chart::mouseMoveEvent(QMouseEvent* event) {
    QString text;
    if (const ChartMark* mark = markAt(event->position()))
        text = chartTime(mark->at) + ' ' + mark->title;
    else if (const auto seconds = secondsAt(event->position()))
        text = readChartAt(content_, *seconds);

    setCursor(text.isEmpty() ? Qt::ArrowCursor : Qt::PointingHandCursor);
    QToolTip::showText(event->globalPosition().toPoint(), shownAsIs(text), this);
}

} // namespace maqueta::views
