// How the lane looks. What does not move with the cursor is painted once and kept.
#include "views/style/drawing.h"
#include "views/style/fonts.h"
#include "views/style/glyphs.h"
#include "views/timeline/timeline_lane.h"

#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <array>
#include <cmath>

namespace maqueta::views {
namespace {

constexpr double pillHeight = 17;
constexpr sim::Duration worthASign = sim::seconds(10);

// A path that leaves another one.
QPainterPath forkSign(QPointF at) {
    QPainterPath path(at + QPointF(0, 5));
    path.lineTo(at + QPointF(0, -5));
    path.moveTo(at + QPointF(0, 2));
    path.cubicTo(at + QPointF(0, -1), at + QPointF(5, 1), at + QPointF(5, -4));
    return path;
}

} // namespace

void TimelineLane::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.fillRect(rect(), panelColour(Tone::Panel));
    if (!state_.film) return;
    ground();
    p.drawPixmap(0, 0, ground_);
    p.setRenderHint(QPainter::Antialiasing);
    p.scale(enlarged_, enlarged_);
    paintGoals(p);
    paintCursor(p);
    if (!hasFocus()) return;
    p.setBrush(Qt::NoBrush);
    p.setPen(QPen(panelColour(Tone::Ink), 1.5));
    p.drawRoundedRect(QRectF(QPointF(), area()).adjusted(1, 2, -1, -1), 5, 5);
}

void TimelineLane::ground() {
    const bool sameWindow = groundFrom_ == window_.from() && groundLength_ == window_.length();
    // The end of the run moves while time goes on. The lane is painted again when it has moved by a
    // pixel.
    const double pixel = window_.length() / scale().width;
    const bool sameEnd = std::abs(state_.shown - groundShown_) < pixel;
    if (!stale_ && sameWindow && sameEnd) return;
    stale_ = false;
    groundFrom_ = window_.from();
    groundLength_ = window_.length();
    groundShown_ = state_.shown;
    labels_ = labels();
    const QSize size = this->size() * devicePixelRatioF();
    if (ground_.size() != size) ground_ = QPixmap(size);
    ground_.setDevicePixelRatio(devicePixelRatioF());
    ground_.fill(panelColour(Tone::Panel));
    QPainter p(&ground_);
    p.setRenderHint(QPainter::Antialiasing);
    p.scale(enlarged_, enlarged_);
    paintGround(p);
    paintMarks(p);
    if (!five_) paintMilestones(p);
    paintForks(p);
    paintLabels(p);
}

void TimelineLane::paintGround(QPainter& p) const {
    const TimeScale s = scale();
    const double end = std::clamp(s.x(state_.shown), double(s.left), double(s.right()));
    const auto line = [&](double from, double to, int y, Tone tone, double width,
                          Qt::PenStyle style = Qt::SolidLine) {
        if (to <= from) return;
        p.setPen(QPen(panelColour(tone), width, style, Qt::RoundCap));
        p.drawLine(QPointF(from, y), QPointF(to, y));
    };
    const int lanes = five_ ? laneCount : 1;
    for (int i = 0; i < lanes; ++i) {
        const int y = laneY(static_cast<Lane>(i));
        line(s.left, s.right(), y, Tone::Line, five_ ? 1 : 4);
        line(s.left, end, y, Tone::Border, five_ ? 1 : 4);
    }
    // Stretches of the cluster's time that run ten times faster than life.
    for (const auto& stretch : state_.film->shortened(worthASign)) {
        if (stretch.from >= state_.shown || stretch.to < s.from) continue;
        const double from = std::max(s.x(stretch.from), double(s.left));
        const double to = std::min(s.x(stretch.to), end);
        for (int i = 0; i < lanes && from < to; ++i) {
            const int y = laneY(static_cast<Lane>(i));
            p.setPen(QPen(panelColour(Tone::Panel), five_ ? 2 : 4, Qt::DotLine));
            p.drawLine(QPointF(from, y), QPointF(to, y));
        }
    }
    const double ruler = area().height() - 19;
    p.setPen(QPen(panelColour(Tone::Border), 1));
    for (const double x : rulerTicks(*state_.film, s, state_.shown).places)
        p.drawLine(QPointF(std::floor(x) + 0.5, ruler - 3), QPointF(std::floor(x) + 0.5, ruler));
    if (five_) {
        p.setFont(textFont(12));
        p.setPen(panelColour(Tone::InkSoft));
        for (int i = 0; i < laneCount; ++i)
            p.drawText(QRectF(0, laneY(static_cast<Lane>(i)) - 8, s.left - 10, 16),
                       Qt::AlignRight | Qt::AlignVCenter, laneName(static_cast<Lane>(i)));
    }
    // A bar tells which part of the run this is, unless the words of milestones stand in its place.
    if (window_.isWhole() || (!five_ && !state_.milestones.empty())) return;
    line(s.left, s.right(), 3, Tone::Line, 4);
    const double part = s.width / window_.room();
    line(s.left + window_.from() * part, s.left + window_.to() * part, 3, Tone::InkFaint, 4);
}

