#include "views/editor/yaml/yaml_editor.h"

#include "code/manifest_panel.h"
#include "manifest/manifest.h"
#include "views/canvas/object_ids.h"
#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"
#include "views/editor/yaml/yaml_text.h"
#include "views/editor/yaml/yaml_text_edit.h"
#include "views/editor/yaml/yaml_tokens.h"

#include <QAccessible>
#include <QLabel>
#include <QScrollBar>
#include <QStyle>
#include <QToolButton>

#include <algorithm>

namespace maqueta::views {
namespace {

bool sameManifest(const std::shared_ptr<const base::Json>& a,
                  const std::shared_ptr<const base::Json>& b) {
    return a == b || (a && b && *a == *b);
}

// A file's text is of use only where it can be read alone, and has no line that is too long.
bool canShowSource(const QString& source) {
    for (const QStringView line : QStringView(source).tokenize(u'\n'))
        if (line.size() > longestYamlLine) return false;
    const auto objects = manifest::readManifestText(source.toStdString(), {});
    return objects && objects->size() == 1;
}

// An object that has changed is written anew, with only the comment that stands above it.
bool hasInnerComment(const QString& text) {
    if (!text.contains(u'#')) return false;
    YamlScanState state;
    bool inside = false;
    for (const QStringView line : QStringView(text).tokenize(u'\n'))
        for (const YamlToken& token : scanYamlLine(line, state)) {
            if (token.kind != YamlToken::Kind::Comment)
                inside = token.kind != YamlToken::Kind::Separator;
            else if (inside)
                return true;
        }
    return false;
}

} // namespace

YamlEditor::YamlEditor(QWidget* parent)
    : QWidget(parent)
    , hint_(newNamed<QLabel>("soft", this))
    , mark_(newNamed<QToolButton>("markLines", this))
    , discard_(newNamed<QToolButton>("discardYaml", this))
    , apply_(newNamed<QToolButton>("applyYaml", this))
    , edit_(new YamlTextEdit(this))
    , message_(new QLabel(this)) {
    auto* title = newNamed<QLabel>("heading", QStringLiteral("YAML"), this);
    title->setMinimumHeight(35);
    hint_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    hint_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    message_->setTextFormat(Qt::PlainText);
    message_->setWordWrap(true);
    message_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    message_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    message_->setContentsMargins(12, 4, 12, 4);
    edit_->setMinimumHeight(40);
    auto* line = newNamed<QFrame>("divider", this);
    line->setFixedHeight(1);

    auto* head = newRow(nullptr, {16, 0, 12, 0}, 6, {title, {hint_, 1}, mark_, discard_, apply_});
    newColumn(this, {}, 0, {head, line, {edit_, 1}, message_});
    setObjectName("yamlEditor");
    setFocusProxy(edit_);
    setTabOrder(edit_, apply_);
    setTabOrder(apply_, discard_);

    pause_.setSingleShot(true);
    connect(&pause_, &QTimer::timeout, this, &YamlEditor::check);
    connect(edit_, &YamlTextEdit::typed, this, &YamlEditor::takeTyping);
    connect(edit_, &YamlTextEdit::applyWanted, this, &YamlEditor::apply);
    connect(apply_, &QToolButton::clicked, this, &YamlEditor::apply);
    connect(mark_, &QToolButton::clicked, this, &YamlEditor::markLines);
    connect(discard_, &QToolButton::clicked, this, &YamlEditor::discard);
    retranslate();
    showObject(false);
    onLanguageChange(this, [this] { retranslate(); });
}

void YamlEditor::retranslate() {
    mark_->setText(tr("Show these lines"));
    mark_->setToolTip(tr("The class sees this manifest, and the selected lines stand out."));
    discard_->setText(tr("Discard"));
    discard_->setToolTip(tr("Forgets what you typed. Ctrl+Z in the text brings it back."));
    apply_->setText(tr("Apply"));
    apply_->setToolTip(tr("Sends your changes to the API (Ctrl+Enter)."));
    edit_->setAccessibleName(tr("YAML of the selected object"));
    edit_->setPlaceholderText(tr("Select an object to see its YAML."));
    hint_->setToolTip(tr("Ctrl+Enter applies. Ctrl+Space completes. Tab indents; after Escape it "
                         "leaves the text."));
    showState();
}

void YamlEditor::offerMarks(bool offers) {
    offersMarks_ = offers;
    showState();
}

// A selection that ends at the beginning of a line does not have that line.
void YamlEditor::markLines() {
    const QTextCursor cursor = edit_->textCursor();
    const auto lineAt = [this](int position) {
        return edit_->document()->findBlock(position).blockNumber();
    };
    const int last = lineAt(std::max(cursor.selectionStart(), cursor.selectionEnd() - 1));

    Q_EMIT marksWanted(
        id_, code::pointersOfLines(text().toStdString(), lineAt(cursor.selectionStart()), last));
}

QString YamlEditor::text() const {
    return edit_->text();
}

document::TypedTexts YamlEditor::typedTexts() const {
    document::TypedTexts texts;
    for (const auto& each : drafts_) {
        const YamlDraft& draft = each.second;
        const bool isSent = std::ranges::any_of(sent_, [&](const Sent& sent) {
            return sent.id == draft.id && sent.text == draft.text;
        });
        if (!isSent && draft.text != draft.began)
            texts.push_back({draft.id, {}, draft.began.toStdString(), draft.text.toStdString()});
    }
    return texts;
}

void YamlEditor::setTypedTexts(const document::TypedTexts& texts) {
    drafts_.clear();
    for (const document::TypedText& typed : texts)
        if (typed.path.empty())
            drafts_[typed.object] = {.id = typed.object,
                                     .began = QString::fromStdString(typed.original),
                                     .text = QString::fromStdString(typed.text)};
    isTyped() ? showDraft() : showObject(false);
}

void YamlEditor::setObject(const ObjectReference& object,
                           std::shared_ptr<const base::Json> manifest, const QString& source) {
    const bool another = idOf(object) != id_;
    const bool changed = !sameManifest(manifest, manifest_);
    const bool existed = manifest_ != nullptr;
    manifest_ = std::move(manifest);
    if (!another && !changed && source == source_) return;
    if (another && isTyped()) drafts_[id_].caret = edit_->textCursor().position();
    id_ = idOf(object);
    source_ = source;
    const QString before = std::exchange(written_, manifest_ ? yamlTextOf(*manifest_) : QString());
    if (another || changed) {
        added_ = existed && !another ? addedLines(before, written_) : QVector<int>();
        preview_ = nullptr;
    }
    if (another) {
        edit_->replaceText({});
        return isTyped() ? showDraft() : showObject(false);
    }
    // Nothing scrolls away under somebody who is reading or typing here.
    if (!isTyped()) return showObject(!edit_->hasFocus() && !edit_->underMouse());
    if (existed != (manifest_ != nullptr)) check();
    showState();
}

void YamlEditor::setPreview(std::shared_ptr<const base::Json> after) {
    if (sameManifest(after, preview_)) return;
    if (!preview_) topBeforePreview_ = edit_->verticalScrollBar()->value();
    preview_ = std::move(after);
    if (isTyped()) return;
    showObject(preview_ != nullptr);
    if (!preview_) edit_->verticalScrollBar()->setValue(topBeforePreview_);
}

void YamlEditor::showObject(bool reveal) {
    const bool original = !preview_ && manifest_ && canShowSource(source_);
    const QString wanted = preview_ ? yamlTextOf(*preview_) : original ? source_ : written_;
    if (wanted != edit_->text()) edit_->replaceText(wanted);
    shown_ = edit_->text();
    edit_->setReadOnly(!manifest_ || preview_);
    edit_->markAdded(preview_ ? addedLines(written_, wanted) : original ? QVector<int>() : added_);
    showRemarks({}, false);
    if (reveal && !edit_->added().isEmpty())
        edit_->reveal(edit_->added().constFirst(), edit_->added().constLast());
}

// The draft comes back as one step of typing, which Ctrl+Z can take back.
void YamlEditor::showDraft() {
    const YamlDraft& draft = drafts_.at(id_);
    shown_ = draft.began;
    edit_->setReadOnly(false);
    edit_->markAdded({});
    edit_->replaceText(draft.began);
    edit_->replaceText(draft.text, true);
    QTextCursor caret = edit_->textCursor();
    caret.setPosition(std::min(draft.caret, int(draft.text.size())));
    edit_->setTextCursor(caret);
    check();
}

void YamlEditor::takeTyping() {
    constexpr int shortPause = 250, charactersPerMs = 1000; // A long text takes long to read.
    const QString now = edit_->text();
    if (now == (isTyped() ? drafts_[id_].text : shown_)) return;
    YamlDraft& draft =
        drafts_.try_emplace(id_, YamlDraft{.id = id_, .began = shown_}).first->second;
    draft.text = now;
    draft.refusal.clear();
    edit_->markAdded({});
    // The document is in the middle of a change, so it is touched later, by check().
    const bool undone = now == draft.began;
    pause_.start(undone ? 0 : shortPause + int(now.size()) / charactersPerMs);
    showState();
}

void YamlEditor::check() {
    if (!isTyped()) return;
    const YamlDraft& draft = drafts_.at(id_);
    if (draft.text == draft.began && draft.taken.empty() && !isAwaited()) {
        drafts_.erase(id_);
        return showObject(false);
    }
    if (!draft.refusal.isEmpty()) return showRemarks(draft.refusal, false);
    if (edit_->isCompleting()) return pause_.start(250); // A word that is half typed is no fault.
    showRemarks(draft.judge(manifest_ != nullptr).remarks, false);
}

bool YamlEditor::isAwaited() const {
    return std::ranges::any_of(sent_, [this](const Sent& sent) { return sent.id == id_; });
}

void YamlEditor::apply() {
    if (!isTyped() || isAwaited()) return;
    pause_.stop();
    edit_->setFocus();
    YamlDraft& draft = drafts_.at(id_);
    draft.refusal.clear();
    YamlVerdict verdict = draft.judge(manifest_ != nullptr);
    if (verdict.act.edits.empty()) {
        if (std::ranges::none_of(verdict.remarks, &YamlRemark::wrong))
            verdict.remarks.append(
                {-1, tr("No field differs. The cluster keeps neither comments nor layout."),
                 false});
        return showRemarks(verdict.remarks, true);
    }
    const cluster::EditObjects act = verdict.act;
    sent_.push_back({id_, draft.text, verdict});
    showRemarks(verdict.remarks, false);
    Q_EMIT editWanted(act);
}

void YamlEditor::discard() {
    if (drafts_.erase(id_) == 0) return;
    edit_->setFocus();
    const bool original = manifest_ && canShowSource(source_);
    edit_->replaceText(original ? source_ : written_, true);
    showObject(false);
}

void YamlEditor::showAnswer(const EditAnswer& answer) {
    if (sent_.empty()) return;
    const Sent sent = std::move(sent_.front());
    sent_.pop_front();
    const auto found = drafts_.find(sent.id);
    const bool done = found != drafts_.end() && answer.ok && found->second.text == sent.text;
    if (done)
        drafts_.erase(found);
    else if (found != drafts_.end())
        found->second.hear(sent.verdict, answer);
    if (sent.id != id_) return;
    if (isTyped()) return showRemarks(drafts_.at(id_).refusal, true);
    edit_->document()->clearUndoRedoStacks(); // Ctrl+Z now undoes the act.
    showObject(done);
}

void YamlEditor::showRemarks(const QVector<YamlRemark>& remarks, bool reveal) {
    constexpr int mostLines = 3, longest = 400;
    edit_->markRemarks(remarks);
    QStringList lines;
    for (const YamlRemark& remark : remarks.mid(0, mostLines)) {
        const QString says =
            remark.says.size() > longest ? remark.says.left(longest) + u'…' : remark.says;
        lines << (remark.line < 0 ? says : tr("Line %1: %2").arg(remark.line + 1).arg(says));
    }
    if (remarks.size() > mostLines) lines << tr("More remarks are shown at their lines.");
    const bool wrong = std::ranges::any_of(remarks, &YamlRemark::wrong);
    const bool news = message_->text() != lines.join('\n');
    message_->setText(lines.join('\n'));
    message_->setObjectName(wrong ? "wrong" : "soft");
    message_->style()->unpolish(message_);
    message_->style()->polish(message_);
    const bool caretInSight = edit_->viewport()->rect().contains(edit_->cursorRect());
    message_->setVisible(!lines.isEmpty());
    layout()->activate(); // The message takes some of the text's height.
    if (caretInSight && !lines.isEmpty()) edit_->ensureCursorVisible();
    showState();
    if (news && !lines.isEmpty()) {
        QAccessibleEvent alert(message_, QAccessible::Alert);
        QAccessible::updateAccessibility(&alert);
    }
    if (!reveal || edit_->remarks().isEmpty()) return;
    const int first = edit_->remarks().constFirst().line;
    edit_->reveal(first, first);
}

void YamlEditor::showState() {
    const bool typed = isTyped();
    mark_->setVisible(offersMarks_ && manifest_ && !typed);
    apply_->setVisible(typed);
    discard_->setVisible(typed);
    const bool loses = typed && hasInnerComment(drafts_.at(id_).text);
    hint_->setText(isAwaited() ? tr("Waiting for the API…")
                   : loses     ? tr("Apply drops inner comments")
                   : typed     ? tr("Not applied yet")
                   : preview_  ? tr("Preview")
                   : manifest_ ? tr("Type here or in the form. Ctrl+Enter applies.")
                               : QString());
    edit_->setAccessibleDescription((message_->text() + ' ' + hint_->toolTip()).trimmed());
}

} // namespace maqueta::views
