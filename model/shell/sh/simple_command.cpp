// A simple command expands its words, redirects, assigns, and then calls something.
#include "shell/sh/builtins/builtins.h"
#include "shell/sh/syntax/escapes.h"

namespace maqueta::shell::sh {
namespace {

constexpr int notExecutable = 126;
constexpr int notFound = 127;
constexpr int firstOfTheShell = 10; // The shell keeps its own descriptors from here on.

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
            !expand(word, word.assigns ? As::String : As::Fields, work.fields))
            return false;
    work.index = 0;
    return true;
}

// Returns false when it has to wait, or has failed and ended the command.
bool Interpreter::redirect(Frame& frame, const Node& node) {
    for (; work.index < node.redirections.size(); ++work.index) {
        const Redirection& one = node.redirections[work.index];
        const bool splits = bash() && one.kind != Redirection::Kind::Text;
        if (!one.document && !expand(one.target, splits ? As::Fields : As::String, work.values))
            return false;
        try {
            if (one.document && !expand(one.document->body, As::String, work.values)) return false;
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
    const int descriptor = redirection.descriptor;
    const bool duplicates = redirection.kind == Kind::Duplicate;
    if (descriptor >= firstOfTheShell || (duplicates && isNumber(target) && target.size() > 1))
        throw Unknown{"descriptors above 9"};
    if (target.starts_with("/dev/tcp/") && bash() && redirection.kind != Kind::Text)
        throw Unknown{"/dev/tcp"};
    if (duplicates && (target == "-" || isNumber(target)))
        return change(frame, {descriptor, target == "-" ? -1 : target[0] - '0'});
    if (duplicates && (dash() || descriptor != 1))
        throw Failure{say("redir error", "Syntax error: Bad fd number", "ambiguous redirect")};
    if (redirection.kind == Kind::Both) throw Unknown{"<>"};

    const bool reads = redirection.kind == Kind::Read;
    const bool protects = context.settings.noclobber && redirection.kind == Kind::Write;
    const Expected<Stat> old = protects ? system.files().stat(target) : Errno::NoEntry;
    const Expected<int> opened =
        redirection.kind == Kind::Text ? system.openText(std::exchange(target, {}))
        : old && old->type == FileType::Regular
            ? Errno::Exists
            : system.open(target, reads                              ? OpenMode::Read
                                  : redirection.kind == Kind::Append ? OpenMode::Append
                                                                     : OpenMode::Truncate);
    if (!opened) {
        std::string why(text(opened.error));
        if (bash())
            throw Failure{target + ": " +
                          (opened.error == Errno::Exists ? "cannot overwrite existing file" : why)};
        if (opened.error == Errno::NoEntry || opened.error == Errno::NotDirectory)
            why = reads ? say("no such file", "No such file", "")
                        : say("nonexistent directory", "Directory nonexistent", "");
        throw Failure{std::string(ash() ? "can't " : "cannot ") + (reads ? "open " : "create ") +
                      target + ": " + why};
    }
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
    using Form = Assignment::Form;
    if (node.assignments.empty()) return true;
    const Builtin* builtin =
        work.fields.empty() ? nullptr : findBuiltin(work.fields[0], context.dialect);
    const bool execs = builtin && builtin->name == "exec" && work.fields.size() > 1;
    const bool stays = work.fields.empty() || (builtin && builtin->special && !bash() && !execs);
    Variables& variables = context.variables;
    for (; work.index < node.assignments.size(); ++work.index) {
        const Assignment& one = node.assignments[work.index];
        for (; work.valueIndex < one.words.size(); ++work.valueIndex)
            if (!expand(one.words[work.valueIndex],
                        one.form == Form::Array ? As::Fields : As::String, work.values))
                return false;
        requireWritable(one.name);
        if (!stays) {
            if (!std::exchange(frame.scoped, true)) variables.openScope();
            variables.makeLocal(one.name);
            variables.setMark(one.name, &Variable::exported);
        }
        if (one.form == Form::Array) {
            if (!one.appends) variables.clear(one.name);
            std::int64_t index = variables.endIndex(one.name);
            for (const std::string& value : work.values) assign(one.name, value, index++);
        } else {
            const std::int64_t index =
                one.form == Form::Element ? fromFront(one.name, evaluate(work.values[0])) : 0;
            assign(one.name, work.values.back(), index, one.appends);
            if (context.settings.xtrace)
                work.trace.append(one.name).append("=").append(
                    dash() ? work.values.back()
                           : quotedIfNeeded(work.values.back(), context.dialect)) += ' ';
        }
        work.values.clear();
        work.valueIndex = 0;
    }
    return true;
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
    // `command` keeps functions away, and the errors of special builtins from ending the shell.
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

// A builtin may push and pop frames, so its own is ready to finish before it runs.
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
    const bool plainly = !missing || (bash() && isOneOf('/', name));
    complain((name + ": ")
                 .append(plainly                        ? text(why)
                         : bash() && how != Start::Exec ? "command not found"
                                                        : "not found"),
             how != Start::Exec ? "" : "exec");
    context.status = missing ? notFound : notExecutable;
    return false;
}

} // namespace maqueta::shell::sh
