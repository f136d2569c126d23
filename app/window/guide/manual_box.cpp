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
        QImage picture = QImage(":/manual/pictures/" + name.fileName())
                             .scaledToWidth(int((width() - 60) * ratio), Qt::SmoothTransformation);
        picture.setDevicePixelRatio(ratio);
        return picture;
    }
};

} // namespace

ManualBox::ManualBox(QString language, QWidget* parent)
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
    connect(search_, &QLineEdit::textChanged, this, &ManualBox::filter);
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
    const QVariant page =
        link.path().isEmpty() ? text_->property("page") : QVariant(link.fileName());
    search_->clear();
    for (QTreeWidgetItemIterator row(contents_); *row; ++row)
        if ((*row)->data(0, PageRole) == page &&
            (!link.hasFragment() || anchorOf((*row)->text(0)) == link.fragment()))
            return contents_->setCurrentItem(*row);
}

void ManualBox::filter() {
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
    contents_->setCurrentItem(best);
    showSection(best);
}

void ManualBox::showSection(const QTreeWidgetItem* row) {
    if (!row) return text_->setText(tr("No page has these words."));
    text_->setProperty("page", row->data(0, PageRole));
    text_->setMarkdown(markdownOf(row->data(0, PageRole).toString()));
    QTextDocument* page = text_->document();
    // Markdown brings no room around headings or in cells.
    QTextCursor wanted(page);
    for (QTextBlock block = page->begin(); block.isValid(); block = block.next()) {
        QTextCursor cursor(block);
        if (QTextTable* table = cursor.currentTable()) {
            QTextTableFormat format = table->format();
            format.setCellPadding(4);
            format.setBorderCollapse(true);
            if (format != table->format()) table->setFormat(format);
        }
        QTextBlockFormat format = block.blockFormat();
        if (format.headingLevel() < 2) continue;
        format.setTopMargin(20);
        cursor.setBlockFormat(format);
        if (block.text() == row->text(0)) wanted = cursor;
    }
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
    text_->setTextCursor(wanted);
}

} // namespace maqueta::app
