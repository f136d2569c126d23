#include "document/preview.h"

#include "document/keeping.h"
#include "document/saved_states.h"

#include <algorithm>

namespace maqueta::document {
namespace {

history::Journal withBranches(const history::Journal& journal, std::vector<history::Branch> all) {
    return history::Journal::restored(std::move(all), journal.current(), journal.nextNumber());
}

} // namespace

std::optional<Preview> Preview::of(const Document& document, sim::Duration least) {
    const history::Journal& saved = document.journal;
    const sim::Time earliest = (saved.begin() ? saved.begin()->state.at : sim::Time{}) + least;
    if (document.cursor < earliest || !saved.branches()[saved.current()].left) return {};
    const auto resumed = fromSavedStates(saved, history::BeginReason::Preview);
    if (!resumed || resumed->begin()->state.at < earliest ||
        resumed->begin()->state.at > document.cursor)
        return {};
    std::vector<history::Branch> branches = resumed->branches();
    branches.resize(saved.branches().size()); // The replay will lead to their ends again.
    for (std::size_t i = 0; i < branches.size(); ++i) {
        if (!branches[i].begin) return {};
        auto begin = std::make_shared<history::SavePoint>(*branches[i].begin);
        begin->reason = history::BeginReason::Preview;
        // An action in the very moment of the save point would change its fingerprint.
        begin->state.at = begin->state.at + sim::nanoseconds(1);
        branches[i].begin = std::move(begin);
        branches[i].ended = saved.branches()[i].ended;
    }
    Preview out;
    out.saved_ = saved;
    out.document_ = document;
    out.document_.journal = withBranches(saved, std::move(branches));
    out.document_.cursor = std::max(document.cursor, out.document_.journal.begin()->state.at);
    return out;
}

history::Journal Preview::withPast(const history::Journal& journal) const {
    const std::vector<history::Branch>& opened = document_.journal.branches();
    std::vector<history::Branch> branches = journal.branches();
    for (history::Branch& branch : branches) {
        // Branches come and go, but each has the `begin` of the saved one that it is or grew out
        // of.
        const auto origin = std::ranges::find(opened, branch.begin, &history::Branch::begin);
        const history::Branch& saved = *(saved_.branches().begin() + (origin - opened.begin()));
        branch.begin = saved.begin;
        branch.left = saved.left;
        // New pods have other names in the preview than in the replay.
        for (std::size_t i = 0; i < branch.acts.size(); ++i)
            if (i < saved.acts.size() && saved.acts[i].number == branch.acts[i].number)
                branch.acts[i] = saved.acts[i];
            else
                branch.acts[i].ofOtherModel = true;
    }
    return withBranches(journal, std::move(branches));
}

history::Journal Preview::toKeep(const history::History& run, base::Translate spanish) const {
    std::vector<history::Branch> branches = withPast(run.journal()).branches();
    const auto isOfNewClient = [&](const history::Act* act) {
        return act->number >= saved_.nextNumber() &&
               (std::holds_alternative<cluster::ClientRequest>(act->what) ||
                !cluster::sessionOf(act->what).empty());
    };
    if (std::ranges::any_of(run.journal().path(), isOfNewClient)) {
        const auto end =
            std::make_shared<history::SavePoint>(run.endSavePoint(storiesToSave(spanish)));
        end->reason = history::BeginReason::Preview;
        const std::uint32_t parent = run.journal().current();
        branches.push_back({.name = branches[parent].name + " (preview)",
                            .parent = parent,
                            .inherited = end->acts,
                            .forkedAt = end->state.at,
                            .acts = {},
                            .begin = end});
    }
    return withBranches(run.journal(), std::move(branches));
}

} // namespace maqueta::document
