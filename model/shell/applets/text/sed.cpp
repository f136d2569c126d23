#include "base/sentence.h"
#include "shell/applets/pattern.h"
#include "shell/applets/tools.h"
#include "shell/limits.h"

namespace maqueta::shell::tools {
namespace {

struct SedAddress {
    enum class Kind : std::uint8_t { None, Line, Last, Match, Further } kind = Kind::None;
    std::int64_t line = 0;
    Pattern pattern;
};

struct SedCommand {
    SedAddress from, to;
    bool negated = false;
    char letter = 0;
    std::string text;     // The text to insert, the label, or the replacement.
    std::string replaced; // The command y replaces these characters.
    Pattern pattern;
    std::size_t number = 0; // The occurrence, the exit status, or the command to go to.
    bool global = false, prints = false;
    std::int64_t since = 0; // The line on which the open range began.
    // A range that begins at a line number opens once, even if that line was skipped.
    bool begun = false;
};

// Cannot tell an invalid script from an unsupported one, so it only reports success or failure.
class SedReader {
public:
    SedReader(System& system, std::string_view script, Syntax syntax)
        : system_(system), rest_(script), syntax_(syntax) {}

    bool read(std::vector<SedCommand>& commands) {
        constexpr std::size_t mostCommands = 200;
        std::vector<std::size_t> blocks;
        while (!skip(" \t\n;").empty()) {
            if (commands.size() == mostCommands) return false;
            SedCommand& command = commands.emplace_back();
            if (!addressesAndLetter(command)) return false;

            if (command.letter == '{') blocks.push_back(commands.size() - 1);
            if (command.letter == '}') {
                if (blocks.empty()) return false;
                commands[blocks.back()].number = commands.size();
                blocks.pop_back();
            }
            if (!operands(command)) return false;
        }
        return resolveJumps(commands) && blocks.empty();
    }

private:
    bool addressesAndLetter(SedCommand& command) {
        if (!address(command.from)) return false;
        if (takes(',')) {
            if (!address(command.to) || command.to.kind == SedAddress::Kind::None) return false;
        }

        skip(" ");
        command.negated = takes('!');
        if (skip(" ").empty()) return false;
        command.letter = next();
        return true;
    }

    // Points each b, t and T to its label, or to the end of the script if it names none.
    static bool resolveJumps(std::vector<SedCommand>& commands) {
        for (SedCommand& jump : commands) {
            if (!isAmong(jump.letter, "btT")) continue;
            const auto label = std::ranges::find_if(commands, [&](const SedCommand& one) {
                return one.letter == ':' && one.text == jump.text;
            });
            if (label == commands.end() && !jump.text.empty()) return false;
            jump.number = static_cast<std::size_t>(label - commands.begin());
        }
        return true;
    }

    std::string_view cutAt(std::size_t length) {
        const std::string_view front = rest_.substr(0, length);
        rest_.remove_prefix(front.size());
        return front;
    }
    std::string_view skip(std::string_view these) {
        cutAt(rest_.find_first_not_of(these));
        return rest_;
    }
    char next() { return rest_.empty() ? '\n' : cutAt(1)[0]; }
    bool takes(char c) { return rest_.starts_with(c) && next() == c; }
    std::int64_t number() {
        return wholeNumber(cutAt(rest_.find_first_not_of("0123456789"))).value_or(0);
    }

    bool until(char end, std::string& text, bool hasBrackets = false) {
        while (!rest_.empty() && rest_[0] != end) {
            const std::size_t close = hasBrackets && rest_[0] == '[' ? rest_.find(']', 2) : nowhere;
            if (rest_.starts_with(std::string{'\\', end}) && end != '&' && (gnu_ || !hasBrackets))
                next();
            text += cutAt(close != nowhere ? close + 1 : rest_[0] == '\\' ? 2 : 1);
        }
        return takes(end);
    }

    // An empty expression stands for the one before it.
    bool compile(const std::string& expression, bool ignoresCase, Pattern& pattern) {
        if (!expression.empty())
            last_ = Pattern(system_, translated(expression, syntax_, true), ignoresCase);
        return static_cast<bool>(pattern = last_);
    }

