// Starts subshells, pipelines, substitutions and jobs, and waits for them.
#include "shell/sh/interpreter.h"

namespace maqueta::shell::sh {
namespace {

constexpr std::int64_t stepsOfFork = 2;

// Closes a descriptor even when a fork fails.
class Closing {
public:
    Closing(System& system, int descriptor) : system_(system), descriptor_(descriptor) {}
    Closing(const Closing&) = delete;
    Closing& operator=(const Closing&) = delete;
    ~Closing() {
        if (descriptor_ > 2) system_.close(descriptor_);
    }

private:
    System& system_;
    int descriptor_;
};

} // namespace

Pid Interpreter::fork(const NodeRef& node, bool tested, std::vector<Redirect> changes,
                      bool substitutes) {
    State child;
    child.started = true;
    Context& its = child.context = context;
    its.settings.interactive = false;
    if (!its.traps->empty())
        std::erase_if(its.traps.write(), [&](const auto& trap) {
            return !trap.second.empty() && (trap.first != errorTrap || !its.settings.errtrace);
        });
    if (substitutes) {
        ++its.substitutions;
        if (!dash() && !its.settings.inheritErrexit) its.settings.errexit = false;
    }
    if (node)
        child.stack.push_back({.node = node, .tested = tested, .last = true, .held = top().held});
    else
        its.status = 0;
    child.borrowsJobs = node && !node->words.empty() && node->kind == Node::Kind::Simple &&
                        node->words[0].bare() == "jobs";
    if (child.borrowsJobs) child.jobs = state.jobs;
    changes.insert(changes.end(), context.passed.begin(), context.passed.end());
    system.charge(stepsOfFork);
    meter.spend(context.variables.count() * 4);
    const Expected<Pid> made = system.fork(startSubshell(std::move(child)), changes);
    if (made) return *made;
    refuseFork();
}

void Interpreter::refuseFork() const {
    throw Failure{say("can't fork: Resource temporarily unavailable", "Cannot fork",
                      "fork: Resource temporarily unavailable")};
}

Pipe Interpreter::openPipe() {
    const Expected<Pipe> made = system.pipe();
    if (!made) throw Failure{withReason("can't create pipe", made.error)};
    return *made;
}

// Closes `input` unless that is the shell's own.
void Interpreter::startStages(const Node& node, bool tested, int input) {
    const std::span<const NodeRef> stages =
        node.kind == Node::Kind::Pipeline ? std::span(node.children)
                                          : std::span<const NodeRef>(&top().node->children[0], 1);
    for (const NodeRef& stage : stages) {
        const Closing before(system, input);
        const Pipe pipe = &stage == &stages.back() ? Pipe{0, 1} : openPipe();
        const Closing behind(system, pipe.writeEnd);
        std::vector<Redirect> changes;
        if (input != 0) changes.push_back({0, input});
        if (pipe.writeEnd != 1) changes.push_back({1, pipe.writeEnd});
        try {
            work.children.push_back(fork(stage, tested, std::move(changes)));
        } catch (...) {
            const Closing unused(system, pipe.readEnd);
            throw;
        }
        input = pipe.readEnd;
    }
}

void Interpreter::startJob(const Node& node) {
    const Expected<int> nothing = system.openText({});
    startStages(*node.children[0], top().tested, *nothing);
    for (const Pid child : work.children) system.sendToBackground(child);
    std::vector<Job>& jobs = state.jobs.write();
    if (jobs.size() >= bounds::endedJobs)
        if (const auto oldest = std::ranges::find_if(jobs, &Job::ended); oldest != jobs.end())
            jobs.erase(oldest);
    int number = 1;
    for (const Job& job : jobs) number = std::max(number, job.number % INT16_MAX + 1);
    context.lastJob = work.children.back();
    jobs.push_back({std::exchange(work.children, {}), number, node.text});
    if (bash() && context.settings.interactive)
        system.err('[' + std::to_string(number) + "] " + std::to_string(context.lastJob) + '\n');
    context.status = 0;
    pop();
    endStep(); // The job gets its turn, or a loop of short jobs would fill the pod.
}

void Interpreter::reapJobs() {
    if (state.borrowsJobs || std::ranges::all_of(*state.jobs, &Job::ended)) return;
    for (Job& job : state.jobs.write()) {
        while (!job.ended()) {
            const std::optional<int> status = system.reap(job.pids[job.reaped]);
            if (!status) break;
            ++job.reaped;
            if (*status != 0 || !context.settings.pipefail) job.status = *status;
        }
    }
    std::erase_if(state.jobs.write(),
                  [](const Job& job) { return job.number == 0 && job.ended(); });
}

std::string Interpreter::describe(const Job& job) const {
    std::string how = !job.ended()                           ? "Running"
                      : job.status == 0                      ? "Done"
                      : job.status == statusOf(Signal::Term) ? "Terminated"
                      : job.status == statusOf(Signal::Kill) ? "Killed"
                      : bash()                               ? "Exit " + std::to_string(job.status)
                               : "Done(" + std::to_string(job.status) + ')';
    how.resize(bash() ? 24 : 27, ' ');
    const auto younger = std::ranges::count_if(
        *state.jobs, [&](const Job& other) { return other.number > job.number; });
    const std::string mark = younger == 0 ? "+" : younger == 1 ? "-" : " ";
    return '[' + std::to_string(job.number) + ']' + (dash() ? ' ' + mark + ' ' : mark + "  ") +
           how + job.command + (bash() && !job.ended() ? " &\n" : "\n");
}

void Interpreter::awaitChildren() {
    Frame& frame = top();
    if (work.valueIndex == 0) state.pipeStatuses.clear();
    for (; work.valueIndex < work.children.size(); ++work.valueIndex) {
        const std::optional<int> status = system.reap(work.children[work.valueIndex]);
        if (!status) return block();
        if (*status != 0 || !context.settings.pipefail) frame.status = *status;
        if (bash()) state.pipeStatuses.push_back(*status);
    }
    work.children.clear();
    context.status = frame.status;
    // On a terminal Ctrl+C is meant for the command alone, which may well have handled it.
    constexpr std::uint64_t interrupted = 1U << (static_cast<int>(Signal::Int) - 1);
    if (context.settings.interactive && context.status != statusOf(Signal::Int))
        state.pendingSignals &= ~interrupted;
    frame.phase = Phase::Finish;
    if (state.pendingSignals == 0) conclude();
}

bool Interpreter::substitute(const Part& part) {
    Expansion& expansion = work.expansion;
    if (expansion.child == 0) {
        const Pipe pipe = openPipe();
        const Closing behind(system, pipe.writeEnd);
        expansion.descriptor = pipe.readEnd;

        expansion.child = fork(part.body, bash() && top().tested, {{1, pipe.writeEnd}}, true);
    }
    while (expansion.descriptor >= 0) {
        const Input input = system.read(expansion.descriptor);
        if (input.waits()) break;
        keepWithin(expansion.captured.write().append(input.bytes).size(), bounds::wordBytes);
        if (input.ended) system.close(std::exchange(expansion.descriptor, -1));
    }
    const std::optional<int> status =
        expansion.descriptor < 0 ? system.reap(expansion.child) : std::nullopt;
    if (!status) {
        block();
        return false;
    }
    expansion.child = 0;
    work.substituted = status;
    if (bash()) context.status = *status;
    std::string output = std::exchange(expansion.captured.write(), {});
    // After Ctrl+C the command must not run with half of its words.
    if (context.settings.interactive && pendingSignal() == static_cast<int>(Signal::Int) &&
        !context.traps->contains(*pendingSignal()))
        return false;
    std::erase(output, '\0');
    output.erase(output.find_last_not_of('\n') + 1);
    emitValue(output, part);
    return true;
}

void Interpreter::substituteProcess(const Part& part) {
    const bool reads = part.kind == Part::Kind::ReadFrom;
    const Pipe pipe = openPipe();
    const int ours = reads ? pipe.readEnd : pipe.writeEnd;
    const Redirect theirs = reads ? Redirect{1, pipe.writeEnd} : Redirect{0, pipe.readEnd};
    const Closing behind(system, theirs.becomes);
    top().undo.push_back({ours, -1});
    const Pid child = fork(part.body, false, {theirs});
    state.jobs.write().push_back({{child}});
    context.passed.push_back({ours, ours});
    emit("/dev/fd/" + std::to_string(ours), Expansion::Quoted);
}

} // namespace maqueta::shell::sh
