#include "views/guide/what_happened_panel.h"

#include "views/chrome/widgets.h"
#include "views/style/fonts.h"

namespace maqueta::views {

WhatHappenedPanel::WhatHappenedPanel(QWidget* parent)
    : QWidget(parent)
    , title_(newNamed<QLabel>("sideTitle", this))
    , close_(newButton("", this))
    , list_(newNamed<QListWidget>("story", this))
    , conclusion_(newNamed<QLabel>("nextStep", this)) {
    setPanelName(this, "side");
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
    close_->setText("×");
    list_->setWordWrap(true);
    list_->setTextElideMode(Qt::ElideNone);
    list_->setResizeMode(QListView::Adjust);
    list_->setFocusPolicy(Qt::TabFocus);
    list_->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    conclusion_->setWordWrap(true);
    conclusion_->setTextFormat(Qt::RichText);
    newColumn(this, {14, 10, 10, 12}, usualSpacing,
              {newRow({{title_, 1}, close_}), {list_, 1}, conclusion_});
    const auto choose = [this](const QListWidgetItem* row) {
        Q_EMIT stepWanted(steps_[list_->row(row)].seq);
    };
    connect(list_, &QListWidget::itemClicked, this, choose);
    connect(list_, &QListWidget::itemActivated, this, choose);
    connect(close_, &QToolButton::clicked, this, &WhatHappenedPanel::closeWanted);
}

QSize WhatHappenedPanel::sizeHint() const {
    return {scaled(300), 0};
}

void WhatHappenedPanel::setStory(const Story& story) {
    title_->setText(tr("What happened"));
    list_->setAccessibleName(title_->text());
    close_->setAccessibleName(tr("Close"));
    QString html = "<b>" + story.verdict.toHtmlEscaped() + "</b>";
    for (const QString& finding : story.findings) html += "<br>" + finding.toHtmlEscaped();
    conclusion_->setText(html);
    if (steps_ == story.steps) return;
    steps_ = story.steps;
    list_->clear();
    for (const Story::Step& step : std::as_const(steps_)) {
        auto* row = new QListWidgetItem(step.delay + "  ·  " + step.text, list_);
        if (step.reached)
            list_->setCurrentItem(row);
        else
            row->setForeground(palette().placeholderText());
    }
    layout()->activate(); // The conclusion's height decides how many rows are in sight.
    list_->scrollToItem(list_->currentItem());
}

} // namespace maqueta::views
