#include "views/timeline/timeline_lane.h"

#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"
#include "views/style/as_is.h"
#include "views/style/drawing.h"
#include "views/style/fonts.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"
#include "views/timeline/lane_access.h"
#include "views/timeline/lane_signs.h"

#include <QAccessible>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QToolTip>
#include <QWheelEvent>

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>

namespace maqueta::views {
namespace {

constexpr int rightAir = 26;
constexpr int namesWidth = 116; // of the lanes' names
constexpr int leftAir = 10;
constexpr double laneZoomStep = 1.25;
constexpr int pageBarHeight = 8; // of what takes the mouse; painted it is thinner
constexpr int hitRadius = 5;
constexpr double forkSignHeight = 14;
constexpr double keyPan = 0.2; // of the window
constexpr double laneGoalRadius = 9;
constexpr sim::Duration worthASign = sim::seconds(10);

} // namespace

TimelineLane::TimelineLane(QWidget* parent) : QWidget(parent) {
    static const bool access = (installLaneAccess(), true);
    Q_UNUSED(access);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    setMouseTracking(true);
    setClickable(this);
    retranslate();
    onStyleChange(this, [this] { invalidate(); });
}

void TimelineLane::retranslate() {
    setAccessibleName(tr("Timeline"));
    setAccessibleDescription(
        tr("Left and Right go by step, with Shift by event; Home and End go to the beginning and "
           "to the newest moment; Space plays and pauses; plus and minus zoom."));
}

void TimelineLane::invalidate() {
    stale_ = true;
    update();
}

void TimelineLane::setState(const TimelineState& state) {
    const bool marksChanged =
        state.beats != state_.beats || (state_.film && state.film && state.shown < state_.shown);
    const bool moved = state.movieMs != state_.movieMs;
    stale_ |= marksChanged || state.forks != state_.forks || state.milestones != state_.milestones;
    const bool framed = state.framed != state_.framed;
    state_ = state;
    window_.follow(state_.movieMs, state_.shown);
    if (framed) window_.frame(state.framed.first, state.framed.second);
    if (marksChanged && state_.film && state_.beats) marks_ = marksOf(*state_.film, *state_.beats);
    if (moved && hasFocus()) {
        QAccessibleValueChangeEvent change(this, valueText());
        QAccessible::updateAccessibility(&change);
    }
    update();
}

void TimelineLane::setLanes(bool five) {
    if (five_ == five) return;
    five_ = five;
    invalidate();
}

void TimelineLane::enlarge(double factor) {
    if (factor == enlarged_) return;
    enlarged_ = factor;
    invalidate();
}

TimeScale TimelineLane::scale() const {
    const int left = five_ ? namesWidth : leftAir;
    return {window_.from(), window_.length(), left,
            std::max(1, int(area().width()) - left - rightAir)};
}

int TimelineLane::laneY(Lane lane) const {
    return five_ ? 12 + 14 * static_cast<int>(lane) : 20;
}

std::vector<RulerLabel> TimelineLane::labels() const {
    if (!state_.film) return {};
    const QFontMetrics metrics(monoFont(12));
    const RulerInput input{
        .film = *state_.film,
        .scale = scale(),
        .shown = state_.shown,
        .forks = state_.forks,
        .widthOf = [&](const QString& text) { return double(metrics.horizontalAdvance(text)); }};
    return rulerLabels(input);
}

QString TimelineLane::valueText() const {
    if (!state_.film) return {};
    const auto clock = [&](double movie, int decimals) {
        return clockLabel(state_.film->simulatedAt(movie), decimals);
    };
    return tr("%1 of %2").arg(clock(state_.movieMs, 3), clock(state_.shown, 0));
}

void TimelineLane::zoomIn() {
    window_.zoom(laneZoomStep * laneZoomStep, state_.movieMs);
    update();
}

void TimelineLane::zoomOut() {
    window_.zoom(1 / (laneZoomStep * laneZoomStep), state_.movieMs);
    update();
}

void TimelineLane::showWhole() {
    window_.showWhole();
    update();
}

// Where a fork's sign stands. When another sign stands at that moment, it is put left of it,
// because that act is often what began the branch.
double TimelineLane::forkSignX(const ForkMark& fork) const {
    constexpr double apart = 12;
    const TimeScale s = scale();
    const double x = s.x(state_.film->movieAt(fork.at));
    const bool taken = std::ranges::any_of(marks_, [&](const Mark& mark) {
        return mark.style.sign != MarkStyle::Sign::Dot && mark.movie <= state_.shown &&
               std::abs(s.x(mark.movie) - x) < apart;
    });
    return taken ? std::max(x - apart, double(s.left)) : x;
}

const ForkMark* TimelineLane::forkAt(QPoint p) const {
    if (!state_.film) return nullptr;
    std::optional<quint32> branch; // of the pill there
    for (const RulerLabel& label : labels_)
        if (label.kind == RulerLabel::Kind::Fork && p.x() >= label.left &&
            p.x() <= label.left + label.width && p.y() >= area().height() - 20)
            branch = label.branch;
    for (const ForkMark& fork : state_.forks) {
        const double x = forkSignX(fork);
        const bool sign = p.y() < forkSignHeight && std::abs(x - p.x()) <= hitRadius &&
                          x >= scale().left && x <= scale().right();
        if (sign || branch == fork.branch) return &fork;
    }
    return nullptr;
}

const Mark* TimelineLane::markAt(QPoint p) const {
    const TimeScale s = scale();
    const Mark* best = nullptr;
    double nearest = 1e9;
    for (const Mark& mark : marks_) {
        if (mark.movie > state_.shown) break;
        const double dx = std::abs(s.x(mark.movie) - p.x());
        const int dy = std::abs(laneY(mark.style.lane) - p.y());
        const bool sign = mark.style.sign != MarkStyle::Sign::Dot;
        const int radius = sign ? hitRadius + 3 : hitRadius;
        if (dx > radius || (five_ && dy > 7)) continue;
        const double distance = dx - (sign ? 10 : 0);
        if (distance >= nearest) continue;
        nearest = distance;
        best = &mark;
    }
    return best;
}

bool TimelineLane::onPageBar(QPoint p) const {
    return !window_.isWhole() && p.y() <= pageBarHeight;
}

void TimelineLane::scrubTo(QPoint p) {
    Q_EMIT scrubbed(std::clamp(scale().movie(p.x()), 0.0, state_.shown));
}

void TimelineLane::mousePressEvent(QMouseEvent* event) {
    const QPoint at = inUnits(event->position());
    if (event->button() == Qt::MiddleButton) {
        panning_ = true;
        panFrom_ = at;
        return;
    }
    if (event->button() != Qt::LeftButton) return QWidget::mousePressEvent(event);
    // The cursor may lie on a goal's sign, and must stay within reach.
    const bool onCursor = std::abs(scale().x(state_.movieMs) - at.x()) <= hitRadius;
    if (const GoalMark* goal = onCursor ? nullptr : goalAt(at)) return Q_EMIT goalChosen(goal->id);
    if (const ForkMark* fork = forkAt(at)) {
        Q_EMIT forkChosen(fork->branch, event->globalPosition().toPoint());
        return;
    }
    if (onPageBar(at)) {
        // A click beside the shown page brings the page to the pointer.
        const TimeScale s = scale();
        const double movie = (at.x() - s.left) * window_.room() / s.width;
        window_.reveal(movie);
        paging_ = true;
        panFrom_ = at;
        update();
        return;
    }
    dragging_ = true;
    // A click near a sign goes to the exact moment of the sign.
    const Mark* mark = markAt(at);
    if (mark && mark->style.sign != MarkStyle::Sign::Dot)
        Q_EMIT scrubbed(mark->movie);
    else
        scrubTo(at);
}

void TimelineLane::mouseMoveEvent(QMouseEvent* event) {
    const QPoint at = inUnits(event->position());
    if (dragging_) return scrubTo(at);
    if (!panning_ && !paging_) {
        setCursor(onPageBar(at) && !forkAt(at) ? Qt::SizeHorCursor : Qt::PointingHandCursor);
        return;
    }
    const double moved = (at.x() - panFrom_.x()) / double(scale().width);
    window_.pan(paging_ ? moved * window_.room() : -moved * window_.length());
    panFrom_ = at;
    update();
}

void TimelineLane::mouseReleaseEvent(QMouseEvent*) {
    dragging_ = panning_ = paging_ = false;
}

void TimelineLane::mouseDoubleClickEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton) showWhole();
}

