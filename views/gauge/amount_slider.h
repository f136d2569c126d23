// A slider for an amount. A whole drag, or a run of key presses, chooses one amount.
#pragma once

#include "views/gauge/amount_scale.h"
#include "views/style/drawing.h"

#include <QSlider>
#include <QTimer>

namespace maqueta::views {

// The handle has half the track's height as its radius.
void drawSlider(Drawing& d, const QRectF& track, double part, Tone tone);

class AmountSlider final : public QSlider {
    Q_OBJECT

public:
    AmountSlider(AmountScale scale, QWidget* parent);

    void setAmount(std::int64_t amount); // It has no effect while the person moves the slider.
    std::int64_t amount() const { return isMoved() ? scale_.amountAt(sliderPosition()) : amount_; }
    QSize sizeHint() const override;

Q_SIGNALS:
    void chosen(qint64 amount);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    bool event(QEvent* event) override;

private:
    bool isMoved() const { return isSliderDown() || keysRest_.isActive(); }
    QRectF track() const;
    void choose();

    AmountScale scale_;
    std::int64_t amount_ = 0; // As it was last set or chosen. It may lie between two stops.
    QTimer keysRest_;
};

} // namespace maqueta::views
