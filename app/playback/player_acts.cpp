// What people do to the cluster and to the picture, taken back and done again; and branches, where
// it was done otherwise. The film of each branch is kept, so that coming back shows the same
// picture at the same place of the timeline.
#include "app/playback/player.h"

#include "app/server/handler/leases.h"
#include "views/style/trace_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace maqueta::app {
namespace {

QString wholeSeconds(sim::Time at) {
    return QString::fromStdString(sim::clockText(at, 0));
}

QString undoneOnCanvas(const Edit& edit, const history::Journal& journal) {
    const std::vector<CardPlace>& places = edit.after.places;
    if (places.empty() || edit.after.groupBy || isUnitKey(places.front().key))
        return QCoreApplication::translate("Player", "Undone: %1.")
            .arg(QString::fromStdString(EditList::nameOf(edit, journal)));
    if (places.size() == 1)
        return QCoreApplication::translate("Player", "%1 is back in its place.")
            .arg(QString::fromStdString(places.front().key));
    return QCoreApplication::translate("Player", "%n machines are back in their places.", nullptr,
                                       static_cast<int>(places.size()));
}

} // namespace

std::string Player::nameOf(std::uint32_t branch) const {
    return history_.journal().branches()[branch].name;
}

Reply Player::act(cluster::Intervention what, const Displayed& seen) {
    return actTogether({std::move(what)}, seen);
}

Reply Player::actTogether(std::vector<cluster::Intervention> acts, const Displayed& seen) {
    if (acts.empty()) return {};
    for (const cluster::Intervention& what : acts)
        if (const base::Status status = permits(what); !status)
            return {.ok = false, .text = views::errorText(status.error()).toStdString()};
    // A renewal that came since the frame that the person saw does not put them into the past.
    const history::Journal& journal = history_.journal();
    const bool overtaken = !knowsWhatComes() && journal.forksAt(seen.at) &&
                           renewsLease(journal.pathAct(journal.pathLength() - 1)->what);
    // The frame may be one of an exercise's film, which has ended since.
    const bool ofEndedFilm = exercise_ && (seen.at < begin() || seen.movie > shown());
    Reply told;
    if (const base::Status status =
            perform(std::move(acts.front()), overtaken || ofEndedFilm ? displayed() : seen, told);
        !status)
        return {.ok = false, .text = views::errorText(status.error()).toStdString()};
    for (std::size_t i = 1; i < acts.size(); ++i)
        if (history_.act(std::move(acts[i])))
            edits_.joinAct(journal.pathAct(journal.pathLength() - 1)->number);
    if (acts.size() > 1) reshoot(movie_);
    runOneBeatWhenPaused();
    return told;
}

// A renewal is in the journal, so that the run can be replayed. But nobody did it: it is no edit,
// and changes the document no more than playing on does.
base::Status Player::renewLease(cluster::Intervention what) {
    base::Status status = history_.act(std::move(what));
    if (status) reshoot(movie_);
    return status;
}

base::Status Player::actForClient(cluster::Intervention what) {
    if (base::Status status = permits(what); !status) return status;
    if (renewsLease(what) && !knowsWhatComes()) return renewLease(std::move(what));
    Reply told;
    base::Status status = perform(std::move(what), displayed(), told);
    if (!told.text.empty()) news_ = std::move(told);
    return status;
}

// `told`: what the person has to know of it.
base::Status Player::perform(cluster::Intervention what, const Displayed& seen, Reply& told) {
    cancelRun();
    if (seen.at != history_.now()) history_.seek(seen.at);
    endLesson();
    if (std::holds_alternative<cluster::SendRequest>(what)) closedRequest_ = sim::Time::never();
    const std::uint32_t branch = history_.journal().current();
    std::optional<Lookahead::BranchFilm> old;
    if (history_.journal().forksAt(seen.at)) old = lookahead_.branchFilm();
    if (base::Status status = history_.act(std::move(what)); !status) {
        movie_ = seen.movie;
        return status;
    }
    const history::Journal& journal = history_.journal();
    const bool forked = journal.current() != branch;
    if (forked && old) {
        branchFilms_.insert_or_assign(branch, *std::move(old));
        nameNewBranch(journal.current());
    }
    reshoot(seen.movie);
    edits_.addAct(journal.path().back()->number, journal);
    touched_ = true;
    setChanged();
    if (forked) told.text = forkText(branch, seen.at);
    return {};
}

void Player::nameNewBranch(std::uint32_t branch) {
    history_.renameBranch(
        branch, QCoreApplication::translate("Player", "branch %1").arg(branch + 1).toStdString());
}

