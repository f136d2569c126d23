#include "base/sentence.h"
#include "shell/applets/pattern.h"
#include "shell/applets/tools.h"

#include <deque>

namespace maqueta::shell::tools {
namespace {

constexpr int grepTrouble = 2;

class Grep final : public Cloned<Grep, Filter> {
public:
    Grep()
        : Cloned("e|regexp: f|file: E|extended-regexp F|fixed-strings G P|perl-regexp "
                 "i|ignore-case v|invert-match w|word-regexp x|line-regexp c|count "
                 "l|files-with-matches L n|line-number o|only-matching q|quiet|silent "
                 "s|no-messages h|no-filename H|with-filename r|R|recursive m|max-count: "
                 "A|after-context: B|before-context: C|context: a|text I color|colour? "
                 "line-buffered",
                 {}, grepTrouble) {}

private:
    Early begin(System& system) override {
        for (const auto& [name, value] : options_.given) {
            if (!isAmong(name[0], "mABC")) continue;
            const std::int64_t count = wholeNumber(value).value_or(-1);
            if (count < 0) return invalidNumber(system, value), grepTrouble;
            if (name == "m") most_ = count;
            if (name == "A" || name == "C") after_ = count;
            if (name == "B" || name == "C") before_ = count;
        }
        if (const Early status = compile(system)) return status;
        Words& files = options_.operands;
        const bool descends = options_.has("r");
        if (files.empty() && descends && isGnu(system)) files.emplace_back(".");
        const char naming = options_.lastOf("hH");
        showsNames_ = naming ? naming == 'H'
                             : files.size() > 1 || (descends && !files.empty() &&
                                                    isFolder(system.files(), files[0]));
        summary_ = options_.has("q") ? 'q' : options_.lastOf("clL");
        return {};
    }

    // Takes the expressions of -e and -f, or else the first operand. Returns nothing after an
    // error.
    std::optional<Words> takeExpressions(System& system) {
        Words expressions = options_.values("e");
        for (const std::string& file : options_.values("f")) {
            const Expected<std::string> content = system.files().read(file, 0, 1 << 13);
            if (complain(system, {}, file, content.error)) return std::nullopt;
            for (const std::string_view one : linesOf(*content)) expressions.emplace_back(one);
        }
        if (!expressions.empty() || options_.has("f")) return expressions;

        Words& operands = options_.operands;
        if (operands.empty()) {
            missingOperand(system);
            return std::nullopt;
        }
        expressions.push_back(operands.front());
        operands.erase(operands.begin());
        return expressions;
    }

    // Without an option the program's name decides: egrep, fgrep or grep.
    Syntax chosenSyntax(const System& system) const {
        const char letter = options_.lastOf("EFGP");
        switch (letter ? letter : upperCase(system.name())[0]) {
        case 'E': return Syntax::Extended;
        case 'F': return Syntax::Fixed;
        case 'P': return Syntax::Perl;
        default: return Syntax::Basic;
        }
    }

    // Returns one expression of RE2, whose first group matches any of the given expressions.
    static std::string anyOf(const Words& expressions, Syntax syntax) {
        Words choices;
        for (const std::string& expression : expressions)
            for (const std::string_view one : split(expression, '\n'))
                choices.push_back(translated(one, syntax));
        if (choices.empty()) return "(\\b\\B)"; // Never matches.
        std::string any = "(" + joined(choices, "|") + ")";

        // Perl's \K leaves what precedes it out of the match. RE2 lacks it, so the group opens
        // there.
        const std::size_t keep = any.find("\\K");
        if (syntax != Syntax::Perl || keep == nowhere) return any;
        const bool canMoveGroup =
            !isAmong('|', any) && any.find('(', 1) > keep && any[keep - 1] != '\\';
        if (!canMoveGroup) return any;
        return any.substr(1, keep - 1) + '(' + any.substr(keep + 2);
    }

    Early compile(System& system) {
        const std::optional<Words> expressions = takeExpressions(system);
        if (!expressions) return grepTrouble;

        const Syntax syntax = chosenSyntax(system);
        std::string spelled = anyOf(*expressions, syntax);
        if (options_.has("x"))
            spelled = "^" + spelled + "$";
        else if (options_.has("w"))
            spelled = "(?:^|\\W)" + spelled + "(?:\\W|$)";
        pattern_ = Pattern(system, spelled, options_.has("i"), syntax != Syntax::Perl);

        // Real greps disagree on whether -w matches an empty word, so that is not supported.
        if (pattern_ && !(options_.has("w") && pattern_.matches(system, ""))) return {};
        return system.unknown(MAQUETA_TEXT("Remarks", "the expression ") + joined(*expressions));
    }

