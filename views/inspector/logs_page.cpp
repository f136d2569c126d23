#include "views/inspector/logs_page.h"

#include "views/canvas/words.h"
#include "views/inspector/fact_page.h"
#include "views/style/as_is.h"
#include "views/style/fonts.h"

#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>

namespace maqueta::views {

LogsPage::LogsPage(QWidget* parent)
    : QWidget(parent)
    , container_(new QComboBox(this))
    , previous_(new QCheckBox(this))
    , lines_(new QPlainTextEdit(this))
    , command_(new QLabel(this)) {
    container_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    lines_->setReadOnly(true);
    lines_->setFont(monoLetters());
    lines_->setMinimumHeight(40);
    lines_->document()->setDocumentMargin(0);
    command_->setObjectName(QStringLiteral("soft"));
    command_->setWordWrap(true);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(0, 10, 8, 6);
    for (QWidget* widget : std::initializer_list<QWidget*>{container_, previous_, lines_, command_})
        rows->addWidget(widget);
    connect(container_, &QComboBox::currentIndexChanged, this, &LogsPage::showChosen);
    connect(previous_, &QCheckBox::toggled, this, &LogsPage::showChosen);
}

void LogsPage::show(const Facts& facts) {
    const bool same = std::exchange(part_, facts.part) == facts.part &&
                      containers_.size() == facts.containers.size();
    containers_ = facts.containers;
    if (!same) {
        const QSignalBlocker quiet(container_), quietToo(previous_);
        previous_->setChecked(false);
        container_->clear();
        for (std::size_t i = 0; i < containers_.size(); ++i) container_->addItem({});
        // One looks for the container that fails, and else for the one that kubectl would take.
        auto first = std::find_if(containers_.begin(), containers_.end(), [](const auto& c) {
            return c.container.state == cluster::ContainerPicture::State::Failed;
        });
        if (first == containers_.end())
            first = std::find_if(containers_.begin(), containers_.end(), [](const auto& c) {
                return c.container.role == cluster::ContainerPicture::Role::Main;
            });
        container_->setCurrentIndex(int(first - containers_.begin()));
    }
    for (int i = 0; i < container_->count(); ++i) {
        const cluster::ContainerPicture& c = containers_[std::size_t(i)].container;
        container_->setItemText(i, QString::fromStdString(c.name) + " · " + containerRole(c.role));
    }
    container_->setAccessibleName(tr("Container"));
    previous_->setText(tr("The run before"));
    lines_->setToolTip(tr("No program runs in a model, so these lines are the model's own."));
    lines_->setAccessibleName(tr("Logs"));
    showChosen();
}

void LogsPage::showChosen() {
    if (container_->currentIndex() < 0) return;
    const ContainerFacts& chosen = containers_[std::size_t(container_->currentIndex())];
    const bool previous = previous_->isChecked();
    QString command = QStringLiteral("kubectl logs ") + part_.object.name;
    if (part_.object.ns != QLatin1String("default")) command += " -n " + part_.object.ns;
    if (containers_.size() > 1) command += " -c " + QString::fromStdString(chosen.container.name);
    if (previous) command += QLatin1String(" --previous");
    command_->setText(shownAsIs(breakable(command)));
    QString text = (previous ? chosen.previousLog : chosen.log).join('\n');
    if (text.isEmpty())
        text = previous ? tr("It has no earlier run.")
                        : tr("It has not started, or its node does not answer.");
    if (text == lines_->toPlainText()) return;
    // The end stays in view, unless somebody reads further up.
    QScrollBar* bar = lines_->verticalScrollBar();
    const int at = bar->value();
    const bool follows = at == bar->maximum();
    lines_->setPlainText(text);
    if (follows) lines_->moveCursor(QTextCursor::End);
    bar->setValue(follows ? bar->maximum() : at);
}

} // namespace maqueta::views
