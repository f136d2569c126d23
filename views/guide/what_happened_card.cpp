#include "views/guide/what_happened_card.h"

#include "views/chrome/widgets.h"
#include "views/style/as_is.h"
#include "views/style/fonts.h"

#include <QLayout>
#include <QMouseEvent>

namespace maqueta::views {

WhatHappenedCard::WhatHappenedCard(QWidget* parent)
    : QFrame(parent)
    , title_(newNamed<QLabel>("heading", this))
    , close_(newButton("cross", this))
    , list_(newNamed<QListWidget>("story", this))
    , command_(plainLabel("command", this, true))
    , copy_(newButton("copyCommand", this))
    , explain_(newButton("explain", this))
    , anotherWay_(newButton("anotherWay", this))
    , storyboard_(newButton("storyboard", this)) {
    setObjectName("whatHappenedCard");
    QSizePolicy room(QSizePolicy::Ignored, QSizePolicy::Expanding);
    room.setVerticalStretch(1);
    setSizePolicy(room);
    close_->setText("×");

    command_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    command_->setContentsMargins(5, 2, 0, 0);
    list_->setFrameShape(QFrame::NoFrame);
    list_->setWordWrap(true);
    list_->setItemDelegate(new StoryRowDelegate(rows_, list_));
    list_->setResizeMode(QListView::Adjust);
    list_->setFocusPolicy(Qt::TabFocus);
    list_->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list_->setMinimumHeight(scaled(40));
    list_->viewport()->installEventFilter(this);

    auto* head = newRow(nullptr, {5, 0, 0, 1}, 4, {{title_, 1}, close_});
    newColumn(this, {3, 4, 3, 3}, 0,
              {head,
               {list_, 1},
               command_,
               copy_,

               newRow({explain_, storyboard_}, 0),
               anotherWay_});
    for (QToolButton* button : {copy_, explain_, anotherWay_, storyboard_})
        button->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    connect(copy_, &QToolButton::clicked, this, &WhatHappenedCard::copyWanted);
    connect(explain_, &QToolButton::clicked, this, &WhatHappenedCard::explanationWanted);
    connect(anotherWay_, &QToolButton::clicked, this, &WhatHappenedCard::anotherWayWanted);
    connect(storyboard_, &QToolButton::clicked, this, &WhatHappenedCard::storyboardWanted);
    connect(list_, &QListWidget::currentRowChanged, this, &WhatHappenedCard::rowWanted);
    connect(list_, &QListWidget::itemClicked, this,
            [this] { Q_EMIT rowWanted(list_->currentRow()); });
    connect(close_, &QToolButton::clicked, this, &WhatHappenedCard::closeWanted);
    fill();
}

QSize WhatHappenedCard::sizeHint() const {
    return {0, scaled(90)};
}

void WhatHappenedCard::setRows(const QVector<StoryRow>& rows, int current, bool offersStoryboard) {
    const bool moves = current != current_ || rows.size() != rows_.size() ||
                       storyboard_->isHidden() == offersStoryboard;
    if (!moves && rows == rows_) return;

    rows_ = rows;
    current_ = current;
    for (QToolButton* button : {explain_, storyboard_}) button->setVisible(offersStoryboard);
    fill();
    // A verdict that changes must not take the list from under the pointer.
    if (moves || !list_->underMouse()) scrollToCurrent();
}

void WhatHappenedCard::setCommand(const QString& command) {
    constexpr qsizetype mostLetters = 66; // Three lines.
    QString shown = command.size() <= mostLetters ? command : command.left(mostLetters - 1) + u'…';
    // A line does not end in a flag's dashes. The font lacks U+2060, and the one that stood in for
    // it would set the height of all lines.
    shown.replace(" --", QStringLiteral(" -\uFEFF-\uFEFF"));
    if (command_->text() == shown && command_->isHidden() == command.isEmpty()) return;

    command_->setText(shown);
    command_->setToolTip(paragraphAsIs(command));
    command_->setHidden(command.isEmpty());
    copy_->setHidden(command.isEmpty());
    scrollToCurrent();
}

void WhatHappenedCard::setTelling(bool telling) {
    if (std::exchange(telling_, telling) != telling) scrollToCurrent();
}

void WhatHappenedCard::hideStepsWithoutRoom(int firstRow) {
    int excess = -list_->viewport()->height();
    const auto heightOf = [&](int row) {
        return list_->sizeHintForIndex(list_->model()->index(row, 0)).height();
    };
    for (int row = firstRow; row < rows_.size(); ++row) excess += heightOf(row);

    for (int row = 0; row < rows_.size(); ++row) {
        const bool givesWay = telling_ && excess > 0 && rows_[row].step > 0 && row < current_;
        list_->setRowHidden(row, givesWay);
        if (givesWay) excess -= heightOf(row);
    }
}

// Finished rows scroll away first.
void WhatHappenedCard::scrollToCurrent() {
    using enum story::Outcome;
    const auto unfinished = std::ranges::find_if(rows_, [](const StoryRow& row) {
        return row.outcome && row.outcome != Met && row.outcome != Ended;
    });

    layout()->activate(); // The storyboard's button may just have taken a part of the list's room.
    hideStepsWithoutRoom(int(unfinished - rows_.begin()));
    list_->scrollToBottom();
    if (unfinished != rows_.end())
        list_->scrollToItem(list_->item(int(unfinished - rows_.begin())));
    list_->scrollToItem(list_->currentItem());
}

void WhatHappenedCard::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::StyleChange) fill();
    QFrame::changeEvent(event);
}

