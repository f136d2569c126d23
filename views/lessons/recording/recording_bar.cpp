#include "views/lessons/recording/recording_bar.h"

#include "views/chrome/widgets.h"
#include "views/style/as_is.h"
#include "views/style/fonts.h"

#include <QBoxLayout>
#include <QEvent>
#include <QPainter>
#include <QPainterPath>
#include <QScrollArea>
#include <QScrollBar>

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr int pinLaneHeight = 68;
constexpr int cardGap = 10;
constexpr int cardsInset = 14;
constexpr int fullCard = 162, cardWithFoot = 150, cardWithoutFoot = 140, cardOfOneLine = 30;
constexpr int widthOfOneLine = 170;
constexpr int mostWireRoom = 52, leastWireRoom = 20;

int rowWidth(const QVector<QRect>& boxes) {
    return boxes.isEmpty() ? 0 : boxes.back().right() + 1;
}

// The wire goes down, across and down again, with round corners.
QPainterPath pinWire(QPointF from, double across, QPointF to) {
    const double round = std::min({8.0, std::abs(to.x() - from.x()) / 2, to.y() - across});
    const double side = to.x() > from.x() ? round : -round;
    QPainterPath path(from);
    path.lineTo(from.x(), across - round);
    path.quadTo(from.x(), across, from.x() + side, across);
    path.lineTo(to.x() - side, across);
    path.quadTo(to.x(), across, to.x(), across + round);
    path.lineTo(to);
    return path;
}

} // namespace

RecordingBar::RecordingBar(QWidget* parent)
    : QWidget(parent)
    , transport_(new Transport(this))
    , lane_(new PinLane(this))
    , scroll_(new QScrollArea(this))
    , adding_(newNamed<QFrame>("addHere", this))
    , addTitle_(plainLabel("heading", adding_)) {
    scroll_->setWidget(new QWidget);
    scroll_->setFocusPolicy(Qt::NoFocus);
    scroll_->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto* list = new QBoxLayout(QBoxLayout::TopToBottom, adding_);
    list->setSizeConstraint(QLayout::SetNoConstraint);
    list->setSpacing(0);
    list->addWidget(addTitle_);
    for (const PinSign sign :
         {PinSign::Sentence, PinSign::Question, PinSign::Turn, PinSign::Goals, PinSign::Hint}) {
        addButtons_.append(new AddPinButton(sign, adding_));
        list->addWidget(addButtons_.back());
        connect(addButtons_.back(), &QToolButton::clicked, this,
                [this, sign] { Q_EMIT addWanted(sign); });
    }
    connect(lane_, &PinLane::placesChanged, this, qOverload<>(&QWidget::update));
    connect(scroll_->horizontalScrollBar(), &QScrollBar::valueChanged, this,
            qOverload<>(&QWidget::update));
    retranslate();
}

void RecordingBar::retranslate() {
    setAccessibleName(tr("The recording"));
    lane_->setAccessibleName(tr("Timeline with markers"));
    addTitle_->setText(tr("Add here"));
    addTitle_->setToolTip(tr("It goes where the cursor of the timeline is."));
    for (AddPinButton* button : std::as_const(addButtons_)) {
        button->setText(pinSignName(button->sign()));
        button->setToolTip(shownAsIs(button->text()));
    }
    place();
}

PinCard* RecordingBar::card(const QString& id) const {
    for (PinCard* one : cards_)
        if (one->facts().id == id) return one;
    return nullptr;
}

void RecordingBar::setTime(const TimelineState& time) {
    transport_->setState(time.playing, time.pacing, time.rate);
    lane_->setTime(time);
}

// A card stays the same widget for as long as its pin lives, because somebody may be typing in it.
void RecordingBar::setCards(const QVector<PinFacts>& cards, lessons::Language language,
                            const QString& chosen) {
    QVector<PinCard*> row;
    for (const PinFacts& facts : cards) {
        PinCard* one = card(facts.id);
        if (!one || one->facts().sign != facts.sign) {
            one = new PinCard(facts.sign, scroll_->widget());
            one->show();
            Q_EMIT cardMade(one);
        }
        one->setFacts(facts, language, facts.id == chosen);
        row.append(one);
    }
    const QVector<PinCard*> before = std::exchange(cards_, row);
    for (PinCard* gone : before) {
        if (row.contains(gone)) continue;
        // Qt would give the focus to the next card, which would move the cursor.
        if (gone->hasFocus() || gone->isAncestorOf(window()->focusWidget())) lane_->setFocus();
        gone->blockSignals(true); // The style sheet must still hear of its end.
        gone->hide();
        gone->deleteLater();
    }
    if (row != before) chainFocus();
    place();
    if (PinCard* shown = card(chosen))
        scroll_->ensureVisible(shown->geometry().center().x(), 0, shown->width() / 2, 0);
}

void RecordingBar::chainFocus() {
    QWidget* last = transport_->findChildren<QAbstractButton*>().constLast();
    QList<QWidget*> all;
    for (PinCard* one : std::as_const(cards_)) {
        // Tab leads through a card's texts first, because what is typed on a button is lost.
        QList<QWidget*> inside = one->findChildren<QWidget*>();
        std::stable_partition(inside.begin(), inside.end(), [](const QWidget* widget) {
            return qobject_cast<const WordsEdit*>(widget) != nullptr;
        });
        all << one << inside;
    }
    for (QWidget* next : all + adding_->findChildren<QWidget*>())
        if (next->focusPolicy() & Qt::TabFocus && !next->focusProxy())
            setTabOrder(std::exchange(last, next), next);
}

