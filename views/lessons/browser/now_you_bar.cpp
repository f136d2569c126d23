#include "views/lessons/browser/now_you_bar.h"

#include "views/chrome/widgets.h"
#include "views/style/fonts.h"

#include <QPushButton>

namespace maqueta::views {

NowYouBar::NowYouBar(QWidget* parent)
    : MessageBar("nowYou", parent)
    , heading_(newNamed<QLabel>("heading", this))
    , close_(new QToolButton(this)) {
    button()->setObjectName("nextInCourse");
    close_->setText("×");
    close_->setFocusPolicy(Qt::TabFocus);
    row()->insertWidget(0, heading_);
    row()->addWidget(close_);
    connect(close_, &QToolButton::clicked, this, &NowYouBar::closeWanted);
}

void NowYouBar::setWords(const QString& nowYou, const QString& next) {
    constexpr qsizetype longestTitle = 36;
    constexpr qsizetype longestTask = 480; // The page of the lesson has all of it.
    const auto cut = [](const QString& text, qsizetype most) {
        const QString line = text.simplified();
        return line.size() > most ? line.left(most - 1) + QChar(u'…') : line;
    };
    heading_->setText(nowYou.isEmpty() ? tr("The lesson is over.") : tr("Now you"));
    showMessage(cut(nowYou, longestTask),
                next.isEmpty() ? next : tr("Next: %1").arg(cut(next, longestTitle)));
    close_->setAccessibleName(tr("Close"));
    setAccessibleName(heading_->text() + ' ' + nowYou);
}

// The window shares its height by this, and the lines depend on the width that the bar has.
QSize NowYouBar::sizeHint() const {
    return {0, heightForWidth(std::max(width(), scaled(760)))};
}

} // namespace maqueta::views
