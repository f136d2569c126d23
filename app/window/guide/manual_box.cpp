#include "app/window/guide/manual_box.h"

#include "app/window/dialogs/common.h"
#include "app/window/dialogs/find_action.h"
#include "views/style/fonts.h"

#include <QFile>
#include <QRegularExpression>
#include <QTextTable>

namespace maqueta::app {
namespace {

enum ManualRole { PageRole = Qt::UserRole, WordsRole };

class ManualText final : public QTextBrowser {
    // Qt would draw a picture at its full size, and scale it only coarsely.
    QVariant loadResource(int, const QUrl& name) override {
        const qreal ratio = devicePixelRatio();
        QImage picture(":/manual/pictures/" + name.fileName());
        const int shownWidth = std::min(width() - 60, picture.width());
        picture = picture.convertToFormat(QImage::Format_RGB32)
                      .scaledToWidth(int(shownWidth * ratio), Qt::SmoothTransformation);
        picture.setDevicePixelRatio(ratio);
        return picture;
    }
};

} // namespace

ManualBox::ManualBox(QString language, QWidget* parent, const QString& searched)
    : QDialog(parent)
    , language_(std::move(language))
    , search_(searchField(tr("Search the manual"), this))
    , contents_(new QTreeWidget)
    , text_(new ManualText) {
    setWindowTitle(tr("Manual"));
    resizeDialog(this, 1120, 680);
    contents_->setAccessibleName(tr("Contents"));
    contents_->setHeaderHidden(true);
    contents_->setFixedWidth(views::scaled(260));
    text_->setAccessibleName(windowTitle());
    text_->setOpenLinks(false);
    text_->document()->setDocumentMargin(14);
    views::addItems(setUpDialog(this, "manual", 10),
                    {views::newRow({views::newColumn({search_, contents_}), {text_, 1}}),
                     closeButton(this, false)});
    // The start page links to all others, in the order in which they are read.
    addPage("README.md");
    for (const auto& link :
         QRegularExpression(R"(\| \[.*?([\w-]+\.md)\))").globalMatch(markdownOf("README.md")))
        addPage(link.captured(1));
    search_->setText(searched);
    typing_.setSingleShot(true);
    connect(search_, &QLineEdit::textChanged, this, [this] { typing_.start(250); });
    connect(&typing_, &QTimer::timeout, this, &ManualBox::filter);
    connect(contents_, &QTreeWidget::currentItemChanged, this, &ManualBox::showSection);
    connect(text_, &QTextBrowser::anchorClicked, this, &ManualBox::follow);
    show(); // The pictures need the width.
    filter();
}

QString ManualBox::markdownOf(const QString& page) const {
    QFile file(":/manual/" + language_ + '/' + page);
    if (!file.exists()) file.setFileName(":/manual/" + page);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QString();
}

void ManualBox::addPage(const QString& page) {
    QTreeWidgetItem* top = nullptr;
    for (const QString& section : markdownOf(page).split(QRegularExpression("(^|\n)#+ ")).mid(1)) {
        auto* row = top ? new QTreeWidgetItem(top) : (top = new QTreeWidgetItem(contents_));
        row->setText(0, section.section('\n', 0, 0).remove('`'));
        row->setData(0, PageRole, page);
        row->setData(0, WordsRole, section.simplified());
    }
}

void ManualBox::follow(const QUrl& link) {
    // The name of a heading in a link, as GitHub spells it.
    const auto anchorOf = [](const QString& heading) {
        return heading.toLower().replace(' ', '-').remove(QRegularExpression(R"([^\pL\d_-])"));
    };
    const QString page = link.path().isEmpty() ? page_ : link.fileName();
    if (!search_->text().isEmpty()) {
        search_->clear();
        filter();
    }
    for (QTreeWidgetItemIterator row(contents_); *row; ++row)
        if ((*row)->data(0, PageRole) == page &&
            (!link.hasFragment() || anchorOf((*row)->text(0)) == link.fragment()))
            return select(*row);
}

// Shows the row's section even if it is the current row already.
void ManualBox::select(QTreeWidgetItem* row) {
    contents_->setCurrentItem(row);
    showSection(row);
}

void ManualBox::filter() {
    typing_.stop();
    const QString letters = search_->text().trimmed();
    QTreeWidgetItem* best = nullptr;
    for (QTreeWidgetItemIterator rows(contents_); QTreeWidgetItem* row = *rows; ++rows) {
        const bool fits = fitness(letters, row->data(0, WordsRole).toString()) >= 0;
        row->setHidden(!fits);
        row->setExpanded(!letters.isEmpty());
        if (!fits) continue;
        if (row->parent()) row->parent()->setHidden(false);
        // A heading counts before the text below it.
        if (!best || (fitness(letters, row->text(0)) >= 0 && fitness(letters, best->text(0)) < 0))
            best = row;
    }
    select(best);
}

void ManualBox::showPage(const QString& page) {
    if (std::exchange(page_, page) == page && !page.isEmpty()) return;
    text_->document()->setLayoutEnabled(false); // Or Qt lays the page out again for each line.
    text_->setMarkdown(page.isEmpty() ? tr("No page has these words.") : markdownOf(page));
    // Qt's Markdown leaves no room between paragraphs or in cells.
    QTextCursor cursor(text_->document());
    do {
        QTextBlockFormat format = cursor.blockFormat();
        if (QTextTable* table = cursor.currentTable()) {
            QTextTableFormat cells = table->format();
            cells.setCellPadding(4);
            cells.setTopMargin(8);
            cells.setBorderCollapse(true);
            if (cells != table->format()) table->setFormat(cells);
        } else if (!format.hasProperty(QTextFormat::BlockCodeLanguage)) {
            format.setTopMargin(format.headingLevel() > 1 ? 22 : 6);
            format.setBottomMargin(6);
            cursor.setBlockFormat(format);
        }
    } while (cursor.movePosition(QTextCursor::NextBlock));
    text_->document()->setLayoutEnabled(true);
}

void ManualBox::showSection(const QTreeWidgetItem* row) {
    showPage(row ? row->data(0, PageRole).toString() : QString());
    const QTextDocument* page = text_->document();
    QList<QTextEdit::ExtraSelection> hits;
    QTextCharFormat marked;
    marked.setBackground(Qt::yellow);
    marked.setForeground(Qt::black);
    for (const QString& word : search_->text().split(' '))
        for (QTextCursor hit; word.size() > 2 && !(hit = page->find(word, hit)).isNull();)
            hits.append({hit, marked});
    text_->setExtraSelections(hits);
    // Coming from the end, the heading stops at the top.
    text_->moveCursor(QTextCursor::End);
    for (QTextBlock block = page->begin(); row && block.isValid(); block = block.next())
        if (block.blockFormat().headingLevel() > 0 && block.text() == row->text(0))
            return text_->setTextCursor(QTextCursor(block));
}

} // namespace maqueta::app
