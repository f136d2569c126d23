#include "base/terminal/line_editor.h"
#include "base/sentence.h"
#include "base/utf8.h"

#include <algorithm>
#include <utility>

namespace maqueta::base {
namespace {

constexpr std::size_t longestTypedLine = 128 << 10; // Linux has this limit for one argument.
constexpr std::size_t longestPrompt = 4095;
constexpr std::size_t mostRecalledLines = 200;
constexpr std::size_t shortestPaste = 64;
constexpr std::size_t longestEscape = 16;
constexpr char escapeKey = '\x1b', deleteKey = '\x7f';

constexpr char control(char letter) {
    return static_cast<char>(letter - 'A' + 1);
}

// Returns whether the bytes are a whole key: an escape sequence, or a character of UTF-8.
bool isWholeKey(std::string_view bytes) {
    if (bytes.front() != escapeKey) {
        const auto first = static_cast<unsigned char>(bytes.front());
        return bytes.size() >= (first >= 0xf0 ? 4U : first >= 0xe0 ? 3U : first >= 0xc0 ? 2U : 1U);
    }
    if (bytes.size() < 2) return false;
    if (bytes[1] != '[' && bytes[1] != 'O') return true;
    return bytes.size() >= longestEscape || (bytes.size() > 2 && bytes.back() >= '@');
}

// Each character takes one cell, and a sequence that sets a colour takes none.
std::size_t cellsOf(std::string_view text) {
    std::size_t cells = 0;
    bool escaped = false;
    for (const char byte : text) {
        if (escaped)
            escaped = byte == '[' || byte < '@';
        else if (byte == escapeKey)
            escaped = true;
        else if (beginsCharacter(byte))
            ++cells;
    }
    return cells;
}

std::string cursorMove(std::size_t from, std::size_t to, char back, char forth) {
    if (from == to) return {};
    return "\x1b[" + std::to_string(from > to ? from - to : to - from) + (from > to ? back : forth);
}

} // namespace

void LineEditor::setColumns(std::size_t columns) {
    // A terminal without a size says 0, and kubectl attach adds 1 to that.
    if (columns > 1) columns_ = columns;
}

LineEditor::Typed LineEditor::take(std::string_view& keys, const Complete& complete) {
    Typed typed;
    while (!keys.empty() && typed.sends == Typed::Sends::Nothing) {
        // A long paste is drawn once, and not for each letter.
        const auto plain = static_cast<std::size_t>(
            std::ranges::find_if(keys, [](char c) { return c < ' ' || c > '~'; }) - keys.begin());
        if (plain > shortestPaste && unfinished_.empty() && !search_) {
            replace(cursor_, cursor_, keys.substr(0, plain), typed.echo);
            keys.remove_prefix(plain);
            afterReturn_ = false;
            continue;
        }
        const char byte = keys.front();
        keys.remove_prefix(1);
        if (std::exchange(afterReturn_, byte == '\r') && byte == '\n') continue;
        // Ctrl+C and Enter must work after a lone Esc, too.
        if (static_cast<unsigned char>(byte) < ' ') unfinished_.clear();
        unfinished_ += byte;
        if (!isWholeKey(unfinished_)) continue;
        const std::string key = std::exchange(unfinished_, {});
        if (search_ && pressInSearch(key, typed.echo)) continue;
        if (key.front() == escapeKey)
            pressEscaped(std::string_view(key).substr(1), typed.echo);
        else if (static_cast<unsigned char>(key.front()) < ' ' || key.front() == deleteKey)
            press(key.front(), typed, complete);
        else
            replace(cursor_, cursor_, key, typed.echo);
    }
    return typed;
}

void LineEditor::press(char key, Typed& typed, const Complete& complete) {
    std::string& echo = typed.echo;
    switch (key) {
    case '\r':
    case '\n':
        if (overflowed_)
            return send(Typed::Sends::Interrupt,
                        "\n[model] " MAQUETA_TEXT("Remarks", "A line has at most 128 KiB."), typed);
        typed.line = line_ + '\n';
        if (!line_.empty() && (history_.empty() || history_.back() != line_))
            history_.push_back(line_);
        if (history_.size() > mostRecalledLines) history_.erase(history_.begin());
        return send(Typed::Sends::Line, "\n", typed);
    case control('C'): return send(Typed::Sends::Interrupt, "^C", typed);
    case control('D'):
        if (line_.empty()) return send(Typed::Sends::EndInput, {}, typed);
        return replace(cursor_, after(cursor_), {}, echo);
    case deleteKey:
    case control('H'): return replace(before(cursor_), cursor_, {}, echo);
    case control('U'): return replace(0, cursor_, {}, echo);
    case control('K'): return replace(cursor_, line_.size(), {}, echo);
    case control('W'): return replace(wordBefore(), cursor_, {}, echo);
    case control('A'): return moveTo(0, echo);
    case control('E'): return moveTo(line_.size(), echo);
    case control('B'): return moveTo(before(cursor_), echo);
    case control('F'): return moveTo(after(cursor_), echo);
    case control('P'): return pressEscaped("[A", echo);
    case control('N'): return pressEscaped("[B", echo);
    case control('R'): search_ = {{}, prompt_}; return search(recalled_, echo);
    case control('L'): echo += "\x1b[H\x1b[J" + prompt_; return drawFrom(0, echo);
    case '\t': return completeWord(complete, echo);
    default: return;
    }
}

void LineEditor::pressEscaped(std::string_view sequence, std::string& echo) {
    if (sequence == "b" || sequence == "[1;5D") return moveTo(wordBefore(), echo);
    if (sequence == "f" || sequence == "[1;5C") return moveTo(wordAfter(), echo);
    const std::string_view name = sequence.substr(1);
    if (name == "A" && recalled_ > 0) return recall(recalled_ - 1, echo);
    if (name == "B" && recalled_ < history_.size()) return recall(recalled_ + 1, echo);
    if (name == "C") return moveTo(after(cursor_), echo);
    if (name == "D") return moveTo(before(cursor_), echo);
    if (name == "H" || name == "1~") return moveTo(0, echo);
    if (name == "F" || name == "4~") return moveTo(line_.size(), echo);
    if (name == "3~") return replace(cursor_, after(cursor_), {}, echo);
}

void LineEditor::send(Typed::Sends what, std::string_view mark, Typed& typed) {
    moveTo(line_.size(), typed.echo);
    prompt_ += std::exchange(line_, {});
    cursor_ = 0;
    overflowed_ = false;
    recalled_ = history_.size();
    typed.sends = what;
    typed.echo += show(mark);
}

void LineEditor::recall(std::size_t entry, std::string& echo) {
    if (recalled_ == history_.size()) fresh_ = line_;
    recalled_ = entry;
    replace(0, line_.size(), entry < history_.size() ? history_[entry] : fresh_, echo);
}

bool LineEditor::pressInSearch(const std::string& key, std::string& echo) {
    std::string& sought = search_->sought;
    if (key.front() == control('R')) {
        search(recalled_, echo);
    } else if (key.front() == deleteKey || key.front() == control('H')) {
        while (!sought.empty() && !beginsCharacter(sought.back())) sought.pop_back();
        if (!sought.empty()) sought.pop_back();
        search(history_.size(), echo);
    } else if (static_cast<unsigned char>(key.front()) >= ' ') {
        sought += key;
        search(std::min(recalled_ + 1, history_.size()), echo);
    } else {
        if (key.front() == control('G')) recall(history_.size(), echo);
        setPrompt(std::exchange(search_, std::nullopt)->prompt, echo);
    }
    return search_.has_value();
}

// Shows the newest entry below `before` that has what is sought.
void LineEditor::search(std::size_t before, std::string& echo) {
    const std::string& sought = search_->sought;
    while (before > 0 && history_[before - 1].find(sought) == std::string::npos) --before;
    if (before > 0 && !sought.empty()) recall(before - 1, echo);

    const bool fails = before == 0 && !sought.empty();
    setPrompt((fails ? "(failed reverse-i-search)`" : "(reverse-i-search)`") + sought + "': ",
              echo);
}

void LineEditor::setPrompt(std::string prompt, std::string& echo) {
    echo += cursorMove(cellOf(cursor_) / columns_, 0, 'A', 'B') + "\r\x1b[J" + prompt;
    prompt_ = std::move(prompt);
    drawFrom(0, echo);
}

void LineEditor::completeWord(const Complete& complete, std::string& echo) {
    const std::string typed = line_.substr(0, cursor_);
    const std::size_t begin = typed.find_last_of(" ;|&<>(=\"'") + 1;
    const std::size_t last = typed.substr(0, begin).find_last_not_of(' ');
    const bool isCommand =
        last == std::string::npos || std::string_view(";|&(").find(typed[last]) != typed.npos;
    const std::string word = typed.substr(begin);
    const auto names = complete ? complete(word, isCommand) : std::vector<std::string>();
    if (names.empty()) return;
    std::string common = names.front();
    for (const std::string& name : names)
        common.erase(std::ranges::mismatch(common, name).in1, common.end());
    while (!common.empty() && !beginsCharacter(names.front()[common.size()])) common.pop_back();
    if (names.size() == 1 && !common.ends_with('/')) common += ' ';
    if (common.size() > word.size())
        return replace(cursor_, cursor_, std::string_view(common).substr(word.size()), echo);

    const std::size_t place = cursor_, folder = word.rfind('/') + 1;
    moveTo(line_.size(), echo);
    std::size_t width = 0;
    for (const std::string& name : names) width = std::max(width, cellsOf(name.substr(folder)) + 2);
    const std::size_t inRow = std::max<std::size_t>(columns_ / width, 1);
    for (std::size_t i = 0; i < names.size(); ++i) {
        const std::string name = names[i].substr(folder);
        echo.append(i % inRow == 0 ? "\r\n" : "").append(name).append(width - cellsOf(name), ' ');
    }
    echo += "\r\n" + prompt_;
    cursor_ = place;
    drawFrom(0, echo);
}

std::string LineEditor::show(std::string_view printed) {
    std::string shown;
    if (printed.empty()) return shown;
    if (search_) setPrompt(std::exchange(search_, std::nullopt)->prompt, shown);

    const std::size_t place = cursor_;
    moveTo(0, shown);
    if (!line_.empty()) shown += "\x1b[J";
    for (const char byte : printed) {
        shown.append(byte == '\n' ? "\r" : "") += byte;
        if (byte == '\n' || byte == '\r' || prompt_.size() > longestPrompt)
            prompt_.clear();
        else
            prompt_ += byte;
    }
    cursor_ = place;
    drawFrom(0, shown);
    return shown;
}

void LineEditor::replace(std::size_t from, std::size_t to, std::string_view text,
                         std::string& echo) {
    if (line_.size() - (to - from) + text.size() > longestTypedLine)
        return void(overflowed_ = true);
    moveTo(from, echo);
    if (to > from) echo += "\x1b[J";
    line_.replace(from, to - from, text);
    cursor_ = from + text.size();
    drawFrom(from, echo);
}

// The terminal's cursor stands at `place`, and is left at the editor's.
void LineEditor::drawFrom(std::size_t place, std::string& echo) {
    if (place == line_.size()) return;
    echo.append(line_, place);
    // A terminal stays in its last column until another character comes.
    if (cellOf(line_.size()) % columns_ == 0) echo += " \r";
    moveTo(std::exchange(cursor_, line_.size()), echo);
}

void LineEditor::moveTo(std::size_t place, std::string& echo) {
    if (place == cursor_) return;
    const std::size_t from = cellOf(cursor_), to = cellOf(place);
    echo += cursorMove(from / columns_, to / columns_, 'A', 'B') +
            cursorMove(from % columns_, to % columns_, 'D', 'C');
    cursor_ = place;
}

std::size_t LineEditor::cellOf(std::size_t place) const {
    return cellsOf(prompt_) + cellsOf(std::string_view(line_).substr(0, place));
}

std::size_t LineEditor::before(std::size_t place) const {
    while (place > 0 && !beginsCharacter(line_[--place])) {
    }
    return place;
}

std::size_t LineEditor::after(std::size_t place) const {
    while (place < line_.size() && !beginsCharacter(line_[++place])) {
    }
    return place;
}

std::size_t LineEditor::wordBefore() const {
    const std::string_view typed = std::string_view(line_).substr(0, cursor_);
    return typed.substr(0, typed.find_last_not_of(' ') + 1).rfind(' ') + 1;
}

std::size_t LineEditor::wordAfter() const {
    return std::min(line_.find(' ', line_.find_first_not_of(' ', cursor_)), line_.size());
}

} // namespace maqueta::base
