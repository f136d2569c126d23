// Runs compound commands. A frame may move when another is pushed, so a push comes last.
#include "base/sentence.h"
#include "shell/applets/words.h"
#include "shell/sh/builtins/builtins.h"
#include "shell/sh/wildcard.h"

namespace maqueta::shell::sh {

void Interpreter::advanceNode(Frame& frame, const Node& node) {
    using Kind = Node::Kind;
    const bool starts = frame.phase == Phase::Start;
    if (starts) context.line = node.line;
    if (frame.phase == Phase::Wait) return awaitChildren();
    if (frame.phase == Phase::Finish) return conclude();

    switch (node.kind) {
    case Kind::Simple: return advanceSimple(frame, node);
    case Kind::List:
    case Kind::AndOr: return advanceSequence(frame, node);
    case Kind::If: return advanceIf(frame, node);
    case Kind::While:
    case Kind::Until: return advanceWhile(frame, node);
    case Kind::For: return advanceFor(frame, node);
    case Kind::Case: return advanceCase(frame, node);
    case Kind::Condition: return advanceCondition(node);
    case Kind::Arithmetic: return advanceArithmetic(node);
    case Kind::Function: return define(node);
    case Kind::Background: return startJob(node);
    case Kind::Item:
        return pop();

        // These run their child in a new frame, and finish when that frame has ended.
    case Kind::Not:
        frame.phase = Phase::Ran;
        if (starts) return push(node.children[0], true);
        context.status = context.status == 0 ? 1 : 0;
        return pop();
    case Kind::Timed:
        frame.phase = Phase::Ran;
        if (starts) {
            frame.began = system.now();
            return push(node.children[0], frame.tested);
        }
        system.err(tools::reportOfTime(system.now() - frame.began, true));
        return pop();
    case Kind::Brackets: frame.phase = Phase::Finish; return push(node.children[0], true);
    case Kind::Redirected:
        if (!starts) return pop();
        if (!redirect(frame, node)) return;
        frame.phase = Phase::Ran;
        return push(node.children[0], frame.tested, frame.last);

        // These start processes, for which the shell then waits.
    case Kind::Subshell:
        if (mayBeReplaced() && state.jobs->empty())
            return replace(node.children[0], frame.tested, true);
        work.children.push_back(fork(node.children[0], frame.tested, {}));
        break;
    case Kind::Pipeline: startStages(node, frame.tested, 0); break;
    }

    frame.phase = Phase::Wait;
    block();
}

void Interpreter::advanceSequence(Frame& frame, const Node& node) {
    const bool conditional = node.kind == Node::Kind::AndOr;
    while (conditional && frame.index > 0 &&
           (node.text[frame.index - 1] == '&') != (context.status == 0))
        if (++frame.index == node.children.size()) return pop();
    const NodeRef& child = node.children[frame.index++];
    if (frame.index == node.children.size()) return replace(child, frame.tested, frame.last);
    push(child, frame.tested || conditional);
}

void Interpreter::advanceIf(Frame& frame, const Node& node) {
    if (frame.phase == Phase::Tested) {
        if (context.status == 0)
            return replace(node.children[frame.index + 1], frame.tested, frame.last);
        frame.index += 2;
    }
    frame.phase = Phase::Tested;
    const std::size_t left = node.children.size() - frame.index;
    if (left > 1) return push(node.children[frame.index], true);
    if (left == 1) return replace(node.children.back(), frame.tested, frame.last);
    context.status = 0;
    pop();
}

void Interpreter::advanceWhile(Frame& frame, const Node& node) {
    if (frame.phase == Phase::Tested) {
        frame.phase = Phase::Ran;
        if ((context.status == 0) == (node.kind == Node::Kind::While))
            return push(node.children[1], frame.tested);
        context.status = frame.status;
        return pop();
    }
    const bool starts = frame.phase == Phase::Start;
    if (starts) ++context.loops;
    if (frame.phase == Phase::Ran) frame.status = context.status;
    frame.loops = true;
    const bool counts = node.children.size() > 2 && frame.phase != Phase::Test;
    frame.phase = counts ? Phase::Test : Phase::Tested;
    push(node.children[!counts ? 0 : starts ? 2 : 3], true);
}

void Interpreter::advanceFor(Frame& frame, const Node& node) {
    if (frame.phase == Phase::Start) {
        if (!expandWords(node)) return;
        hold(work.bytes);
        if (work.fields.empty()) context.status = 0;
        frame.words = sim::Cow<Words>(std::exchange(work.fields, {}));
        frame.phase = Phase::Ran;
        frame.loops = true;
        ++context.loops;
    }
    if (frame.index == frame.words->size()) return pop();
    assign(node.text, (*frame.words)[frame.index++]);
    push(node.children[0], frame.tested);
}

// The phase is Test while it looks for a branch, and Ran when it falls into the next one.
void Interpreter::advanceCase(Frame& frame, const Node& node) {
    if (frame.phase == Phase::Start) {
        if (!expand(node.words[0], ExpandAs::String, frame.words.write())) return;
        hold(frame.words->front().size());
        frame.phase = Phase::Test;
    }
    for (; frame.index < node.children.size(); ++frame.index, work.index = 0) {
        const Node& item = *node.children[frame.index];
        bool matches = frame.phase == Phase::Ran;
        for (; !matches && work.index < item.words.size(); ++work.index) {
            work.values.clear();
            if (!expand(item.words[work.index], ExpandAs::Pattern, work.values)) return;
            matches = Wildcard(work.values[0], meter).matches(frame.words->front());
        }
        if (!matches) continue;
        const bool ends =
            item.text.size() < 2 || item.text == ";;" || frame.index + 1 == node.children.size();
        if (ends && item.children.empty()) break;
        if (ends) return replace(item.children[0], frame.tested, frame.last);
        frame.phase = item.text == ";&" ? Phase::Ran : Phase::Test;
        if (item.children.empty()) continue;
        ++frame.index;
        return push(item.children[0], frame.tested);
    }
    context.status = 0;
    pop();
}

void Interpreter::advanceCondition(const Node& node) {
    const std::string& op = node.text;
    const bool compares = op == "=" || op == "==" || op == "!=";
    for (; work.index < node.words.size(); ++work.index) {
        const ExpandAs as = work.index == 0 ? ExpandAs::String
                            : compares      ? ExpandAs::Pattern
                            : op == "=~"    ? ExpandAs::Regex
                                            : ExpandAs::String;
        if (!expand(node.words[work.index], as, work.values)) return;
    }
    Words& operands = work.values;
    if (compares) {
        context.status = Wildcard(operands[1], meter).matches(operands[0]) == (op != "!=") ? 0 : 1;
    } else if (op == "=~") {
        Words groups;
        context.status = searchRegex(system, operands[0], operands[1], groups) ? 0 : 1;
        context.variables.clear("BASH_REMATCH");
        for (std::size_t i = 0; i < groups.size(); ++i)
            context.variables.set("BASH_REMATCH", groups[i], static_cast<std::int64_t>(i));
    } else {
        if (isListed(op, " -eq -ne -lt -le -gt -ge "))
            for (std::string& operand : operands) operand = std::to_string(evaluate(operand));
        operands.insert(operands.end() - 1, op);
        operands.insert(operands.begin(), "test");
        Invocation call{system, operands, context.dialect, this};
        context.status = runTest(call);
    }
    pop();
}

void Interpreter::advanceArithmetic(const Node& node) {
    if (!expand(node.words[0], ExpandAs::String, work.values)) return;
    try {
        context.status = evaluate(work.values[0]) != 0 ? 0 : 1;
    } catch (const Failure& failure) {
        complain(failure.message, "((");
        context.status = 1;
    }
    conclude();
}

void Interpreter::define(const Node& function) {
    auto& functions = context.functions.write();
    std::size_t bytes = function.bytes;
    for (const auto& [name, other] : functions) bytes += name == function.text ? 0 : other->bytes;
    meter.spend(functions.size() * bounds::bytesPerItem);
    if (bytes > bounds::scriptBytes) throw Unknown{MAQUETA_TEXT("Remarks", "so many functions")};
    functions[function.text] = top().node;
    context.status = 0;
    pop();
}

} // namespace maqueta::shell::sh
