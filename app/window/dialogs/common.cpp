#include "app/window/dialogs/common.h"

#include "views/style/fonts.h"

#include <QFileDialog>
#include <QMessageBox>
#include <QPushButton>
#include <QScreen>

namespace maqueta::app {

QBoxLayout* setUpDialog(QDialog* dialog, const char* name, int spacing, QMargins margins) {
    dialog->setObjectName(name);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    return views::newColumn(dialog, margins, spacing);
}

void resizeDialog(QDialog* dialog, int width, int height) {
    dialog->resize(QSize(views::scaled(width), views::scaled(height))
                       .boundedTo(dialog->screen()->availableSize() - QSize(40, 80)));
}

QLineEdit* searchField(const QString& prompt, QDialog* dialog) {
    auto* field = new QLineEdit(dialog);
    field->setPlaceholderText(prompt);
    field->setAccessibleName(prompt);
    field->setClearButtonEnabled(true);
    return field;
}

QDialogButtonBox* closeButton(QDialog* dialog, bool byEnter) {
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, dialog);
    buttons->button(QDialogButtonBox::Close)->setAutoDefault(byEnter);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::close);
    return buttons;
}

bool confirmLoss(QWidget* parent, const QString& title, const QString& question,
                 const QString& answer, const QString& details) {
    QMessageBox box(QMessageBox::Question, title, question, QMessageBox::Cancel, parent);
    box.setInformativeText(details);
    const QPushButton* confirm = box.addButton(answer, QMessageBox::DestructiveRole);
    box.setDefaultButton(QMessageBox::Cancel);
    box.exec();
    return box.clickedButton() == confirm;
}

QString lastMessages(const QString& before, const std::string& piece) {
    return (before + QString::fromStdString(piece)).right(2000).section('\n', -15);
}

QString askSavePath(QWidget* parent, const SaveRequest& request) {
    QFileDialog dialog(parent, request.title, request.folder, request.filter);
    dialog.setAcceptMode(QFileDialog::AcceptSave);
    dialog.setDefaultSuffix(request.suffix);
    dialog.selectFile(request.name);
    return dialog.exec() == QDialog::Accepted ? dialog.selectedFiles().constFirst() : QString();
}

// After Enter, Qt's own dialog may answer with the parent of a path that was typed.
QString askFolder(QWidget* parent, const QString& title, const QString& start) {
    QString typed;
    QFileDialog dialog(parent, title, start);
    dialog.setFileMode(QFileDialog::Directory);
    dialog.setOption(QFileDialog::ShowDirsOnly);
    if (const auto* field = dialog.findChild<QLineEdit*>())
        QObject::connect(field, &QLineEdit::textEdited, &dialog,
                         [&](const QString& text) { typed = QDir::cleanPath(text); });
    if (dialog.exec() != QDialog::Accepted) return {};

    const QString chosen = dialog.selectedFiles().value(0);
    return QFileInfo(typed).isDir() && QFileInfo(typed).path() == chosen ? typed : chosen;
}

} // namespace maqueta::app
