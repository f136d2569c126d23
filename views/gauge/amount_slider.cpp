#include "views/gauge/amount_slider.h"

#include "views/style/fonts.h"

#include <QKeyEvent>

namespace maqueta::views {

void drawSlider(Drawing& d, const QRectF& track, double part, Tone tone) {
    const double thickness = track.height() / 4, x = track.x() + part * track.width();
    const QRectF line(track.x(), track.center().y() - thickness / 2, track.width(), thickness);
    d.pill(line, d(Tone::Line));
    d.pill({line.topLeft(), QPointF(x, line.bottom())}, d(tone));
    d.dot({x, track.center().y()}, track.height() / 2, d(Tone::Panel), d(tone), 1.8);
}

AmountSlider::AmountSlider(AmountScale scale, QWidget* parent)
    : QSlider(Qt::Horizontal, parent), scale_(std::move(scale)) {
    constexpr int restMs = 500;
    setCursor(Qt::PointingHandCursor);
    setFocusPolicy(Qt::StrongFocus);
    setRange(0, scale_.last());
    setPageStep(7);

    keysRest_.setSingleShot(true);
    keysRest_.setInterval(restMs);
    connect(&keysRest_, &QTimer::timeout, this, &AmountSlider::choose);
    connect(this, &QSlider::actionTriggered, this, [this] {
        if (!isSliderDown()) keysRest_.start();
    });
}

void AmountSlider::setAmount(std::int64_t amount) {
    if (isMoved()) return;
    amount_ = amount;
    setValue(scale_.stopOf(amount));
}

void AmountSlider::choose() {
    const std::int64_t amount = scale_.amountAt(sliderPosition());
    if (std::exchange(amount_, amount) != amount) Q_EMIT chosen(amount);
}

QSize AmountSlider::sizeHint() const {
    return {scaled(180), scaled(24)};
}

QRectF AmountSlider::track() const {
    const double radius = scaled(8);
    return {radius + 1, height() / 2.0 - radius, width() - 2 * radius - 2, 2 * radius};
}

void AmountSlider::paintEvent(QPaintEvent*) {
    SmoothPainter painter(this);
    Drawing d(painter, panelLook());
    drawSlider(d, track(), double(sliderPosition()) / maximum(),
               isEnabled() ? Tone::Ink : Tone::InkFaint);
}

void AmountSlider::mousePressEvent(QMouseEvent* event) {
    setSliderDown(event->button() == Qt::LeftButton);
    mouseMoveEvent(event);
}

void AmountSlider::mouseMoveEvent(QMouseEvent* event) {
    const double part = (event->position().x() - track().x()) / track().width();
    if (isSliderDown()) setSliderPosition(int(std::lround(part * maximum())));
}

void AmountSlider::mouseReleaseEvent(QMouseEvent*) {
    if (!isSliderDown()) return;
    setSliderDown(false);
    choose();
}

// The window would take the arrow keys to step through time.
bool AmountSlider::event(QEvent* event) {
    const int key =
        event->type() == QEvent::ShortcutOverride ? static_cast<QKeyEvent*>(event)->key() : 0;
    if (key < Qt::Key_Home || key > Qt::Key_PageDown) return QSlider::event(event);

    event->accept();
    return true;
}

} // namespace maqueta::views
