#include "app/window/files/recovery_bar.h"

#include "views/chrome/chrome.h"

#include <QEvent>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLocale>

namespace maqueta::app {

RecoveryBar::RecoveryBar(QWidget* parent)
    : MessageBar("recovery", parent, Text::OneLine)
    , choice_(new QComboBox(this))
    , forget_(new QPushButton(this)) {
    row()->setStretch(0, 0);
    row()->insertWidget(1, choice_, 1);
    row()->addWidget(forget_);
    setTabOrder(choice_, button());
    // A long sentence does not widen the window.
    choice_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    choice_->setMinimumContentsLength(20);
    const auto chosen = [this] { return choice_->currentData().toString(); };
    connect(this, &MessageBar::accepted, this, [this, chosen] { Q_EMIT restoreWanted(chosen()); });
    connect(forget_, &QPushButton::clicked, this,
            [this, chosen] { Q_EMIT forgetWanted(chosen()); });
    views::onLanguageChange(this, [this] { retranslate(); });
}

void RecoveryBar::setWork(const std::vector<KeptWork>& work) {
    work_ = work;
    for (KeptWork& each : work_) each.lock = nullptr; // its owner's business
    retranslate();
}

void RecoveryBar::retranslate() {
    if (work_.empty()) return hide();
    showMessage(tr("Maqueta ended unexpectedly. This work was kept:"), tr("Restore"));
    forget_->setText(tr("Discard"));
    const QVariant before = choice_->currentData();
    choice_->clear();
    for (const KeptWork& work : work_) {
        QStringList facts{QLocale().toString(work.time, QLocale::ShortFormat),
                          work.document.isEmpty() ? tr("without a file")
                                                  : QFileInfo(work.document).fileName()};
        if (!work.last.isEmpty()) facts << tr("last: %1").arg(work.last);
        if (work.savedLater) facts << tr("the file was saved later");
        choice_->addItem(facts.join(" · "), work.copy);
    }
    choice_->setCurrentIndex(std::max(0, choice_->findData(before)));
    choice_->setAccessibleName(accessibleName());
}

} // namespace maqueta::app
