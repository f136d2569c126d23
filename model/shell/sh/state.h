// All that a shell remembers between two steps. Whatever can be large is shared between copies.
#pragma once

#include "shell/process/system.h"
#include "shell/sh/syntax/parser.h"
#include "shell/sh/variables.h"

namespace maqueta::shell::sh {

struct Settings {
    bool errexit = false;
    bool noglob = false;
    bool noexec = false;
    bool xtrace = false;
    bool verbose = false;
    bool noclobber = false;
    bool allexport = false;
    bool nounset = false;
    bool errtrace = false;
    bool pipefail = false;
    bool nullglob = false;
    bool inheritErrexit = false;
    bool expandAliases = false;
    bool interactive = false;
    bool fromStdin = false;
    bool fromArgument = false;
};

// Trap numbers besides those of signals.
inline constexpr int exitTrap = 0;
inline constexpr int errorTrap = 65;

// What a subshell inherits.
struct Context {
    Dialect dialect = Dialect::Ash;
    Settings settings;
    Variables variables;
    sim::Cow<std::map<std::string, NodeRef, std::less<>>> functions;
    sim::Cow<Aliases> aliases;
    sim::Cow<std::map<int, std::string>> traps;
    sim::Cow<Words> positional;
    sim::Cow<Words> history; // The lines that were typed, oldest first.
    Text name;               // $0
    Text file;               // the script being run
    Text function;           // empty outside functions
    Text folder;             // The working folder is spelled as `cd` reached it, through links.
    std::string lastArgument;
    std::vector<Redirect> passed; // Children get these descriptors of <(...).
    int status = 0;
    int line = 0;
    int loops = 0;      // enclosing loops
    int returnable = 0; // enclosing functions and sourced files
    int substitutions = 0;
    Pid pid = 0;
    Pid lastJob = 0;
    sim::Time startedAt;
    std::size_t optionOffset = 0; // getopts is this far inside an argument such as -abc.
};

struct Script {
    enum class Origin : std::uint8_t {
        Argument,
        File,
        Stdin,
        Eval,
        Dot,
        Trap
    } of = Origin::Argument;
    sim::Cow<std::string> script = {};
    std::size_t offset = 0;
    int line = 1;
    int trap = 0;
    int descriptor = 0;      // More of it comes from here.
    bool ended = true;       // Nothing more comes than `script` holds.
    bool incomplete = false; // The rest of `script` is only a part of a command.
    bool prompted = false;
};

// A frame runs one node, or reads commands from a source. When it goes, it undoes what it changed.
struct Frame {
    enum class Phase : std::uint8_t {
        Start,
        Redirect,
        Assign,
        Builtin,
        Wait,
        Finish,
        Test,
        Tested,
        Ran
    };
    struct Caller {
        sim::Cow<Words> positional;
        Text function;
        Text file;
        int loops = 0;
        bool ownsArguments = false;
    };

    NodeRef node = {};
    bool tested = false; // Its status is tested, so `set -e` ignores it.
    bool last = false;   // The process has nothing to do after it.
    bool scoped = false;
    bool loops = false;
    Phase phase = Phase::Start;
    int status = 0;
    std::size_t index = 0;
    std::size_t held = 0; // bytes held by this frame and those below it
    sim::Time began = {};
    sim::Cow<Words> words = {};
    sim::Cow<Script> source = {};
    std::vector<Redirect> undo = {};
    std::optional<Caller> caller = {}; // `return` ends such a frame.
};

// A word is being expanded. Each byte of the result has a mark that says where it came from.
struct Expansion {
    enum Mark : char { Bare, Quoted, Expanded, Nothing, Break }; // Nothing is an empty "".
    static constexpr char noGlue = '\0'; // Such a Break leaves nothing in a word that is not split.
    struct Open {
        std::size_t part = 0;
        std::size_t from = 0;
        std::size_t second = std::string::npos; // start of the second operand
        std::int64_t subscript = 0;
    };

    std::size_t at = 0;
    std::string bytes;
    std::string marks;
    std::vector<Open> open;
    std::int64_t subscript = 0;
    sim::Cow<Word> braced;
    // The running command substitution.
    Pid child = 0;
    int descriptor = -1;
    sim::Cow<std::string> captured;
};

// Only one command is at work at a time, and no trap interrupts it.
struct Work {
    bool blocked = false;
    std::size_t index = 0;
    std::size_t valueIndex = 0;
    std::size_t bytes = 0;
    Words fields;
    Words values;
    std::string trace;
    Expansion expansion;
    std::optional<int> substituted; // status of the last command substitution
    std::vector<Pid> children;

    // The state of a waiting builtin.
    std::string partial;
    sim::MaybeTime deadline;
};

struct Job {
    std::vector<Pid> pids;
    int number = 0; // 0 for children that the shell only has to reap
    Text command = {};
    std::size_t reaped = 0;
    int status = 0;

    bool ended() const { return reaped == pids.size(); }
};

struct State {
    Context context;
    std::vector<Frame> stack;
    Work work;
    sim::Cow<std::vector<Job>> jobs;
    std::vector<int> pipeStatuses;
    std::uint64_t pendingSignals = 0; // Bit 0 stands for signal 1.
    bool started = false;
    bool exiting = false;
    bool borrowsJobs = false; // `$(jobs -p)` lists those of its parent.
};

} // namespace maqueta::shell::sh
