#include "views/canvas/items/workloads/plate_signs.h"

#include "views/canvas/items/workloads/pod_signs.h"
#include "views/canvas/words.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <cmath>
#include <numbers>

namespace maqueta::views {

int cellsIn(const QRectF& room, QSizeF pitch) {
    return static_cast<int>(std::max(0.0, room.width()) / pitch.width()) *
           (2 * pitch.height() <= room.height() ? 2 : 1);
}

double drawCells(Drawing& d, const QRectF& room, QSizeF pitch, int count,
                 const std::function<void(int, const QRectF&)>& draw) {
    const Words words = boldWords(d);
    const int across = static_cast<int>(room.width() / pitch.width());
    if (across <= 0 || count == 0) return 0;
    const int rows = count > across ? cellsIn(room, pitch) / across : 1;
    const int columns = std::min(across, (count + rows - 1) / rows);
    const int number =
        static_cast<int>(d.width(QStringLiteral("+%1").arg(count), words) / pitch.width()) + 1;
    const int seen = count <= rows * columns ? count : rows * columns - number;
    if (seen < count && number > columns) return 0;
    const double gap = 0.18 * pitch.width();
    const auto cell = [&](int i) {
        const int row = i / columns;
        return QRectF(room.x() + pitch.width() * (i % columns),
                      room.center().y() + pitch.height() * (row - rows / 2.0) + gap / 2,
                      pitch.width() - gap, pitch.height() - gap);
    };
    for (int i = 0; i < seen; ++i) draw(i, cell(i));
    if (seen < count)
        d.label({cell(seen).x(), cell(seen).center().y()}, QStringLiteral("+%1").arg(count - seen),
                words);
    return pitch.width() * columns;
}

double drawDial(Drawing& d, const QRectF& room, const cluster::AutoscalerPicture& scaler) {
    constexpr double aimAt = 0.6; // of the arc; beyond it is too much
    const double r = std::min(room.height() * 0.6, room.width() / 2.28), line = r * 0.28;
    const QPointF hub(room.x() + r + line / 2, room.center().y() + r * 0.5);
    const QRectF circle = squareAround(hub, r);
    const auto arc = [&](double from, double to, const QColor& ink) {
        QPainterPath path;
        path.arcMoveTo(circle, 180 - 180 * from);
        path.arcTo(circle, 180 - 180 * from, -180 * (to - from));
        d.painter().save();
        QPen pen(ink, line, Qt::SolidLine, Qt::FlatCap);
        d.painter().setPen(pen);
        d.painter().setBrush(Qt::NoBrush);
        d.painter().drawPath(path);
        d.painter().restore();
    };
    const double use = std::clamp(scaler.share * aimAt, 0.0, 1.0);
    arc(0, 1, d(Tone::Line));
    arc(0, std::min(use, aimAt), d(Tone::Bar));
    if (use > aimAt) arc(aimAt, use, d(Tone::Failed));
    const auto spoke = [&](double at, double from, double to, double width) {
        const double angle = std::numbers::pi * (1 - at);
        const QPointF way(std::cos(angle), -std::sin(angle));
        d.stroke(polyline({hub + way * from, hub + way * to}), d(Tone::Ink), width);
    };
    spoke(aimAt, r - line * 0.7, r + line * 0.8, 2.2);
    if (!scaler.use.empty()) spoke(use, 0, r * 0.72, 2.2);
    return 2 * r + line;
}

double drawFloors(Drawing& d, const QRectF& room, const cluster::WorkloadPicture& set,
                  const QColor& hue) {
    const QSizeF pitch(0.33 * room.height(), 0.5 * room.height());
    return drawCells(d, room, pitch, set.wanted, [&](int i, const QRectF& card) {
        d.box(card, 3, d(Tone::Canvas), d(Tone::Border), 1);
        const QRectF floor = card.adjusted(1, 0.58 * card.height(), -1, -1);
        if (i < set.ready)
            d.box(floor, 1.5, hue);
        else
            d.box(floor, 1.5, {}, d(Tone::Pending), 1.2, Qt::DotLine);
    });
}

double drawCompletions(Drawing& d, const QRectF& room, const cluster::WorkloadPicture& job,
                       const QColor& hue) {
    const int all = std::max(job.wanted, job.succeeded + job.running);
    const double pitch = 0.4 * room.height();
    return drawCells(d, room, {pitch, pitch}, all, [&](int i, const QRectF& box) {
        const double side = box.width();
        if (i < job.succeeded) {
            d.box(box, 3, hue);
            d.strokeAt(box.center(), tickGlyph(side * 0.27), d(Tone::Panel), 2);
        } else if (i < job.succeeded + job.running) {
            QColor tint = hue;
            tint.setAlphaF(0.2F);
            d.box(box, 3, tint, hue, 1.2);
            drawFlag(d, box.center(), side * 0.72, d(Tone::Ink));
        } else {
            const bool failed = job.ended;
            d.box(box, 3, {}, d(failed ? Tone::Failed : Tone::Pending), 1.2,
                  failed ? Qt::SolidLine : Qt::DotLine);
            if (failed) d.strokeAt(box.center(), crossGlyph(side * 0.22), d(Tone::Failed), 1.8);
        }
    });
}

double drawClock(Drawing& d, const QRectF& room, const cluster::WorkloadPicture& cronJob,
                 sim::Time now) {
    const double r = std::min(room.height() * 0.42, room.width() / 2 - 1);
    const QPointF hub(room.x() + r + 1, room.center().y());
    d.dot(hub, r, d(Tone::Canvas), d(Tone::Ink), 1.6);
    double left = 1;
    if (cronJob.next) {
        const double length =
            std::max(1.0, (*cronJob.next - cronJob.last.value_or(sim::Time())).seconds());
        left = std::clamp((*cronJob.next - now).seconds() / length, 0.0, 1.0);
        QPainterPath slice(hub);
        const double inner = r - 1.6;
        slice.arcTo(squareAround(hub, inner), 90, 360 * left);
        slice.closeSubpath();
        d.fill(slice, d(Tone::Line));
    }
    const double angle = std::numbers::pi / 2 + 2 * std::numbers::pi * left;
    d.stroke(polyline({hub + QPointF(std::cos(angle), -std::sin(angle)) * (r * 0.72), hub,
                       hub - QPointF(0, r * 0.72)}),
             d(Tone::Ink), 1.8);
    return 2 * r + 2;
}

void drawHandle(Drawing& d, QPointF at, double side, bool open, bool held) {
    if (!held)
        d.box({at.x() - side / 2, at.y() - side / 2, side, side}, side / 4, d(Tone::Hover),
              d(Tone::Line));
    const double arm = 0.24 * side;
    QPainterPath chevron;
    chevron.addPolygon(open ? QPolygonF({{-arm, -arm / 2}, {0, arm / 2}, {arm, -arm / 2}})
                            : QPolygonF({{-arm / 2, -arm}, {arm / 2, 0}, {-arm / 2, arm}}));
    d.strokeAt(at, chevron, d(Tone::InkSoft), side / 9);
}

void drawQuotaBar(Drawing& d, const QRectF& bar, double share) {
    const double high = bar.height();
    d.pill(bar, d(Tone::Panel), d(Tone::Border));
    if (share > 0)
        d.pill({bar.x(), bar.y(), std::clamp(share * bar.width(), high, bar.width()), high},
               d(share >= 1 ? Tone::Failed : Tone::Bar));
    if (share >= 1)
        d.box({bar.right() - high / 3, bar.y() - high / 3, high / 3, 5 * high / 3}, 1,
              d(Tone::Ink));
}

void drawNoEntry(Drawing& d, QPointF at, double radius) {
    d.dot(at, radius, d(Tone::Failed), d(Tone::Panel), 1);
    d.box({at.x() - radius * 0.6, at.y() - radius * 0.2, radius * 1.2, radius * 0.4}, radius * 0.1,
          d(Tone::Panel));
}

QString timeLeft(sim::Duration left) {
    const std::int64_t seconds = std::max<std::int64_t>(0, left.wholeSeconds());
    const auto two = [](std::int64_t n) {
        return QStringLiteral("%1").arg(n, 2, 10, QLatin1Char('0'));
    };
    if (seconds < 3600) return QStringLiteral("%1:%2").arg(seconds / 60).arg(two(seconds % 60));
    if (seconds < 86'400)
        return CanvasText::tr("%1 h %2 min").arg(seconds / 3600).arg(two(seconds / 60 % 60));
    return CanvasText::tr("%1 d %2 h").arg(seconds / 86'400).arg(seconds / 3600 % 24);
}

QString scheduleText(const std::string& schedule) {
    const QString whole = toQString(schedule).simplified();
    if (whole == QStringLiteral("@hourly")) return CanvasText::tr("every hour");
    if (whole == QStringLiteral("@daily")) return CanvasText::tr("every day at %1").arg("0:00");
    const QStringList fields = whole.split(QLatin1Char(' '));
    const QString any = QStringLiteral("*");
    if (fields.size() != 5 || fields[2] != any || fields[3] != any || fields[4] != any)
        return whole;
    bool plain = false;
    const int minute = fields[0].toInt(&plain);
    if (plain && fields[1] == any) return CanvasText::tr("every hour");
    bool alsoPlain = false;
    const int hour = fields[1].toInt(&alsoPlain);
    if (plain && alsoPlain)
        return CanvasText::tr("every day at %1")
            .arg(QStringLiteral("%1:%2").arg(hour).arg(minute, 2, 10, QLatin1Char('0')));
    if (fields[1] != any) return whole;
    if (fields[0] == any) return CanvasText::tr("every minute");
    const int step = fields[0].startsWith(QStringLiteral("*/")) ? fields[0].mid(2).toInt() : 0;
    return step > 0 && 60 % step == 0 ? CanvasText::tr("every %1 min").arg(step) : whole;
}

QString shareText(std::int64_t ofThousand) {
    const QString digits = ofThousand % 10 == 0
                               ? QString::number(ofThousand / 10)
                               : QLocale().toString(double(ofThousand) / 10, 'f', 1);
    return digits + " %";
}

} // namespace maqueta::views
