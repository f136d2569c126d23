// Builtins that change variables, arguments and settings.
#include "base/sentence.h"
#include "shell/sh/builtins/builtins.h"
#include "shell/sh/syntax/escapes.h"

#include <array>

namespace maqueta::shell::sh {
namespace {

struct SettingRow {
    std::string_view name;
    char letter = 0;
    bool Settings::*setting = nullptr; // null = accepted, but without effect
    bool inDash = true;
};
constexpr std::array<SettingRow, 14> settingRows{{
    {"errexit", 'e', &Settings::errexit},
    {"noglob", 'f', &Settings::noglob},
    {"ignoreeof", 'I'},
    {"monitor", 'm'},
    {"noexec", 'n', &Settings::noexec},
    {"xtrace", 'x', &Settings::xtrace},
    {"verbose", 'v', &Settings::verbose},
    {"noclobber", 'C', &Settings::noclobber},
    {"allexport", 'a', &Settings::allexport},
    {"notify", 'b'},
    {"nounset", 'u', &Settings::nounset},
    {"errtrace", 'E', &Settings::errtrace, false},
    {"vi"},
    {"pipefail", 0, &Settings::pipefail, false},
}};

void listSettings(Interpreter& shell, bool asCommands) {
    std::string all;
    for (const SettingRow& row : settingRows) {
        const bool on = row.setting && shell.context.settings.*row.setting;
        if (asCommands)
            all.append(on ? "set -o " : "set +o ").append(row.name) += '\n';
        else
            all.append(row.name).append(16 - row.name.size(), ' ').append(on ? "on\n" : "off\n");
    }
    shell.system.write(1, all);
}

// The option is a letter, or the name that follows -o.
void changeSetting(Interpreter& shell, char letter, std::string_view name, bool on) {
    for (const SettingRow& row : settingRows) {
        if ((letter == 'o' ? row.name != name : row.letter != letter) ||
            (shell.dash() && !row.inDash))
            continue;
        if (row.setting) shell.context.settings.*row.setting = on;
        return;
    }
    const std::string option = letter == 'o' ? "-o " + std::string(name) : std::string{'-', letter};
    if (!shell.bash())
        throw Failure{(shell.ash() ? "illegal option " : "Illegal option ") + option,
                      shell.ash() && letter == 'o' ? 1 : 2};
    if (!isOneOf(letter, "hHTp") &&
        !isListed(name, " posix history histexpand hashall functrace emacs "))
        throw Unknown{"set " + option};
}

std::string declarationOf(const Invocation& call, const Variable& variable) {
    if (!call.bash())
        return (call.args[0] + ' ' + variable.name)
                   .append(variable.value ? '=' + singleQuoted(*variable.value, call.dialect)
                                          : "") +
               '\n';
    if (!variable.others->empty()) throw Unknown{MAQUETA_TEXT("Remarks", "declare -p of an array")};
    std::string line = std::string("declare -") + (variable.integer ? "i" : "") +
                       (variable.readOnly ? "r" : "") + (variable.exported ? "x" : "");
    line.append(line.ends_with('-') ? "- " : " ").append(variable.name);
    if (!variable.value) return line + '\n';
    line += "=\"";
    for (const char c : variable.value->view()) line.append(isOneOf(c, "\"$`\\") ? "\\" : "") += c;
    return line + "\"\n";
}

[[noreturn]] void refuseName(const Invocation& call, const std::string& name) {
    if (call.bash()) throw Failure{'`' + name + "': not a valid identifier", 1};
    throw Failure{name + ": bad variable name"};
}

// Takes an option that only a starting shell has. Returns false for any other letter.
bool takeStartOption(Settings& settings, char letter) {
    switch (letter) {
    case 'c': settings.fromArgument = true; return true;
    case 's': settings.fromStdin = true; return true;
    case 'i': settings.interactive = true; return true;
    case 'l': return true;
    default: return false;
    }
}

// Accepts only those long options of a starting shell that the model ignores.
void requireHarmlessOption(const std::string& shellName, const std::string& option) {
    if (!isListed(option, " --login --noprofile --norc --posix --noediting "))
        throw Unknown{shellName + ' ' + option};
}

bool* shoptSetting(Settings& settings, std::string_view name) {
    if (name == "nullglob") return &settings.nullglob;
    if (name == "inherit_errexit") return &settings.inheritErrexit;
    if (name == "expand_aliases") return &settings.expandAliases;
    return nullptr;
}

// What a declaration makes of its variables, by the builtin's name and options.
struct DeclaredAs {
    bool exported = false;
    bool readOnly = false;
    bool local = false;
};

int printDeclarations(Invocation& call, std::span<const std::string> names) {
    const std::vector<Variable> variables = call.shell->context.variables.all();
    const auto nameOf = [](const Variable& variable) { return variable.name.view(); };

    int status = 0;
    for (const std::string& name : names) {
        call.shell->meter.spend(variables.size());
        const auto found = std::ranges::find(variables, name, nameOf);
        if (found == variables.end())
            status = call.warn(name + ": not found");
        else if (call.print(declarationOf(call, *found)) != 0)
            return 1;
    }
    return status;
}

int listDeclarations(Invocation& call, DeclaredAs as) {
    const auto isWanted = [&](const Variable& variable) {
        if (call.args[0] == "local") return false;
        return (!as.exported || variable.exported) && (!as.readOnly || variable.readOnly);
    };

    std::string all;
    for (const Variable& variable : call.shell->context.variables.all())
        if (isWanted(variable)) all += declarationOf(call, variable);
    return call.print(all);
}

// `word` is NAME, NAME=value or NAME+=value.
void declareVariable(const Invocation& call, const Flags& flags, DeclaredAs as,
                     const std::string& word) {
    const std::size_t length = nameLength(word);
    const std::size_t equals = word.find('=');
    const std::string name = word.substr(0, length);
    const bool hasValue = equals != std::string::npos;
    const bool appends = call.bash() && equals == length + 1 && word[length] == '+';
    const bool validName = length > 0 && (length == std::min(equals, word.size()) || appends);
    if (!validName) refuseName(call, call.bash() ? word : word.substr(0, equals));

    Interpreter& shell = *call.shell;
    Variables& variables = shell.context.variables;
    if (as.local) {
        if (hasValue) shell.requireWritable(name);
        if (variables.makeLocal(name) && !shell.dash()) variables.clear(name);
    }

    if (flags.has('i')) variables.setMark(name, &Variable::integer);
    if (hasValue) shell.assign(name, std::string_view(word).substr(equals + 1), 0, appends);
    if (as.exported) variables.setMark(name, &Variable::exported, !flags.has('n'));
    if (as.readOnly) variables.setMark(name, &Variable::readOnly);
    shell.meter.spend(variables.count());
}

} // namespace

std::string lettersOf(const Settings& settings) {
    std::string letters;
    for (const SettingRow& row : settingRows)
        if (row.letter && row.setting && settings.*row.setting) letters.insert(0, 1, row.letter);
    return letters.append(settings.fromArgument ? "c" : "")
        .append(settings.fromStdin ? "s" : "")
        .append(settings.interactive ? "i" : "");
}

std::size_t readSettings(Interpreter& shell, const Words& args, bool starts) {
    Settings& settings = shell.context.settings;
    std::size_t at = 1;
    while (at < args.size() && isOneOf(args[at][0], "-+")) {
        const std::string& word = args[at++];
        if (word == "--" || word == "-") break;
        if (starts && word.starts_with("--")) {
            requireHarmlessOption(args[0], word);
            continue;
        }

        for (const char letter : std::string_view(word).substr(1)) {
            if (starts && takeStartOption(settings, letter)) continue;
            if (letter == 'o' && at == args.size()) {
                listSettings(shell, word[0] == '+');
            } else {
                changeSetting(shell, letter, letter == 'o' ? std::string_view(args[at++]) : "",
                              word[0] == '-');
            }
        }
    }
    return at;
}

int runSet(Invocation& call) {
    Context& context = call.shell->context;
    if (call.args.size() == 1) {
        std::string all;
        for (const Variable& one : context.variables.all())
            if (one.value)
                all.append(one.name).append("=").append(
                    call.bash() ? quotedIfNeeded(*one.value, call.dialect)
                                : singleQuoted(*one.value, call.dialect)) += '\n';
        return call.print(all);
    }
    try {
        const std::size_t at = readSettings(*call.shell, call.args, false);
        if (at < call.args.size() || call.args.back() == "--")
            context.positional = sim::Cow<Words>(wordsFrom(call.args, at));
    } catch (const Failure& failure) {
        // An unknown option name does not end ash, so scripts can try `set -o`.
        if (failure.status != 1) throw;
        return call.warn(failure.message);
    }
    return 0;
}

int runShopt(Invocation& call) {
    const Flags flags(call, "suq");
    if (!flags.has('s') && !flags.has('u')) throw Unknown{"shopt"};
    Settings& settings = call.shell->context.settings;
    for (const std::string& name : flags.operands) {
        bool* const setting = shoptSetting(settings, name);
        if (setting)
            *setting = flags.has('s');
        else if (flags.has('s') && !isListed(name, " extglob checkwinsize histappend "))
            throw Unknown{"shopt -s " + name};
    }
    return 0;
}

int runShift(Invocation& call) {
    const int count = call.args.size() > 1 ? countIn(call, call.args[1]) : 1;
    Words& positional = call.shell->context.positional.write();
    if (count > std::ssize(positional) && call.dialect == Dialect::Dash)
        throw Failure{"can't shift that many"};
    if (count > std::ssize(positional)) return 1;
    call.shell->meter.spend(positional.size());
    positional.erase(positional.begin(), positional.begin() + count);
    return 0;
}

// Implements `export`, `readonly`, `local` and `declare`.
int runDeclare(Invocation& call) {
    const std::string& builtin = call.args[0];
    const char* const usualOptions = call.bash() ? "pairxg" : "p";
    const Flags flags(call, builtin == "export" ? "pn" : usualOptions);

    const bool inFunction = !call.shell->context.function.empty();
    if (builtin == "local" && !inFunction) {
        if (call.bash()) throw Failure{"can only be used in a function", 1};
        throw Failure{"not in a function"};
    }

    const bool global = builtin == "export" || builtin == "readonly" || flags.has('g');
    const DeclaredAs as{.exported = builtin == "export" || flags.has('x'),
                        .readOnly = builtin == "readonly" || flags.has('r'),
                        .local = inFunction && !global};
    if (flags.operands.empty()) return listDeclarations(call, as);
    if (flags.has('p') && call.bash()) return printDeclarations(call, flags.operands);

    for (const std::string& word : flags.operands) declareVariable(call, flags, as, word);
    return 0;
}

int runUnset(Invocation& call) {
    Interpreter& shell = *call.shell;
    const Flags flags(call, "fv");
    for (const std::string& word : flags.operands) {
        const std::string name = word.substr(0, nameLength(word));
        shell.meter.spend(shell.context.variables.count());
        if (flags.has('f') ||
            (call.bash() && !flags.has('v') && !shell.context.variables.value(word)))
            shell.context.functions.write().erase(word);
        if (flags.has('f')) continue;
        shell.requireWritable(name);
        if (call.bash() && word[name.size()] == '[' && word.ends_with(']')) {
            const std::int64_t index =
                shell.evaluate(word.substr(name.size() + 1, word.size() - name.size() - 2));
            shell.context.variables.set(name, std::nullopt, shell.fromFront(name, index));
        } else if (isName(word)) {
            shell.context.variables.unset(name);
        } else if (!call.bash()) {
            refuseName(call, word);
        }
    }
    return 0;
}

int runLet(Invocation& call) {
    if (call.args.size() < 2) throw Failure{"expression expected", call.bash() ? 1 : 2};
    std::int64_t value = 0;
    for (const std::string& expression : std::span(call.args).subspan(1))
        value = call.shell->evaluate(expression);
    return value != 0 ? 0 : 1;
}

} // namespace maqueta::shell::sh
