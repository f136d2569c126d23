#include "shell/applets/pattern.h"

#include "base/sentence.h"
#include "shell/limits.h"

#include <re2/re2.h>

namespace maqueta::shell::tools {
namespace {

constexpr std::string_view unsupported = "\\g"; // RE2 refuses it.

std::string literally(char c) {
    return isAmong(c, "\\.+*?()|[]{}^$") ? std::string{'\\', c} : std::string{c};
}

// Consumes what follows a "[". In POSIX a backslash is an ordinary member, and so is a first "]".
std::string takeBracket(std::string_view& rest, bool readsEscapes) {
    std::string spelled = "[";
    std::size_t i = 0;
    if (rest.starts_with('^')) spelled += rest[i++];
    for (const std::size_t first = i; i < rest.size() && (rest[i] != ']' || i == first); ++i) {
        const std::string_view here = rest.substr(i, 12);
        if (const std::size_t end = here.find(":]"); here.starts_with("[:") && end != nowhere) {
            spelled += here.substr(0, end + 2);
            i += end + 1;
        } else if (readsEscapes && isListed(here.substr(0, 2), R"(\n \t \r)")) {
            spelled += rest.substr(i++, 2);
        } else if (isListed(here.substr(0, 2), "[= [.")) {
            spelled += unsupported;
        } else {
            spelled += literally(rest[i]);
        }
    }
    if (i < rest.size()) spelled += ']';
    rest.remove_prefix(std::min(i + 1, rest.size()));
    return spelled;
}

// Rewrites a basic or an extended expression of POSIX in the syntax of RE2.
class PosixTranslator {
public:
    PosixTranslator(std::string_view expression, Syntax syntax, bool readsEscapes)
        : rest_(expression), basic_(syntax == Syntax::Basic), readsEscapes_(readsEscapes) {}

    std::string translate() && {
        while (!rest_.empty()) {
            const bool escaped = rest_[0] == '\\' && rest_.size() > 1;
            const char c = rest_[escaped ? 1 : 0];
            rest_.remove_prefix(escaped ? 2 : 1);
            const bool wasAtStart = std::exchange(atStart_, false);

            if (isAmong(c, "(){}|+?")) {
                // These are operators with a backslash in basic syntax, and without one otherwise.
                if (escaped == basic_)
                    addOperator(c, wasAtStart);
                else
                    spelled_ += literally(c);
            } else if (escaped) {
                addEscaped(c);
            } else if (c == '[') {
                spelled_ += takeBracket(rest_, readsEscapes_);
            } else {
                addUnescaped(c, wasAtStart);
            }
        }
        return std::move(spelled_);
    }

private:
    void addOperator(char c, bool wasAtStart) {
        const bool unclosed = c == '{' && basic_ && !isAmong('}', rest_);
        // RE2 would read "(?" as a flag, and "+?" as a lazy repetition.
        const bool misread =
            c == '?' && (wasAtStart || spelled_.ends_with('+')) && !spelled_.ends_with("\\+");
        if (unclosed || misread) spelled_ += unsupported;

        spelled_ += c;
        if (c == '{' && rest_.starts_with(',')) spelled_ += '0';
        atStart_ = c == '(' || c == '|';
    }

    void addEscaped(char c) {
        if (isAmong(c, "<>"))
            addWordBoundary(c);
        else if (isAmong(c, "`'123456789"))
            spelled_ += unsupported;
        else if (isAmong(c, readsEscapes_ ? "wWsSbBntrx" : "wWsSbB"))
            spelled_ += std::string{'\\', c};
        else
            spelled_ += literally(c);
    }

    // RE2 has only \b, which equals \< before a letter or digit, and \> behind one.
    void addWordBoundary(char side) {
        static const RE2 beginsWord(
            R"(^(\\?\()*(\w|\\w|\[(\w(-\w)?|\[:(alpha|alnum|digit):\])+\]))");
        static const RE2 endsWord(
            R"(((^|[^\\])\w|\\w|\[(\w(-\w)?|\[:(alpha|alnum|digit):\])+\])([+*)]|\{[\d,]+\})*$)");

        const bool exact = side == '<' ? RE2::PartialMatch({rest_.data(), rest_.size()}, beginsWord)
                                       : RE2::PartialMatch(spelled_, endsWord);
        spelled_ += exact ? "\\b" : unsupported;
    }

