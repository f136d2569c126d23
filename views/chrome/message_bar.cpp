#include "views/chrome/message_bar.h"

#include "views/chrome/widgets.h"
#include "views/style/as_is.h"
#include "views/style/system_keys.h"

#include <QAccessible>
#include <QBoxLayout>
#include <QKeyEvent>
#include <QProgressBar>
#include <QPushButton>

namespace maqueta::views {

MessageBar::MessageBar(const char* name, QWidget* parent, Text text)
    : QFrame(parent)
    , row_(newRow(this, {}, 12))
    , text_(wrappingLabel("message", {}, this))
    , progress_(new QProgressBar(this))
    , button_(new QPushButton(this)) {
    const bool wraps = text == Text::Wrapped;
    setObjectName(name);
    text_->setWordWrap(wraps);
    text_->setTextInteractionFlags(Qt::TextSelectableByMouse); // It may hold a command.
    text_->setFocusPolicy(Qt::NoFocus);
    button_->setFocusPolicy(Qt::TabFocus);
    auto* both = new QBoxLayout(wraps ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    both->setSpacing(wraps ? 4 : 16);
    both->addWidget(text_);
    both->addWidget(progress_, 1);
    row_->addLayout(both, 1);
    row_->addWidget(button_);
    connect(button_, &QPushButton::clicked, this,
            [this] { progress_->isHidden() ? Q_EMIT accepted() : Q_EMIT cancelled(); });
    hide();
}

void MessageBar::showMessage(const QString& text, const QString& button) {
    const bool news = isHidden() || text != text_->text();
    progress_->hide();
    setTexts(text, button);
    if (!news || !isVisible()) return;
    QAccessibleEvent alert(text_, QAccessible::Alert);
    QAccessible::updateAccessibility(&alert);
}

void MessageBar::showProgress(const QString& text, double done) {
    constexpr int steps = 1000;
    progress_->setAccessibleName(tr("Progress"));
    progress_->setMaximum(done < 0 ? 0 : steps);
    progress_->setValue(qRound(done * steps));
    progress_->show();
    setTexts(text, tr("Cancel"));
}

void MessageBar::setTexts(const QString& text, const QString& button) {
    text_->setText(text);
    button_->setText(menuAsIs(button));
    button_->setAccessibleDescription(text);
    button_->setHidden(button.isEmpty());
    setAccessibleName(text);
    setHidden(text.isEmpty() && button.isEmpty());
}

// Qt's buttons take Enter only in a dialog.
void MessageBar::keyPressEvent(QKeyEvent* event) {
    auto* focused = qobject_cast<QPushButton*>(focusWidget());
    if (!focused || !isEnterKey(event->key())) return QFrame::keyPressEvent(event);
    if (!event->isAutoRepeat()) focused->click();
}

} // namespace maqueta::views
