#include "views/editor/form/notice.h"

#include "views/editor/form/controls.h"
#include "views/style/as_is.h"

#include <QAccessible>
#include <QHBoxLayout>
#include <QToolButton>

namespace maqueta::views::form {

Notice::Notice(const char* look, QWidget* parent)
    : QFrame(parent), words_(wrappedLabel({}, look, this)), offer_(formButton({}, "link", this)) {
    setProperty("look", "notice");
    auto* line = new QHBoxLayout(this);
    line->setContentsMargins(18, 3, 18, 3);
    line->setSpacing(12);
    line->addWidget(words_, 1);
    line->addWidget(offer_);
    // Taking the offer may replace it.
    connect(offer_, &QToolButton::clicked, this, [this] { std::function<void()>{take_}(); });
    hide();
}

void Notice::say(const QString& words, const QString& offer, std::function<void()> take) {
    words_->setText(words);
    offer_->setText(menuAsIs(offer));
    offer_->setAccessibleDescription(words);
    offer_->setVisible(bool(take));
    take_ = std::move(take);
    show();
    QAccessibleEvent alert(words_, QAccessible::Alert);
    QAccessible::updateAccessibility(&alert);
}

} // namespace maqueta::views::form
