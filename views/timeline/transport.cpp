#include "views/timeline/transport.h"

#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"
#include "views/style/as_is.h"
#include "views/style/colours.h"
#include "views/style/drawing.h"
#include "views/style/fonts.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <QEvent>
#include <QPainter>
#include <QPainterPath>

#include <cmath>

namespace maqueta::views {
namespace {

QPainterPath triangleAt(QPointF c, double direction) {
    return polygon({c + QPointF(-7 * direction, -10), c + QPointF(7 * direction, 0),
                    c + QPointF(-7 * direction, 10)});
}

QString rateText(double rate) {
    return shownLocale().toString(rate, 'g', 4);
}

} // namespace

TransportButton::TransportButton(Role role, QWidget* parent)
    : QAbstractButton(parent), role_(role) {
    setClickable(this);
    setAttribute(Qt::WA_Hover);
}

void TransportButton::setPlaying(bool playing) {
    if (playing_ == playing) return;
    playing_ = playing;
    update();
}

void TransportButton::enlarge(double factor) {
    factor_ = factor;
    update();
}

void TransportButton::paintEvent(QPaintEvent*) {
    SmoothPainter p(this);
    const QColor ink = panelColour(Tone::Ink);
    if (role_ == Role::Speed) return paintText(p);
    const QRectF box(QPointF(), QSizeF(size()) / factor_);
    const QPointF c = box.center();
    p.scale(factor_, factor_);
    if (role_ != Role::Play && (underMouse() || isDown())) {
        fillRounded(p, box, 7, panelColour(Tone::Hover));
    }
    p.setBrush(Qt::NoBrush);
    p.setPen(roundPen(ink, 1.9));
    switch (role_) {
    case Role::Begin:
        p.drawPath(triangleAt(c + QPointF(3, 0), -1));
        p.drawLine(c + QPointF(-8, -10), c + QPointF(-8, 10));
        break;
    case Role::Back: p.drawPath(triangleAt(c, -1)); break;
    case Role::Forward: p.drawPath(triangleAt(c, 1)); break;
    default: {
        p.setPen(Qt::NoPen);
        p.setBrush(underMouse() ? panelColour(Tone::InkSoft) : ink);
        p.drawEllipse(c, 18, 18);
        const QColor canvas = panelColour(Tone::Canvas);
        if (playing_) {
            p.setPen(QPen(canvas, 4, Qt::SolidLine, Qt::FlatCap));
            for (const double dx : {-5.0, 5.0}) p.drawLine(c + QPointF(dx, -8), c + QPointF(dx, 8));
        } else {
            p.setBrush(canvas);
            p.drawPath(triangleAt(c + QPointF(2, 0), 0.9));
        }
    }
    }
    if (!hasFocus()) return;
    p.setBrush(Qt::NoBrush);
    p.setPen(QPen(panelColour(Tone::Leader), 2));
    p.drawRoundedRect(box.adjusted(1, 1, -1, -1), role_ == Role::Play ? 20 : 7,
                      role_ == Role::Play ? 20 : 7);
}

void TransportButton::paintText(QPainter& p) const {
    const QRectF box = QRectF(rect()).adjusted(.5, .5, -.5, -.5);
    p.setPen(panelColour(underMouse() ? Tone::Ink : Tone::Border));
    p.drawRoundedRect(box, box.height() / 2, box.height() / 2);
    p.setPen(panelColour(Tone::Ink));
    p.setFont(textFont(12.5 * factor_, medium));
    p.drawText(box, Qt::AlignCenter, text());
    if (!hasFocus()) return;
    p.setBrush(Qt::NoBrush);
    p.setPen(QPen(panelColour(Tone::Leader), 2));
    p.drawRoundedRect(box.adjusted(.5, .5, -.5, -.5), box.height() / 2, box.height() / 2);
}

Transport::Transport(QWidget* parent) : QWidget(parent) {
    using Role = TransportButton::Role;
    const auto make = [this](Role role, auto run) {
        auto* button = new TransportButton(role, this);
        connect(button, &QAbstractButton::clicked, this, run);
        return button;
    };
    begin_ = make(Role::Begin, [this] { Q_EMIT toBegin(); });
    back_ = make(Role::Back, [this] { Q_EMIT stepBack(); });
    play_ = make(Role::Play, [this] { Q_EMIT playToggled(); });
    forward_ = make(Role::Forward, [this] { Q_EMIT stepForward(); });
    speed_ = make(Role::Speed, [this] { chooseSpeed(); });
    retranslate();
    place();
    onLanguageChange(this, [this] { retranslate(); });
}

void Transport::setShape(int height) {
    height_ = height;
    place();
}

void Transport::place() {
    const double larger = boxScale();
    const auto px = [&](double units) { return int(std::lround(units * larger)); };
    const int middle = height_ / 2;
    for (TransportButton* b : {begin_, back_, play_, forward_, speed_}) b->enlarge(larger);
    const auto put = [&](TransportButton* button, int x, int w, int h) {
        button->setGeometry(px(x), middle - px(h) / 2, px(w), px(h));
    };
    put(begin_, 14, 32, 32);
    put(back_, 48, 32, 32);
    put(play_, 84, 40, 40);
    put(forward_, 128, 32, 32);
    put(speed_, 168, 132, 27);
    setFixedWidth(px(302));
}

void Transport::setState(bool playing, diagram::Pacing pacing, double rate) {
    if (playing == playing_ && pacing == pacing_ && rate == rate_) return;
    playing_ = playing;
    pacing_ = pacing;
    rate_ = rate;
    retranslate();
}

void Transport::retranslate() {
    const auto say = [](TransportButton* button, const QString& name, const QString& keys) {
        button->setAccessibleName(name);
        button->setToolTip(
            shownAsIs(keys.isEmpty() ? name : QStringLiteral("%1 (%2)").arg(name, keys)));
    };
    say(begin_, tr("To the beginning"), tr("Home"));
    say(back_, tr("One step back"), tr("Left"));
    say(play_, playing_ ? tr("Pause") : tr("Play"), tr("Space"));
    say(forward_, tr("One step forward"), tr("Right"));
    play_->setPlaying(playing_);
    speed_->setText((pacing_ == diagram::Pacing::Story ? tr("Auto %1×") : tr("Real time %1×"))
                        .arg(rateText(rate_)));
    speed_->setToolTip(tr("Speed ([ slower, ] faster)"));
    speed_->setAccessibleName(tr("Speed: %1").arg(speed_->text()));
    speed_->update();
}

void Transport::chooseSpeed() {
    QMenu menu(this);
    auto* more = new QMenu(tr("More speeds"), &menu);
    const auto add = [&](diagram::Pacing pacing, const QString& text, std::array<double, 3> usual) {
        for (const double rate : diagram::speedsOf(pacing)) {
            const bool chosen = pacing_ == pacing && rate_ == rate;
            QMenu& place = chosen || std::ranges::count(usual, rate) > 0 ? menu : *more;
            QAction* action = place.addAction(text.arg(rateText(rate)));
            action->setCheckable(true);
            action->setChecked(chosen);
            connect(action, &QAction::triggered, this,
                    [this, pacing, rate] { Q_EMIT speedChosen(pacing, rate); });
        }
    };
    addHeading(menu, tr("Paced by what happens"));
    add(diagram::Pacing::Story, tr("Auto %1×"), {0.5, 1, 4});
    addHeading(menu, tr("The cluster's seconds in a second"));
    add(diagram::Pacing::Clock, tr("Real time %1×"), {1, 10, 60});
    menu.addSeparator();
    menu.addMenu(more);
    Q_EMIT speedMenuOpens(&menu);
    menu.exec(speed_->mapToGlobal(QPoint(0, -menu.sizeHint().height())));
}

} // namespace maqueta::views
