// What people did to a cluster, and when: a tree, because acting in the past starts a branch and
// the old future stays. Plain data, saved in documents.
//
// Branch 0 is "main". A branch inherits from its parent everything before its fork. Numbers of acts
// are unique in the whole tree and never used twice.
#pragma once

#include "acts/intervention.h"
#include "base/result.h"
#include "sim/time.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::history {

struct Act {
    std::uint64_t number = 0; // from 1
    sim::Time at;             // it happens after every event up to and including this moment
    cluster::Intervention what;
    // Done by a model that behaved otherwise, and not yet done again by this one (pod_name_map.h).
    bool ofOtherModel = false;
    friend bool operator==(const Act&, const Act&) = default;
};

struct SavePoint;

struct Branch {
    std::string name;
    std::uint32_t parent = 0;  // itself for main
    std::size_t inherited = 0; // how many acts of the parent's path come before the fork
    sim::Time forkedAt;
    std::vector<Act> acts;  // its own, in order of time
    std::size_t undone = 0; // of these, how many at the end are undone (redo brings them back)
    // Set when another model made the branch: its run begins there instead of at power-on. What was
    // before can be told but not run.
    std::shared_ptr<const SavePoint> begin = {};
    // Its save point as the opened file has it, for the next save. Only until somebody looks at the
    // branch.
    std::shared_ptr<const std::string> left = {};
    // The same for its end, where the saved cursor stood in its past. Until somebody acts there.
    sim::Time endedAt = {};
    std::shared_ptr<const std::string> ended = {};
    friend bool operator==(const Branch&, const Branch&) = default;
};

class Journal {
public:
    Journal();

    const std::vector<Branch>& branches() const { return branches_; }
    std::uint32_t current() const { return current_; }
    // Every act of the current branch that is not undone, inherited ones first.
    std::vector<const Act*> path() const { return path(current_); }
    std::vector<const Act*> path(std::uint32_t branch) const;
    // The same one by one, which costs nothing however long the path is. Null behind its end.
    std::size_t pathLength() const { return reach(current_) - branches_[current_].undone; }
    const Act* pathAct(std::size_t index) const;
    // The act that redo would do again, or nullptr.
    const Act* nextRedo() const;
    // Whose act it is; nullopt when no branch has it.
    std::optional<std::uint32_t> branchOf(std::uint64_t number) const;
    // Null when no branch has it.
    const Act* act(std::uint64_t number) const;
    // Would an act at that moment begin a new branch?
    bool forksAt(sim::Time at) const;
    // When the paths of two branches part: at the first act that only one of them has; nullopt when
    // they have the same acts.
    std::optional<sim::Time> parting(std::uint32_t one, std::uint32_t other) const;

    // Where the run of the current branch begins; null = at power-on.
    const SavePoint* begin() const { return branches_[current_].begin.get(); }

    // Adds an act at the end of the current path. When the path has later acts, or undone ones,
    // they stay where they are and a new branch begins. With `forks` it does in any case. Returns
    // the act's number.
    std::uint64_t add(sim::Time at, cluster::Intervention what, bool forks = false);
    // Adds a branch that has the first acts of the current path, and then its own, which get their
    // numbers here. It is not switched to.
    std::uint32_t fork(std::size_t acts, sim::Time at, std::vector<Act> own = {});
    // Takes the last act of the path back; nullptr when there is none that this branch may take
    // back.
    const Act* undo();
    const Act* redo();
    // This model has done the act again, perhaps to another pod.
    void doneAgain(std::uint64_t number, cluster::Intervention what);
    void switchTo(std::uint32_t branch) {
        current_ = branch;
        branches_[branch].left = {}; // it can change from now on
    }
    void keepSavePoint(std::uint32_t branch, std::shared_ptr<const std::string> packed) {
        branches_[branch].left = std::move(packed);
    }
    void keepEnd(std::uint32_t branch, sim::Time at, std::shared_ptr<const std::string> packed) {
        branches_[branch].endedAt = at;
        branches_[branch].ended = std::move(packed);
    }
    void rename(std::uint32_t branch, std::string name) {
        branches_[branch].name = std::move(name);
    }
    // Forgets a branch and its acts; those after it move up by one. Refused for main, for the
    // current one and for one that others grew out of.
    base::Status remove(std::uint32_t branch);
    // Whether remove() would do it, and if not, why.
    base::Status removable(std::uint32_t branch) const;

    // For documents.
    // Acts and save points of another model are marked already.
    static Journal restored(std::vector<Branch> branches, std::uint32_t current,
                            std::uint64_t nextNumber);
    std::uint64_t nextNumber() const { return nextNumber_; }
    friend bool operator==(const Journal&, const Journal&) = default;

private:
    std::string freeName() const;
    // How many acts of its path a branch has from its parent, and how many with its own, undone
    // ones included.
    std::size_t inherited(std::uint32_t branch) const;
    std::size_t reach(std::uint32_t branch) const;

    std::vector<Branch> branches_;
    std::uint32_t current_ = 0;
    std::uint64_t nextNumber_ = 1;
};

} // namespace maqueta::history
