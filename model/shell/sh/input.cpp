// Starts a shell, and reads its commands from an argument, a file or a terminal.
#include "shell/sh/builtins/builtins.h"
#include "shell/sh/syntax/escapes.h"

namespace maqueta::shell::sh {
namespace {

// The parser wants a line that has not come yet.
struct LineAwaited {};

constexpr std::size_t workOfParsing = 8; // Per byte.
constexpr std::size_t longestPrompt = 1024;

void addToHistory(std::string_view typed, sim::Cow<Words>& history) {
    constexpr std::size_t mostLines = 500, longestLine = 1024;
    const std::string_view line = base::trimmed(typed);
    if (line.empty()) return;

    Words& lines = history.write();
    if (lines.size() == mostLines) lines.erase(lines.begin());
    lines.emplace_back(line.substr(0, longestLine));
}

} // namespace

void Interpreter::start(std::optional<Dialect> dialect) {
    const Words& args = system.args();
    context.dialect =
        dialect.value_or(system.userland() == Userland::Gnu ? Dialect::Dash : Dialect::Ash);
    context.name = args[0];
    context.pid = system.pid();
    context.startedAt = system.now();
    context.variables = Variables(system.environment());
    Settings& settings = context.settings;
    std::size_t at = readSettings(*this, args, true);
    settings.fromStdin = !settings.fromArgument && (settings.fromStdin || at == args.size());
    settings.interactive = settings.interactive || (settings.fromStdin && system.isTerminal(0));
    settings.expandAliases = !bash() || settings.interactive;
    setFirstVariables();
    if (settings.fromArgument) {
        if (at == args.size())
            throw Failure{bash() ? "-c: option requires an argument" : "-c requires an argument"};
        read(Script::Origin::Argument, args[at++], ash() ? 0 : 1);
        if (at < args.size()) context.name = args[at++];
    } else if (settings.fromStdin) {
        read(Script::Origin::Stdin, {}, 1);
        top().source.write().ended = false;
    } else {
        const std::string& path = args[at++];
        read(Script::Origin::File, scriptAt(*this, path), 1);
        context.name = context.file = path;
    }
    context.positional.write() = wordsFrom(args, at);
}

void Interpreter::setFirstVariables() {
    Variables& variables = context.variables;
    const auto offer = [&](std::string_view name, std::string_view value) {
        if (!variables.value(name)) variables.set(name, value);
    };
    const auto publish = [&](std::string_view name, std::string_view value) {
        variables.set(name, value);
        variables.setMark(name, &Variable::exported);
    };
    if (!dash())
        publish("SHLVL",
                std::to_string(integerIn(variables.value("SHLVL").value_or("")).value_or(0) % 1000 +
                               1));
    const std::string_view inherited = variables.value("PWD").value_or("");
    if (!inherited.starts_with('/') || system.files().plainPath(inherited) != system.workingDir())
        publish("PWD", system.workingDir());
    context.folder = *variables.value("PWD");
    variables.set("IFS", " \t\n");
    variables.set("OPTIND", "1");
    variables.set("PPID", std::to_string(system.parent()));
    offer("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
    if (!bash() || context.settings.interactive) {
        offer("PS1", say("\\w \\$ ", system.user().uid == 0 ? "# " : "$ ", "\\u@\\h:\\w\\$ "));
        offer("PS2", "> ");
    }
    offer("PS4", "+ ");
    if (!dash()) offer("HOSTNAME", system.hostname());
    if (!bash()) return;
    offer("BASH", "/bin/bash");
    offer("SHELL", "/bin/bash");
    offer("BASH_VERSION", "5.2.15(1)-release");
    offer("BASH_VERSINFO", "5");
    offer("OSTYPE", "linux-gnu");
    for (const char* name : {"UID", "EUID"}) offer(name, std::to_string(system.user().uid));
}

void Interpreter::read(Script::Origin of, std::string script, int line, int descriptor) {
    push(nullptr, !state.stack.empty() && top().tested);
    top().status = context.status;
    hold(script.size() * bounds::bytesPerItem / 4);
    top().source.write() = {.of = of,
                            .script = sim::Cow<std::string>(std::move(script)),
                            .line = line,
                            .descriptor = descriptor,
                            .ended = descriptor == 0};
}

void Interpreter::becomeCaller(std::optional<Words> arguments) {
    top().caller = {context.positional, context.function, context.file, context.loops,
                    arguments.has_value()};
    ++context.returnable;
    if (!arguments) return;
    context.positional = sim::Cow<Words>(std::move(*arguments));
    hold(work.bytes);
}

void Interpreter::advanceSource() {
    static const Aliases none;
    Script& source = top().source.write();
    if ((source.of == Script::Origin::Stdin || source.descriptor != 0) && source.offset > 0) {
        source.script.write().erase(0, source.offset);
        source.offset = 0;
    }

    const bool needsLine = !source.ended && (source.incomplete || source.script->empty());
    if (needsLine && !fetchLine(source)) return;
    const auto rest = [&] { return std::string_view(*source.script).substr(source.offset); };
    if (rest().empty()) return endSource();

    Parser parser(rest(), source.line, context.dialect,
                  context.settings.expandAliases ? *context.aliases : none, [&] {
                      if (!source.ended && !fetchLine(source)) throw LineAwaited{};
                      return rest();
                  });
    NodeRef command;
    try {
        source.incomplete = false;
        command = parser.nextCommand();
    } catch (const LineAwaited&) {
        source.incomplete = true;
        return meter.spend(parser.bytesRead());
    } catch (const Failure& failure) {
        context.line = parser.line();
        meter.spend(parser.bytesRead() * workOfParsing);
        return handleSyntaxError(failure, source.of);
    }

    meter.spend(parser.bytesRead() * workOfParsing);
    if (context.settings.verbose) system.err(rest().substr(0, parser.consumed()));
    source.offset += parser.consumed();
    source.line = parser.line();
    const bool onlyParses = context.settings.noexec && !context.settings.interactive;
    if (!command || onlyParses) return;

    top().phase = Phase::Ran;
    const bool last =
        source.of == Script::Origin::Argument && (parser.metEnd() || (bash() && rest().empty()));
    push(std::move(command), top().tested, last);
}

// Throws, except in a script of bash, which reports the error and abandons only this source.
void Interpreter::handleSyntaxError(const Failure& failure, Script::Origin of) {
    if (context.settings.interactive) throw Failure(failure);
    if (!bash()) {
        if (of != Script::Origin::Eval) throw Failure(failure);
        complain(failure.message, "eval");
        throw Failure{};
    }

    std::string prefix = where({});
    const std::size_t afterName = (context.file.empty() ? context.name : context.file).size();
    if (of == Script::Origin::Argument) prefix.insert(afterName, ": -c");
    if (of == Script::Origin::Eval) prefix.insert(afterName, ": eval");
    system.err(prefix + failure.message + '\n');

    context.status = failure.status;
    pop();
}

void Interpreter::endSource() {
    const Script::Origin of = top().source->of;
    const bool exits =
        of == Script::Origin::Trap && top().source->trap == errorTrap && context.settings.errexit;
    if (of == Script::Origin::Trap)
        context.status = top().status;
    else if (top().phase == Phase::Start)
        context.status = 0;
    if (of == Script::Origin::Stdin && context.settings.interactive)
        system.err(bash() ? "exit\n" : "\n");
    pop();
    if (exits) exit(context.status);
}

// Reads no further than the line, so that a command gets the rest of the input.
bool Interpreter::fetchLine(Script& source) {
    const bool isTyped = context.settings.interactive && source.descriptor == 0;
    if (isTyped && !std::exchange(source.prompted, true))
        system.err(prompt(!source.script->empty()));
    const Input input = system.readLine(source.descriptor);
    if (input.waits()) {
        next_ = Next::wait();
        return false;
    }
    if (isTyped) addToHistory(input.bytes, context.history);
    if (input.ended && source.descriptor != 0) system.close(source.descriptor);

    source.script.write() += input.bytes;
    source.ended = input.ended;
    source.prompted = false;
    return true;
}

std::string Interpreter::prompt(bool continued) {
    std::string made;
    for (const Job& job : *state.jobs)
        if (!continued && job.number > 0 && job.ended()) made += describe(job);
    if (!made.empty())
        std::erase_if(state.jobs.write(), [](const Job& job) { return job.ended(); });

    std::string shape(context.variables.value(continued ? "PS2" : "PS1").value_or(""));
    const std::string_view home = context.variables.value("HOME").value_or("");
    std::string folder = context.folder.str();
    if (home.size() > 1 && isWithin(folder, home)) folder.replace(0, home.size(), "~");
    std::string decoded;
    for (std::size_t at = 0; at < std::min(shape.size(), longestPrompt);) {
        const char c = shape[at++];
        if (c != '\\' || dash() || at == shape.size()) {
            decoded += c;
            continue;
        }
        switch (shape[at++]) {
        case 'w': decoded += folder; break;
        case 'W': decoded += folder == "/" ? "/" : baseName(folder); break;
        case 'h': decoded += system.hostname().substr(0, system.hostname().find('.')); break;
        case 'H': decoded += system.hostname(); break;
        case 'u': decoded += accountOf(system, {}).name; break;
        case 's': decoded += baseName(context.name); break;
        case '$': decoded += system.user().uid == 0 ? "#" : "\\$"; break;
        case '[':
        case ']': break;
        default: appendEscape(decoded, shape, --at, Escapes::Quote, context.dialect);
        }
    }
    // A prompt that fails or runs a command is shown as it is, or the shell would never read again.
    try {
        meter.spend(decoded.size() * workOfParsing);
        const Word word = Parser(decoded, 1, context.dialect, {}).document();
        Words expanded;
        if (std::ranges::none_of(word.parts, [](const Part& part) { return bool(part.body); }) &&
            expand(word, ExpandAs::String, expanded))
            decoded = expanded[0];
    } catch (const Failure&) {
        resetWork();
    } catch (const Unknown&) {
        resetWork();
    }
    return made + decoded;
}

} // namespace maqueta::shell::sh
