#include "app/cli/script_run.h"

#include "cluster/containers/sessions.h"

#include <algorithm>
#include <utility>

namespace maqueta::app {

ScriptRun::ScriptRun(history::History& history, const Script& script)
    : history_(history), script_(script), begin_(history.now()) {}

base::Status ScriptRun::runTo(sim::Time until) {
    for (; next_ < script_.entries.size(); ++next_) {
        const ScriptEntry& entry = script_.entries[next_];
        if (begin_ + entry.after > until) break;
        advance(begin_ + entry.after);
        if (const auto* expected = std::get_if<Expected>(&entry.what))
            expect(next_, *expected);
        else if (base::Status status = act(entry, std::get<cluster::Intervention>(entry.what));
                 !status)
            return status;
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
    return base::Error{.message = "act " + std::to_string(entry.number) + " of the script, " +
                                  cluster::describe(what) +
                                  ", is refused: " + status.error().message,
                       .file = script_.file,
                       .line = entry.line};
}

void ScriptRun::expect(std::size_t entry, const Expected& expected) {
    if (expected.within.ns == 0 || expected.what->holds({.world = &history_.world()}))
        judge(entry);
    else
        open_.push_back({entry, history_.now() + expected.within});
}

void ScriptRun::judge(std::size_t entry) {
    const ScriptEntry& e = script_.entries[entry];
    const expectations::Judgement judgement =
        expectations::judge(*std::get<Expected>(e.what).what, {.world = &history_.world()});
    verdicts_.push_back({e.number, {e.line, judgement.ok, judgement.message.text()}});
}

// While something may still become true the run goes from event to event, and looks each time.
void ScriptRun::advance(sim::Time until) {
    while (!open_.empty() && history_.now() < until) {
        const sim::Time next =
            std::min_element(open_.begin(), open_.end(), [](const Open& a, const Open& b) {
                return a.until < b.until;
            })->until;
        history_.advanceToEvent(std::min(next, until));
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

// Most answers change only with the store or with a beat, so they are not asked after each event.
void ScriptRun::lookAgain() {
    const std::pair now{history_.world().storeRoot().revision, history_.beats().size()};
    const bool same = std::exchange(seen_, now) == now;
    std::erase_if(open_, [&](const Open& o) {
        const cluster::Predicate& what = *std::get<Expected>(script_.entries[o.entry].what).what;
        const bool asked = !same || what.changesSilently();
        const bool over =
            history_.now() >= o.until || (asked && what.holds({.world = &history_.world()}));
        if (over) judge(o.entry);
        return over;
    });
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
