// Builtins that read input or arguments into variables.
#include "shell/applets/words.h"
#include "shell/sh/builtins/builtins.h"

#include <array>

namespace maqueta::shell::sh {
namespace {

// A line has its backslashes until it is cut, so that what they quote separates nothing.
class LineCutter {
public:
    LineCutter(std::string_view line, std::string_view separators, bool raw) {
        std::array<bool, 256> separates{};
        for (const char c : separators) separates[static_cast<unsigned char>(c)] = true;
        for (std::size_t at = 0; at < line.size(); ++at) {
            const bool quoted = !raw && line[at] == '\\';
            if (quoted && ++at == line.size()) break;
            if (line[at] == '\0' || (quoted && line[at] == '\n')) continue;
            bytes_ += line[at];
            kinds_ += quoted || !separates[static_cast<unsigned char>(line[at])] ? 'w'
                      : isOneOf(line[at], " \t\n")                               ? ' '
                                                                                 : ':';
        }
        kinds_.erase(kinds_.find_last_not_of(' ') + 1);
        skipBlanks();
    }

    bool done() const { return at_ >= kinds_.size(); }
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
        return done() ? only : bytes_.substr(from, kinds_.size() - from);
    }

private:
    void skipBlanks() { at_ = std::min(kinds_.find_first_not_of(' ', at_), kinds_.size()); }

    std::string bytes_;
    std::string kinds_; // A byte is of a word, a blank or another separator.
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

} // namespace

int runRead(Invocation& call) {
    Interpreter& shell = *call.shell;
    Work& work = shell.work;
    const Flags flags(call, pick(call.dialect, "rsp:t:n:d:u:", "rp:", "ersp:t:n:d:u:a:"));
    if (shell.dash() && flags.operands.empty()) throw Failure{"arg count"};
    for (const std::string& name : flags.operands)
        if (!isName(name))
            throw Failure{'\'' + name + "': bad variable name", shell.dash() ? 2 : 1};
    if (!work.deadline) {
        const std::optional<sim::Duration> patience = lengthOfTime(flags.value('t').value_or("0"));
        if (!patience) throw Failure{"invalid timeout"};
        work.deadline = flags.has('t') ? call.system.now() + *patience : sim::Time::never();
        if (flags.has('p') && call.system.isTerminal(0)) call.system.err(*flags.value('p'));
    }
    std::optional<int> status = readRecord(call, flags);
    if (const std::optional<int> signal = shell.pendingSignal(); signal && !status)
        return call.bash() ? statusOf(static_cast<Signal>(*signal)) : 1;
    if (!status && call.system.now() >= *work.deadline)
        status = call.bash() ? statusOf(Signal::Alrm) : 1;
    if (!status) {
        shell.block(*work.deadline);
        return shell.context.status;
    }
    const bool whole = flags.operands.empty() && !flags.has('a');
    LineCutter line(work.partial, whole ? "" : shell.separators(), flags.has('r'));
    if (whole) shell.assign("REPLY", line.rest());
    if (const std::optional<std::string> array = flags.value('a')) {
        shell.requireWritable(*array);
        shell.context.variables.clear(*array);
        for (std::int64_t index = 0; !line.done(); ++index)
            shell.assign(*array, line.field(), index);
    }
    for (const std::string& name : flags.operands)
        shell.assign(name, &name == &flags.operands.back() ? line.rest() : line.field());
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
    Interpreter& shell = *call.shell;
    if (call.args.size() < 3 || !isName(call.args[2]))
        throw Failure{"usage: getopts optstring var [arg]"};
    const std::string& accepted = call.args[1];
    const std::span<const std::string> words = call.args.size() > 3
                                                   ? std::span(call.args).subspan(3)
                                                   : std::span(*shell.context.positional);
    // OPTIND names the next word, or in bash the one that is not finished.
    std::size_t offset = shell.context.optionOffset;
    const std::size_t ahead = offset > 0 && !call.bash() ? 2 : 1;
    const std::int64_t given = integerIn(shell.lookUp("OPTIND").value_or("")).value_or(1);
    std::size_t at =
        std::max<std::size_t>(
            static_cast<std::size_t>(std::clamp<std::int64_t>(given, 1, std::ssize(words) + 1)),
            ahead) -
        ahead;
    if (at >= words.size() || offset >= words[at].size()) offset = 0;
    const auto finish = [&](char found, std::optional<std::string> argument, int status) {
        shell.assign("OPTIND", std::to_string(at + (offset > 0 && !call.bash() ? 2 : 1)));
        shell.context.optionOffset = offset;
        shell.assign(call.args[2], {&found, 1});
        shell.requireWritable("OPTARG");
        argument ? shell.assign("OPTARG", *argument) : shell.context.variables.unset("OPTARG");
        return status;
    };
    if (offset == 0) {
        if (at == words.size() || words[at].size() < 2 || words[at][0] != '-')
            return finish('?', {}, 1);
        if (words[at] == "--") {
            ++at;
            return finish('?', {}, 1);
        }
        offset = 1;
    }
    const char letter = words[at][offset++];
    const std::string rest = words[at].substr(offset), name(1, letter);
    const std::size_t place = letter == ':' ? std::string::npos : accepted.find(letter);
    const bool known = place != std::string::npos, takesValue = known && accepted[place + 1] == ':';
    if (rest.empty() || takesValue) {
        offset = 0;
        ++at;
    }
    if (known && !takesValue)
        return finish(letter, call.bash() ? std::nullopt : std::optional(""), 0);
    if (known && !rest.empty()) return finish(letter, rest, 0);
    if (known && at < words.size()) return finish(letter, words[at++], 0);
    if (accepted.starts_with(':')) return finish(known ? ':' : '?', name, 0);
    if (call.bash())
        call.system.err(shell.context.name +
                        (known ? ": option requires an argument -- " : ": illegal option -- ") +
                        name + '\n');
    else
        call.system.err(known ? "No arg for -" + name + " option\n"
                              : "Illegal option -" + name + '\n');
    return finish('?', {}, 0);
}

} // namespace maqueta::shell::sh
