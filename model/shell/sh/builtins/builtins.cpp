#include "shell/sh/builtins/builtins.h"
#include "shell/applets/options.h"

#include <array>

namespace maqueta::shell::sh {
namespace {

constexpr Builtin specialBuiltin(std::string_view name, int (*run)(Invocation&),
                                 Dialect since = Dialect::Dash) {
    return {name, run, since, true};
}

constexpr auto builtinRows = std::to_array<Builtin>({
    specialBuiltin(".", runDot),
    specialBuiltin(":", runTrue),
    {"[", runTest},
    {"[[", runTest, Dialect::Ash},
    {"alias", runAlias},
    {"bg"},
    {"bind", nullptr, Dialect::Bash},
    specialBuiltin("break", runBreak),
    {"builtin", runTrue, Dialect::Bash},
    {"caller", nullptr, Dialect::Bash},
    {"cd", runCd},
    {"command", runType},
    {"compgen", nullptr, Dialect::Bash},
    {"complete", runTrue, Dialect::Bash},
    specialBuiltin("continue", runBreak),
    {"declare", runDeclare, Dialect::Bash},
    {"dirs", nullptr, Dialect::Bash},
    {"disown", runTrue, Dialect::Bash},
    {"echo", runEcho},
    {"enable", nullptr, Dialect::Bash},
    specialBuiltin("eval", runEval),
    specialBuiltin("exec", runExec),
    specialBuiltin("exit", runExit),
    specialBuiltin("export", runDeclare),
    {"false", runFalse},
    {"fg"},
    {"getopts", runGetopts},
    {"hash", runType},
    {"help", nullptr, Dialect::Ash},
    {"history", runHistory, Dialect::Ash},
    {"jobs", runJobs},
    {"kill", runKill},
    {"let", runLet, Dialect::Ash},
    specialBuiltin("local", runDeclare),
    {"logout", runExit, Dialect::Bash},
    {"mapfile", runMapfile, Dialect::Bash},
    {"popd", nullptr, Dialect::Bash},
    {"printf", runPrintf},
    {"pushd", nullptr, Dialect::Bash},
    {"pwd", runPwd},
    {"read", runRead},
    {"readarray", runMapfile, Dialect::Bash},
    specialBuiltin("readonly", runDeclare),
    specialBuiltin("return", runReturn),
    specialBuiltin("set", runSet),
    specialBuiltin("shift", runShift),
    {"shopt", runShopt, Dialect::Bash},
    specialBuiltin("source", runDot, Dialect::Ash),
    {"test", runTest},

    specialBuiltin("times", nullptr),
    specialBuiltin("trap", runTrap),
    {"true", runTrue},
    {"type", runType},
    {"typeset", runDeclare, Dialect::Bash},
    {"ulimit", runUlimit},
    {"umask", runUmask},
    {"unalias", runUnalias},
    specialBuiltin("unset", runUnset),
    {"wait", runWait},
});
static_assert(std::ranges::is_sorted(builtinRows, {}, &Builtin::name));

[[noreturn]] void refuseOption(const Invocation& call, const std::string& option) {
    if (call.bash()) throw Unknown{(call.args[0] + ' ').append(option)};
    throw Failure{(call.dialect == Dialect::Ash ? "illegal option " : "Illegal option ") + option};
}

} // namespace

const Builtin* findBuiltin(std::string_view name, Dialect dialect) {
    const auto* const found = std::ranges::lower_bound(builtinRows, name, {}, &Builtin::name);
    if (found == builtinRows.end() || found->name != name) return nullptr;
    return dialect == Dialect::Bash || found->since == Dialect::Dash || found->since == dialect
               ? found
               : nullptr;
}

int Invocation::print(std::string_view bytes) {
    const Errno why = bytes.empty() ? Errno::None : system.write(1, bytes);
    if (why == Errno::None) return 0;
    if (why != Errno::BrokenPipe) return warnAsProgram(withReason("write error", why));
    if (shell) shell->endStep(); // SIGPIPE may have ended it.
    return 1;
}

int Invocation::warn(std::string_view message) {
    if (!shell) return system.fail(message);
    shell->complain(message, args[0]);
    return 1;
}

int Invocation::warnAsProgram(std::string_view message) {
    return dialect == Dialect::Ash ? system.fail(message) : warn(message);
}

Flags::Flags(const Invocation& call, std::string_view accepted) {
    const Words& args = call.args;
    std::size_t at = 1;
    while (at < args.size() && args[at].size() > 1 && args[at][0] == '-') {
        const std::string& word = args[at++];
        if (word == "--") break;

        for (std::size_t i = 1; i < word.size(); ++i) {
            const std::size_t found = accepted.find(word[i]);
            const std::string option{'-', word[i]};
            if (word[i] == ':' || found == std::string_view::npos) refuseOption(call, option);

            std::string& value = given_[word[i]];
            const bool takesValue = accepted.substr(found + 1).starts_with(':');
            if (!takesValue) continue;

            if (i + 1 == word.size() && at == args.size())
                throw Failure{"no arg for " + option + " option"};
            value = i + 1 < word.size() ? word.substr(i + 1) : args[at++];
            break;
        }
    }
    operands = std::span(args).subspan(at);
}

std::optional<std::string> Flags::value(char letter) const {
    return has(letter) ? std::optional(given_.at(letter)) : std::nullopt;
}

std::optional<std::int64_t> integerIn(std::string_view digits) {
    return wholeNumber(base::trimmed(digits));
}

int countIn(const Invocation& call, const std::string& digits) {
    const std::optional<std::int64_t> count = integerIn(digits);
    if (count && *count >= 0 && *count <= INT32_MAX) return static_cast<int>(*count);
    throw Failure{call.bash() ? digits + ": numeric argument required"
                              : "Illegal number: " + digits};
}

} // namespace maqueta::shell::sh
