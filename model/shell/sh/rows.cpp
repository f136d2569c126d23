#include "shell/applets/table.h"
#include "shell/sh/builtins/builtins.h"

#include <array>

namespace maqueta::shell {
namespace {

template <sh::Dialect dialect>
std::unique_ptr<Program> shellOf() {
    return sh::startShell(dialect);
}

// GNU's programs take nearly the same options as the builtins of bash.
template <int (*builtin)(sh::Invocation&)>
int asProgram(System& system) {
    sh::Invocation call{system, system.args(),
                        system.userland() == Userland::Gnu ? sh::Dialect::Bash : sh::Dialect::Ash};
    try {
        return builtin(call);
    } catch (const sh::Failure& failure) {
        return system.fail(failure.message, failure.status);
    } catch (const sh::Unknown& unknown) {
        return system.unknown(unknown.what);
    }
}

} // namespace

std::span<const Applet> shellApplets() {
    static constexpr std::array<Applet, 12> rows{{
        {"sh", [] { return sh::startShell(std::nullopt); }},
        {"ash", shellOf<sh::Dialect::Ash>},
        {"dash", shellOf<sh::Dialect::Dash>},
        {"bash", shellOf<sh::Dialect::Bash>},
        {"[", asProgram<sh::runTest>},
        {"echo", asProgram<sh::runEcho>},
        {"false", asProgram<sh::runFalse>},
        {"kill", asProgram<sh::runKill>},
        {"printf", asProgram<sh::runPrintf>},
        {"pwd", asProgram<sh::runPwd>},
        {"test", asProgram<sh::runTest>},
        {"true", asProgram<sh::runTrue>},
    }};
    return rows;
}

} // namespace maqueta::shell
