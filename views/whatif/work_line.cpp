#include "views/whatif/work_line.h"

#include <QBoxLayout>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>

namespace maqueta::views {

WorkLine::WorkLine(const char* name)
    : words_(new QLabel(this)), bar_(new QProgressBar(this)), button_(new QPushButton(this)) {
    setObjectName(QLatin1String(name));
    words_->setTextFormat(Qt::PlainText);
    words_->setWordWrap(true);
    words_->setMinimumWidth(1);
    button_->setFocusPolicy(Qt::TabFocus);
    auto* column = new QVBoxLayout;
    column->setSpacing(4);
    column->addWidget(words_);
    column->addWidget(bar_);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(6, 6, 6, 6);
    row->setSpacing(10);
    row->addLayout(column, 1);
    row->addWidget(button_);
    connect(button_, &QPushButton::clicked, this,
            [this] { bar_->isHidden() ? Q_EMIT offerTaken() : Q_EMIT cancelled(); });
    hide();
}

void WorkLine::showWork(const QString& words, int hundredths) {
    fill(words, tr("Cancel"), hundredths);
}

void WorkLine::showRest(const QString& words, const QString& offer) {
    fill(words, offer, std::nullopt);
}

void WorkLine::fill(const QString& words, const QString& button, std::optional<int> hundredths) {
    words_->setText(words);
    bar_->setAccessibleName(words);
    bar_->setValue(hundredths.value_or(0));
    bar_->setHidden(!hundredths);
    button_->setText(button);
    button_->setHidden(button.isEmpty());
    setAccessibleName(words);
    setHidden(words.isEmpty());
}

} // namespace maqueta::views