std::string Player::forkText(std::uint32_t kept, sim::Time at) const {
    return QCoreApplication::translate("Player", "%1 starts at %2; %3 is kept.")
        .arg(QString::fromStdString(nameOf(history_.journal().current())), wholeSeconds(at),
             QString::fromStdString(nameOf(kept)))
        .toStdString();
}

Reply Player::undo() {
    if (edits_.done().empty()) return {};
    const Edit edit = edits_.done().back();
    Reply answer;
    changeCanvas(edit.before);
    if (edit.act == 0) {
        answer.text = undoneOnCanvas(edit, history_.journal()).toStdString();
    } else {
        const bool played = playing_ || pausedByUndo_;
        answer = undoAct(edit.act);
        pausedByUndo_ = played;
    }
    edits_.undid();
    setChanged();
    return answer;
}

// Time moves to just before the act. A branch that began with it has nothing of its own then: the
// one that it grew out of is shown again, with its future. But a student stays in the new try.
Reply Player::undoAct(std::uint64_t number) {
    const history::Journal& journal = history_.journal();
    const std::uint32_t branch = *journal.branchOf(number);
    const sim::Time at = journal.act(number)->at;
    if (branch != journal.current()) showBranch(branch, at);
    pause();
    // The further acts of its edit, and the renewals of Leases that came after it, go with it.
    const auto taken = history_.undo(number);
    assert(taken);
    reshoot(film().movieAt(history_.now()));
    const history::Branch& own = journal.branches()[branch];
    if (branch != 0 && own.undone == own.acts.size() && !exercise_) showBranch(own.parent, at);
    return {.text =
                QCoreApplication::translate("Player", "Back to %1, before: %2.")
                    .arg(wholeSeconds(taken->at),
                         QString::fromStdString(EditList::nameOf(edits_.done().back(), journal)))
                    .toStdString()};
}

Reply Player::redo() {
    const std::optional<Edit> edit = edits_.nextRedo(history_.journal());
    if (!edit) return {};
    Reply answer;
    const bool played = pausedByUndo_;
    changeCanvas(edit->after);
    if (edit->act == 0) {
        answer.text = QCoreApplication::translate("Player", "Again: %1.")
                          .arg(QString::fromStdString(EditList::nameOf(*edit, history_.journal())))
                          .toStdString();
    } else {
        answer = redoAct(edit->act);
        for (const std::uint64_t number : edit->more) redoAct(number);
    }
    edits_.redid(*edit);
    pausedByUndo_ = played;
    // Whoever builds wants to see the pods of the last edit start.
    if (played && storyRate_ && !edits_.nextRedo(history_.journal())) play();
    setChanged();
    return answer;
}

Reply Player::redoAct(std::uint64_t number) {
    const history::Journal& journal = history_.journal();
    const sim::Time at = journal.act(number)->at;
    const std::uint32_t branch = *journal.branchOf(number);
    if (branch != journal.current()) showBranch(branch, at);
    // The film is needed up to the act, as if it had been watched.
    if (at > lookahead_.reached()) lookahead_.runTo(history_, at);
    const double movie = film().movieAt(at);
    const auto again = history_.redo();
    assert(again && again->number == number);
    // The renewals that went with it come back with it, and lie ahead.
    while (journal.nextRedo() && renewsLease(journal.nextRedo()->what)) history_.redo();
    if (history_.now() != at) history_.seek(at);
    reshoot(movie);
    if (!std::holds_alternative<cluster::EditObjects>(again->what) || !goToAnswer(number))
        runOneBeatWhenPaused();
    return {.text = QCoreApplication::translate("Player", "Again at %1: %2.")
                        .arg(wholeSeconds(again->at),
                             QString::fromStdString(EditList::nameOf({.act = number}, journal)))
                        .toStdString()};
}

Reply Player::undoTo(std::size_t done) {
    Reply last;
    while (last.ok && edits_.done().size() > done) last = undo();
    while (last.ok && edits_.done().size() < done && edits_.nextRedo(history_.journal()))
        last = redo();
    return last;
}

// --- branches

void Player::showBranch(std::uint32_t branch, sim::Time at) {
    const history::Journal& journal = history_.journal();
    if (branch == journal.current()) return seek(at);
    const std::optional<sim::Time> parting = journal.parting(journal.current(), branch);
    pause();
    if (compared_ && compared_->branch() == branch) stopComparing();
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
        lookahead_.setPacing(pacing_, rate_);
        lookahead_.show(movieOfBegin());
    } else if (parting) {
        // Never shown yet: up to where they part, its film is the same.
        lookahead_.showNoFurther(film().movieAt(*parting));
    }
    const sim::Time known = film().simulatedAt(shown());
    history_.switchTo(branch, known);
    reshoot(shown());
    const std::vector<const history::Act*> path = journal.path();
    const sim::Time last = path.empty() ? known : std::max(known, path.back()->at);
    seek(std::max(history_.begin(), std::min(at, last)));
}

