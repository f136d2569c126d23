#include "views/inspector/logs_page.h"

#include "views/canvas/words.h"
#include "views/chrome/reading_keys.h"
#include "views/chrome/widgets.h"
#include "views/inspector/fact_page.h"
#include "views/style/as_is.h"
#include "views/style/fonts.h"
#include "views/style/texts.h"

#include <QScrollBar>
#include <QTextBlock>

#include <algorithm>

namespace maqueta::views {

LogsPage::LogsPage(QWidget* parent)
    : QWidget(parent)
    , container_(new QComboBox(this))
    , previous_(new QCheckBox(this))
    , lines_(new QPlainTextEdit(this))
    , command_(newNamed<QLabel>("soft", this)) {
    container_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    lines_->setReadOnly(true);
    new ReadingKeys(lines_);
    lines_->setUndoRedoEnabled(false);
    lines_->setFont(monoLetters());
    lines_->setMinimumHeight(40);
    lines_->document()->setDocumentMargin(0);
    command_->setWordWrap(true);
    auto* rows = newColumn(this, {0, 10, 8, 6}, usualSpacing);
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
        auto first = std::ranges::find_if(containers_, [](const auto& c) {
            return c.container.state == cluster::ContainerPicture::State::Failed;
        });
        if (first == containers_.end())
            first = std::ranges::find_if(containers_, [](const auto& c) {
                return c.container.role == cluster::ContainerPicture::Role::Main;
            });
        container_->setCurrentIndex(int(first - containers_.begin()));
    }
    for (int i = 0; i < container_->count(); ++i) {
        const cluster::ContainerPicture& c = containers_[std::size_t(i)].container;
        container_->setItemText(i, toQString(c.name) + " · " + containerRole(c.role));
    }
    container_->setVisible(containers_.size() > 1);
    container_->setAccessibleName(tr("Container"));
    previous_->setText(tr("The run before"));
    lines_->setAccessibleName(tr("Logs"));
    showChosen();
}

void LogsPage::showChosen() {
    if (container_->currentIndex() < 0) return;
    const ContainerFacts& chosen = containers_[std::size_t(container_->currentIndex())];
    const bool previous = previous_->isChecked();
    QString command = QStringLiteral("kubectl logs ") + part_.object.name;
    if (part_.object.ns != "default") command += " -n " + part_.object.ns;
    if (containers_.size() > 1) command += " -c " + toQString(chosen.container.name);
    if (previous) command += " --previous";
    const QStringList& lines = previous ? chosen.previousLog : chosen.log;
    if (lines.size() == ContainerFacts::mostLogLines)
        command += QStringLiteral(" --tail=%1").arg(lines.size());
    command_->setText(shownAsIs(breakable(command)));
    const bool started = chosen.container.state != cluster::ContainerPicture::State::Waiting;
    lines_->setPlaceholderText(previous  ? tr("It has no earlier run, or that printed nothing.")
                               : started ? tr("It has printed nothing.")
                                         : tr("It has not started, or its node does not answer."));
    showLines(lines);
}

// Lines that stay are kept, so a full log is quick, and what somebody reads or has selected stays.
void LogsPage::showLines(const QStringList& lines) {
    if (lines == shown_) return;
    qsizetype gone = 0;
    while (shown_.size() - gone > lines.size() ||
           !std::equal(shown_.cbegin() + gone, shown_.cend(), lines.cbegin()))
        ++gone;
    const qsizetype kept = shown_.size() - gone;
    shown_ = lines;
    QScrollBar* bar = lines_->verticalScrollBar();
    const bool follows = kept == 0 || bar->value() == bar->maximum();
    if (kept == 0) {
        lines_->setPlainText(lines.join('\n'));
        lines_->moveCursor(QTextCursor::End);
    } else {
        const int at =
            bar->value() - lines_->document()->findBlockByNumber(int(gone)).firstLineNumber();
        QTextCursor cursor(lines_->document());
        cursor.movePosition(QTextCursor::NextBlock, QTextCursor::KeepAnchor, int(gone));
        cursor.removeSelectedText();
        cursor.movePosition(QTextCursor::End);
        if (kept < lines.size()) cursor.insertText('\n' + lines.mid(kept).join('\n'));
        bar->setValue(at);
    }
    if (follows) bar->setValue(bar->maximum());
}

} // namespace maqueta::views
