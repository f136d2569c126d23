#include "views/timeline/timeline_bar.h"

#include "views/chrome/widgets.h"
#include "views/style/colours.h"
#include "views/style/fonts.h"

#include <QEvent>
#include <QPainter>

#include <cmath>

namespace maqueta::views {
namespace {

constexpr int lowBar = 52;
constexpr int tallBar = 98;
constexpr int widthForWords = 860; // Below it the panels' buttons show their icons alone.

} // namespace

TimelineBar::TimelineBar(QWidget* parent)
    : QWidget(parent), transport_(new Transport(this)), lane_(new TimelineLane(this)) {
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    newRow(this, {0, 0, 10, 0}, 4, {transport_, {lane_, 1}});
    fit();
}

void TimelineBar::setState(const TimelineState& state) {
    transport_->setState(state.playing, state.pacing, state.rate);
    lane_->setState(state);
}

void TimelineBar::addButton(QWidget* button) {
    button->setFocusPolicy(button->inherits("QLabel") ? Qt::NoFocus : Qt::TabFocus);
    static_cast<QBoxLayout*>(layout())->insertWidget(layout()->count() - int(openers_.size()),
                                                     button, 0, Qt::AlignVCenter);
    button->hide();
}

void TimelineBar::addOpener(QToolButton* opener) {
    layout()->addWidget(opener);
    openers_ << opener;
    opener->show();
}

void TimelineBar::setLanes(Lanes lanes) {
    lanes_ = lanes;
    fit();
}

void TimelineBar::fit() {
    const bool five = lanes_ == Lanes::Five;
    const int height = five ? tallBar : lowBar;
    const double larger = boxScale();
    lane_->enlarge(larger);
    setFixedHeight(int(std::lround(height * larger)));
    transport_->setShape(this->height());
    lane_->setLanes(five);
}

int TimelineBar::xOf(double movie) const {
    return lane_->x() + int(lane_->xOf(movie));
}

QRect TimelineBar::playButton() const {
    return transport_->playButton().translated(transport_->pos());
}

void TimelineBar::changeEvent(QEvent* event) {
    if (event->type() == QEvent::StyleChange) fit();
    QWidget::changeEvent(event);
}

void TimelineBar::resizeEvent(QResizeEvent*) {
    const bool roomy = width() >= scaled(widthForWords);
    for (QToolButton* opener : std::as_const(openers_)) {
        opener->setToolButtonStyle(roomy ? Qt::ToolButtonTextBesideIcon : Qt::ToolButtonIconOnly);
        opener->setIconSize(QSize(scaled(16), scaled(16)));
    }
}

void TimelineBar::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.fillRect(rect(), panelColour(Tone::Panel));
}

} // namespace maqueta::views
