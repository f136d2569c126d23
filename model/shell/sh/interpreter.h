// The interpreter moves a shell's state on. It lives for one step, and keeps nothing on the C++
// stack that a later step needs: where it has to wait it calls block(), and resumes there in a
// later step.
//
// A subshell is a process with a copy of the Context. It execs its last command, and so does `sh
// -c`, so $! and process 1 are the same programs as on Linux. A script from standard input is read
// line by line, so its commands get the rest of the input. The parser restarts a command only when
// it had to wait for a line.
#pragma once

#include "shell/sh/state.h"

namespace maqueta::shell::sh {

// Without a dialect, starts the image's `sh`: ash with BusyBox's userland, dash with GNU's.
std::unique_ptr<Program> startShell(std::optional<Dialect> dialect);

struct Builtin;

class Interpreter {
public:
    Interpreter(State& its, System& calls)
        : state(its), context(its.context), work(its.work), system(calls) {}

    // --- interpreter.cpp
    Next step(std::optional<Dialect> dialect);
    bool bash() const { return context.dialect == Dialect::Bash; }
    bool ash() const { return context.dialect == Dialect::Ash; }
    bool dash() const { return context.dialect == Dialect::Dash; }
    const char* say(const char* ofAsh, const char* ofDash, const char* ofBash) const {
        return pick(context.dialect, ofAsh, ofDash, ofBash);
    }
    void complain(std::string_view message, std::string_view builtin = {});
    void block(sim::Time until = sim::Time::never());
    void endStep() { next_ = Next::go(); }
    void exit(int status);
    void leaveLoops(int count, bool continues);
    void leaveFunction();
    std::optional<int> pendingSignal() const;
    int statusBeforeTrap() const;

    // --- input.cpp
    // More of the script comes from `descriptor`, unless that is 0.
    void read(Script::Origin of, std::string script, int line, int descriptor = 0);
    void becomeCaller(std::optional<Words> arguments);

    // --- simple_command.cpp
    void keepRedirections();
    // Runs work.fields as a program, and returns whether it started. All but a Child replace the
    // shell.
    enum class Start : std::uint8_t { Child, Last, Exec };
    bool runProgram(Start how);

    // --- children.cpp
    void reapJobs();
    std::string describe(const Job& job) const;

    // --- parameters.cpp
    std::optional<std::string_view> lookUp(std::string_view name, std::int64_t index = 0);
    void assign(std::string_view name, std::string_view value, std::int64_t index = 0,
                bool appends = false);
    void requireWritable(std::string_view name) const;
    [[noreturn]] void refuseUnset(const std::string& name,
                                  std::optional<std::string> why = {}) const;
    std::int64_t fromFront(std::string_view name, std::int64_t index) const;
    std::string_view separators() const { return context.variables.value("IFS").value_or(" \t\n"); }

    // --- arithmetic.cpp
    std::int64_t evaluate(std::string_view expression);

    State& state;
    Context& context;
    Work& work;
    System& system;
    Meter meter;

private:
    enum class ExpandAs : std::uint8_t { Fields, String, Pattern, Regex };
    using Phase = Frame::Phase;
    // The expanded operands of a part, as in ${name/first/second}.
    struct Operands {
        std::string first;
        std::string second;
        bool hasSecond = false;
    };

    // --- interpreter.cpp
    Frame& top() { return state.stack.back(); }
    void advance();
    void push(NodeRef node, bool tested, bool last = false);
    void replace(NodeRef node, bool tested, bool last);
    void hold(std::size_t bytes);
    void pop();
    void conclude();
    void resetWork();
    void dropLine(int status);
    void runTrap(int number);
    void handleSignal(int number);
    bool mayBeReplaced();
    std::string where(std::string_view builtin) const;

    // --- input.cpp
    void start(std::optional<Dialect> dialect);
    void setFirstVariables();
    void advanceSource();
    void handleSyntaxError(const Failure& failure, Script::Origin of);
    void endSource();
    bool fetchLine(Script& source);
    std::string prompt(bool continued);

    // --- commands.cpp
    void advanceNode(Frame& frame, const Node& node);
    void advanceSequence(Frame& frame, const Node& node);
    void advanceIf(Frame& frame, const Node& node);
    void advanceWhile(Frame& frame, const Node& node);
    void advanceFor(Frame& frame, const Node& node);
    void advanceCase(Frame& frame, const Node& node);
    void advanceCondition(const Node& node);
    void advanceArithmetic(const Node& node);
    void define(const Node& function);

    // --- simple_command.cpp
    void advanceSimple(Frame& frame, const Node& node);
    bool expandWords(const Node& node);
    bool redirect(Frame& frame, const Node& node);
    void applyRedirection(Frame& frame, const Redirection& redirection, std::string target);
    void change(Frame& frame, Redirect to);
    bool assignAll(Frame& frame, const Node& node);
    void applyAssignment(const Assignment& assignment, const Words& values);
    void dispatch(Frame& frame);
    void runBuiltin(const Builtin& builtin);
    void trace();

    // --- children.cpp
    Pid fork(const NodeRef& node, bool tested, std::vector<Redirect> changes,
             bool substitutes = false);
    [[noreturn]] void refuseFork() const;
    Pipe openPipe();
    void startStages(const Node& node, bool tested, int input);
    void startJob(const Node& node);
    void awaitChildren();
    bool substitute(const Part& part);
    void substituteProcess(const Part& part);

    // --- expansion.cpp. They return false when the shell has to wait.
    bool expand(const Word& written, ExpandAs as, Words& into);
    bool expandParts(const Word& word);
    void emit(std::string_view bytes, Expansion::Mark mark);
    void emitValue(std::string_view bytes, const Part& part) {
        emit(bytes, part.quoted ? Expansion::Quoted : Expansion::Expanded);
    }
    std::string collect(std::size_t from, std::size_t to, ExpandAs as) const;
    void split(Words& into);
    void addFieldOrPaths(std::size_t from, std::size_t to, bool isPattern, Words& into);
    void addField(std::string field, Words& into);
    std::string homeOf(const std::string& user);

    // --- parameters.cpp
    std::optional<std::string_view> dynamicVariable(std::string_view name);
    std::optional<std::string_view> dynamicBashVariable(std::string_view name, std::int64_t index);
    std::string_view computed(std::int64_t number);
    std::string nameOf(const Part& part);
    std::optional<Words> listOf(const Part& part, const std::string& name);
    void emitList(const Words& values, const Part& part);
    bool openParameter(const Part& part);
    void emitScalar(const std::string& name, std::optional<std::string_view> value,
                    const Part& part);
    Operands takeOperands(const Part& part, const Expansion::Open& open);
    void closeParameter(const Part& part, const Expansion::Open& open);
    std::pair<std::size_t, std::size_t> evaluateSlice(std::size_t size, const Operands& operands);
    std::string edited(std::string value, const Part& part, const Operands& operands);
    void emitEditedList(Words values, const Part& part, const Operands& operands);

    std::optional<Next> next_;
    std::string computed_; // lookUp() may return a view of it.
};

std::unique_ptr<Program> startSubshell(State state);

} // namespace maqueta::shell::sh
