// Creates, switches, compares and deletes the branches of a player's history. Each branch keeps its
// film, so returning to a branch shows the same picture at the same timeline position.
//
// A hidden branch also keeps up to six checkpoints, so that a what-if can switch between Today and
// Afterwards without a new run.
#pragma once

#include "app/playback/compared_branch.h"
#include "app/playback/edits/document_editor.h"
#include "app/playback/playhead.h"

#include <QCoreApplication>
#include <set>

namespace maqueta::app {

class Branches {
    Q_DECLARE_TR_FUNCTIONS(Player)

public:
    Branches(Playhead& playhead, DocumentEditor& editor) : playhead_(playhead), editor_(editor) {}

    std::vector<BranchInfo> list() const;
    // Shows another branch at the same time, or at its end if it has not run that far.
    Reply switchTo(std::uint32_t branch);
    void rename(std::uint32_t branch, std::string name);
    Reply remove(std::uint32_t branch);
    // Forks a branch with these actions at the displayed moment, and returns its number. The
    // actions form one undo step.
    std::uint32_t add(std::string name, std::vector<history::Act> acts);
    const std::set<std::uint64_t>& addedActs() const { return addedActs_; } // by add()
    // Shows the branch at `at`. A time not shown before is reached over the following ticks.
    void visit(std::uint32_t branch, sim::Time at);
    // Like visit(), but at once. On another branch it stops at the last action or the last time
    // shown, whichever is later.
    void show(std::uint32_t branch, sim::Time at);
    // Goes back to `at` on a new branch, which keeps the first `acts` actions of the path.
    Reply tryAgain(std::size_t acts, sim::Time at);
    // Does that for the moment before the action of that number, which came at `at`.
    Reply tryAnotherWay(sim::Time at, std::uint64_t action);
    // Call after an action at `at` has forked a new branch from `kept`. Stores the film of `kept`,
    // and returns a message for the user.
    QString forked(std::uint32_t kept, std::optional<Lookahead::BranchFilm> film, sim::Time at);

    // Shows `branch` beside the current branch, at the same time. The comparison is not saved, and
    // ends when the user switches to `branch` or deletes it.
    Reply compareWith(std::uint32_t branch);
    void stopComparing();
    std::optional<Comparison> beside(const Moment& shown, sim::Time trail);

    // How many bytes checkpoints, beats and messages may take; two branches that are compared share
    // them.
    void setMemoryBudget(std::size_t bytes);
    std::size_t memoryBudget() const { return memoryBudget_; }
    std::size_t memoryUsed() const;
    void forgetFilms() { branchFilms_.clear(); } // The run was replaced.

private:
    void nameNewBranch(std::uint32_t branch);
    QString forkText(std::uint32_t kept, sim::Time at) const;
    QString nameOf(std::uint32_t branch) const;

    Playhead& playhead_;
    DocumentEditor& editor_;
    history::History& history_ = playhead_.history_;
    Lookahead& lookahead_ = playhead_.lookahead_;
    std::map<std::uint32_t, Lookahead::BranchFilm> branchFilms_; // For the hidden branches.
    std::optional<ComparedBranch> compared_;
    std::set<std::uint64_t> addedActs_;
    std::size_t memoryBudget_ = history::HistoryOptions{}.memoryBudget;
};

} // namespace maqueta::app