    bool address(SedAddress& made) {
        using enum SedAddress::Kind;
        if (takes('$')) {
            made.kind = Last;
        } else if (takes('\\') || rest_.starts_with('/')) {
            made.kind = Match;
            std::string expression;
            return until(next(), expression, true) &&
                   compile(expression, gnu_ && takes('I'), made.pattern);
        } else if (const bool further = takes('+'); !rest_.empty() && isDigit(rest_[0])) {
            made.kind = further ? Further : Line;
            return (made.line = number()) > 0;
        }
        return true;
    }

    bool operands(SedCommand& command) {
        const char letter = command.letter;
        if (letter == '{') return true;
        if (letter == '#') {
            cutAt(rest_.find('\n'));
        } else if (isAmong(letter, "aic")) {
            skip(" ");
            if (takes('\\')) takes('\n');
            until('\n', command.text);
            command.text = unescaped(command.text) + '\n';
            return gnu_ || letter == 'c' || command.to.kind == SedAddress::Kind::None;
        } else if (isAmong(letter, ":btT")) {
            skip(" ");
            command.text = cutAt(rest_.find_first_of("; \n"));
        } else if (letter == 'q' && gnu_) {
            skip(" ");
            command.number = static_cast<std::size_t>(number());
        } else if (letter == 's' || letter == 'y') {
            if (!replacement(command)) return false;
        } else if (!isAmong(letter, "}=dDpPnNhHgGxq")) {
            return false;
        }
        return skip(" ").empty() || isAmong(rest_[0], ";\n}#");
    }

    bool replacement(SedCommand& command) {
        const char end = next();
        std::string from;
        if (!until(end, from, command.letter == 's') || !until(end, command.text)) return false;
        if (command.letter == 'y') {
            command.replaced = unescaped(from);
            command.text = unescaped(command.text);
            return command.replaced.size() == command.text.size() && from.size() < 1024;
        }
        for (std::size_t i = 0; i + 1 < command.text.size(); ++i)
            if (command.text[i] == '\\' && isAmong(command.text[++i], "ULEulx")) return false;
        bool ignoresCase = false;
        command.number = 1;
        for (;;) {
            if (takes('g'))
                command.global = true;
            else if (takes('p'))
                command.prints = true;
            else if (takes('i') || takes('I'))
                ignoresCase = true;
            else if (const std::int64_t occurrence = number())
                command.number = static_cast<std::size_t>(occurrence);
            else
                break;
        }
        if (!compile(from, ignoresCase, command.pattern)) return false;
        // Behind a match, BusyBox forgets whether it is inside a word, and counts empty matches.
        const bool atWord = isListed(from.substr(0, 2), R"(\< \b)") && !from.ends_with("\\>") &&
                            !from.ends_with("\\b");
        if (command.number == 1) return gnu_ || !(command.global && atWord);
        return gnu_ || !(command.global || atWord || from[0] == '^' ||
                         command.pattern.matches(system_, ""));
    }

    System& system_;
    std::string_view rest_;
    bool gnu_ = isGnu(system_);
    Syntax syntax_;
    Pattern last_;
};

class Sed final : public Cloned<Sed, Filter> {
public:
    Sed()
        : Cloned("n|quiet|silent e|expression: E|r|regexp-extended i|in-place? u|unbuffered",
                 {"%", "can't read %"}) {}

private:
    Early begin(System& system) override {
        constexpr std::size_t longestScript = 16 << 10;
        std::string script = joined(options_.values("e"), "\n");
        if (Words& operands = options_.operands; !options_.has("e")) {
            if (operands.empty()) return missingOperand(system);
            script = operands.front();
            operands.erase(operands.begin());
        }
        const Syntax syntax = options_.has("E") ? Syntax::Extended : Syntax::Basic;
        if (script.size() > longestScript || !SedReader(system, script, syntax).read(commands_))
            return system.unknown(MAQUETA_TEXT("Remarks", "the sed script ") + script);
        inPlace_ = options_.has("i");
        if (inPlace_ && options_.operands.empty()) return missingOperand(system);
        if (options_.operands.size() > 1 && base::findBy(commands_, &SedCommand::letter, 'q'))
            return system.unknown(MAQUETA_TEXT("Remarks", "sed's q with several files"));
        for (const SedCommand& one : commands_)
            looksAhead_ |=
                one.from.kind == SedAddress::Kind::Last || one.to.kind == SedAddress::Kind::Last;
        return {};
    }

