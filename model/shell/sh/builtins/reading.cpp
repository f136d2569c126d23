// Builtins that read input or arguments into variables.
#include "shell/applets/words.h"
#include "shell/sh/builtins/builtins.h"

#include <array>

namespace maqueta::shell::sh {
namespace {

// Splits a line into the fields of `read`. Unless `raw`, a backslash quotes the next byte.
class LineCutter {
public:
    LineCutter(std::string_view line, std::string_view separators, bool raw) {
        for (const char c : separators) separates_[static_cast<unsigned char>(c)] = true;
        for (std::size_t at = 0; at < line.size(); ++at) {
            const bool quoted = !raw && line[at] == '\\';
            if (quoted && ++at == line.size()) break;
            if (line[at] == '\0' || (quoted && line[at] == '\n')) continue;
            bytes_ += line[at];
            kinds_ += quoted ? 'w' : kindOf(line[at]);
        }
        kinds_.erase(kinds_.find_last_not_of(' ') + 1);
        skipBlanks();
    }

    bool done() const { return at_ >= kinds_.size(); }
    bool isInLastField() const { return kinds_.find_first_not_of('w', at_) == std::string::npos; }
    // BusyBox trims the end of a line without regard to backslashes.
    void forgetQuotes() {
        for (std::size_t i = at_; i < kinds_.size(); ++i) kinds_[i] = kindOf(bytes_[i]);
        kinds_.resize(std::max(at_, kinds_.find_last_not_of(' ') + 1));
    }
    std::string field() {
        const std::size_t from = at_;
        at_ = std::min(kinds_.find_first_not_of('w', at_), kinds_.size());
        std::string found = bytes_.substr(from, at_ - from);
        if (skipBlanks(); !done() && kinds_[at_] == ':') ++at_;
        skipBlanks();
        return found;
    }
    std::string rest() {
        const std::size_t from = at_;
        std::string only = field();
        const bool isOnly = done();
        at_ = kinds_.size();
        return isOnly ? only : bytes_.substr(from, kinds_.size() - from);
    }

private:
    char kindOf(char byte) const {
        if (!separates_[static_cast<unsigned char>(byte)]) return 'w';
        return isOneOf(byte, " \t\n") ? ' ' : ':';
    }
    void skipBlanks() { at_ = std::min(kinds_.find_first_not_of(' ', at_), kinds_.size()); }

    std::array<bool, 256> separates_{};
    std::string bytes_;
    std::string kinds_; // For each byte: 'w' in a word, ' ' a blank, ':' another separator.
    std::size_t at_ = 0;
};

// Appends to work.partial. Returns the status of `read`, or nothing while it has to wait.
std::optional<int> readRecord(Invocation& call, const Flags& flags) {
    Work& work = call.shell->work;
    const char delimiter = flags.value('d').value_or("\n")[0];
    const int descriptor = countIn(call, flags.value('u').value_or("0"));
    const auto most = flags.has('n') ? static_cast<std::size_t>(countIn(call, *flags.value('n')))
                                     : std::string::npos;
    const bool byLines = delimiter == '\n' && !flags.has('n');
    while (work.partial.size() < most) {
        const Input input =
            byLines ? call.system.readLine(descriptor) : call.system.read(descriptor, 1);
        call.shell->meter.spend(bounds::bytesPerItem);
        if (input.waits()) return std::nullopt;
        keepWithin(work.partial.append(input.bytes).size(), bounds::wordBytes / 4);
        if (input.bytes.ends_with(delimiter)) {
            const std::string_view before(work.partial.data(), work.partial.size() - 1);
            if (flags.has('r') || (before.size() - (before.find_last_not_of('\\') + 1)) % 2 == 0) {
                work.partial.pop_back();
                return 0;
            }
        }
        if (input.ended && work.partial.size() < most) return 1;
    }
    return 0;
}

// Sets the deadline and prints the prompt. A `read` that resumes after waiting skips this.
void beginRead(Invocation& call, const Flags& flags) {
    const std::optional<sim::Duration> timeout = lengthOfTime(flags.value('t').value_or("0"));
    if (!timeout) throw Failure{"invalid timeout"};

    call.shell->work.deadline = flags.has('t') ? call.system.now() + *timeout : sim::Time::never();
    if (flags.has('p') && call.system.isTerminal(0)) call.system.err(*flags.value('p'));
}

// Distributes work.partial over the variables that `read` names.
void assignRecord(Interpreter& shell, const Flags& flags) {
    const bool whole = flags.operands.empty() && !flags.has('a');
    LineCutter line(shell.work.partial, whole ? "" : shell.separators(), flags.has('r'));

    if (whole) shell.assign("REPLY", line.rest());
    if (const std::optional<std::string> array = flags.value('a')) {
        shell.requireWritable(*array);
        shell.context.variables.clear(*array);
        for (std::int64_t index = 0; !line.done(); ++index)
            shell.assign(*array, line.field(), index);
    }
    for (const std::string& name : flags.operands) {
        const bool takesRest = &name == &flags.operands.back() || line.isInLastField();
        if (takesRest && shell.ash()) line.forgetQuotes();
        shell.assign(name, takesRest ? line.rest() : line.field());
    }
}

// One call of `getopts`, which reads the next option.
class Getopts {
public:
    explicit Getopts(Invocation& call)
        : call_(call)
        , shell_(*call.shell)
        , accepted_(call.args[1])
        , words_(call.args.size() > 3 ? std::span(call.args).subspan(3)
                                      : std::span(*shell_.context.positional)) {}

