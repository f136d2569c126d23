#include "history/unfinished_acts.h"

#include <algorithm>
#include <map>

namespace maqueta::history {
namespace {

using cluster::BeatKind;

bool drains(const cluster::Intervention& act) {
    return std::holds_alternative<cluster::Drain>(act) ||
           std::holds_alternative<cluster::RemoveWorker>(act);
}

// Returns how many answers complete the action, or 0 if it must not be started again. A
// ClientRequest is not, because the client's connection is gone.
std::size_t answersOf(const cluster::Intervention& act) {
    if (const auto* apply = std::get_if<cluster::ApplyObjects>(&act)) return apply->objects.size();
    if (std::holds_alternative<cluster::Drain>(act)) return 2;        // cordoned, and drained
    if (std::holds_alternative<cluster::RemoveWorker>(act)) return 3; // and deleted
    const bool harmsTwice = std::holds_alternative<cluster::UndoRollout>(act);
    return cluster::isRequest(act) && !harmsTwice &&
           !std::holds_alternative<cluster::ClientRequest>(act);
}

std::size_t answersLeftAfter(const cluster::Beat& answer, const Act& act, std::size_t awaited) {
    if (awaited == 0) return 0;
    if (!drains(act.what)) return awaited - 1;

    if (!answer.get(cluster::field::ok)) return 0;
    return answer.get(cluster::field::verb) == "evicted" ? awaited : awaited - 1;
}

} // namespace

std::vector<const Act*> unfinishedActs(const std::vector<const Act*>& path, const SavePoint& at) {
    std::map<std::uint64_t, const Act*> done;
    for (std::size_t i = 0; i < std::min(at.acts, path.size()); ++i)
        done[path[i]->number] = path[i];

    std::map<std::uint64_t, std::size_t> awaited; // answers, by the number of their action
    const Act* restore = nullptr;
    for (const cluster::Beat& beat : at.told) {
        const auto found =
            done.find(static_cast<std::uint64_t>(beat.get(cluster::field::act).value_or(0)));
        const Act* act = found == done.end() ? nullptr : found->second;
        if (beat.kind == BeatKind::Acted && act) {
            awaited[act->number] = answersOf(act->what);
            if (std::holds_alternative<cluster::RestoreSnapshot>(act->what)) restore = act;
        } else if (beat.kind == BeatKind::RequestAnswered && act) {
            std::size_t& left = awaited[act->number];
            left = answersLeftAfter(beat, *act, left);
            // Only a drain lets later requests pass.
            std::erase_if(awaited, [&](const auto& each) {
                return each.first < act->number && !drains(done.at(each.first)->what);
            });
        } else if (beat.kind == BeatKind::RestoreDone) {
            restore = nullptr;
        } else if (beat.kind == BeatKind::PowerLost && beat.machine.valid() &&
                   at.state.machines[beat.machine.value].spec.role == cluster::Role::Client) {
            awaited.clear();
        }
    }

    std::vector<const Act*> out;
    for (const auto& [number, act] : done)
        if (act == restore || (awaited.contains(number) && awaited.at(number) > 0))
            out.push_back(act);
    return out;
}

cluster::Intervention restOf(cluster::Intervention act) {
    if (auto* restore = std::get_if<cluster::RestoreSnapshot>(&act)) restore->remove.clear();
    return act;
}

} // namespace maqueta::history