void TimelineLane::paintSign(QPainter& p, const Mark& mark, double x, int y) const {
    p.setPen(Qt::NoPen);
    p.setBrush(panelColour(mark.style.tone));
    switch (mark.style.sign) {
    case MarkStyle::Sign::Dot: break;
    case MarkStyle::Sign::Act: p.drawEllipse(QPointF(x, y), 4, 4); break;
    case MarkStyle::Sign::Fault:
        p.setPen(QPen(panelColour(Tone::Panel), 1));
        p.drawPath(boltGlyph().translated(x, y - (five_ ? 9 : 19)));
        break;
    case MarkStyle::Sign::Snapshot: {
        const double top = y - (five_ ? 6 : 18);
        p.setPen(QPen(panelColour(Tone::Ink), 1.4));
        p.setBrush(panelColour(Tone::Panel));
        p.drawRoundedRect(QRectF(x - 8, top, 16, 12), 2.5, 2.5);
        p.drawEllipse(QPointF(x, top + 6), 3, 3);
        break;
    }
    }
}

void TimelineLane::paintMarks(QPainter& p) const {
    const TimeScale s = scale();
    std::array<double, laneCount> last;
    last.fill(-10);
    const auto visible = [&](const Mark& mark) {
        return mark.movie <= state_.shown && mark.movie >= s.from &&
               mark.movie <= s.from + s.length;
    };
    const double radius = five_ ? 2.4 : 3;
    p.setPen(Qt::NoPen);
    for (const Mark& mark : marks_) {
        if (!visible(mark) || mark.style.sign != MarkStyle::Sign::Dot) continue;
        const double x = s.x(mark.movie);
        double& before = last[five_ ? static_cast<std::size_t>(mark.style.lane) : 0];
        if (!five_ && !detailed_ && !isNotable(mark.style)) continue;
        if (x - before < 1.5) continue; // they would lie on one another
        before = x;
        p.setBrush(panelColour(mark.style.tone));
        p.drawEllipse(QPointF(x, laneY(mark.style.lane)), radius, radius);
    }
    for (const Mark& mark : marks_)
        if (visible(mark) && mark.style.sign != MarkStyle::Sign::Dot)
            paintSign(p, mark, s.x(mark.movie), laneY(mark.style.lane));
}

// The words of each stand above the lane, as far as the next one leaves them room.
void TimelineLane::paintMilestones(QPainter& p) const {
    constexpr double leastWords = 50, besideSigns = 14;
    const TimeScale s = scale();
    const auto xAt = [&](double movie) {
        return std::clamp(s.x(movie), double(s.left), double(s.right()));
    };
    const QFontMetricsF metrics(textFont(12));
    const double y = laneY(Lane::You);
    double taken = s.left + besideSigns;
    p.setFont(textFont(12));
    for (auto one = state_.milestones.begin(); one != state_.milestones.end(); ++one) {
        if (one->to < s.from || one->from > s.from + s.length) continue;
        const double from = xAt(one->from), to = xAt(one->to);
        const Tone tone = to > from ? Tone::Pending : Tone::Ink;
        p.setPen(QPen(panelColour(tone), 6, Qt::SolidLine, Qt::RoundCap));
        p.drawLine(QPointF(from, y), QPointF(std::max(to, from + 0.1), y));
        const double end = one + 1 == state_.milestones.end() ? s.right() : xAt(one[1].from) - 8;
        const double wide = metrics.horizontalAdvance(one->says) + 1;
        const double left = std::max(taken, std::min(from - 3, end - wide));
        if (end - left < std::min(leastWords, wide - 1)) continue;
        p.fillRect(QRectF(left - 2, 0, std::min(wide, end - left) + 4, y - 5),
                   panelColour(Tone::Panel));
        p.setPen(panelColour(Tone::InkSoft));
        p.drawText(QPointF(left, y - 10),
                   metrics.elidedText(one->says, Qt::ElideRight, end - left));
        taken = std::min(left + wide, end) + 8;
    }
}

