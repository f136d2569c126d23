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

// Null when the text would not be read again. Such a save point must stay out of the document:
// another model would refuse all of it, while it can still replay a branch that has none.
std::shared_ptr<const std::string> readableTextOf(const history::SavePoint& savePoint) {
    try {
        std::string text = document::textOf(savePoint);
        if (savePointIn(text)) return std::make_shared<const std::string>(std::move(text));
    } catch (const base::Json::exception&) { // a stored object has a text that is not UTF-8
        return nullptr;
    } catch (const std::bad_alloc&) { // The actions alone may still be saved.
        return nullptr;
    }
    return nullptr;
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

base::Result<Document> withSetting(Document kept, const std::string& name, double value) {
    auto journal = fromSavedStates(kept.journal, BeginReason::OtherSetting);
    if (!journal) return journal.error();
    kept.journal = *std::move(journal);
    kept.settings.values[name] = value;
    return kept;
}

Document kept(Document document, history::History& run) {
    // A run that was interrupted may stand between two events of one moment. A replay never does.
    run.advance(run.now());
    const std::uint32_t current = run.journal().current();
    const auto branches = static_cast<std::uint32_t>(run.journal().branches().size());
    // Many branches with full disks must not make the file too large to save.
    constexpr std::size_t mostForOthers = largestDocument / 8;
    std::size_t bytes = 0;
    for (std::uint32_t i = branches; i-- > 0;) {
        if (i == current) continue;
        if (bytes > mostForOthers)
            run.keepSavePoint(i, nullptr);
        else if (!run.journal().branches()[i].left)
            run.keepSavePoint(i, readableTextOf(run.savePoint(i)));
        if (const auto& text = run.journal().branches()[i].left) bytes += text->size();
    }
    const bool knowsEnd = run.journal().branches()[current].ended &&
                          run.journal().branches()[current].endedAt >= run.lastMoment();
    if (run.lastMoment() > run.now() && !knowsEnd)
        run.keepEnd(run.lastMoment(), readableTextOf(run.endSavePoint()));
    document.journal = run.journal();
    document.journal.keepSavePoint(current, readableTextOf(run.savePoint(current)));
    document.cursor = run.now();
    return document;
}

std::optional<base::Error> warningOfSave(const Document& document, const std::string& path) {
    const auto& branches = document.journal.branches();
    if (std::all_of(branches.begin(), branches.end(), [&](const history::Branch& branch) {
            return branch.left || (branch.begin && branch.acts.empty() &&
                                   document.cursor <= branch.begin->state.at);
        }))
        return std::nullopt;
    return base::refusal(
        {MAQUETA_TEXT("Refusals",
                      "it is saved without the state of its cluster, which is too large or "
                      "unreadable: a later "
                      "version will repeat its actions, and may come to another cluster")},
        path);
}

} // namespace maqueta::document
