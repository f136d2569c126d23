#include "views/files/file_editor.h"

#include "base/check.h"
#include "views/chrome/chrome.h"
#include "views/chrome/reading_keys.h"
#include "views/chrome/widgets.h"
#include "views/inspector/fact_page.h"
#include "views/style/fonts.h"
#include "views/style/system_keys.h"

#include <QDir>
#include <QRegularExpression>

namespace maqueta::views {

FileEditor::FileEditor(const QString& path, const QString& machine, const QString& text,
                       QWidget* parent)
    : QWidget(parent)
    , path_(path)
    , machine_(machine)
    , title_(wrappingLabel("heading", {}, this))
    , discard_(newNamed<QToolButton>("offer", this))
    , save_(newNamed<QToolButton>("offer", this))
    , text_(newNamed<QPlainTextEdit>("fileText", text, this))
    , remark_(wrappingLabel("soft", {}, this)) {
    setSavedText(text);
    setFocusProxy(text_);
    new ReadingKeys(text_);
    text_->installEventFilter(this);
    text_->setFont(monoLetters());
    text_->setMinimumHeight(24);
    remark_->setTextInteractionFlags(Qt::TextSelectableByMouse);

    // All else stands at the side, so that the text has as many lines as the terminal.
    auto* side = new QWidget(this);
    side->setFixedWidth(scaled(230));
    newColumn(side, {0, 6, 0, 6}, 6, {title_, save_, discard_, {remark_, 1}});
    remark_->setAlignment(Qt::AlignTop);
    newRow(this, {8, 0, 8, 0}, 10, {{text_, 1}, side});

    connect(save_, &QToolButton::clicked, this, &FileEditor::saveAndClose);
    connect(discard_, &QToolButton::clicked, this, &FileEditor::closed);
    onLanguageChange(this, [this] { showState(); });
    showState();
}

QString FileEditor::text() const {
    return text_->toPlainText();
}

// The widget changes line ends and some spaces, and that alone is no change by the person.
void FileEditor::setSavedText(const QString& text) {
    saved_ = QTextDocument(text).toPlainText();
}

void FileEditor::setCommandFolder(const std::optional<QString>& folder) {
    commandFolder_ = folder;
    answer_.clear();
    showState();
}

void FileEditor::saveAndClose() {
    write(path_, true, true);
}

void FileEditor::write(const QString& path, bool replaces, bool closes) {
    pending_.push_back({{path, text(), replaces || path == path_}, closes});
    Q_EMIT writeWanted(pending_.back().write);
}

void FileEditor::showWritten(bool ok, const QString& why) {
    MAQUETA_CHECK(!pending_.empty());
    const PendingWrite done = pending_.front();
    pending_.pop_front();

    if (ok && done.write.path == path_) saved_ = done.write.text;
    answer_ = ok ? tr("%1 is written.").arg(done.write.path) : why;
    showState();

    if (isLeftOfKubectlEdit()) return; // Its advice is needed now.
    if (ok && done.closes && text() == done.write.text) Q_EMIT closed();
}

bool FileEditor::eventFilter(QObject*, QEvent* event) {
    if (event->type() == QEvent::KeyPress) {
        const bool taken = takeKey(*static_cast<QKeyEvent*>(event));
        showState();
        return taken;
    }
    if (event->type() != QEvent::ShortcutOverride) return false;

    const auto* key = static_cast<QKeyEvent*>(event);
    if (key->key() == Qt::Key_Escape || key->matches(QKeySequence::Save)) event->accept();
    return false;
}

bool FileEditor::takeKey(const QKeyEvent& key) {
    if (key.matches(QKeySequence::Save)) {
        saveAndClose();
        return true;
    }
    if (key.text().isEmpty() && !isEnterKey(key.key())) return false;

    answer_.clear();
    const bool isOfCommand = viCommand_ && (*viCommand_ + key.text()).startsWith(':');
    if (isOfCommand || key.key() == Qt::Key_Escape) {
        takeCommandKey(key);
        return true;
    }

    viCommand_.reset();
    if (key.key() != Qt::Key_Tab) return false;
    text_->insertPlainText("  "); // YAML allows no tabs.
    return true;
}

void FileEditor::takeCommandKey(const QKeyEvent& key) {
    const QString typed = std::exchange(viCommand_, QString()).value_or(QString());
    if (isEnterKey(key.key()))
        runCommand(typed);
    else if (key.key() == Qt::Key_Backspace)
        viCommand_ = typed.chopped(1);
    else if (key.key() != Qt::Key_Escape)
        viCommand_ = typed + key.text();
}

void FileEditor::runCommand(const QString& line) {
    static const QRegularExpression quits(R"(^:\s*(?:q|qa|quit)(!?)\s*$)");
    static const QRegularExpression writes(
        R"(^:\s*(?:w|wa|write|(wq|wqa|x|xa))(!?)(?:\s+([^\s!>|].*?))?\s*$)");

    if (const QRegularExpressionMatch writing = writes.match(line); writing.hasMatch()) {
        const bool closes = !writing.captured(1).isEmpty();
        const bool forced = !writing.captured(2).isEmpty();
        return write(pathNamed(writing.captured(3)), forced, closes);
    }

    const QRegularExpressionMatch quitting = quits.match(line);
    if (!quitting.hasMatch())
        answer_ = tr("This editor knows only :w, :w NAME, :wq, :x, :q and :q!");
    else if (isChanged() && quitting.captured(1).isEmpty())
        answer_ = tr("The text has changed. :wq saves it, and :q! discards it.");
    else
        Q_EMIT closed();
}

QString FileEditor::pathNamed(QString name) const {
    if (name.isEmpty()) return path_;

    name.replace("\\ ", " ");
    if (name.startsWith('%')) name.replace(0, 1, path_);
    if (name.startsWith("~/")) name.replace(0, 1, "/root");
    if (!name.startsWith('/')) name.prepend(commandFolder_.value_or(path_ + "/..") + '/');
    return QDir::cleanPath(name);
}

bool FileEditor::isLeftOfKubectlEdit() const {
    return !commandFolder_ && path_.startsWith("/tmp/kubectl-edit-");
}

QString FileEditor::remark() const {
    if (viCommand_ && !viCommand_->isEmpty()) return *viCommand_;
    if (isLeftOfKubectlEdit()) {
        // After a jump in time, every earlier resourceVersion has expired.
        const QString command = "grep -v resourceVersion: " + path_ + " | kubectl apply -f -";
        return answer_ + ' ' +
               tr("kubectl edit has ended, but your text is kept. Once it is saved, this applies "
                  "it: %1")
                   .arg(command);
    }

    if (!answer_.isEmpty()) return answer_;
    if (commandFolder_)
        return tr("Just type. Ctrl+S saves and closes, and so does Escape with :wq and Enter.");
    return tr(
        "Its command has ended, but your text is kept. Ctrl+S writes it at the shown moment.");
}

void FileEditor::showState() {
    title_->setText(path_ + " · " + machine_);
    remark_->setText(remark().trimmed());
    save_->setText(isLeftOfKubectlEdit() ? tr("Save") : tr("Save and close"));
    discard_->setText(tr("Close without saving"));
    text_->setAccessibleName(tr("Text of the file"));
}

} // namespace maqueta::views
