#include "app/cli/script_run.h"

#include "cluster/world.h"
#include "machines/containers/sessions.h"

#include <algorithm>
#include <utility>

namespace maqueta::app {

ScriptRun::ScriptRun(history::History& history, const Script& script)
    : history_(history), script_(script), begin_(history.now()) {
    const auto expects = [](const ScriptEntry& e) {
        return std::holds_alternative<Expected>(e.what);
    };
    if (std::ranges::any_of(script.entries, expects)) start_ = history.world().toKeep();
}

base::Status ScriptRun::runTo(sim::Time until) {
    for (; next_ < script_.entries.size(); ++next_) {
        const ScriptEntry& entry = script_.entries[next_];
        if (begin_ + entry.after > until) break;
        advance(begin_ + entry.after);
        if (const auto* expected = std::get_if<Expected>(&entry.what)) {
            open_.push_back({next_, {*expected, history_.now()}});
            lookAgain();
        } else if (base::Status status = act(entry, std::get<cluster::Intervention>(entry.what));
                   !status) {
            return status;
        }
    }
    advance(until);
    return {};
}

base::Status ScriptRun::act(const ScriptEntry& entry, const cluster::Intervention& what) {
    const std::uint64_t number = history_.journal().nextNumber();
    base::Status status = history_.act(what);
    if (const auto* exec = std::get_if<cluster::ExecInContainer>(&what);
        status && exec && !exec->command.empty()) {
        commands_.push_back({entry.line, *exec});
        if (exec->session.empty()) commands_.back().act.session = cluster::sessionOfAct(number);
    }
    takeOutputs();
    if (status) return status;
    return base::Error{.message = "action " + std::to_string(entry.number) + " of the script, " +
                                  cluster::describe(what) +
                                  ", is refused: " + status.error().message,
                       .file = script_.file,
                       .line = entry.line};
}

// While something is not decided the run goes from event to event, and looks each time.
void ScriptRun::advance(sim::Time until) {
    while (!open_.empty() && history_.now() < until) {
        sim::Time next = until;
        for (const Open& open : open_) next = std::min(next, open.watch.due());
        history_.advanceToEvent(next);
        lookAgain();
    }
    history_.advance(until);
    takeOutputs();
}

// The output goes with its pod, so it is kept before each act.
void ScriptRun::takeOutputs() {
    for (RanCommand& command : commands_) {
        if (command.status) continue;
        const auto* sandbox =
            cluster::findPod(history_.world(), command.act.ns, command.act.pod).sandbox;
        const auto* session =
            sandbox ? sandbox->session(cluster::sessionIdOf(command.act.session)) : nullptr;
        if (!session) continue;
        command.output = session->output.text() + session->startError;
        command.status = session->status;
    }
}

void ScriptRun::lookAgain() {
    using State = expectations::Watch::State;
    const cluster::Observation seen{.world = &history_.world(),
                                    .start = start_ ? &*start_ : nullptr};
    for (auto open = open_.begin(); open != open_.end();) {
        const State state = open->watch.look(seen);
        if (state != State::Met && state != State::Failed) {
            ++open;
            continue;
        }
        const ScriptEntry& e = script_.entries[open->entry];
        verdicts_.push_back(
            {e.number, {e.line, state == State::Met, open->watch.message(seen).text()}});
        open = open_.erase(open);
    }
}

std::vector<Checked> ScriptRun::checked() const {
    std::vector<Judged> sorted = verdicts_;
    std::sort(sorted.begin(), sorted.end(),
              [](const Judged& a, const Judged& b) { return a.number < b.number; });
    std::vector<Checked> out;
    for (Judged& v : sorted) out.push_back(std::move(v.checked));
    return out;
}

} // namespace maqueta::app
