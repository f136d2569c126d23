#include "views/editor/yaml/yaml_completer.h"

#include "views/chrome/widgets.h"
#include "views/editor/yaml/yaml_text_edit.h"

#include <QHeaderView>
#include <QScrollBar>
#include <QStandardItemModel>
#include <QTreeView>

#include <algorithm>

namespace maqueta::views {

YamlCompleter::YamlCompleter(YamlTextEdit& edit)
    : QCompleter(&edit)
    , edit_(edit)
    , rows_(new QStandardItemModel(this))
    , list_(newNamed<QTreeView>("completions")) {
    setModel(rows_);
    setWidget(&edit);
    setPopup(list_);
    setCompletionMode(UnfilteredPopupCompletion);
    setMaxVisibleItems(8);
    list_->setHeaderHidden(true);
    list_->setRootIsDecorated(false);
    list_->setEditTriggers(QAbstractItemView::NoEditTriggers);
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(this, qOverload<const QModelIndex&>(&QCompleter::activated), this,
            &YamlCompleter::write);
}

void YamlCompleter::offer(bool asked) {
    caret_ = yamlCaretAt(edit_.text(), edit_.textCursor().position());
    offered_ = edit_.isReadOnly() ? QVector<YamlCompletion>() : yamlCompletions(caret_);
    // After a finished value Enter has to begin a new line.
    const bool finished = std::ranges::any_of(
        offered_, [this](const YamlCompletion& one) { return one.inserts == caret_.typed; });
    if (offered_.isEmpty() || (!asked && (finished || caret_.typed.isEmpty()))) return close();
    rows_->clear();
    for (const YamlCompletion& one : std::as_const(offered_))
        rows_->appendRow({new QStandardItem(one.word), new QStandardItem(one.type)});
    list_->setAccessibleName(tr("Completions"));
    list_->setFont(edit_.font());
    list_->setPalette(edit_.palette());
    list_->header()->resizeSections(QHeaderView::ResizeToContents);
    const int gap = 2 * edit_.fontMetrics().horizontalAdvance('0');
    list_->setColumnWidth(0, list_->columnWidth(0) + gap);
    QRect at = edit_.cursorRect().translated(edit_.viewport()->pos());
    at.translate(-edit_.fontMetrics().horizontalAdvance(caret_.typed), 0);
    const auto longest =
        std::ranges::max(offered_, {}, [](const auto& one) { return one.type.size(); });
    at.setWidth(list_->columnWidth(0) + edit_.fontMetrics().horizontalAdvance(longest.type) +
                2 * gap);
    complete(at);
    list_->setCurrentIndex(completionModel()->index(0, 0));
}

void YamlCompleter::close() {
    list_->hide();
}

bool YamlCompleter::isOpen() const {
    return list_->isVisible();
}

bool YamlCompleter::takesKey(const QKeyEvent& key) const {
    constexpr Qt::Key own[] = {Qt::Key_Return, Qt::Key_Enter, Qt::Key_Tab, Qt::Key_Backtab,
                               Qt::Key_Escape};
    return isOpen() && std::ranges::find(own, key.key()) != std::end(own);
}

void YamlCompleter::write(const QModelIndex& chosen) {
    if (!chosen.isValid() || chosen.row() >= offered_.size()) return;
    const YamlCompletion completion = offered_[chosen.row()];
    QTextCursor word = edit_.textCursor();
    const QTextBlock line = word.block();
    word.setPosition(line.position() + std::min(caret_.from, line.length() - 1));
    word.setPosition(line.position() + std::min(caret_.to, line.length() - 1),
                     QTextCursor::KeepAnchor);
    word.insertText(completion.inserts);
    edit_.setTextCursor(word);
    // A field that has just been opened offers what it holds.
    if (completion.inserts.endsWith(' ')) offer(true);
}

} // namespace maqueta::views
