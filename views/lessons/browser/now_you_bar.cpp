#include "views/lessons/browser/now_you_bar.h"

#include "views/lessons/browser/entry_details.h"
#include "views/style/as_is.h"
#include "views/style/fonts.h"

#include <QHBoxLayout>

namespace maqueta::views {

NowYouBar::NowYouBar(QWidget* parent)
    : QWidget(parent)
    , heading_(new QLabel(this))
    , text_(plainCourseLabel("nowYouText", this))
    , next_(new QToolButton(this))
    , close_(new QToolButton(this)) {
    setObjectName(QStringLiteral("nowYou"));
    setAttribute(Qt::WA_StyledBackground);
    heading_->setObjectName(QStringLiteral("heading"));
    next_->setObjectName(QStringLiteral("nextInCourse"));
    close_->setText(QStringLiteral("×"));
    text_->setTextInteractionFlags(Qt::TextSelectableByMouse); // It may hold a command.
    text_->setFocusPolicy(Qt::NoFocus);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(22, 6, 10, 6);
    row->setSpacing(12);
    row->addWidget(heading_);
    row->addWidget(text_, 1);
    for (QToolButton* button : {next_, close_}) {
        button->setFocusPolicy(Qt::TabFocus);
        row->addWidget(button);
    }
    connect(next_, &QToolButton::clicked, this, &NowYouBar::nextWanted);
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
    text_->setText(cut(nowYou, longestTask));
    next_->setText(menuAsIs(tr("Next: %1").arg(cut(next, longestTitle))));
    next_->setHidden(next.isEmpty());
    close_->setAccessibleName(tr("Close"));
    setAccessibleName(heading_->text() + ' ' + nowYou);
}

// The window shares its height by this, and the lines depend on the width that the bar has.
QSize NowYouBar::sizeHint() const {
    return {0, heightForWidth(std::max(width(), scaled(760)))};
}

} // namespace maqueta::views
