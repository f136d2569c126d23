// What vi and nano open: one file's text. People just type, but courses say to leave with Escape
// and :wq, so it also takes vi's commands for writing and quitting.
//
// It counts a text as saved only when showWritten() has said so.
#pragma once

#include "views/files/file_facts.h"

#include <QLabel>
#include <QPlainTextEdit>
#include <QToolButton>

#include <deque>
#include <optional>

namespace maqueta::views {

class FileEditor : public QWidget {
    Q_OBJECT

public:
    FileEditor(const QString& path, const QString& machine, const QString& text, QWidget* parent);

    QString text() const;
    const QString& savedText() const { return saved_; }
    bool isChanged() const { return text() != saved_; }
    void setSavedText(const QString& text);
    // The folder of the command that waits for this editor. Nothing if no command does.
    void setCommandFolder(const std::optional<QString>& folder);

    void saveAndClose();
    // Answers the oldest writeWanted().
    void showWritten(bool ok, const QString& why);

Q_SIGNALS:
    void writeWanted(const maqueta::views::EditorWrite& write);
    void closed();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct PendingWrite {
        EditorWrite write;
        bool closes = false;
    };

    bool takeKey(const QKeyEvent& key);
    void takeCommandKey(const QKeyEvent& key);
    void runCommand(const QString& line);
    QString pathNamed(QString name) const;
    void write(const QString& path, bool replaces, bool closes);
    bool isLeftOfKubectlEdit() const;
    QString remark() const;
    void showState();

    QString path_;
    QString machine_;
    QString saved_;
    std::optional<QString> commandFolder_;
    std::optional<QString> viCommand_; // What was typed since Escape.
    QString answer_;                   // to the last command
    std::deque<PendingWrite> pending_;
    QLabel* title_;
    QToolButton* discard_;
    QToolButton* save_;
    QPlainTextEdit* text_;
    QLabel* remark_;
};

} // namespace maqueta::views
