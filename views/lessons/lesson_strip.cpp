#include "views/lessons/lesson_strip.h"

#include "views/style/as_is.h"
#include "views/style/colours.h"
#include "views/style/fonts.h"

#include <QEvent>
#include <QPainter>

namespace maqueta::views {
namespace {

constexpr int cardStrip = 52;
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
    const bool touched = underMouse() || isDown();
    const Tone edge = marked ? Tone::Leader : touched ? Tone::Ink : Tone::Line;
    p.setPen(QPen(colour(edge, theme_), marked ? 2 : 1));
    p.setBrush(colour(Tone::Hover, theme_));
    p.drawRoundedRect(QRectF(rect()).adjusted(1.5, 1.5, -1.5, -1.5), 9, 9);

    const QFont title = panelFont(13, semiBold), subtitle = panelFont(12);
    const QRectF room = QRectF(rect()).adjusted(cardMargin, 0, -cardMargin, 0);
    const double middle = height() / 2.0;
    const auto write = [&](const QString& text, const QFont& font, Tone tone, double base) {
        p.setFont(font);
        p.setPen(colour(tone, theme_));
        p.drawText(QPointF(room.left(), base),
                   QFontMetricsF(font).elidedText(text, Qt::ElideRight, room.width()));
    };
    write(card_.title, title, Tone::Ink, middle - scaled(3));
    write(card_.subtitle, subtitle, Tone::InkSoft, middle + scaled(13));

    // The sign of a player says that the card starts something.
    const double side = scaled(8);
    if (QFontMetricsF(title).horizontalAdvance(card_.title) + 2 * side > room.width()) return;
    const QPointF tip(room.right(), middle - side);
    p.setPen(Qt::NoPen);
    p.setBrush(colour(Tone::Leader, theme_));
    p.drawPolygon(QPolygonF(
        QList<QPointF>{tip, tip + QPointF(-side, -side * 0.6), tip + QPointF(-side, side * 0.6)}));
}

// Cards are as wide as their words ask for, so a long line takes the room that a short one leaves.
QSize LessonButton::sizeHint() const {
    const int title = QFontMetrics(panelFont(13, semiBold)).horizontalAdvance(card_.title);
    const int subtitle = QFontMetrics(panelFont(12)).horizontalAdvance(card_.subtitle);
    return {std::max(title + scaled(16), subtitle) + 2 * cardMargin + 2, tallness()};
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
    row_->setSpacing(6);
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
        row_->insertWidget(row_->count() - 1, button, button->sizeHint().width());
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
