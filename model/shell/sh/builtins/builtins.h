// The shell's builtins. A builtin throws a Failure for what it reports as an error.
//
// echo, printf, test, [, true, false, pwd and kill are also programs, with the same implementation.
#pragma once

#include "shell/sh/interpreter.h"

namespace maqueta::shell::sh {

struct Invocation {
    System& system;
    const Words& args; // invalid once the builtin has pushed a frame
    Dialect dialect;
    Interpreter* shell = nullptr; // null when it runs as a program

    bool bash() const { return dialect == Dialect::Bash; }
    // Returns the status, which is 1 when the bytes could not be written.
    int print(std::string_view bytes);
    // Reports an error after which the builtin goes on, and returns 1.
    int warn(std::string_view message);
    // The same, for the builtins that ash takes from BusyBox's programs.
    int warnAsProgram(std::string_view message);
};

// The options of a builtin. In `accepted` a colon follows each letter that has a value.
class Flags {
public:
    Flags(const Invocation& call, std::string_view accepted);

    bool has(char letter) const { return given_.contains(letter); }
    std::optional<std::string> value(char letter) const;

    std::span<const std::string> operands;

private:
    std::map<char, std::string> given_;
};

struct Builtin {
    std::string_view name;
    int (*run)(Invocation& call) = nullptr; // null = not supported
    Dialect since = Dialect::Dash;          // Ash has all that dash has, and bash all that ash has.
    bool special = false;
};

const Builtin* findBuiltin(std::string_view name, Dialect dialect);

// Accepts blanks around the number, and a sign.
std::optional<std::int64_t> integerIn(std::string_view digits);
// Throws the shell's error for anything but a non-negative number.
int countIn(const Invocation& call, const std::string& digits);

// --- control.cpp
int runTrue(Invocation& call);
int runFalse(Invocation& call);
int runBreak(Invocation& call);
int runReturn(Invocation& call);
int runExit(Invocation& call);
int runEval(Invocation& call);
int runDot(Invocation& call);
int runExec(Invocation& call);
int runType(Invocation& call);
int runHistory(Invocation& call);
int runAlias(Invocation& call);
int runUnalias(Invocation& call);
std::string scriptAt(Interpreter& shell, const std::string& path);

// --- declarations.cpp
int runDeclare(Invocation& call);
int runUnset(Invocation& call);
int runSet(Invocation& call);
int runShopt(Invocation& call);
int runShift(Invocation& call);
int runLet(Invocation& call);
// Takes the options of `set` or of a shell that starts. Returns where the operands begin.
std::size_t readSettings(Interpreter& shell, const Words& args, bool starts);
std::string lettersOf(const Settings& settings);

// --- reading.cpp
int runRead(Invocation& call);
int runMapfile(Invocation& call);
int runGetopts(Invocation& call);

// --- process.cpp
int runCd(Invocation& call);
int runPwd(Invocation& call);
int runUmask(Invocation& call);
int runUlimit(Invocation& call);
int runTrap(Invocation& call);
int runKill(Invocation& call);
int runWait(Invocation& call);
int runJobs(Invocation& call);
// Parses "9", "HUP" and "SIGHUP".
std::optional<int> signalIn(std::string name, bool takesPrefix = true);
struct Account {
    std::string name;
    std::string home = {};
};
// An empty name gives the process's own account.
Account accountOf(System& system, std::string_view name);

// --- printing.cpp
int runEcho(Invocation& call);
int runPrintf(Invocation& call);

// --- test.cpp
int runTest(Invocation& call);
// The first of the groups is the whole match.
bool searchRegex(System& system, const std::string& subject, const std::string& regex,
                 Words& groups);

} // namespace maqueta::shell::sh