    int run() {
        restorePosition();
        if (offset_ == 0 && !enterWord()) return finish('?', {}, 1);

        const char letter = words_[at_][offset_++];
        const std::string rest = words_[at_].substr(offset_);
        const std::size_t place = letter == ':' ? std::string::npos : accepted_.find(letter);
        const bool known = place != std::string::npos;
        const bool takesValue = known && accepted_[place + 1] == ':';
        if (rest.empty() || takesValue) {
            offset_ = 0;
            ++at_;
        }

        if (!known) return reportUnknownOption(letter);
        if (!takesValue) return finish(letter, call_.bash() ? std::nullopt : std::optional(""), 0);
        if (!rest.empty()) return finish(letter, rest, 0);
        if (at_ < words_.size()) return finish(letter, words_[at_++], 0);
        return reportMissingValue(letter);
    }

private:
    // OPTIND minus at_. OPTIND counts from 1, and inside a word such as -abc, all shells but bash
    // already point it to the next word.
    std::size_t indexLead() const { return offset_ > 0 && !call_.bash() ? 2 : 1; }
    bool isSilent() const { return accepted_.starts_with(':'); }

    void restorePosition() {
        const std::int64_t given = integerIn(shell_.lookUp("OPTIND").value_or("")).value_or(1);
        const auto index =
            static_cast<std::size_t>(std::clamp<std::int64_t>(given, 1, std::ssize(words_) + 1));

        offset_ = shell_.context.optionOffset;
        at_ = std::max(index, indexLead()) - indexLead();
        if (at_ >= words_.size() || offset_ >= words_[at_].size()) offset_ = 0;
    }

    // Moves past the hyphen of the current word. Returns false at the end of the options.
    bool enterWord() {
        if (at_ == words_.size()) return false;
        const std::string& word = words_[at_];
        if (word.size() < 2 || word[0] != '-') return false;
        if (word == "--") {
            ++at_;
            return false;
        }

        offset_ = 1;
        return true;
    }

    int reportUnknownOption(char letter) {
        const std::string name(1, letter);
        if (isSilent()) return finish('?', name, 0);

        call_.system.err(call_.bash() ? shell_.context.name + ": illegal option -- " + name + '\n'
                                      : "Illegal option -" + name + '\n');
        return finish('?', {}, 0);
    }

    int reportMissingValue(char letter) {
        const std::string name(1, letter);
        if (isSilent()) return finish(':', name, 0);

        if (call_.bash())
            call_.system.err(shell_.context.name + ": option requires an argument -- " + name +
                             '\n');
        else
            call_.system.err("No arg for -" + name + " option\n");
        return finish('?', {}, 0);
    }

    int finish(char found, const std::optional<std::string>& argument, int status) {
        shell_.assign("OPTIND", std::to_string(at_ + indexLead()));
        shell_.context.optionOffset = offset_;
        shell_.assign(call_.args[2], {&found, 1});

        shell_.requireWritable("OPTARG");
        if (argument)
            shell_.assign("OPTARG", *argument);
        else
            shell_.context.variables.unset("OPTARG");
        return status;
    }

    Invocation& call_;
    Interpreter& shell_;
    const std::string& accepted_;
    std::span<const std::string> words_;
    std::size_t at_ = 0;     // index of the current word
    std::size_t offset_ = 0; // of the next letter in that word; 0 between words
};

} // namespace

int runRead(Invocation& call) {
    Interpreter& shell = *call.shell;
    Work& work = shell.work;
    const Flags flags(call, pick(call.dialect, "rsp:t:n:d:u:", "rp:", "ersp:t:n:d:u:a:"));
    if (shell.dash() && flags.operands.empty()) throw Failure{"arg count"};
    for (const std::string& name : flags.operands)
        if (!isName(name))
            throw Failure{'\'' + name + "': bad variable name", shell.dash() ? 2 : 1};
    if (!work.deadline) beginRead(call, flags);

    std::optional<int> status = readRecord(call, flags);
    if (const std::optional<int> signal = shell.pendingSignal(); signal && !status)
        return call.bash() ? statusOf(static_cast<Signal>(*signal)) : 1;
    if (!status && call.system.now() >= *work.deadline)
        status = call.bash() ? statusOf(Signal::Alrm) : 1;
    if (!status) {
        shell.block(*work.deadline);
        return shell.context.status;
    }

    assignRecord(shell, flags);
    return *status;
}

int runMapfile(Invocation& call) {
    Interpreter& shell = *call.shell;
    const Flags flags(call, "t");
    const std::string name = flags.operands.empty() ? "MAPFILE" : flags.operands[0];
    std::string& all = shell.work.partial;
    const bool ended = call.system.readAvailable(0, all);
    keepWithin(all.size(), bounds::wordBytes);
    if (!ended) {
        if (!shell.pendingSignal()) shell.block();
        return shell.context.status;
    }
    shell.requireWritable(name);
    shell.context.variables.clear(name);
    std::int64_t index = 0;
    for (const std::string_view line :
         flags.has('t') ? tools::linesOf(all) : tools::linesWithFeeds(all))
        shell.assign(name, line, index++);
    return 0;
}

int runGetopts(Invocation& call) {
    if (call.args.size() < 3 || !isName(call.args[2]))
        throw Failure{"usage: getopts optstring var [arg]"};
    return Getopts(call).run();
}

} // namespace maqueta::shell::sh