// Above the lanes, where the cursor's label does not hide one.
void TimelineLane::paintForks(QPainter& p) const {
    const TimeScale s = scale();
    p.setBrush(Qt::NoBrush);
    p.setPen(QPen(panelColour(Tone::Ink), 1.4, Qt::SolidLine, Qt::RoundCap));
    for (const ForkMark& fork : state_.forks) {
        const double x = forkSignX(fork);
        if (x >= s.left && x <= s.right()) p.drawPath(forkSign({x, 8}));
    }
}

void TimelineLane::paintLabels(QPainter& p) const {
    p.setFont(monoFont(12));
    const double top = area().height() - 18;
    for (const RulerLabel& label : labels_) {
        const QRectF box(label.left, top, label.width, pillHeight);
        if (label.kind == RulerLabel::Kind::Fork) {
            p.setPen(QPen(panelColour(Tone::Border), 1));
            p.setBrush(panelColour(Tone::Hover));
            p.drawRoundedRect(box.adjusted(.5, .5, -.5, -.5), 8, 8);
            p.setBrush(Qt::NoBrush);
            p.setPen(QPen(panelColour(Tone::Ink), 1.4, Qt::SolidLine, Qt::RoundCap));
            p.drawPath(forkSign({label.left + 9, top + pillHeight / 2}));
            p.drawText(box.adjusted(18, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter, label.text);
            continue;
        }
        p.setPen(panelColour(Tone::InkSoft));
        p.drawText(box, Qt::AlignCenter, label.text);
        if (label.kind != RulerLabel::Kind::Moment) continue;
        const double x = std::floor(label.at) + 0.5;
        p.drawLine(QPointF(x, top - 6), QPointF(x, top));
    }
}

void TimelineLane::paintCursor(QPainter& p) const {
    const TimeScale s = scale();
    const double x = s.x(state_.movieMs);
    if (x < s.left - 1 || x > s.right() + 1) return;
    const QString now =
        QString::fromStdString(sim::clockText(state_.film->simulatedAt(state_.movieMs), 3));
    const QFont font = monoFont(12, semiBold);
    const double width = QFontMetricsF(font).horizontalAdvance(now) + 18;
    const double top = area().height() - 18;
    const double least = five_ ? s.left - 4.0 : 0.0; // beside the lanes' names
    const double left = std::clamp(x - width / 2, least, area().width() - width - 2);
    const QRectF pill(left, top, width, pillHeight);
    p.setPen(Qt::NoPen);
    // A label that the pill would cover in part is hidden whole.
    p.setBrush(panelColour(Tone::Panel));
    for (const RulerLabel& label : labels_)
        if (label.left < pill.right() + 6 && label.left + label.width > pill.left() - 6)
            p.drawRect(QRectF(label.left - 1, top, label.width + 2, 18));
    p.setBrush(panelColour(Tone::Ink));
    if (five_) {
        p.setPen(QPen(panelColour(Tone::Ink), 2));
        p.drawLine(QPointF(x, 4), QPointF(x, top + 4));
        p.setPen(Qt::NoPen);
    } else {
        p.drawEllipse(QPointF(x, laneY(Lane::You)), 8, 8);
    }
    p.drawRoundedRect(pill, pillHeight / 2, pillHeight / 2);
    p.setPen(panelColour(Tone::Canvas));
    p.setFont(font);
    p.drawText(pill, Qt::AlignCenter, now);
}

} // namespace maqueta::views