void RecordingBar::setRoom(int height) {
    if (std::exchange(room_, height) != height) place();
}

void RecordingBar::setHasTurn(bool has) {
    if (std::exchange(hasTurn_, has) != has) place();
}

void RecordingBar::place() {
    const int lane = scaled(pinLaneHeight);
    const int spare = room_ - lane - leastWireRoom - cardGap;
    const bool oneLine =
        spare < scaled(cardWithoutFoot) && std::ranges::none_of(cards_, &PinCard::isChosen);
    const int cards = oneLine ? scaled(cardOfOneLine)
                              : std::clamp(spare, scaled(cardWithoutFoot), scaled(fullCard));
    const int wires = std::clamp(room_ - lane - cards - cardGap, leastWireRoom,
                                 oneLine ? leastWireRoom : mostWireRoom);
    setFixedHeight(lane + wires + cards + cardGap);
    transport_->setShape(lane - 8);
    transport_->setGeometry(0, 8, transport_->width(), lane - 8);
    lane_->setGeometry(transport_->width(), 0, width() - transport_->width(), lane);

    placeAdding(oneLine);
    const int add = adding_->sizeHint().width();
    adding_->setGeometry(width() - cardsInset - add, lane + wires, add, cards);
    // The scroll bar has the margin below the cards.
    scroll_->setGeometry(cardsInset, lane + wires, adding_->x() - cardGap - cardsInset,
                         cards + cardGap);
    placeCards(cards, oneLine, cards >= scaled(cardWithFoot));
    update();
}

void RecordingBar::placeAdding(bool oneLine) {
    auto* list = static_cast<QBoxLayout*>(adding_->layout());
    list->setDirection(oneLine ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    list->setContentsMargins(8, oneLine ? 0 : 6, 8, oneLine ? 0 : 6);
    for (AddPinButton* button : std::as_const(addButtons_)) {
        button->setShort(oneLine);
        button->setVisible(button->sign() != PinSign::Turn || !hasTurn_);
    }
}

// The cards that are farthest from the chosen one become one line first, until the row fits.
void RecordingBar::placeCards(int height, bool oneLine, bool withFoot) {
    const int room = scroll_->width() - 2;
    const qsizetype chosen =
        std::ranges::find_if(cards_, &PinCard::isChosen) - cards_.begin(); // It may be the end.
    const qsizetype middle = chosen == cards_.size() ? 0 : chosen;
    QVector<bool> folded(cards_.size(), oneLine);
    qsizetype first = 0, last = cards_.size() - 1;
    while (first <= last && rowWidth(boxesOf(folded, height, 0)) > room) {
        const qsizetype next = middle - first > last - middle ? first++ : last--;
        folded[next] = next != chosen;
    }
    const int least = rowWidth(boxesOf(folded, height, 0));
    const int wanted = rowWidth(boxesOf(folded, height, 1));
    const QVector<QRect> boxes = boxesOf(
        folded, height, std::clamp(double(room - least) / std::max(1, wanted - least), 0.0, 1.0));
    for (qsizetype i = 0; i < cards_.size(); ++i) {
        cards_[i]->setShape(folded[i], withFoot);
        cards_[i]->setGeometry(boxes[i]);
    }
    scroll_->widget()->resize(rowWidth(boxes), height);
}

// Cards of one line stand below each other, in the order of time, as far as the height allows.
QVector<QRect> RecordingBar::boxesOf(const QVector<bool>& folded, int height, double more) const {
    constexpr int between = 4;
    const int lines = std::max(1, (height + between) / (scaled(cardOfOneLine) + between));
    const int step = (height + between) / lines;
    QVector<QRect> boxes;
    int line = 0;
    for (qsizetype i = 0; i < cards_.size(); ++i) {
        line = i > 0 && folded[i] && folded[i - 1] ? (line + 1) % lines : 0;
        const int x = line > 0 ? boxes.back().x() : i > 0 ? rowWidth(boxes) + cardGap : 0;
        const int least = folded[i] ? scaled(widthOfOneLine) : cards_[i]->leastWidth();
        boxes.append(
            {x, line * step, least + int(more * least / 4), folded[i] ? step - between : height});
    }
    return boxes;
}

QSize RecordingBar::sizeHint() const {
    return {0, height()};
}

void RecordingBar::resizeEvent(QResizeEvent*) {
    place();
}

void RecordingBar::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) retranslate();
    if (event->type() == QEvent::StyleChange && isVisible()) place();
    QWidget::changeEvent(event);
}

// Wires that run the same way get heights at which they do not cross.
void RecordingBar::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.fillRect(rect(), panelColour(Tone::Panel));
    p.setPen(panelColour(Tone::Line));
    p.drawLine(0, 0, width(), 0);
    p.setRenderHint(QPainter::Antialiasing);
    const double top = lane_->height() + 2, room = scroll_->y() - top - 2;
    for (qsizetype i = 0; i < cards_.size(); ++i) {
        const PinCard* one = cards_[i];
        const std::optional<QPointF> pin = lane_->placeOf(one->facts().id);
        const QPoint to = one->mapTo(this, QPoint(one->width() / 2, 0));
        if (!pin || one->y() > 0 || to.x() < scroll_->x() || to.x() > scroll_->geometry().right())
            continue;
        const QPointF from = *pin + lane_->pos();
        const double order = (double(i) + 0.5) / double(cards_.size());
        p.strokePath(pinWire(from, top + room * (to.x() < from.x() ? order : 1 - order), to),
                     one->isChosen() ? QPen(panelColour(Tone::Ink), 2)
                                     : QPen(panelColour(Tone::RoadLine), 1.2));
    }
}

} // namespace maqueta::views
