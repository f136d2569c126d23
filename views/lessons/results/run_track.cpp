#include "views/lessons/results/run_track.h"

#include "views/chrome/widgets.h"
#include "views/style/drawing.h"
#include "views/style/texts.h"

#include <QMouseEvent>
#include <QScopedValueRollback>

namespace maqueta::views {
namespace {

int trackSteps(sim::Duration length) {
    return int(std::clamp<std::int64_t>(length.ns / 1'000'000, 0, INT_MAX));
}

} // namespace

void paintRun(QPainter& painter, const QRectF& box, const RunMarks& run, sim::Duration span) {
    Drawing d(painter, panelLook());
    const double unit = box.height() / 14, y = box.center().y();
    const auto x = [&](sim::Time at) {
        const double part = (at - run.begin).seconds() / std::max(span.seconds(), 1e-3);
        return box.left() + box.width() * std::clamp(part, 0.0, 1.0);
    };
    d.pill(QRectF(box.left(), y - unit, x(run.end) - box.left(), 2 * unit), d(Tone::Border));
    // Errors that would touch each other share one box.
    std::vector<QRectF> boxes;
    for (const auto& [from, to] : run.errors) {
        const double width = std::max(x(to) - x(from), 8 * unit);
        const QRectF one(std::min(x(from), box.right() - width), box.top(), width, box.height());
        if (!boxes.empty() && boxes.back().intersects(one))
            boxes.back() |= one;
        else
            boxes.push_back(one);
    }
    for (const QRectF& one : boxes) d.box(one, 3, d(Tone::Failed, 0.19), d(Tone::Failed), 1.3);
    double last = -1;
    for (const sim::Time at : run.acts) {
        if (x(at) - last < 1) continue;
        last = x(at);
        d.dot({last, y}, 3.2 * unit, d(Tone::Ink), d(Tone::Panel));
    }
    if (!run.done) return;
    if (*run.done)
        d.dot({x(run.end), y}, 4.5 * unit, d(Tone::Running));
    else
        d.dot({x(run.end), y}, 3.8 * unit, d(Tone::Panel), d(Tone::InkFaint), 1.6);
}

RunTrack::RunTrack(QWidget* parent) : QAbstractSlider(parent) {
    setOrientation(Qt::Horizontal);
    setClickable(this);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setSingleStep(1000);
    setPageStep(10'000);
    connect(this, &QAbstractSlider::valueChanged, this, [this](int ms) {
        if (!following_) Q_EMIT momentWanted(run_.begin + sim::milliseconds(ms));
    });
}

void RunTrack::setRun(RunMarks run) {
    const QScopedValueRollback following(following_, true);
    run_ = std::move(run);
    setRange(0, trackSteps(run_.end - run_.begin));
    update();
}

void RunTrack::setNow(sim::Time now) {
    const QScopedValueRollback following(following_, true);
    if (!isSliderDown()) setValue(trackSteps(now - run_.begin));
}

QSize RunTrack::sizeHint() const {
    return {200, scaled(46)};
}

QRectF RunTrack::lane() const {
    return QRectF(scaled(8), scaled(5), width() - 2 * scaled(8), scaled(18));
}

double RunTrack::xOf(sim::Time at) const {
    return lane().left() + lane().width() * trackSteps(at - run_.begin) / std::max(1, maximum());
}

void RunTrack::paintEvent(QPaintEvent*) {
    SmoothPainter p(this);
    paintRun(p, lane(), run_, run_.end - run_.begin);
    p.setFont(panelMono(12));
    p.setPen(panelColour(Tone::InkSoft));
    const double room = p.fontMetrics().horizontalAdvance(clockLabel(run_.end));
    const double wanted = (run_.end - run_.begin).seconds() * 2 * room / lane().width();
    std::int64_t step = 3600 * (1 + std::int64_t(wanted / 3600));
    for (const int round : {1800, 900, 600, 300, 120, 60, 30, 15, 10, 5, 2, 1})
        if (round >= wanted) step = round;
    for (sim::Time at =
             sim::Time{} + sim::seconds(std::int64_t(run_.begin.seconds()) / step * step);
         at <= run_.end; at = at + sim::seconds(step)) {
        const QRectF box(xOf(at) - room / 2, scaled(28), room, height() - scaled(28));
        if (at >= run_.begin && box.left() >= 0 && box.right() <= width())
            p.drawText(box, Qt::AlignCenter | Qt::TextDontClip, clockLabel(at));
    }
    const double x = xOf(run_.begin + sim::milliseconds(sliderPosition()));
    p.setPen(QPen(panelColour(hasFocus() ? Tone::Leader : Tone::Ink), hasFocus() ? 4 : 2.4));
    p.drawLine(QPointF(x, 1), QPointF(x, scaled(27)));
}

void RunTrack::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return event->ignore();
    setSliderDown(true);
    mouseMoveEvent(event);
}

void RunTrack::mouseMoveEvent(QMouseEvent* event) {
    const double part = (event->position().x() - lane().left()) / lane().width();
    if (isSliderDown()) setSliderPosition(int(std::clamp(part, 0.0, 1.0) * maximum()));
}

void RunTrack::mouseReleaseEvent(QMouseEvent*) {
    setSliderDown(false);
}

} // namespace maqueta::views
