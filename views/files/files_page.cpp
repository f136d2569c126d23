#include "views/files/files_page.h"

#include "views/canvas/object_ids.h"
#include "views/chrome/chrome.h"
#include "views/chrome/reading_keys.h"
#include "views/chrome/widgets.h"
#include "views/inspector/fact_page.h"
#include "views/style/as_is.h"
#include "views/style/drawing.h"
#include "views/style/fonts.h"

#include <QHeaderView>
#include <QPainterPath>
#include <QScrollBar>
#include <QTreeWidgetItemIterator>

namespace maqueta::views {
namespace {

enum FileColumn : quint8 {
    FileName,
    FileOrigin,
    FileLasts,
    FileSize,
    FileOwner,
    FileMode,
    FileColumns
};
constexpr int pathRole = Qt::UserRole;
constexpr int widthForRights = 500, widthForHalves = 800, widthForLasts = 1050;

QString pathOfItem(const QTreeWidgetItem* item) {
    return item ? item->data(FileName, pathRole).toString() : QString();
}

// A mount is a drum, as volumes are on the canvas. What was changed is filled.
QIcon fileIcon(const FileRow& row, const QColor& ink) {
    QPainterPath shape;
    if (!row.source.isEmpty()) {
        shape.addEllipse(QRectF(2.5, 2, 11, 4));
        shape.moveTo(2.5, 4);
        shape.arcTo(QRectF(2.5, 10, 11, 4), 180, 180);
        shape.lineTo(13.5, 4);
    } else {
        shape.addPolygon(
            row.folder
                ? QPolygonF(
                      {{1.5, 3.5}, {6, 3.5}, {7.5, 5.5}, {14.5, 5.5}, {14.5, 13.5}, {1.5, 13.5}})
                : QPolygonF({{3.5, 1.5}, {9, 1.5}, {12.5, 5}, {12.5, 14.5}, {3.5, 14.5}}));
        shape.closeSubpath();
    }
    QPixmap pixmap(48, 48);
    pixmap.fill(Qt::transparent);
    SmoothPainter painter(&pixmap);
    painter.scale(3, 3);
    painter.setPen(roundPen(ink, 1.2));
    if (row.change != FileRow::Change::None && row.source.isEmpty()) painter.setBrush(ink);
    painter.drawPath(shape);
    painter.end();
    QIcon icon(pixmap);
    icon.addPixmap(pixmap, QIcon::Selected);
    return icon;
}

} // namespace

FilesPage::FilesPage(QWidget* parent)
    : QWidget(parent)
    , halves_(new QSplitter(this))
    , tree_(newNamed<QTreeWidget>("files", this))
    , container_(new QComboBox(this))
    , title_(new QLabel(this))
    , lifetime_(new QLabel(this))
    , remark_(new QLabel(this))
    , reveal_(new QToolButton(this))
    , save_(new QToolButton(this))
    , text_(new QPlainTextEdit(this)) {
    setFocusProxy(tree_);
    new ReadingKeys(tree_);
    new ReadingKeys(text_);
    tree_->setColumnCount(FileColumns);
    tree_->setFrameShape(QFrame::NoFrame);
    tree_->setUniformRowHeights(true);
    tree_->setIndentation(scaled(16));
    tree_->setTextElideMode(Qt::ElideMiddle);
    tree_->header()->setStretchLastSection(false);
    tree_->header()->setSectionsMovable(false);
    tree_->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    tree_->header()->setSectionResizeMode(FileName, QHeaderView::Stretch);
    tree_->headerItem()->setTextAlignment(FileSize, Qt::AlignRight | Qt::AlignVCenter);
    halves_->addWidget(tree_);
    halves_->addWidget(makeReader());
    halves_->setChildrenCollapsible(false);
    halves_->setSizes({6700, 3300});
    newColumn(this, {8, 2, 8, 2}, usualSpacing, {halves_});
    connect(tree_, &QTreeWidget::itemExpanded, this, &FilesPage::ask);
    connect(tree_, &QTreeWidget::itemCollapsed, this, &FilesPage::ask);
    connect(tree_, &QTreeWidget::currentItemChanged, this, [this](const QTreeWidgetItem* item) {
        request_.chosen = pathOfItem(item);
        request_.revealed = false;
        ask();
    });
    connect(container_, &QComboBox::textActivated, this, &FilesPage::begin);
    connect(reveal_, &QToolButton::clicked, this, [this] {
        request_.revealed = !request_.revealed;
        ask();
    });
    connect(text_, &QPlainTextEdit::textChanged, this, [this] {
        drafts_[draftKey()] = {idOf(request_.pod), facts_.chosen.toStdString(),
                               facts_.text.toStdString(), text_->toPlainText().toStdString()};
        showFacts();
    });
    connect(save_, &QToolButton::clicked, this,
            [this] { Q_EMIT saveWanted(facts_.chosen, text_->toPlainText()); });
    retranslate();
    onStyleChange(this, [this] { showFacts(); });
    onLanguageChange(this, [this] { retranslate(); });
}

QWidget* FilesPage::makeReader() {
    title_->setObjectName("heading");
    for (QLabel* label : {lifetime_, remark_}) label->setObjectName("soft");
    for (QLabel* label : {title_, lifetime_, remark_}) label->setWordWrap(true);
    reveal_->setObjectName("offer");
    save_->setObjectName("offer");
    text_->setObjectName("fileText");

    text_->setFont(monoLetters());
    text_->setMinimumHeight(24);
    auto* head = newRow({{title_, 1}, container_, save_});
    auto* reader = new QWidget(this);
    auto* rows = newColumn(reader, {4, 2, 0, 4}, 4);
    head->setSpacing(6);
    addItems(rows, {head, lifetime_, {text_, 1}, remark_, {reveal_, 0, Qt::AlignLeft}, Stretch{}});
    return reader;
}

void FilesPage::retranslate() {
    tree_->setHeaderLabels(
        {tr("Name"), tr("Origin"), tr("Lasts"), tr("Size"), tr("Owner"), tr("Mode")});
    tree_->setAccessibleName(tr("Files"));
    container_->setAccessibleName(tr("Container"));
    container_->setToolTip(tr("Container"));
    text_->setAccessibleName(tr("Text of the file"));
    showFacts();
}

void FilesPage::setPod(const ObjectReference& pod, const QString& firstFolder) {
    firstFolder_ = firstFolder;
    if (std::exchange(request_.pod, pod) != pod) begin({});
}

void FilesPage::begin(const QString& container) {
    request_ = {.pod = request_.pod, .container = container};
    setFacts({});
    ask();
}

void FilesPage::ask() {
    if (!isVisible()) return;
    // The folders stay open through a moment at which the pod does not exist.
    if (tree_->topLevelItemCount() > 0) request_.openFolders.clear();
    for (QTreeWidgetItemIterator item(tree_); *item; ++item)
        if ((*item)->isExpanded()) request_.openFolders << pathOfItem(*item);
    if (request_.openFolders.isEmpty() && facts_.roots.empty())
        request_.openFolders << firstFolder_;
    Q_EMIT wished(request_);
}

void FilesPage::setFacts(const FileFacts& facts) {
    facts_ = facts;
    showFacts();
}

void FilesPage::showFacts() {
    const QSignalBlocker quiet(tree_);
    fill(*tree_->invisibleRootItem(), facts_.roots);
    tree_->setHidden(!facts_.notice.isEmpty());
    if (!container_->view()->isVisible()) {
        container_->clear();
        container_->addItems(facts_.containers);
        container_->setCurrentText(facts_.container);
    }
    container_->setVisible(facts_.containers.size() > 1);
    const bool chosen = !facts_.chosen.isEmpty();
    title_->setText(shownAsIs(breakable(chosen                    ? facts_.chosen
                                        : facts_.notice.isEmpty() ? tr("Choose a file to read it.")
                                                                  : facts_.notice)));
    for (const auto& [label, words] :
         {std::pair(lifetime_, facts_.lifetime), std::pair(remark_, facts_.remark)}) {
        label->setText(shownAsIs(words));
        label->setHidden(words.isEmpty());
    }
    reveal_->setText(facts_.hidden ? tr("Show the value") : tr("Hide the value"));
    reveal_->setVisible(facts_.hidden || (chosen && request_.revealed));
    const auto draft = drafts_.constFind(draftKey());
    const QString text =
        draft == drafts_.constEnd() ? facts_.text : QString::fromStdString(draft->text);
    if (text == facts_.text) drafts_.remove(draftKey());
    save_->setText(tr("Save"));
    save_->setVisible(facts_.editable && text != facts_.text);
    text_->setReadOnly(!facts_.editable);
    text_->setHidden(text.isEmpty() && !facts_.editable);
    if (text_->toPlainText() == text) return;
    const QSignalBlocker noEdit(text_);
    const int at = text_->verticalScrollBar()->value();
    text_->setPlainText(text);
    text_->verticalScrollBar()->setValue(at);
}

// Items that stay are kept, so that what is open, chosen and in sight stays, too.
void FilesPage::fill(QTreeWidgetItem& parent, const std::vector<FileRow>& rows) {
    QSet<QString> wanted;
    for (const FileRow& row : rows) wanted << row.path;
    for (int i = parent.childCount() - 1; i >= 0; --i)
        if (!wanted.contains(pathOfItem(parent.child(i)))) delete parent.child(i);
    int place = 0;
    for (const FileRow& row : rows) {
        const bool made = pathOfItem(parent.child(place)) != row.path;
        if (made) parent.insertChild(place, new QTreeWidgetItem);
        QTreeWidgetItem& item = *parent.child(place++);
        dress(item, row);
        const bool listed = facts_.folders.contains(row.path);
        if (made) item.setExpanded(listed);
        if (!row.folder || (listed && item.isExpanded()))
            fill(item, facts_.folders.value(row.path));
    }
    while (parent.childCount() > place) delete parent.child(place);
}

void FilesPage::dress(QTreeWidgetItem& item, const FileRow& row) const {
    using enum FileRow::Change;

    const QString change = row.change == Written   ? tr("written here")
                           : row.change == Removed ? tr("removed here")
                           : row.change == Inside  ? tr("has changes")
                                                   : QString();
    const QStringList texts{row.linksTo.isEmpty() ? row.name : row.name + " → " + row.linksTo,
                            row.source.isEmpty() ? change : row.source,
                            row.lasts,
                            row.size,
                            row.owner,
                            row.mode};
    const QString look = texts.join('\n') + change + QString::number(int(panelTheme()));
    if (item.data(FileOrigin, pathRole) == look) return;
    item.setData(FileOrigin, pathRole, look);
    item.setData(FileName, pathRole, row.path);
    item.setChildIndicatorPolicy(row.folder ? QTreeWidgetItem::ShowIndicator
                                            : QTreeWidgetItem::DontShowIndicator);
    for (int column = 0; column < FileColumns; ++column) {
        item.setText(column, texts[column]);
        if (column >= FileLasts) item.setForeground(column, panelColour(Tone::InkSoft));
    }
    item.setToolTip(FileName, shownAsIs(row.path));
    item.setTextAlignment(FileSize, Qt::AlignRight | Qt::AlignVCenter);
    item.setFont(FileMode, monoLetters());
    QFont letters;
    letters.setWeight(row.change == None ? QFont::Normal : QFont::DemiBold);
    letters.setStrikeOut(row.change == Removed);
    item.setFont(FileName, letters);
    item.setIcon(FileName, fileIcon(row, panelColour(row.change != None     ? Tone::Leader
                                                     : row.source.isEmpty() ? Tone::InkSoft
                                                                            : Tone::Ink)));
}

void FilesPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    ask();
}

void FilesPage::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    request_.revealed = false;
    Q_EMIT wished({});
}

void FilesPage::resizeEvent(QResizeEvent* event) {
    const bool wide = width() >= scaled(widthForHalves);
    halves_->setOrientation(wide ? Qt::Horizontal : Qt::Vertical);
    // The names keep their room, and the other half tells how long a chosen file lasts.
    tree_->setColumnHidden(FileLasts, width() < scaled(widthForLasts));
    for (const int column : {FileOwner, FileMode})
        tree_->setColumnHidden(column, width() < scaled(widthForRights));
    QWidget::resizeEvent(event);
}

} // namespace maqueta::views
