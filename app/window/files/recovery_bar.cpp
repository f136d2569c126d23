#include "app/window/files/recovery_bar.h"

#include <QEvent>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLocale>
#include <QSignalBlocker>

namespace maqueta::app {

RecoveryBar::RecoveryBar(QWidget* parent)
    : QWidget(parent)
    , words_(new QLabel(this))
    , choice_(new QComboBox(this))
    , restore_(new QPushButton(this))
    , forget_(new QPushButton(this)) {
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(16, 6, 10, 6);
    row->addWidget(words_);
    row->addWidget(choice_, 1);
    row->addWidget(restore_);
    row->addWidget(forget_);
    // A long sentence does not widen the window.
    choice_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    choice_->setMinimumContentsLength(20);
    words_->setBuddy(choice_);
    const auto chosen = [this] { return choice_->currentData().toString(); };
    connect(restore_, &QPushButton::clicked, this,
            [this, chosen] { Q_EMIT restoreWanted(chosen()); });
    connect(forget_, &QPushButton::clicked, this,
            [this, chosen] { Q_EMIT forgetWanted(chosen()); });
    retranslate();
    hide();
}

void RecoveryBar::setWork(const std::vector<KeptWork>& work) {
    work_ = work;
    for (KeptWork& each : work_) each.lock = nullptr; // its owner's business
    retranslate();
}

void RecoveryBar::retranslate() {
    words_->setText(tr("Maqueta ended unexpectedly. This work was kept:"));
    restore_->setText(tr("Bring it back"));
    forget_->setText(tr("Throw it away"));
    const QVariant before = choice_->currentData();
    choice_->clear();
    for (const KeptWork& work : work_) {
        QStringList facts{QLocale().toString(work.time, QLocale::ShortFormat),
                          work.document.isEmpty() ? tr("without a file")
                                                  : QFileInfo(work.document).fileName()};
        if (!work.last.isEmpty()) facts << tr("last: %1").arg(work.last);
        if (work.savedLater) facts << tr("the file was saved later");
        choice_->addItem(facts.join(QStringLiteral(" · ")), work.copy);
    }
    choice_->setCurrentIndex(std::max(0, choice_->findData(before)));
    choice_->setAccessibleName(words_->text());
}

void RecoveryBar::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) retranslate();
    QWidget::changeEvent(event);
}

} // namespace maqueta::app
