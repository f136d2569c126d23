#include "history/journal.h"

#include "history/save_point.h"

#include <algorithm>
#include <utility>

namespace maqueta::history {

Journal::Journal() {
    branches_.push_back({.name = "main", .forkedAt = {}, .acts = {}});
}

// What the parent's people did before the fork counts, whether it was undone there since or not.
std::size_t Journal::inherited(std::uint32_t branch) const {
    const Branch& b = branches_[branch];
    return branch == b.parent ? 0 : std::min(b.inherited, reach(b.parent));
}

std::size_t Journal::reach(std::uint32_t branch) const {
    return inherited(branch) + branches_[branch].acts.size();
}

const Act* Journal::pathAct(std::size_t index) const {
    if (index >= pathLength()) return nullptr;
    std::uint32_t branch = current_;
    std::size_t before = inherited(branch);
    while (index < before) {
        branch = branches_[branch].parent;
        before = inherited(branch);
    }
    return &branches_[branch].acts[index - before];
}

std::vector<const Act*> Journal::path(std::uint32_t branch) const {
    std::vector<const Act*> acts(reach(branch) - branches_[branch].undone);
    std::size_t end = acts.size();
    for (std::uint32_t b = branch;; b = branches_[b].parent) {
        const std::size_t before = inherited(b);
        for (std::size_t i = before; i < end; ++i) acts[i] = &branches_[b].acts[i - before];
        end = std::min(end, before);
        if (end == 0) return acts;
    }
}

const Act* Journal::nextRedo() const {
    const Branch& b = branches_[current_];
    if (b.undone == 0) return nullptr;
    const Act& act = b.acts[b.acts.size() - b.undone];
    const bool previews = begin() && begin()->reason == BeginReason::Preview;
    return previews && act.at < begin()->state.at ? nullptr : &act;
}

std::optional<std::uint32_t> Journal::branchOf(std::uint64_t number) const {
    for (std::uint32_t i = 0; i < branches_.size(); ++i)
        for (const Act& act : branches_[i].acts)
            if (act.number == number) return i;
    return std::nullopt;
}

const Act* Journal::act(std::uint64_t number) const {
    for (const Branch& branch : branches_)
        for (const Act& act : branch.acts)
            if (act.number == number) return &act;
    return nullptr;
}

bool Journal::forksAt(sim::Time at) const {
    if (branches_[current_].undone > 0) return true;
    const std::size_t length = pathLength();
    return length > 0 && pathAct(length - 1)->at > at;
}

std::uint32_t Journal::fork(std::size_t acts, sim::Time at, std::vector<Act> own) {
    for (Act& act : own) act.number = nextNumber_++;
    branches_.push_back({.name = freeName(),
                         .parent = current_,
                         .inherited = acts,
                         .forkedAt = at,
                         .acts = std::move(own),
                         .begin = branches_[current_].begin});
    return static_cast<std::uint32_t>(branches_.size() - 1);
}

std::uint64_t Journal::add(sim::Time at, cluster::Intervention what, bool forks) {
    const std::uint64_t number = nextNumber_++;
    if (forks || forksAt(at)) {
        const std::vector<const Act*> before = path();
        const auto kept = static_cast<std::size_t>(
            std::count_if(before.begin(), before.end(), [&](const Act* a) { return a->at <= at; }));
        current_ = fork(kept, at);
    }
    branches_[current_].ended = {};
    branches_[current_].acts.push_back({.number = number, .at = at, .what = std::move(what)});
    return number;
}

std::string Journal::freeName() const {
    for (std::size_t n = branches_.size() + 1;; ++n) {
        std::string name = "branch " + std::to_string(n);
        if (std::none_of(branches_.begin(), branches_.end(),
                         [&](const Branch& b) { return b.name == name; }))
            return name;
    }
}

const Act* Journal::undo() {
    Branch& b = branches_[current_];
    if (b.undone == b.acts.size()) return nullptr;
    if (begin() && pathLength() <= begin()->acts) return nullptr; // nobody can run to before it
    b.ended = {};
    ++b.undone;
    return &b.acts[b.acts.size() - b.undone];
}

const Act* Journal::redo() {
    const Act* act = nextRedo();
    if (!act) return nullptr;
    branches_[current_].ended = {};
    --branches_[current_].undone;
    return act;
}

std::optional<sim::Time> Journal::parting(std::uint32_t one, std::uint32_t other) const {
    const std::vector<const Act*> a = path(one);
    const std::vector<const Act*> b = path(other);
    std::size_t shared = 0;
    while (shared < a.size() && shared < b.size() && a[shared]->number == b[shared]->number)
        ++shared;
    if (shared == a.size() && shared == b.size()) return std::nullopt;
    if (shared == a.size()) return b[shared]->at;
    if (shared == b.size()) return a[shared]->at;
    return std::min(a[shared]->at, b[shared]->at);
}

base::Status Journal::removable(std::uint32_t branch) const {
    if (branch == 0)
        return base::refusal({MAQUETA_TEXT("Refusals", "main is the trunk of the tree and stays")});
    if (branch == current_)
        return base::refusal({MAQUETA_TEXT("Refusals", "switch to another branch first")});
    for (std::size_t i = 1; i < branches_.size(); ++i)
        if (i != branch && branches_[i].parent == branch)
            return base::refusal({MAQUETA_TEXT("Refusals", "{branch} grew out of it"),
                                  {{"branch", branches_[i].name}}});
    return {};
}

base::Status Journal::remove(std::uint32_t branch) {
    if (base::Status status = removable(branch); !status) return status;
    branches_.erase(branches_.begin() + branch);
    for (Branch& b : branches_) b.parent -= b.parent > branch ? 1 : 0;
    current_ -= current_ > branch ? 1 : 0;
    return {};
}

Journal Journal::restored(std::vector<Branch> branches, std::uint32_t current,
                          std::uint64_t nextNumber) {
    Journal j;
    j.branches_ = std::move(branches);
    j.current_ = current;
    j.nextNumber_ = nextNumber;
    return j;
}

void Journal::doneAgain(std::uint64_t number, cluster::Intervention what) {
    for (Branch& branch : branches_)
        for (Act& act : branch.acts)
            if (act.number == number) {
                act.what = std::move(what);
                act.ofOtherModel = false;
                return;
            }
}

} // namespace maqueta::history
