#include "app/playback/branches.h"

#include "views/canvas/words.h"
#include "views/style/trace_words.h"

#include <algorithm>

namespace maqueta::app {

QString Branches::nameOf(std::uint32_t branch) const {
    return views::toQString(history_.journal().branches()[branch].name);
}

std::vector<BranchInfo> Branches::list() const {
    const history::Journal& journal = history_.journal();
    std::vector<BranchInfo> out;
    for (std::uint32_t i = 0; i < journal.branches().size(); ++i) {
        const history::Branch& branch = journal.branches()[i];
        BranchInfo info{.id = i,
                        .name = nameOf(i),
                        .parent = branch.parent,
                        .forkedAt = branch.forkedAt,
                        .parting = {},
                        .acts = static_cast<std::size_t>(std::count_if(
                            branch.acts.begin(), branch.acts.end() - std::ptrdiff_t(branch.undone),
                            [&](const history::Act& act) { return act.at >= playhead_.begin(); })),
                        .whyKept = {}};
        if (i != journal.current()) info.parting = journal.parting(journal.current(), i);
        if (const base::Status removable = journal.removable(i); !removable)
            info.whyKept = views::errorText(removable.error());
        out.push_back(std::move(info));
    }
    return out;
}

void Branches::nameNewBranch(std::uint32_t branch) {
    history_.renameBranch(branch, tr("branch %1").arg(branch + 1).toStdString());
}

QString Branches::forkText(std::uint32_t kept, sim::Time at) const {
    return tr("%1 starts at %2; %3 is kept.")
        .arg(nameOf(history_.journal().current()), views::clockLabel(at), nameOf(kept));
}

QString Branches::forked(std::uint32_t kept, std::optional<Lookahead::BranchFilm> film,
                         sim::Time at) {
    if (film) {
        branchFilms_.insert_or_assign(kept, *std::move(film));
        nameNewBranch(history_.journal().current());
    }
    return forkText(kept, at);
}

void Branches::show(std::uint32_t branch, sim::Time at) {
    const history::Journal& journal = history_.journal();
    if (branch == journal.current()) return playhead_.seek(at);
    const std::optional<sim::Time> parting = journal.parting(journal.current(), branch);
    playhead_.pause();
    if (compared_ && compared_->branch() == branch) stopComparing();
    std::optional<LessonShow>& lesson = playhead_.lesson_;
    if (lesson && journal.current() == 0) lesson->leave({lookahead_, playhead_.movie_});
    if (lesson && branch == 0) {
        branchFilms_.insert_or_assign(journal.current(), lookahead_.branchFilm());
        return playhead_.resumeLesson();
    }
    const auto begin = journal.branches()[branch].begin;
    const bool otherBegin = begin.get() != journal.begin();
    branchFilms_.insert_or_assign(journal.current(), lookahead_.branchFilm());
    const auto branchFilm = branchFilms_.find(branch);
    if (branchFilm != branchFilms_.end()) {
        lookahead_.put(std::move(branchFilm->second));
        branchFilms_.erase(branchFilm);
    } else if (otherBegin) {
        // Nothing of the film belongs to it.
        history_.switchTo(branch, {});
        lookahead_ = Lookahead(history_);
        playhead_.paceFilm();
        lookahead_.show(playhead_.movieOfBegin());
    } else if (parting) {
        // Never shown yet: up to where they part, its film is the same.
        lookahead_.showNoFurther(playhead_.film().movieAt(*parting));
    }
    const sim::Time known = playhead_.film().simulatedAt(playhead_.shown());
    history_.switchTo(branch, known);
    playhead_.rebuildFilmAfter(playhead_.shown());
    const std::vector<const history::Act*> path = journal.path();
    const sim::Time last = path.empty() ? known : std::max(known, path.back()->at);
    playhead_.seek(std::max(history_.begin(), std::min(at, last)));
}

Reply Branches::switchTo(std::uint32_t branch) {
    if (branch >= history_.journal().branches().size()) return {};
    show(branch, history_.now());
    editor_.setChanged();
    return {.text = tr("This is %1.").arg(nameOf(branch))};
}

void Branches::rename(std::uint32_t branch, std::string name) {
    if (branch >= history_.journal().branches().size() || name.empty()) return;
    history_.renameBranch(branch, std::move(name));
    editor_.setChanged();
}

Reply Branches::remove(std::uint32_t branch) {
    if (branch >= history_.journal().branches().size()) return {};
    const QString name = nameOf(branch);
    if (const base::Status status = history_.removeBranch(branch); !status)
        return Reply::refusal(status.error());
    if (compared_ && compared_->branch() == branch) stopComparing();
    if (compared_ && compared_->branch() > branch) compared_->moveUp();
    editor_.edits().forgetGone(history_.journal());
    branchFilms_.erase(branch);
    std::map<std::uint32_t, Lookahead::BranchFilm> moved;
    for (auto& [of, branchFilm] : branchFilms_)
        moved.emplace(of - (of > branch ? 1 : 0), std::move(branchFilm));
    branchFilms_ = std::move(moved);
    editor_.setChanged();
    return {.text = tr("%1 is deleted.").arg(name)};
}

std::uint32_t Branches::add(std::string name, std::vector<history::Act> acts) {
    const std::uint32_t branch =
        history_.fork(history_.actsDone(), history_.now(), std::move(acts));
    history_.renameBranch(branch, std::move(name));
    const std::vector<history::Act>& own = history_.journal().branches()[branch].acts;
    for (const history::Act& act : own) addedActs_.insert(act.number);
    for (const history::Act& act : own)
        &act == &own.front() ? editor_.edits().add({.act = act.number})
                             : editor_.edits().joinAct(act.number);
    editor_.touch();
    editor_.setChanged();
    return branch;
}

void Branches::visit(std::uint32_t branch, sim::Time at) {
    playhead_.pause();
    if (branch != history_.journal().current()) {
        sim::Time known = history_.journal().branches()[branch].forkedAt;
        if (const auto left = branchFilms_.find(branch); left != branchFilms_.end())
            known = left->second.director.film().simulatedAt(left->second.shown);
        show(branch, std::min(at, known));
    }
    if (history_.now() != at) playhead_.runUntil({.kind = Goal::Kind::Moment, .at = at});
}

Reply Branches::tryAgain(std::size_t acts, sim::Time at) {
    const history::Journal& journal = history_.journal();
    const std::uint32_t old = journal.current();
    std::uint32_t branch = old;
    if (acts < journal.pathLength()) {
        branch = history_.fork(acts, at);
        nameNewBranch(branch);
        editor_.setChanged();
    }
    playhead_.pause();
    show(branch, at);
    playhead_.rebuildFilmAfter(playhead_.movie_);
    return branch == old ? Reply{} : Reply{.text = forkText(old, at)};
}

Reply Branches::tryAnotherWay(sim::Time at, std::uint64_t action) {
    const std::vector<const history::Act*> path = history_.journal().path();
    const auto act = std::ranges::find(path, action, &history::Act::number);
    if (act == path.end() || at < history_.begin())
        return {.ok = false, .text = tr("Time cannot go back to before that action.")};

    stopComparing();
    tryAgain(std::size_t(act - path.begin()), at);
    playhead_.playsAfterAction_ = true;
    return {.text = tr("Back at %1, before that action. Do something else, and you will see both.")
                        .arg(views::clockLabel(at))};
}

Reply Branches::compareWith(std::uint32_t branch) {
    const history::Journal& journal = history_.journal();
    if (branch >= journal.branches().size() || branch == journal.current()) return {};
    compared_.emplace(branch, history_);
    if (const sim::Time begin = compared_->history().begin(); begin > history_.now()) {
        compared_.reset();
        return {.ok = false,
                .text = tr("%1 was recorded by another version up to %2: the diagram cannot show "
                           "what came before.")
                            .arg(nameOf(branch), views::clockLabel(begin))};
    }
    setMemoryBudget(memoryBudget_);
    const std::optional<sim::Time> parting = compared_->parting();
    if (!parting) return {};
    return {.text = tr("They part at %1.").arg(views::clockLabel(*parting))};
}

void Branches::stopComparing() {
    if (!compared_) return;
    compared_.reset();
    setMemoryBudget(memoryBudget_);
}

std::optional<Comparison> Branches::beside(const Moment& shown, sim::Time trail) {
    if (!compared_) return std::nullopt;
    return compared_->beside(shown, nameOf(compared_->branch()), trail);
}

void Branches::setMemoryBudget(std::size_t bytes) {
    memoryBudget_ = bytes;
    history_.setMemoryBudget(compared_ ? bytes / 2 : bytes);
    if (compared_) compared_->history().setMemoryBudget(bytes / 2);
}

std::size_t Branches::memoryUsed() const {
    return history_.memoryUsed() + (compared_ ? compared_->history().memoryUsed() : 0);
}

} // namespace maqueta::app
