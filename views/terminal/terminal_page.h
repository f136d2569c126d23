// A terminal's one surface: what was said, and the prompt at its end. What is entered goes out as
// it stands; the prompt comes back when the command has ended, so each answer stands under its own
// command. What is typed meanwhile waits. It knows nothing of what a line means.
#pragma once

#include <QPlainTextEdit>
#include <QTextCursor>

#include <functional>
#include <optional>

namespace maqueta::views {

class TerminalPage final : public QPlainTextEdit {
    Q_OBJECT

public:
    // In a build without a shell its greeting also says how to use one's own kubectl.
    explicit TerminalPage(QWidget* parent = nullptr, bool withoutShell = false);

    void print(const QString& text);
    void endCommand();
    // The command reads a line behind a sign of its own. Ctrl+C and Ctrl+D are entered as their
    // control characters then.
    void askLine(const QString& sign);
    // It returns the words that may take the place of a line's last word, for Tab.
    using Completer = std::function<QStringList(const QString& line)>;
    void setCompleter(Completer completer) { completer_ = std::move(completer); }
    QString typed() const;  // behind the prompt
    QString output() const; // all above the prompt

Q_SIGNALS:
    void entered(const QString& line);
    void interrupted(); // Ctrl+C was pressed while a command ran.

protected:
    bool event(QEvent* event) override;
    bool focusNextPrevChild(bool next) override;
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void inputMethodEvent(QInputMethodEvent* event) override;
    void insertFromMimeData(const QMimeData* source) override;

private:
    void retranslate();
    QString sign() const { return commandSign_.value_or(QStringLiteral("$ ")); }
    void prompt();
    void promptWith(std::optional<QString> commandSign);
    void submit(const QString& line);
    void append(const QString& text);
    void type(const QString& text); // a line's end enters what stands there
    void enter();
    bool complete();
    void list(const QStringList& words);
    void recall(int step);
    void setTyped(const QString& line);
    QTextCursor typedAt() const; // where it begins
    bool staysBehindPrompt(const QKeyEvent& event);

    bool withoutShell_;
    bool waiting_ = false; // for the end of a command
    QString ahead_;        // typed while it ran
    std::optional<QString> commandSign_;
    QStringList greeting_;
    Completer completer_;
    QStringList entered_;
    qsizetype at_ = 0; // among entered_, of what the prompt shows; its size = something new
};

} // namespace maqueta::views
