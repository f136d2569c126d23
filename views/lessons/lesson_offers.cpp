#include "views/lessons/lesson_offers.h"

#include "views/chrome/caption_strip.h"
#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"
#include "views/style/as_is.h"

#include <QEvent>

namespace maqueta::views {

LessonOffers::LessonOffers(QWidget* parent)
    : QWidget(parent), row_(newRow(this, {14, 0, 14, 0}, 8)), text_(plainLabel("question", this)) {
    setPanelName(this, "lessonOffers");
    row_->addWidget(text_);
    parent->installEventFilter(this);
    hide();
}

bool LessonOffers::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) settle();
    if (event->type() == QEvent::LanguageChange) fill();
    return QWidget::eventFilter(watched, event);
}

void LessonOffers::settle() {
    const bool remarks = state_.finished && state_.variants.isEmpty();
    setStyleFlag(text_, "remark", remarks);
    for (const QWidget* child : findChildren<QWidget*>()) child->ensurePolished();
    text_->setWordWrap(remarks);
    // A note has two lines, so that the sentence keeps its room.
    constexpr double ofItsLength = 0.56;
    const int length = int(text_->fontMetrics().horizontalAdvance(text_->text()) * ofItsLength);
    text_->setMinimumWidth(remarks ? length : 0);
    text_->setMaximumWidth(remarks ? length : QWIDGETSIZE_MAX);
    row_->invalidate();
    row_->activate();
    const int room = parentWidget()->width() - (state_.isLeft ? 0 : CaptionStrip::counterWidth());
    const int width = std::min(sizeHint().width(), room);
    setGeometry(room - width, 1, width, parentWidget()->height() - 1);
    raise();
    // The caption leaves the room of its counter free anyway.
    const int taken =
        isHidden() ? 0 : std::max(1, width - (state_.isLeft ? CaptionStrip::counterWidth() : 0));
    if (std::exchange(taken_, taken) != taken) Q_EMIT roomTaken(taken);
}

QToolButton* LessonOffers::button(const QString& text) {
    auto* made = newButton("answer", this);
    made->setText(menuAsIs(text));
    row_->addWidget(made);
    made->show(); // It counts when the bar is measured.
    buttons_.append(made);
    return made;
}

void LessonOffers::setState(const LessonState& state) {
    if (std::exchange(state_, state) != state) fill();
}

void LessonOffers::fill() {
    qDeleteAll(std::exchange(buttons_, {}));
    const bool ends = state_.finished && (!state_.variants.isEmpty() || !state_.note.isEmpty());
    text_->setText(state_.variants.isEmpty() ? state_.note : tr("What if?"));
    text_->setVisible(ends);
    if (state_.isLeft)
        connect(button(tr("Back to the lesson")), &QToolButton::clicked, this,
                &LessonOffers::backWanted);
    for (const LessonVariant& variant : state_.variants)
        connect(button(variant.text), &QToolButton::clicked, this,
                [this, id = variant.id] { Q_EMIT lessonWanted(id); });
    if (ends)
        connect(button(QStringLiteral("×")), &QToolButton::clicked, this, [this] {
            hide();
            settle();
        });
    setVisible(ends || state_.isLeft);
    setAccessibleName(text_->text());
    settle();
}

} // namespace maqueta::views