    void take(System& system, std::string_view bytes) override {
        work_ = 0;
        Filter::take(system, bytes);
    }

    // A line waits for the next one only where the script asks which is the last.
    void line(System& system, std::string_view text) override {
        if (ahead_) cycle(system, *ahead_, false);
        if (looksAhead_) ahead_ = text;
        bare_ = lacksFeed_;
        if (!looksAhead_) cycle(system, text, false);
    }

    void endInput(System& system) {
        if (const auto last = std::exchange(ahead_, {})) cycle(system, *last, true);
        if (std::exchange(awaits_, 0) == 'N') endCycle(true);
        at_ = 0;
    }

    void closed(System& system) override {
        if (!inPlace_) return;
        endInput(system);
        FileSystem files = system.files();
        const Expected<Stat> old = files.stat(name_);
        const std::string suffix = options_.value("i");
        // The real one puts another file in its place, so it needs the right to write the folder.
        Errno why = suffix.empty() ? files.remove(name_) : files.rename(name_, name_ + suffix);
        if (why == Errno::None) why = files.write(name_, edited_);
        if (why == Errno::None) files.setMode(name_, old->mode);
        if (why == Errno::None) files.setOwner(name_, old->uid, old->gid);
        if (complain(system, {"can't create temp file '%XXXXXX'", "couldn't edit %"}, name_, why))
            status_ = isGnu(system) ? 4 : 1;
        system.chargeFor(edited_);
        edited_.clear();
        for (SedCommand& one : commands_) one.begun = false;
        number_ = 0;
        owesFeed_ = ended_ = false;
    }

    void failed(System& system, Errno why) override {
        Filter::failed(system, why);
        status_ = isGnu(system) ? 2 : 1;
    }

    Next finish(System& system) override {
        endInput(system);
        return Next::exit(status_);
    }

    void emit(std::string_view text, bool ofInput = false) {
        std::string& to = inPlace_ ? edited_ : out_;
        if (text.empty() && !ofInput) return;
        if (std::exchange(owesFeed_, ofInput && bare_)) to += '\n';
        to.append(text).append(ofInput && !bare_, '\n');
    }

    void endCycle(bool prints) {
        if (prints && !options_.has("n")) emit(space_, true);
        emit(std::exchange(appended_, {}));
        at_ = 0;
    }

    bool isAt(System& system, const SedAddress& address, bool last) const {
        using enum SedAddress::Kind;
        if (address.kind == Match) return address.pattern.matches(system, space_);
        return address.kind == Line ? number_ == address.line : address.kind == None || last;
    }

    bool selects(System& system, SedCommand& command, bool last) const {
        using enum SedAddress::Kind;
        const SedAddress& to = command.to;
        const bool begins = command.since == 0,
                   numbered = command.from.kind == Line && to.kind != None;
        if (begins && (numbered ? command.begun || number_ < command.from.line
                                : !isAt(system, command.from, last)))
            return false;
        command.begun = true;
        if (isGnu(system) && to.kind == Line && number_ > to.line) {
            command.since = 0;
            return isAt(system, command.from, last);
        }
        if (begins) command.since = number_;
        if (to.kind == Line      ? number_ >= to.line
            : to.kind == Further ? number_ - command.since >= to.line
                                 : (to.kind != Match || !begins) && isAt(system, to, last))
            command.since = 0;
        return true;
    }

    // Expands &, \1 and escapes. Stops early when sed exceeds its limits.
    void appendReplacement(std::string& to, std::string_view replacement,
                           const Pieces& match) const {
        while (!replacement.empty()) {
            if (to.size() > limits::textBytes || work_ > mostWork) return;
            const bool escaped = replacement[0] == '\\' && replacement.size() > 1;
            const char c = replacement[escaped];
            replacement.remove_prefix(escaped ? 2 : 1);

            if (!escaped && c == '&') {
                to += match[0];
            } else if (escaped && isDigit(c)) {
                const auto group = static_cast<std::size_t>(c - '0');
                if (group < match.size()) to += match[group];
            } else if (escaped && isAmong(c, "ntr")) {
                to += unescaped(std::string{'\\', c})[0];
            } else {
                to += c;
            }
        }
    }