// The wheel zooms at the pointer; with Shift, or sideways, it moves along.
void TimelineLane::wheelEvent(QWheelEvent* event) {
    const QPoint turned = event->angleDelta();
    const bool sideways = std::abs(turned.x()) > std::abs(turned.y());
    if (sideways || event->modifiers() & Qt::ShiftModifier) {
        const int by = sideways ? turned.x() : turned.y();
        window_.pan(-by / 120.0 * keyPan * window_.length());
    } else {
        window_.zoom(std::pow(laneZoomStep, turned.y() / 120.0),
                     scale().movie(event->position().x() / enlarged_));
    }
    event->accept();
    update();
}

void TimelineLane::keyPressEvent(QKeyEvent* event) {
    const bool shift = event->modifiers() & Qt::ShiftModifier;
    switch (event->key()) {
    case Qt::Key_Left: shift ? Q_EMIT stepEventBack() : Q_EMIT stepBack(); return;
    case Qt::Key_Right: shift ? Q_EMIT stepEvent() : Q_EMIT stepForward(); return;
    case Qt::Key_Home: Q_EMIT scrubbed(0); return;
    case Qt::Key_End: Q_EMIT scrubbed(state_.shown); return;
    case Qt::Key_Space:
        if (!event->isAutoRepeat()) Q_EMIT playToggled();
        return;
    case Qt::Key_Plus: return zoomIn();
    case Qt::Key_Minus: return zoomOut();
    case Qt::Key_0: return showWhole();
    default: QWidget::keyPressEvent(event);
    }
}

