#include "views/whatif/note_box.h"

#include "views/chrome/widgets.h"
#include "views/style/fonts.h"
#include "views/whatif/whatif_words.h"

#include <QDialogButtonBox>
#include <QPushButton>
#include <QScreen>
#include <QTextBrowser>

namespace maqueta::views {

NoteBox::NoteBox(const QString& title, QWidget* parent)
    : QDialog(parent)
    , text_(new QTextBrowser(this))
    , buttons_(new QDialogButtonBox(QDialogButtonBox::Close, this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(title);
    text_->setAccessibleName(title);
    newColumn(this, {16, 12, 16, 14}, usualSpacing, {{text_, 1}, buttons_});
    connect(buttons_, &QDialogButtonBox::rejected, this, &QDialog::close);
}

void NoteBox::addList(const QString& heading, const QStringList& lines) {
    if (lines.isEmpty()) return;
    addWords(heading);
    html_ += "<ul style=\"margin-left:16px; -qt-list-indent:0\">";
    for (const QString& line : lines)
        html_ +=
            QStringLiteral("<li style=\"margin-bottom:3px\">%1</li>").arg(line.toHtmlEscaped());
    html_ += "</ul>";
}

void NoteBox::addWords(const QString& bold, const QString& rest) {
    if (!bold.isEmpty() || !rest.isEmpty()) html_ += "<p>" + boldAndRest(bold, rest) + "</p>";
}

void NoteBox::addCode(const QString& text) {
    if (text.isEmpty()) return;
    html_ += QStringLiteral("<p style=\"white-space:pre-wrap; font-family:'%1'\">%2</p>")
                 .arg(monoLetters().family(), text.trimmed().toHtmlEscaped());
}

QPushButton* NoteBox::addButton(const QString& text) {
    QPushButton* button = buttons_->addButton(text, QDialogButtonBox::ActionRole);
    button->setObjectName("offer");
    return button;
}

// The box is as high as its words, as far as the screen allows.
void NoteBox::showEvent(QShowEvent* event) {
    const int wide = scaled(620);
    text_->setHtml(html_);
    const std::unique_ptr<QTextDocument> measured(text_->document()->clone());
    measured->setTextWidth(wide - 48);
    const int high = int(measured->size().height()) + buttons_->sizeHint().height() + 48;
    resize(QSize(wide, high).boundedTo(screen()->availableSize() * 0.85));
    move(parentWidget()->window()->geometry().center() - rect().center());
    buttons_->button(QDialogButtonBox::Close)->setFocus();
    QDialog::showEvent(event);
}

} // namespace maqueta::views