    // In basic syntax, *, ^ and $ are ordinary characters where they cannot repeat or anchor.
    void addUnescaped(char c, bool wasAtStart) {
        const bool atEnd = rest_.empty() || rest_.starts_with("\\)") || rest_.starts_with("\\|");
        const bool misplaced =
            (c == '*' && wasAtStart) || (c == '^' && !wasAtStart) || (c == '$' && !atEnd);
        if (basic_ && misplaced) {
            spelled_ += literally(c);
        } else {
            spelled_ += c;
            atStart_ = c == '^';
        }
    }

    std::string_view rest_;
    bool basic_;
    bool readsEscapes_;
    std::string spelled_;
    bool atStart_ = true; // Nothing precedes that could be repeated.
};

} // namespace

std::string translated(std::string_view expression, Syntax syntax, bool readsEscapes) {
    if (syntax == Syntax::Perl) return std::string(expression);
    if (syntax != Syntax::Fixed)
        return PosixTranslator(expression, syntax, readsEscapes).translate();

    std::string spelled;
    for (const char c : expression) spelled += literally(c);
    return spelled;
}

Pattern::Pattern(System& system, const std::string& spelled, bool ignoresCase, bool longest) {
    constexpr std::size_t longestExpression = 4096;
    constexpr std::int64_t mostMemory = 256 << 10;
    constexpr std::int64_t stepsToCompile = 20;
    constexpr std::int64_t mostRepeats = 1000;
    if (spelled.size() > longestExpression) return;
    RE2::Options how(RE2::Latin1);
    how.set_log_errors(false);
    how.set_longest_match(longest);
    how.set_case_sensitive(!ignoresCase);
    how.set_dot_nl(true);
    how.set_max_mem(mostMemory);
    // The size of RE2's program differs between its versions, so the expression sets the price.
    weight_ = std::ssize(spelled) + 1;
    for (const std::string_view part : split(spelled, '}')) {
        const auto times = wholeNumber(part.substr(part.find_last_of("{,") + 1)).value_or(0);
        weight_ += std::clamp<std::int64_t>(times, 0, mostRepeats);
    }
    system.charge(stepsToCompile + weight_ / 4);
    auto made = std::make_shared<const RE2>(spelled, how);
    if (made->ok()) compiled_ = std::move(made);
}

bool Pattern::affords(System& system, std::size_t bytes, std::int64_t& spent) const {
    constexpr std::int64_t usualWeight = 32;
    constexpr std::int64_t mostWork = 1 << 30;
    const std::int64_t work = static_cast<std::int64_t>(bytes) * weight_;
    system.charge(work / usualWeight / limits::bytesPerStep);
    if ((spent += work) > mostWork) system.unknown(MAQUETA_TEXT("Remarks", "so long a search"));
    return spent <= mostWork;
}

bool Pattern::matches(System& system, std::string_view text) const {
    std::int64_t spent = 0;
    return affords(system, text.size(), spent) &&
           RE2::PartialMatch({text.data(), text.size()}, *compiled_);
}

std::vector<Pieces> Pattern::find(System& system, std::string_view text, std::size_t most,
                                  int counted) const {
    re2::StringPiece groups[10];
    const int count = std::min(compiled_->NumberOfCapturingGroups() + 1, 10);
    std::vector<Pieces> found;
    std::int64_t spent = 0;
    for (std::size_t from = 0, lastEnd = nowhere;
         from <= text.size() && found.size() < most && affords(system, text.size() - from, spent) &&
         compiled_->Match({text.data(), text.size()}, from, text.size(), RE2::UNANCHORED, groups,
                          count);) {
        const std::size_t end =
            static_cast<std::size_t>(groups[counted].data() - text.data()) + groups[counted].size();
        from = end + (groups[counted].empty() ? 1 : 0);
        // An empty match does not count right behind another.
        if (std::exchange(lastEnd, end) == end) continue;
        Pieces& match = found.emplace_back();
        for (int i = 0; i < count; ++i) match.emplace_back(groups[i].data(), groups[i].size());
    }
    system.charge(std::ssize(found) / 4);
    return found;
}

} // namespace maqueta::shell::tools