void TimelineLane::resizeEvent(QResizeEvent* event) {
    stale_ = true;
    QWidget::resizeEvent(event);
}

bool TimelineLane::event(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
        invalidate();
    }
    const QEvent::Type type = event->type();
    if (type == QEvent::Enter || type == QEvent::Leave || type == QEvent::FocusIn ||
        type == QEvent::FocusOut) {
        detailed_ = underMouse() || hasFocus();
        invalidate();
    }
    if (type != QEvent::ToolTip) return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const QPoint at = inUnits(help->pos());
    if (const GoalMark* goal = goalAt(at)) {
        QToolTip::showText(help->globalPos(), shownAsIs(goal->says), this);
    } else if (const ForkMark* fork = forkAt(at)) {
        QToolTip::showText(help->globalPos(),
                           shownAsIs(tr("%1 goes another way from here").arg(fork->name)), this);
    } else if (const Mark* mark = markAt(at)) {
        const cluster::Beat& beat = (*state_.beats)[mark->beat];
        QToolTip::showText(
            help->globalPos(),
            shownAsIs(QStringLiteral("%1  %2: %3")
                          .arg(clockLabel(beat.at, 3), beatPart(beat), beatSentence(beat))),
            this);
    } else if (state_.film) {
        const sim::Duration step = rulerTicks(*state_.film, scale(), state_.shown).step;
        QToolTip::showText(
            help->globalPos(),
            shownAsIs(tr("The ticks are %1 s apart. They crowd where little happened.")
                          .arg(QLocale().toString(step.seconds()))),
            this);
    }
    return true;
}

// An exercise's goals stand where they were met, and its rules where they were broken.
void TimelineLane::setGoals(std::vector<TimelineGoal> goals) {
    std::ranges::stable_sort(goals, {}, &TimelineGoal::at);
    goals_ = std::move(goals);
    update();
}

void TimelineLane::revealGoal(int id) {
    for (const TimelineGoal& goal : goals_) {
        if (goal.mark.id != id || !state_.film) continue;
        const double movie = state_.film->movieAt(goal.at);
        window_.reveal(movie);
    }
    update();
}

// Signs of one moment stand side by side.
std::vector<std::pair<const GoalMark*, QPointF>> TimelineLane::goalPlaces() const {
    std::vector<std::pair<const GoalMark*, QPointF>> places;
    const TimeScale s = scale();
    double free = 0;
    for (const TimelineGoal& goal : goals_) {
        const double x = state_.film ? s.x(state_.film->movieAt(goal.at)) : -1;
        if (x < s.left || x > s.right()) continue;
        places.emplace_back(&goal.mark, QPointF(std::max(x, free), laneY(Lane::You)));
        free = places.back().second.x() + 2 * laneGoalRadius + 2;
    }
    return places;
}

const GoalMark* TimelineLane::goalAt(QPoint p) const {
    for (const auto& [mark, centre] : goalPlaces())
        if (QLineF(centre, p).length() <= laneGoalRadius) return mark;
    return nullptr;
}

void TimelineLane::paintGoals(QPainter& p) const {
    Drawing d(p, panelLook());
    for (const auto& [mark, centre] : goalPlaces()) {
        if (mark->chosen) drawChosenRing(d, centre, laneGoalRadius);
        drawGoalSign(d, centre, laneGoalRadius, mark->sign);
    }
}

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
    SmoothPainter p(&ground_);
    p.scale(enlarged_, enlarged_);
    paintGround(p);
    paintMarks(p);
    if (!five_) paintMilestones(p);
    paintForks(p);
    paintRulerLabels(p, labels_, area().height() - 18);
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
            paintMarkSign(p, mark.style, s.x(mark.movie), laneY(mark.style.lane), five_);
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
    for (const ForkMark& fork : state_.forks) {
        const double x = forkSignX(fork);
        if (x >= s.left && x <= s.right()) paintForkSign(p, {x, 8});
    }
}

void TimelineLane::paintCursor(QPainter& p) const {
    const TimeScale s = scale();
    const double x = s.x(state_.movieMs);
    if (x < s.left - 1 || x > s.right() + 1) return;
    const QString now = clockLabel(state_.film->simulatedAt(state_.movieMs), 3);
    const QFont font = monoFont(12, semiBold);
    const double width = QFontMetricsF(font).horizontalAdvance(now) + 18;
    const double top = area().height() - 18;
    const double least = five_ ? s.left - 4.0 : 0.0; // beside the lanes' names
    const double left = std::clamp(x - width / 2, least, area().width() - width - 2);
    const QRectF pill(left, top, width, lanePillHeight);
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
    p.drawRoundedRect(pill, lanePillHeight / 2, lanePillHeight / 2);
    p.setPen(panelColour(Tone::Canvas));
    p.setFont(font);
    p.drawText(pill, Qt::AlignCenter, now);
}

} // namespace maqueta::views
