// Builtins that decide what runs next, or tell what a name would run.
#include "base/sentence.h"
#include "shell/applets/words.h"
#include "shell/sh/builtins/builtins.h"
#include "shell/sh/syntax/escapes.h"

namespace maqueta::shell::sh {
namespace {

int statusIn(const Invocation& call, int usual) {
    if (call.args.size() < 2) return usual;
    const std::optional<std::int64_t> any = call.bash() ? integerIn(call.args[1]) : std::nullopt;
    return any ? static_cast<int>(*any & 0xFF) : countIn(call, call.args[1]);
}

struct Meaning {
    std::string_view kind = {}; // Empty for an unknown name.
    std::string brief = {};
    std::string sentence = {};
};

Meaning meaningOf(Interpreter& shell, const std::string& name, bool onlyFiles) {
    const Context& context = shell.context;
    if (!onlyFiles) {
        if (isKeyword(name, context.dialect)) return {"keyword", name, "a shell keyword"};
        if (const auto alias = context.aliases->find(name); alias != context.aliases->end())
            return {"alias", "alias " + name + '=' + singleQuoted(alias->second, context.dialect),
                    shell.bash() ? "aliased to `" + alias->second + '\''
                                 : "an alias for " + alias->second};
        if (context.functions->contains(name))
            return {"function", name, shell.dash() ? "a shell function" : "a function"};
        if (const Builtin* builtin = findBuiltin(name, context.dialect))
            return {"builtin", name,
                    builtin->special && !shell.bash() ? "a special shell builtin"
                                                      : "a shell builtin"};
    }
    const Expected<std::string> path =
        shell.system.which(name, context.variables.value("PATH").value_or(""));
    return path ? Meaning{"file", *path, *path} : Meaning{};
}

std::string_view optionsOfType(const Invocation& call) {
    if (call.args[0] == "hash") return "r";
    if (call.args[0] == "type") return call.bash() ? "tpP" : "p";
    return "pvV";
}

// Returns the status of `type` for a name that it did not find.
int reportNotFound(Invocation& call, const std::string& name, bool quiet) {
    if (call.bash() || call.args[0] == "hash") {
        if (!quiet) call.warn(name + ": not found");
        return 1;
    }

    if (!quiet) call.print(name + ": not found\n");
    return 127;
}

} // namespace

int runTrue(Invocation& /*call*/) {
    return 0;
}

int runFalse(Invocation& /*call*/) {
    return 1;
}

int runBreak(Invocation& call) {
    const int count = call.args.size() > 1 ? countIn(call, call.args[1]) : 1;
    if (count == 0) throw Failure{call.bash() ? "0: loop count out of range" : "Illegal number: 0"};
    call.shell->leaveLoops(count, call.args[0] == "continue");
    return 0;
}

int runReturn(Invocation& call) {
    if (call.bash() && call.shell->context.returnable == 0)
        throw Failure{"can only `return' from a function or sourced script"};
    const int status = statusIn(call, call.shell->context.status);
    const Context& context = call.shell->context;
    if (context.returnable > 0 || !context.settings.interactive) call.shell->leaveFunction();
    return call.dialect == Dialect::Dash ? status : status & 0xFF;
}

int runExit(Invocation& call) {
    Interpreter& shell = *call.shell;
    if (shell.bash() && shell.context.settings.interactive) call.system.err("exit\n");
    int status = 2;
    if (shell.bash() && call.args.size() > 1 && !integerIn(call.args[1]))
        call.warn(call.args[1] + ": numeric argument required");
    else
        status = statusIn(call, shell.statusBeforeTrap()) & 0xFF;
    shell.exit(status);
    return status;
}

int runEval(Invocation& call) {
    call.shell->read(Script::Origin::Eval, tools::joined(std::span(call.args).subspan(1)),
                     call.shell->context.line);
    return call.shell->context.status;
}

std::string scriptAt(Interpreter& shell, const std::string& path) {
    const Expected<int> file = shell.system.open(path, OpenMode::Read);
    Input input{.error = file.error};
    std::string script;
    while (file && !input.ended && script.size() <= bounds::scriptBytes) {
        input = shell.system.read(*file);
        if (input.waits()) break;
        script += input.bytes;
    }
    if (file) shell.system.close(*file);
    if (input.error == Errno::None && !input.ended)
        throw Unknown{MAQUETA_TEXT("Remarks", "a script that is so long, or comes through a pipe")};
    if (input.error == Errno::None && script.starts_with("\177ELF"))
        throw Failure{path + ": cannot execute binary file", 126};
    if (input.error == Errno::None) return script;
    const std::string why(text(input.error));
    if (shell.bash()) throw Failure{path + ": " + why, shell.state.stack.empty() ? 127 : 1};
    if (shell.ash()) throw Failure{"can't open '" + path + "': " + why};
    throw Failure{"cannot open " + path + ": " +
                  (input.error == Errno::NoEntry ? "No such file" : why)};
}

int runDot(Invocation& call) {
    Interpreter& shell = *call.shell;
    if (call.args.size() < 2) return 2;
    std::string path = call.args[1];
    const std::string_view folders = shell.context.variables.value("PATH").value_or("");
    for (const std::string_view folder : base::wordsOf(folders, ":")) {
        if (isOneOf('/', path)) break;
        shell.meter.spend(256);
        const Expected<Stat> found = call.system.files().stat(pathIn(folder, path));
        if (found && found->type == FileType::Regular) path = pathIn(folder, path);
    }
    if (shell.dash() && !isOneOf('/', path)) throw Failure{path + ": not found"};

    // What <(...) prints has yet to come.
    const Expected<int> pipe =
        path.starts_with("/dev/fd/") ? call.system.open(path, OpenMode::Read) : Errno::NoEntry;
    std::string script = pipe ? "" : scriptAt(shell, path);
    const bool hasArguments = call.args.size() > 2 && !shell.dash();
    shell.becomeCaller(hasArguments ? std::optional(wordsFrom(call.args, 2)) : std::nullopt);
    shell.context.file = path;
    shell.read(Script::Origin::Dot, std::move(script), 1, pipe ? *pipe : 0);
    return shell.context.status;
}

int runHistory(Invocation& call) {
    constexpr std::size_t numberWidth = 5;
    const Flags flags(call, "c");
    if (flags.has('c')) call.shell->context.history = {};

    const Words& lines = *call.shell->context.history;
    const std::size_t wanted =
        flags.operands.empty() ? lines.size() : std::size_t(countIn(call, flags.operands[0]));
    std::string text;
    for (std::size_t i = lines.size() - std::min(wanted, lines.size()); i < lines.size(); ++i) {
        const std::string number = std::to_string(i + 1);
        text.append(numberWidth - number.size(), ' ')
            .append(number)
            .append("  ")
            .append(lines[i]) += '\n';
    }
    return call.print(text);
}

int runExec(Invocation& call) {
    Interpreter& shell = *call.shell;
    const Flags flags(call, call.dialect == Dialect::Dash ? "" : "a:");
    if (flags.operands.empty()) {
        shell.keepRedirections();
        return 0;
    }
    shell.work.fields = Words(flags.operands.begin(), flags.operands.end());
    if (!shell.runProgram(Interpreter::Start::Exec)) shell.exit(shell.context.status);
    return shell.context.status;
}

// Also implements `hash`, and `command` with -v or -V.
int runType(Invocation& call) {
    const Flags flags(call, optionsOfType(call));
    const bool hash = call.args[0] == "hash";
    const bool wantsPath = call.args[0] == "type" && (flags.has('p') || flags.has('P'));
    const bool brief = flags.has('v') || flags.has('t') || wantsPath;

    int status = 0;
    for (const std::string& name : flags.operands) {
        const Meaning meaning = meaningOf(*call.shell, name, flags.has('P'));
        if (meaning.kind.empty()) {
            status = reportNotFound(call, name, brief);
            continue;
        }
        const bool lacksPath = wantsPath && call.bash() && meaning.kind != "file";
        if (hash || lacksPath) continue;

        if (flags.has('t'))
            call.print(std::string(meaning.kind) + '\n');
        else if (brief)
            call.print(meaning.brief + '\n');
        else
            call.print((name + " is ").append(meaning.sentence) + '\n');
    }
    return status;
}

int runAlias(Invocation& call) {
    sim::Cow<Aliases>& aliases = call.shell->context.aliases;
    const auto show = [&](const Aliases::value_type& alias) {
        return call.print((call.bash() ? "alias " : "") + alias.first + '=' +
                          singleQuoted(alias.second, call.dialect) + '\n');
    };
    int status = 0;
    if (call.args.size() == 1) std::ranges::for_each(*aliases, show);
    for (const std::string& word : std::span(call.args).subspan(1)) {
        if (const std::size_t equals = word.find('=', 1); equals != std::string::npos) {
            std::size_t bytes = word.size();
            for (const auto& [name, value] : *aliases)
                bytes += name.size() + value.size() + bounds::bytesPerItem;
            call.shell->meter.spend(bytes);
            keepWithin(bytes, bounds::scriptBytes);
            aliases.write()[word.substr(0, equals)] = word.substr(equals + 1);
        } else if (const auto found = aliases->find(word); found != aliases->end()) {
            show(*found);
        } else {
            status = call.warn(word + ": not found");
        }
    }
    return status;
}

int runUnalias(Invocation& call) {
    const Flags flags(call, "a");
    Aliases& aliases = call.shell->context.aliases.write();
    if (flags.has('a')) aliases.clear();
    int status = 0;
    for (const std::string& name : flags.operands)
        if (aliases.erase(name) == 0) status = call.warn(name + ": not found");
    return status;
}

} // namespace maqueta::shell::sh