// The list must not see a click that folds, or it would go to that row's moment.
bool WhatHappenedCard::eventFilter(QObject*, QEvent* event) {
    const bool releases = event->type() == QEvent::MouseButtonRelease;
    if (!releases && event->type() != QEvent::MouseButtonPress &&
        event->type() != QEvent::MouseButtonDblClick)
        return false;

    const QPoint at = static_cast<QMouseEvent*>(event)->position().toPoint();
    const QModelIndex index = list_->indexAt(at);
    const bool folds = rows_.value(index.row()).steps != StoryRow::Steps::None &&
                       foldButtonIn(list_->visualRect(index)).contains(at);
    if (folds && releases) Q_EMIT foldWanted(index.row());
    return folds;
}

// Rows are kept, because one may be under the pointer or have the keyboard's focus.
void WhatHappenedCard::fill() {
    setAccessibleName(tr("What happened"));
    title_->setText(accessibleName());
    list_->setAccessibleName(accessibleName());
    close_->setAccessibleName(tr("Close"));
    command_->setFont(panelMono(12));
    copy_->setText(tr("Copy the command"));
    explain_->setText(tr("Explain"));
    explain_->setToolTip(tr("Tell the story of this action step by step"));
    anotherWay_->setText(tr("Try another way"));
    anotherWay_->setToolTip(tr("Go back to before this action, and compare what you do then"));
    storyboard_->setText(tr("Storyboard…"));
    storyboard_->setToolTip(tr("Export this story as panels for a handout"));

    // Qt tells a screen reader that the current row has the focus, even if the list has not.
    const QSignalBlocker unfocused(list_->hasFocus() ? nullptr : list_->selectionModel());
    const QSignalBlocker quiet(list_);
    const int count = int(rows_.size());
    while (list_->count() > count) delete list_->takeItem(count);
    while (list_->count() < count) list_->addItem(QString());
    for (int i = 0; i < count; ++i) {
        const StoryRow& row = rows_[i];
        list_->item(i)->setText(row.step == 0 ? row.title + ": " + row.verdict : row.title);
        list_->item(i)->setToolTip(row.details.isEmpty() ? QString() : shownAsIs(row.details));
    }
    list_->setCurrentRow(current_);
    list_->doItemsLayout();
}

} // namespace maqueta::views
