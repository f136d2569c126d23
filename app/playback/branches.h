// The branches of a player's history. The film of each is kept, so that coming back shows the same
// picture at the same place of the timeline.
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
    // Shows another branch at the same moment, or at its end when it was never run so far.
    Reply switchTo(std::uint32_t branch);
    void rename(std::uint32_t branch, std::string name);
    Reply remove(std::uint32_t branch);
    // A branch with these acts grows out of the displayed moment. They are undone in one step.
    std::uint32_t add(std::string name, std::vector<history::Act> acts);
    const std::set<std::uint64_t>& addedActs() const { return addedActs_; } // by add()
    // Shows that moment of the branch. What was never shown is run as "Run until…" runs it.
    void visit(std::uint32_t branch, sim::Time at);
    void show(std::uint32_t branch, sim::Time at);
    // Goes back to `at` on a new branch, which keeps the first `acts` actions of the path.
    Reply tryAgain(std::size_t acts, sim::Time at);
    // An act at `at` has left the branch `kept`. Returns what the person is told of that.
    QString forked(std::uint32_t kept, std::optional<Lookahead::BranchFilm> film, sim::Time at);

    // Shows another branch beside this one, in step with it; not saved, and gone when it is
    // switched to, deleted, or left.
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
    std::map<std::uint32_t, Lookahead::BranchFilm> branchFilms_; // of those that are not shown
    std::optional<ComparedBranch> compared_;
    std::set<std::uint64_t> addedActs_;
    std::size_t memoryBudget_ = history::HistoryOptions{}.memoryBudget;
};

} // namespace maqueta::app
