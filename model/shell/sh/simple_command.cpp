// A simple command expands its words, redirects, assigns, and then calls something.
#include "base/sentence.h"
#include "shell/sh/builtins/builtins.h"
#include "shell/sh/syntax/escapes.h"

namespace maqueta::shell::sh {
namespace {

constexpr int notExecutable = 126;
constexpr int notFound = 127;
constexpr int firstOfTheShell = 10; // The shell keeps its own descriptors from here on.

Expected<int> openRedirected(Interpreter& shell, Redirection::Kind kind, const std::string& path) {
    using Kind = Redirection::Kind;
    if (kind == Kind::Read) return shell.system.open(path, OpenMode::Read);
    if (kind == Kind::Append) return shell.system.open(path, OpenMode::Append);

    if (kind == Kind::Write && shell.context.settings.noclobber) {
        const Expected<Stat> old = shell.system.files().stat(path);
        if (old && old->type == FileType::Regular) return Errno::Exists;
    }
    return shell.system.open(path, OpenMode::Truncate);
}

[[noreturn]] void refuseRedirection(const Interpreter& shell, Redirection::Kind kind,
                                    const std::string& path, Errno error) {
    std::string why(text(error));
    if (shell.bash())
        throw Failure{path + ": " +
                      (error == Errno::Exists ? "cannot overwrite existing file" : why)};

    const bool reads = kind == Redirection::Kind::Read;
    if (error == Errno::NoEntry || error == Errno::NotDirectory)
        why = reads ? shell.say("no such file", "No such file", "")
                    : shell.say("nonexistent directory", "Directory nonexistent", "");
    throw Failure{std::string(shell.ash() ? "can't " : "cannot ") + (reads ? "open " : "create ") +
                  path + ": " + why};
}

void requireSupported(const Redirection& redirection, std::string_view target, Dialect dialect) {
    using Kind = Redirection::Kind;
    const bool copiesHighDescriptor =
        redirection.kind == Kind::Duplicate && isNumber(target) && target.size() > 1;
    if (redirection.descriptor >= firstOfTheShell || copiesHighDescriptor)
        throw Unknown{MAQUETA_TEXT("Remarks", "descriptors above 9")};

    const bool opensSocket = target.starts_with("/dev/tcp/") && dialect == Dialect::Bash &&
                             redirection.kind != Kind::Text;
    if (opensSocket) throw Unknown{"/dev/tcp"};
    if (redirection.kind == Kind::Both) throw Unknown{"<>"};
}

// Whether the assignments in front of a command remain after the command has ended.
bool assignmentsPersist(const Words& command, Dialect dialect) {
    if (command.empty()) return true;

    const Builtin* builtin = findBuiltin(command[0], dialect);
    if (!builtin || !builtin->special) return false;
    const bool execsProgram = builtin->name == "exec" && command.size() > 1;
    return dialect != Dialect::Bash && !execsProgram;
}

} // namespace

void Interpreter::advanceSimple(Frame& frame, const Node& node) {
    if (frame.phase == Phase::Builtin)
        return runBuiltin(*findBuiltin(work.fields[0], context.dialect));
    if (frame.phase == Phase::Start) {
        if (!expandWords(node)) return;
        frame.phase = Phase::Redirect;
    }
    if (frame.phase == Phase::Redirect) {
        if (!redirect(frame, node)) return;
        frame.phase = Phase::Assign;
    }
    if (!assignAll(frame, node)) return;
    if (context.settings.xtrace) trace();
    state.pipeStatuses.clear();
    frame.phase = Phase::Finish;
    if (!work.fields.empty()) return dispatch(frame);
    context.status = work.substituted.value_or(0);
    conclude();
}

bool Interpreter::expandWords(const Node& node) {
    work.fields.reserve(node.words.size());
    for (; work.index < node.words.size(); ++work.index)
        if (const Word& word = node.words[work.index];
            !expand(word, word.assigns ? ExpandAs::String : ExpandAs::Fields, work.fields))
            return false;
    work.index = 0;
    return true;
}

// Returns false when it has to wait, or has failed and ended the command.
bool Interpreter::redirect(Frame& frame, const Node& node) {
    for (; work.index < node.redirections.size(); ++work.index) {
        const Redirection& one = node.redirections[work.index];
        const bool splits = bash() && one.kind != Redirection::Kind::Text;
        if (!one.document &&
            !expand(one.target, splits ? ExpandAs::Fields : ExpandAs::String, work.values))
            return false;
        try {
            if (one.document && !expand(one.document->body, ExpandAs::String, work.values))
                return false;
            if (work.values.size() != 1) throw Failure{"ambiguous redirect"};
            applyRedirection(frame, one, std::move(work.values[0]));
            work.values.clear();
        } catch (const Failure& failure) {
            const Builtin* builtin =
                work.fields.empty() ? nullptr : findBuiltin(work.fields[0], context.dialect);
            context.status = dash() ? 2 : 1;
            if (builtin && builtin->special && !bash())
                throw Failure{failure.message, context.status};
            complain(failure.message);
            resetWork();
            frame.phase = Phase::Finish;
            return false;
        }
    }
    work.index = 0;
    return true;
}

void Interpreter::applyRedirection(Frame& frame, const Redirection& redirection,
                                   std::string target) {
    using Kind = Redirection::Kind;
    requireSupported(redirection, target, context.dialect);

    const int descriptor = redirection.descriptor;
    const bool duplicates = redirection.kind == Kind::Duplicate;
    if (duplicates) {
        if (target == "-") return change(frame, {descriptor, -1});
        if (isNumber(target)) return change(frame, {descriptor, target[0] - '0'});
        // What remains is >&file, which ash and bash read as &>file.
        if (dash() || descriptor != 1)
            throw Failure{say("redir error", "Syntax error: Bad fd number", "ambiguous redirect")};
    }

    const Expected<int> opened = redirection.kind == Kind::Text
                                     ? system.openText(std::exchange(target, {}))
                                     : openRedirected(*this, redirection.kind, target);
    if (!opened) refuseRedirection(*this, redirection.kind, target, opened.error);

    frame.undo.push_back({*opened, -1}); // Closes the file if change() fails.
    change(frame, {descriptor, *opened});
    if (redirection.withErrors || duplicates) change(frame, {2, descriptor});
    std::erase_if(frame.undo, [&](Redirect undo) { return undo.descriptor == *opened; });
    system.close(*opened);
}

void Interpreter::change(Frame& frame, Redirect to) {
    if (std::ranges::count(frame.undo, to.descriptor, &Redirect::descriptor) == 0) {
        const Expected<int> kept = system.duplicate(to.descriptor);
        if (kept.error == Errno::TooManyFiles) throw Failure{std::string(text(kept.error))};
        frame.undo.push_back({to.descriptor, kept ? *kept : -1});
    }
    if (const Errno why = system.redirect(to); why != Errno::None)
        throw Failure{std::to_string(to.becomes).append(": ").append(text(why))};
}

void Interpreter::keepRedirections() {
    std::erase_if(top().undo, [&](Redirect undo) {
        system.close(undo.becomes);
        return undo.descriptor < firstOfTheShell;
    });
}

bool Interpreter::assignAll(Frame& frame, const Node& node) {
    if (node.assignments.empty()) return true;

    const bool persist = assignmentsPersist(work.fields, context.dialect);
    Variables& variables = context.variables;
    for (; work.index < node.assignments.size(); ++work.index) {
        const Assignment& assignment = node.assignments[work.index];
        const ExpandAs as =
            assignment.form == Assignment::Form::Array ? ExpandAs::Fields : ExpandAs::String;
        for (; work.valueIndex < assignment.words.size(); ++work.valueIndex)
            if (!expand(assignment.words[work.valueIndex], as, work.values)) return false;

        requireWritable(assignment.name);
        if (!persist) {
            if (!std::exchange(frame.scoped, true)) variables.openScope();
            variables.makeLocal(assignment.name);
            variables.setMark(assignment.name, &Variable::exported);
        }
        applyAssignment(assignment, work.values);

        work.values.clear();
        work.valueIndex = 0;
    }
    return true;
}

// `values` are the assignment's expanded words.
void Interpreter::applyAssignment(const Assignment& assignment, const Words& values) {
    using Form = Assignment::Form;
    const std::string& name = assignment.name;
    if (assignment.form == Form::Array) {
        if (!assignment.appends) context.variables.clear(name);
        std::int64_t index = context.variables.endIndex(name);
        for (const std::string& value : values) assign(name, value, index++);
        return;
    }

    const std::int64_t index =
        assignment.form == Form::Element ? fromFront(name, evaluate(values[0])) : 0;
    const std::string& value = values.back();
    assign(name, value, index, assignment.appends);
    if (context.settings.xtrace)
        work.trace += name + '=' + (dash() ? value : quotedIfNeeded(value, context.dialect)) + ' ';
}

void Interpreter::trace() {
    std::string line =
        std::string(bash() ? static_cast<std::size_t>(context.substitutions) : 0, '+')
            .append(context.variables.value("PS4").value_or(""))
            .append(work.trace);
    for (const std::string& field : work.fields)
        line.append(dash() ? field : quotedIfNeeded(field, context.dialect)) += ' ';
    if (line.ends_with(' ')) line.pop_back();
    // The trace goes where errors went before the command's own redirections.
    const auto before = std::ranges::find(top().undo, 2, &Redirect::descriptor);
    system.write(before == top().undo.end() ? 2 : before->becomes, line + '\n');
}

void Interpreter::dispatch(Frame& frame) {
    Words& fields = work.fields;
    if (bash() || context.settings.interactive) context.lastArgument = fields.back();
    if (const auto found = context.functions->find(fields[0]); found != context.functions->end()) {
        becomeCaller(wordsFrom(fields, 1));
        context.function = found->first;
        if (!ash()) context.loops = 0;
        if (!std::exchange(frame.scoped, true)) context.variables.openScope();
        return push(found->second->children[0], frame.tested);
    }
    // `command` bypasses functions, and a special builtin's error then does not end the shell.
    std::size_t skipped = 0;
    while (skipped + 1 < fields.size() &&
           (fields[skipped] == "command" || (bash() && fields[skipped] == "builtin"))) {
        const bool option = fields[skipped + 1] == "-p" || fields[skipped + 1] == "--";
        const std::size_t name = skipped + (option ? 2 : 1);
        if (name == fields.size() || fields[name].starts_with('-')) break;
        skipped = name;
    }
    fields.erase(fields.begin(), fields.begin() + static_cast<std::ptrdiff_t>(skipped));
    frame.index = skipped;
    if (const Builtin* builtin = findBuiltin(fields[0], context.dialect))
        return runBuiltin(*builtin);
    runProgram(mayBeReplaced() ? Start::Last : Start::Child);
}

// A builtin may push and pop frames, so its own frame is set to Finish before it runs.
void Interpreter::runBuiltin(const Builtin& builtin) {
    if (!builtin.run) throw Unknown{std::string(builtin.name)};
    const bool fatal = builtin.special && !bash() && top().index == 0;
    top().phase = Phase::Finish;
    Invocation call{system, work.fields, context.dialect, this};
    try {
        context.status = builtin.run(call);
    } catch (const Failure& failure) {
        complain(failure.message, builtin.name);
        if (fatal) throw Failure{{}, failure.status};
        context.status = failure.status;
    }
    if (work.blocked && top().phase == Phase::Finish) top().phase = Phase::Builtin;
}

bool Interpreter::runProgram(Start how) {
    const std::string name = work.fields[0];
    const Environment& environment = context.variables.exported();
    if (!environment.find("PATH"))
        if (const auto found = system.which(name, context.variables.value("PATH").value_or("")))
            work.fields[0] = *found;

    Errno why = Errno::None;
    if (how != Start::Child) {
        why = system.exec(std::move(work.fields), environment);
        if (why == Errno::None) endStep();
    } else if (const Expected<Pid> child =
                   system.spawn(std::move(work.fields), environment, context.passed)) {
        work.children.push_back(*child);
        top().phase = Phase::Wait;
        block();
    } else {
        why = child.error;
    }
    if (why == Errno::None) return true;
    if (why == Errno::TryAgain) refuseFork();

    const bool missing = why == Errno::NoEntry || why == Errno::NotDirectory;
    const bool usesErrno = !missing || (bash() && isOneOf('/', name));
    const char* const ownWords = bash() && how != Start::Exec ? "command not found" : "not found";
    complain((name + ": ").append(usesErrno ? text(why) : ownWords),
             how != Start::Exec ? "" : "exec");
    context.status = missing ? notFound : notExecutable;
    return false;
}

} // namespace maqueta::shell::sh
