// A dialog for what does not fit in the panel: all assumptions, a refusal of the scheduler, or the
// YAML of a fix. It deletes itself when it closes.
#pragma once

#include <QDialog>

class QDialogButtonBox;
class QTextBrowser;

namespace maqueta::views {

class NoteBox final : public QDialog {
    Q_OBJECT

public:
    NoteBox(const QString& title, QWidget* parent);

    // Each takes plain text, and adds nothing when it has none.
    void addList(const QString& heading, const QStringList& lines);
    void addWords(const QString& bold, const QString& rest = {});
    void addCode(const QString& text);
    QPushButton* addButton(const QString& text);

protected:
    void showEvent(QShowEvent* event) override;

private:
    QString html_;
    QTextBrowser* text_;
    QDialogButtonBox* buttons_;
};

} // namespace maqueta::views