    bool wants(System& system) override {
        if (!options_.has("r") || !isFolder(system.files(), name_)) return true;
        const Expected<Words> names = system.files().list(name_);
        if (!names) failed(system, names.error);
        Words inside;
        for (const std::string& one : *names) {
            std::string path = pathIn(name_, one);
            const Expected<Stat> its = system.files().stat(path, Links::Keep);
            if (its && (its->type == FileType::Regular || its->type == FileType::Directory))
                inside.push_back(std::move(path));
        }
        system.charge(std::ssize(*names));
        options_.operands.insert(options_.operands.begin() + static_cast<std::ptrdiff_t>(next_),
                                 inside.begin(), inside.end());
        return false;
    }

    void opened(System& system) override {
        number_ = count_ = owed_ = 0;
        if (printed_ >= 0 && isGnu(system)) printed_ = INT64_MAX;
        earlier_.clear();
        held_ = 0;
    }

    std::string shownName() const { return name_ == "-" ? "(standard input)" : name_; }

    void show(std::int64_t number, char mark, std::string_view text) {
        if ((after_ > 0 || before_ > 0) && printed_ >= 0 && printed_ != number - 1) print("--");
        printed_ = number;
        if (showsNames_) out_ += shownName() + mark;
        if (options_.has("n")) out_ += std::to_string(number) + mark;
        print(text);
    }

    void line(System& system, std::string_view text) override {
        ++number_;
        if (count_ < most_ && pattern_.matches(system, text) != options_.has("v")) {
            select(system, text);
        } else if (owed_ > 0) {
            --owed_;
            show(number_, '-', text);
        } else if (before_ > 0) {
            holds(system, held_ += perLine + earlier_.emplace_back(text).size());
            if (std::ssize(earlier_) > before_) forgetOne();
        }
        if (count_ >= most_ && owed_ == 0) skipFile();
    }

    void forgetOne() {
        held_ -= perLine + earlier_.front().size();
        earlier_.pop_front();
    }

    void select(System& system, std::string_view text) {
        ++count_;
        found_ = found_ || summary_ != 'L';
        if (summary_ == 'q') return quit(0);
        if (summary_ == 'c') return;
        if (summary_) return skipFile();
        if (!options_.has("o")) {
            for (; !earlier_.empty(); forgetOne())
                show(number_ - std::ssize(earlier_), '-', earlier_.front());
            owed_ = after_;
            return show(number_, ':', text);
        }
        const bool onlyFirst = options_.has("F") && !isGnu(system);
        for (const Pieces& match : pattern_.find(system, text, onlyFirst ? 1 : nowhere, 1))
            if (!match[1].empty()) show(number_, ':', match[1]);
    }

    void closed(System& /*system*/) override {
        if (summary_ == 'c') print((showsNames_ ? shownName() + ':' : "") + std::to_string(count_));
        if (summary_ != (count_ > 0 ? 'l' : 'L')) return;
        print(shownName());
        found_ = true;
    }

    void failed(System& system, Errno why) override {
        if (why == Errno::IsDirectory && !isGnu(system)) return closed(system);
        if (!options_.has("s")) complain(system, {}, name_, why);
        status_ = grepTrouble;
    }

    Next finish(System& /*system*/) override {
        return Next::exit(std::max(status_, found_ ? 0 : 1));
    }

    Pattern pattern_;
    std::int64_t most_ = INT64_MAX, after_ = 0, before_ = 0;
    bool showsNames_ = false;
    char summary_ = 0; // With q, c, l or L no line is printed.
    bool found_ = false;
    std::int64_t number_ = 0, count_ = 0;
    std::int64_t owed_ = 0;     // So many lines are still to follow a match.
    std::int64_t printed_ = -1; // The last line that was printed has this number.
    std::deque<std::string> earlier_;
    static constexpr std::size_t perLine = 32; // Even an empty line takes room.
    std::size_t held_ = 0;
};

} // namespace

Started grep() {
    return started<Grep>();
}

} // namespace maqueta::shell::tools
