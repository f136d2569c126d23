// The person's terminals. A command runs in one of them, as a kubectl process with a connection of
// its own, so that a drain that a budget blocks holds up nothing else. What is typed at once after
// a command is meant to follow it (apply, then scale) and waits for its end in the same terminal.
#include "machines/parts.h"

#include "base/check.h"

namespace maqueta::cluster {

base::Status Supervisor::ask(std::vector<KubectlRequest> requests) {
    network::ProcessId first, idle, last, editing;
    for (const network::ProcessId id : w_.processesOf(ProcessKind::Client)) {
        const Process& p = w_.process(id);
        if (!p.running || (first.valid() && p.machine != w_.process(first).machine)) continue;
        if (!first.valid()) first = id;
        const Person& person = *own_.persons[p.index];
        if (!idle.valid() && !person.busy()) idle = id;
        if (person.edits()) editing = id;
        const auto asked = [&](network::ProcessId terminal) {
            return own_.persons[w_.process(terminal).index]->lastAsked();
        };
        if (!last.valid() || asked(id) >= asked(last)) last = id;
    }
    if (!first.valid())
        return base::refusal({MAQUETA_TEXT(
            "Refusals", "the client's machine has no power: nobody can ask the cluster anything")});
    // A real client waits for its answers by itself: no request of it follows another.
    const bool ofClient =
        !requests.empty() && requests.front().type == KubectlRequest::Type::Client;
    network::ProcessId terminal = last;
    // An edit builds on the one before it, however long that one waits for its answer.
    if (editing.valid() && !requests.empty() && requests.front().ofEdit) {
        terminal = editing;
    } else if (ofClient || !own_.persons[w_.process(last).index]->followed(step_.localNow(last))) {
        terminal = idle.valid() ? idle : openTerminal(w_.process(first).machine);
        carrier().close(terminal); // each command dials anew
    }
    PersonPartOutbox out(step_, terminal);
    partIn(own_.persons, terminal).ask(std::move(requests), out);
    return {};
}

network::ProcessId Supervisor::openTerminal(network::MachineId machine) {
    network::ProcessId id;
    for (const network::ProcessId known : w_.machine(machine).processes) // of an earlier power-on
        if (!id.valid() && w_.isFurtherTerminal(known) && !w_.process(known).running) id = known;
    if (!id.valid()) id = addProcess(machine, ProcessKind::Client);
    Process& p = own_.processes.write(id.value);
    p.running = true;
    p.startedAt = now();
    buildPart(id);
    return id;
}

// Nobody waits at the prompt until a drain has ended: what was typed behind it goes on elsewhere.
void Supervisor::goOnBehindDrain(network::ProcessId terminal) {
    const std::uint32_t index = w_.process(terminal).index;
    if (!own_.persons[index]->hasMoreBehindDrain()) return;
    std::vector<KubectlRequest> behind = own_.persons.write(index).write().takeBehindDrain();
    const base::Status status = ask(std::move(behind));
    MAQUETA_CHECK(status.ok()); // this terminal runs, so another can be opened
}

} // namespace maqueta::cluster
