#include "views/lessons/lesson_strip.h"

#include "views/style/as_is.h"
#include "views/style/colours.h"
#include "views/style/fonts.h"

#include <QEvent>
#include <QPainter>

namespace maqueta::views {
namespace {

constexpr int cardStrip = 38;
constexpr int cardMargin = 10;

} // namespace

LessonButton::LessonButton(const LessonCard& card, QWidget* parent)
    : QToolButton(parent), card_(card) {
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setFixedHeight(tallness());
    setFocusPolicy(Qt::TabFocus);
    setAccessibleName(card.title);
    setAccessibleDescription(card.subtitle);
    setToolTip(shownAsIs(card.title + QStringLiteral(": ") + card.subtitle));
}

void LessonButton::setTheme(Theme theme) {
    theme_ = theme;
    update();
}

void LessonButton::setPlaying(bool playing) {
    playing_ = playing;
    update();
}

void LessonButton::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const bool marked = playing_ || hasFocus();
    p.setPen(QPen(colour(marked ? Tone::Leader : Tone::Border, theme_), marked ? 2 : 1));
    p.setBrush(colour(underMouse() || isDown() ? Tone::Hover : Tone::Canvas, theme_));
    p.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 9, 9);
    const QFont font = panelFont(13, semiBold);
    p.setFont(font);
    p.setPen(colour(Tone::Ink, theme_));
    const QRect room = rect().adjusted(cardMargin, 0, -cardMargin, 0);
    p.drawText(room, Qt::AlignVCenter | Qt::AlignLeft,
               QFontMetrics(font).elidedText(card_.title, Qt::ElideRight, room.width()));
}

LessonStrip::LessonStrip(QWidget* parent)
    : QWidget(parent)
    , row_(new QHBoxLayout(this))
    , watch_(new QLabel(this))
    , hide_(new QToolButton(this)) {
    setObjectName(QStringLiteral("lessonStrip"));
    setAttribute(Qt::WA_StyledBackground);
    setFixedHeight(scaled(cardStrip));
    row_->setContentsMargins(12, 3, 8, 4);
    row_->setSpacing(8);
    watch_->setObjectName(QStringLiteral("soft"));
    watch_->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred); // the cards give way
    hide_->setText(QStringLiteral("×"));
    hide_->setFocusPolicy(Qt::TabFocus);
    row_->addWidget(watch_);
    row_->addWidget(hide_);
    connect(hide_, &QToolButton::clicked, this, &LessonStrip::hideWanted);
    retranslate();
}

void LessonStrip::retranslate() {
    watch_->setText(tr("Watch"));
    hide_->setToolTip(tr("Hide the lessons; the Lessons menu has them, too"));
    hide_->setAccessibleName(tr("Hide the lessons"));
}

void LessonStrip::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) retranslate();
    if (event->type() == QEvent::StyleChange) {
        setFixedHeight(scaled(cardStrip));
        for (LessonButton* card : cards_) card->setFixedHeight(LessonButton::tallness());
    }
    QWidget::changeEvent(event);
}

void LessonStrip::setCards(const QVector<LessonCard>& cards) {
    qDeleteAll(cards_);
    cards_.clear();
    for (const LessonCard& card : cards) {
        auto* button = new LessonButton(card, this);
        connect(button, &QToolButton::clicked, this, [this, id = card.id] { Q_EMIT chosen(id); });
        row_->insertWidget(row_->count() - 1, button, 1);
        cards_.append(button);
    }
    for (LessonButton* card : cards_) setTabOrder(card, hide_); // which comes last
    setTheme(theme_);
    setPlaying(playing_);
}

void LessonStrip::setTheme(Theme theme) {
    theme_ = theme;
    for (LessonButton* card : cards_) card->setTheme(theme);
}

void LessonStrip::setPlaying(const QString& id) {
    playing_ = id;
    for (LessonButton* card : cards_) card->setPlaying(card->id() == id);
}

} // namespace maqueta::views