Reply Player::switchTo(std::uint32_t branch) {
    if (branch >= history_.journal().branches().size()) return {};
    showBranch(branch, history_.now());
    setChanged();
    return {.text = QCoreApplication::translate("Player", "This is %1.")
                        .arg(QString::fromStdString(nameOf(branch)))
                        .toStdString()};
}

void Player::renameBranch(std::uint32_t branch, std::string name) {
    if (branch >= history_.journal().branches().size() || name.empty()) return;
    history_.renameBranch(branch, std::move(name));
    setChanged();
}

Reply Player::removeBranch(std::uint32_t branch) {
    if (branch >= history_.journal().branches().size()) return {};
    const std::string name = nameOf(branch);
    if (const base::Status status = history_.removeBranch(branch); !status)
        return {.ok = false, .text = views::errorText(status.error()).toStdString()};
    if (compared_ && compared_->branch() == branch) stopComparing();
    if (compared_ && compared_->branch() > branch) compared_->moveUp();
    edits_.forgetGone(history_.journal());
    branchFilms_.erase(branch);
    std::map<std::uint32_t, Lookahead::BranchFilm> moved;
    for (auto& [of, branchFilm] : branchFilms_)
        moved.emplace(of - (of > branch ? 1 : 0), std::move(branchFilm));
    branchFilms_ = std::move(moved);
    setChanged();
    return {.text = QCoreApplication::translate("Player", "%1 is deleted.")
                        .arg(QString::fromStdString(name))
                        .toStdString()};
}

// --- what-ifs

void Player::holdForQuestion() {
    pause();
    endLesson();
    history_.advance(history_.now()); // An act comes after every event of its moment.
}

std::uint32_t Player::addBranch(std::string name, std::vector<history::Act> acts) {
    const std::uint32_t branch =
        history_.fork(history_.actsDone(), history_.now(), std::move(acts));
    history_.renameBranch(branch, std::move(name));
    const std::vector<history::Act>& own = history_.journal().branches()[branch].acts;
    for (const history::Act& act : own)
        &act == &own.front() ? edits_.add({.act = act.number}) : edits_.joinAct(act.number);
    touched_ = true;
    setChanged();
    return branch;
}

void Player::visit(std::uint32_t branch, sim::Time at) {
    pause();
    if (branch != history_.journal().current()) {
        sim::Time known = history_.journal().branches()[branch].forkedAt;
        if (const auto left = branchFilms_.find(branch); left != branchFilms_.end())
            known = left->second.director.film().simulatedAt(left->second.shown);
        showBranch(branch, std::min(at, known));
    }
    if (history_.now() != at) runUntil({.kind = Goal::Kind::Moment, .at = at});
}

void Player::playUntil(sim::Time end) {
    play();
    if (end <= lookahead_.reached() || end <= history_.end()) pauseAt_ = film().movieAt(end);
}

// --- two branches in step

Reply Player::compareWith(std::uint32_t branch) {
    const history::Journal& journal = history_.journal();
    if (branch >= journal.branches().size() || branch == journal.current()) return {};
    compared_.emplace(branch, history_);
    if (const sim::Time begin = compared_->history().begin(); begin > history_.now()) {
        compared_.reset();
        return {.ok = false,
                .text = QCoreApplication::translate(
                            "Player", "%1 was recorded by another version up to %2: there is no "
                                      "picture of it before that.")
                            .arg(QString::fromStdString(nameOf(branch)), wholeSeconds(begin))
                            .toStdString()};
    }
    setMemoryBudget(memoryBudget_);
    const std::optional<sim::Time> parting = journal.parting(journal.current(), branch);
    if (!parting) return {};
    return {.text = QCoreApplication::translate("Player", "They part at %1.")
                        .arg(wholeSeconds(*parting))
                        .toStdString()};
}

void Player::stopComparing() {
    if (!compared_) return;
    compared_.reset();
    setMemoryBudget(memoryBudget_);
}

void Player::setMemoryBudget(std::size_t bytes) {
    memoryBudget_ = bytes;
    history_.setMemoryBudget(compared_ ? bytes / 2 : bytes);
    if (compared_) compared_->history().setMemoryBudget(bytes / 2);
}

std::size_t Player::memoryUsed() const {
    return history_.memoryUsed() + (compared_ ? compared_->history().memoryUsed() : 0);
}

} // namespace maqueta::app