    void substitute(System& system, const SedCommand& command) {
        const auto matches =
            command.pattern.find(system, space_, command.global ? nowhere : command.number);
        if (matches.size() < command.number) return;

        std::string made;
        std::size_t copied = 0;
        for (const Pieces& match : std::span(matches).subspan(command.number - 1)) {
            const std::size_t start = static_cast<std::size_t>(match[0].data() - space_.data());
            made.append(space_, copied, start - copied);
            copied = start + match[0].size();
            work_ += 1 + std::ssize(command.text) / limits::bytesPerStep;
            appendReplacement(made, command.text, match);
        }

        space_ = made.append(space_, copied);
        replacedAny_ = true;
        if (command.prints) emit(space_, true);
    }

    void cycle(System& system, std::string_view text, bool last) {
        if (ended_) return;
        ++number_;
        if (awaits_ != 'N') replacedAny_ = false;
        (std::exchange(awaits_, 0) == 'N' ? space_ += '\n' : space_.erase()) += text;
        while (at_ < commands_.size()) {
            const std::size_t held = space_.size() + hold_.size();
            system.holds(held + edited_.size() + appended_.size());
            const std::int64_t cost = 1 + static_cast<std::int64_t>(held) / limits::bytesPerStep;
            system.charge((work_ + cost) / 8 - work_ / 8);
            if ((work_ += cost) > mostWork ||
                held + edited_.size() + appended_.size() + out_.size() > limits::textBytes) {
                ended_ = true;
                return quit(system.unknown(MAQUETA_TEXT("Remarks", "so much work for sed")));
            }
            SedCommand& command = commands_[at_++];
            if (selects(system, command, last) == command.negated) {
                if (command.letter == '{') at_ = command.number;
            } else if (!goesOn(system, command)) {
                return;
            }
        }
        endCycle(true);
    }

    // Runs a command. Returns false when the script needs another line.
    bool goesOn(System& system, const SedCommand& command) {
        switch (command.letter) {
        case 's': substitute(system, command); break;
        case 'y':
            for (char& c : space_)
                if (const std::size_t i = command.replaced.find(c); i != nowhere)
                    c = command.text[i];
            break;
        case 'p': emit(space_, true); break;
        case 'P': emit(space_.substr(0, space_.find('\n')) + '\n'); break;
        case '=': emit(std::to_string(number_) + '\n'); break;
        case 'a': appended_ += command.text; break;
        case 'i': emit(command.text); break;
        case 'h': hold_ = space_; break;
        case 'H': (hold_ += '\n') += space_; break;
        case 'g': space_ = hold_, bare_ &= !isGnu(system); break;
        case 'G': (space_ += '\n') += hold_, bare_ = false; break;
        case 'x': space_.swap(hold_), bare_ = false; break;
        case 'b': at_ = command.number; break;
        case 't':
        case 'T':
            if (std::exchange(replacedAny_, false) == (command.letter == 't')) at_ = command.number;
            break;
        case 'c':
            if (command.since == 0) emit(command.text);
            [[fallthrough]];
        case 'd': endCycle(false); return false;
        case 'D': {
            const std::size_t feed = space_.find('\n');
            space_.erase(0, feed + 1);
            endCycle(false);
            return feed != nowhere;
        }
        case 'n':
            if (!options_.has("n")) emit(space_, true);
            [[fallthrough]];
        case 'N':
            emit(std::exchange(appended_, {}));
            awaits_ = command.letter;
            return false;
        case 'q':
            endCycle(true);
            ended_ = true;
            status_ = static_cast<int>(command.number & 0xff);
            if (!inPlace_) quit(status_);
            return false;
        default: break;
        }
        return true;
    }

    static constexpr std::int64_t mostWork = 500'000; // Per piece of input.

    std::vector<SedCommand> commands_;
    bool inPlace_ = false, looksAhead_ = false;
    std::optional<std::string> ahead_;
    std::string space_, hold_, appended_, edited_;
    std::size_t at_ = 0;
    char awaits_ = 0; // The command n or N waits for a line.
    std::int64_t number_ = 0, work_ = 0;
    bool bare_ = false; // The line came without a line feed, so it gets one only if more follows.
    bool owesFeed_ = false, replacedAny_ = false, ended_ = false;
};

} // namespace

Started sed() {
    return started<Sed>();
}

} // namespace maqueta::shell::tools
