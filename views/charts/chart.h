// A chart in the window, with the displayed moment as a stroke across. A click goes to that moment
// or step, and the pointer reads the values.
#pragma once

#include "views/charts/chart_layout.h"

#include <QPixmap>
#include <QTimer>
#include <QWidget>

namespace maqueta::views {

class Chart final : public QWidget {
    Q_OBJECT

public:
    explicit Chart(QWidget* parent = nullptr);

    void setContent(ChartData content, double now);
    const ChartData& content() const { return content_; }
    double xOf(double seconds) const { return zoom_ * layout_.all.x(seconds); }

Q_SIGNALS:
    void momentChosen(double seconds);
    void stepChosen(quint64 beat);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;

private:
    void arrange();
    void drawPicture();
    void drawRefusal(QPainter& painter) const;
    const ChartMark* markAt(QPointF place) const;
    std::optional<double> secondsAt(QPointF place) const;

    ChartData content_;
    ChartLayout layout_;
    double now_ = 0;
    double zoom_ = 1;

    // Fast playback brings new values with each frame. They wait until the pause has ended.
    QPixmap picture_;
    bool outdated_ = true;
    QTimer pause_;
};

} // namespace maqueta::views
