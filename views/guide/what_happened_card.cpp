#include "views/guide/what_happened_card.h"

#include "views/canvas/caption_painter.h"
#include "views/chrome/widgets.h"
#include "views/style/as_is.h"

#include <QEvent>
#include <QLayout>

namespace maqueta::views {
namespace {

QIcon discIcon(int number, std::optional<story::Outcome> outcome, bool reached) {
    QPixmap pixmap(88, 88);
    pixmap.fill(Qt::transparent);
    SmoothPainter p(&pixmap);
    p.scale(4, 4);
    const Look look{.theme = panelTheme()};
    Drawing d(p, look, reached ? 1 : 0.6);
    drawStepDisc(d, {11, 11}, 10.5, number, outcome);
    p.end();
    QIcon icon(pixmap);
    icon.addPixmap(pixmap, QIcon::Selected);
    return icon;
}

} // namespace

WhatHappenedCard::WhatHappenedCard(QWidget* parent)
    : QFrame(parent)
    , title_(newNamed<QLabel>("heading", this))
    , close_(newButton("cross", this))
    , list_(newNamed<QListWidget>("story", this))
    , storyboard_(newButton("storyboard", this)) {
    setObjectName("whatHappenedCard");
    QSizePolicy room(QSizePolicy::Ignored, QSizePolicy::Expanding);
    room.setVerticalStretch(1);
    setSizePolicy(room);
    close_->setText("×");
    list_->setFrameShape(QFrame::NoFrame);
    list_->setWordWrap(true);
    list_->setTextElideMode(Qt::ElideNone);
    list_->setResizeMode(QListView::Adjust);
    list_->setFocusPolicy(Qt::TabFocus);
    list_->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list_->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list_->setMinimumHeight(scaled(40));
    auto* head = newRow(nullptr, {5, 0, 0, 1}, 4, {{title_, 1}, close_});
    newColumn(this, {3, 4, 3, 3}, 0, {head, {list_, 1}, storyboard_});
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

void WhatHappenedCard::setStory(const QStringList& steps, const Caption& conclusion, int current) {
    if (steps == steps_ && conclusion == conclusion_ && current == current_) return;
    steps_ = steps;
    conclusion_ = conclusion;
    current_ = current;
    fill();
}

void WhatHappenedCard::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::StyleChange) fill();
    QFrame::changeEvent(event);
}

// Rows are kept, because one may be under the pointer or have the keyboard's focus.
void WhatHappenedCard::fill() {
    setAccessibleName(tr("What happened"));
    title_->setText(accessibleName());
    list_->setAccessibleName(accessibleName());
    close_->setAccessibleName(tr("Close"));
    storyboard_->setText(tr("Storyboard…"));
    storyboard_->setToolTip(tr("Export this story as panels for a handout"));
    storyboard_->setVisible(!steps_.isEmpty() && !conclusion_.bold.isEmpty());
    const QSignalBlocker quiet(list_);
    list_->setIconSize(QSize(scaled(20), scaled(20)));
    const int rows = int(steps_.size()) + (conclusion_.bold.isEmpty() ? 0 : 1);
    while (list_->count() > rows) delete list_->takeItem(rows);
    while (list_->count() < rows) list_->addItem(QString());
    for (int i = 0; i < rows; ++i) {
        const bool concludes = i == steps_.size();
        QListWidgetItem* row = list_->item(i);
        row->setText(concludes ? conclusion_.bold : steps_[i]);
        row->setToolTip(concludes ? shownAsIs(conclusion_.rest) : QString());
        row->setIcon(discIcon(i + 1, concludes ? conclusion_.outcome : std::nullopt,
                              concludes || i < current_));
    }
    list_->setCurrentRow(std::min(current_, rows) - 1);
    layout()->activate(); // The storyboard's button may just have taken a part of the list's room.
    list_->scrollToItem(list_->currentItem());
}

} // namespace maqueta::views
