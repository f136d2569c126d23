#include "document/saved_states.h"

#include "document/save_point_text.h"
#include "history/history.h"
#include "history/open_shells.h"

#include <algorithm>
#include <utility>

namespace maqueta::document {
namespace {

using history::BeginReason;

// A save point as the beginning of a run, with all that was told before it. Null when it is
// damaged.
std::shared_ptr<history::SavePoint> beginningAt(const std::string& packed,
                                                const history::Branch& branch, BeginReason reason) {
    auto savePoint = savePointIn(packed);
    if (!savePoint) return nullptr;
    savePoint->reason = reason;
    if (branch.begin) {
        savePoint->told.insert(savePoint->told.begin(), branch.begin->told.begin(),
                               branch.begin->told.end());
        // The placeholders are still there, so the person still needs to hear of them.
        if (branch.begin->reason == BeginReason::WithoutSecrets)
            savePoint->reason = BeginReason::WithoutSecrets;
    }
    return std::make_shared<history::SavePoint>(*std::move(savePoint));
}

// When the cursor stood in the past, this model does the later acts again from there, and they may
// lead elsewhere. So the end that the person had seen becomes a branch of its own.
std::optional<history::Branch> itsEnd(const history::Branch& branch, std::uint32_t index,
                                      BeginReason reason) {
    history::Branch out{
        .name = branch.name + " (end)", .parent = index, .forkedAt = branch.endedAt, .acts = {}};
    out.begin = beginningAt(*branch.ended, branch, reason);
    if (!out.begin) return std::nullopt;
    out.inherited = out.begin->acts;
    return out;
}

} // namespace

base::Error damagedSavedState() {
    return base::refusal({MAQUETA_TEXT("Refusals", "the saved state of a branch is damaged")});
}

base::Result<history::Journal> fromSavedStates(const history::Journal& journal,
                                               BeginReason reason) {
    std::vector<history::Branch> branches = journal.branches();
    std::vector<history::Branch> ends;
    for (std::uint32_t i = 0; i < branches.size(); ++i) {
        history::Branch& branch = branches[i];
        const bool wasRewound = branch.ended != nullptr;
        if (wasRewound) {
            auto end = itsEnd(branch, i, reason);
            if (!end) return damagedSavedState();
            ends.push_back(*std::move(end));
            branch.ended = nullptr;
        }
        for (history::Act& act : branch.acts) act.ofOtherModel = true;
        if (!branch.left) continue;

        const auto begin = beginningAt(*std::exchange(branch.left, nullptr), branch, reason);
        if (!begin) return damagedSavedState();
        // A picture has no typed lines, and a preview exists to avoid a replay.
        if (reason != BeginReason::WithoutSecrets && reason != BeginReason::Preview)
            begin->openShells = history::shellsStillUsed(journal.path(i), begin->acts, wasRewound);
        branch.begin = begin;
    }
    std::move(ends.begin(), ends.end(), std::back_inserter(branches));
    auto out =
        history::Journal::restored(std::move(branches), journal.current(), journal.nextNumber());
    for (std::uint32_t i = 0; i < out.branches().size(); ++i)
        if (const auto& begin = out.branches()[i].begin)
            if (begin->acts > out.path(i).size()) return damagedSavedState();
    return out;
}

} // namespace maqueta::document
