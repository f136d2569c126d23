#include "views/gauge/gauge.h"

#include "views/canvas/items/small_signs.h"
#include "views/chrome/widgets.h"
#include "views/style/drawing.h"
#include "views/style/fonts.h"
#include "views/style/glyphs.h"

#include <QLocale>

namespace maqueta::views {
namespace {

QString answeredText(const cluster::VisitSummary& now) {
    return now.total() == 0 ? QStringLiteral("–") : shareText(now.answeredOfThousand());
}

QString responseText(std::optional<sim::Duration> time) {
    if (!time) return QStringLiteral("–");
    if (*time >= sim::seconds(1)) return QLocale().toString(time->seconds(), 'f', 1) + " s";
    return QStringLiteral("%1 ms").arg(std::llround(time->seconds() * 1000));
}

// Returns the room that is left for a chart.
QRectF drawFigure(Drawing& d, const QRectF& box, const QString& value, const QString& name,
                  Tone tone) {
    const Words large{.px = 20, .weight = semiBold, .ink = d(tone)}, small = softWords(d);
    d.label({box.x(), box.y() + 0.33 * box.height()}, value, large);
    d.label({box.x(), box.y() + 0.83 * box.height()}, name, small);

    const double width = std::max(d.width(QStringLiteral("99.9 ms"), large), d.width(name, small));
    return box.adjusted(width + 12, 2, 0, -2);
}

void drawShares(Drawing& d, const QRectF& box, const std::vector<cluster::VisitGauge::Bar>& bars) {
    const double pitch = box.width() / double(bars.size());
    QRectF column(box.x(), box.y(), std::max(1.0, pitch - 1), box.height());
    for (const cluster::VisitGauge::Bar& bar : bars) {
        const auto all = double(bar.answered + bar.lost);
        if (all > 0) d.box(column, 0, d(Tone::Running, 0.5));
        if (bar.lost > 0)
            d.box({column.topLeft(),
                   QSizeF(column.width(), std::max(3.0, box.height() * double(bar.lost) / all))},
                  0, d(Tone::Failed));
        column.translate(pitch, 0);
    }
}

void drawTimes(Drawing& d, const QRectF& box, const std::vector<cluster::VisitGauge::Bar>& bars,
               sim::Duration top) {
    QList<QPointF> line;
    for (std::size_t i = 0; i < bars.size(); ++i)
        if (bars[i].median)
            line << QPointF(box.x() + box.width() * double(i + 1) / double(bars.size()),
                            box.bottom() -
                                box.height() * bars[i].median->seconds() / top.seconds());
    if (line.size() < 2) return;

    d.fill(polygon(line + QList{QPointF(line.back().x(), box.bottom()),
                                QPointF(line.front().x(), box.bottom())}),
           d(Tone::Pending, 0.18));
    d.stroke(polyline(line), d(Tone::Pending), 1.8);
}

} // namespace

Gauge::Gauge(QWidget* parent) : QAbstractButton(parent) {
    setClickable(this);
}

void Gauge::setContent(cluster::VisitGauge gauge, const QString& span, sim::Duration slowest) {
    constexpr sim::Duration lowestTop = sim::milliseconds(100); // Smaller changes are noise.
    slowest = std::max({slowest, gauge.slowest(), lowestTop});
    if (std::tie(gauge, span, slowest) == std::tie(gauge_, span_, slowest_)) return;

    gauge_ = std::move(gauge);
    span_ = span;
    slowest_ = slowest;
    setAccessibleName(tr("Open the chart of the visits"));
    setAccessibleDescription(tr("%1 answered, response time %2")
                                 .arg(answeredText(gauge_.now), responseText(gauge_.median)));
    setToolTip(tr("Open the chart of the visits"));
    update();
}

QSize Gauge::sizeHint() const {
    return {scaled(300), scaled(48)};
}

void Gauge::paintEvent(QPaintEvent*) {
    SmoothPainter painter(this);
    const double scale = scaled(100) / 100.0;
    painter.scale(scale, scale);
    Drawing d(painter, panelLook());
    const QRectF all(0.5, 0.5, width() / scale - 1, height() / scale - 1);
    d.box(all, 8, d(Tone::Panel), d(underMouse() ? Tone::InkFaint : Tone::Border));

    constexpr double leastChart = 30;
    QRectF half = all.adjusted(12, 4, -all.width() / 2 - 8, -4);
    const Tone tone = gauge_.now.failed > 0 ? Tone::Failed : Tone::Ink;
    const QRectF shares = drawFigure(d, half, answeredText(gauge_.now), tr("answered"), tone);
    if (shares.width() > leastChart) {
        const Words named = softWords(d, Qt::AlignRight);
        const bool hasSpan = d.fits(span_, named, shares.width());
        drawShares(d, shares.adjusted(0, 0, 0, hasSpan ? -14 : 0), gauge_.bars);
        if (hasSpan) d.label({shares.right(), half.y() + 0.83 * half.height()}, span_, named);
    }

    half.translate(all.width() / 2 - 4, 0);
    const QRectF times =
        drawFigure(d, half, responseText(gauge_.median), tr("response time"), Tone::Ink);
    if (times.width() > leastChart) drawTimes(d, times, gauge_.bars, slowest_);
}

} // namespace maqueta::views
