#include "app/playback/edits/actions.h"

#include "acts/edit_summary.h"
#include "app/server/handler/leases.h"
#include "application/figure/corrections.h"
#include "application/object_id.h"
#include "base/check.h"
#include "views/canvas/wiring/moved_places.h"
#include "views/canvas/words.h"
#include "views/style/trace_words.h"

#include <algorithm>

namespace maqueta::app {
namespace {

QString undoneOnCanvas(const Edit& edit, const history::Journal& journal) {
    const std::vector<CardPlace>& places = edit.after.places;
    if (places.empty() || edit.after.groupBy || isUnitKey(places.front().key))
        return Actions::tr("Undone: %1.").arg(EditList::nameOf(edit, journal));
    if (places.size() == 1)
        return Actions::tr("%1 is back in its place.")
            .arg(QString::fromStdString(places.front().key));
    return Actions::tr("%n machines are back in their places.", nullptr,
                       static_cast<int>(places.size()));
}

// A renamed object keeps its place, its notes and its corrections in the figure.
CanvasChange afterRenaming(const document::Document& document, const cluster::EditObjects& act) {
    CanvasChange change{.notes = document.notes, .figure = document.figure};
    for (const auto& [old, name] : cluster::renamedIn(act)) {
        const std::string from = application::ObjectId{old.kind, old.ns, old.name}.text();
        const std::string to = application::ObjectId{old.kind, old.ns, name}.text();
        for (const std::string& prefix : {std::string(), std::string(views::movedPrefix)})
            if (const auto place = document.layout.find(prefix + from);
                place != document.layout.end())
                change.places.insert(change.places.end(),
                                     {{prefix + to, place->second}, {prefix + from, {}}});
        application::followRenaming({old.kind, old.ns, old.name}, name, *change.figure);
        for (diagram::Note& note : *change.notes) {
            if (note.from.thing == from) note.from.thing = to;
            if (note.to.thing == from) note.to.thing = to;
            std::ranges::replace(note.around, from, to);
        }
    }
    return change;
}

} // namespace

Reply Actions::act(cluster::Intervention what, const Displayed& seen) {
    return actTogether({std::move(what)}, seen);
}

Reply Actions::actTogether(std::vector<cluster::Intervention> acts, const Displayed& seen) {
    if (acts.empty()) return {};
    for (const cluster::Intervention& what : acts)
        if (const base::Status status = lesson_.permits(what); !status)
            return Reply::refusal(status.error());
    // The window writes files of the terminal with commands.
    if (!std::holds_alternative<cluster::ExecInContainer>(acts.front())) noteActionByPointer();
    // A renewal that came since the frame that the person saw does not put them into the past.
    const history::Journal& journal = history_.journal();
    const bool overtaken = !playhead_.hasFuture() && journal.forksAt(seen.at) &&
                           renewsLease(journal.pathAct(journal.pathLength() - 1)->what);
    // The frame may be one of an exercise's film, which has ended since.
    const bool ofEndedFilm =
        lesson_.exercise() && (seen.at < playhead_.begin() || seen.movie > playhead_.shown());
    Reply told;
    if (const base::Status status = perform(
            std::move(acts.front()),
            endExplanation() || overtaken || ofEndedFilm ? playhead_.displayed() : seen, told);
        !status)
        return Reply::refusal(status.error());
    for (std::size_t i = 1; i < acts.size(); ++i)
        if (history_.act(std::move(acts[i])))
            edits_.joinAct(journal.pathAct(journal.pathLength() - 1)->number);
    if (acts.size() > 1) playhead_.rebuildFilmAfter(playhead_.movie_);
    if (std::exchange(playhead_.playsAfterAction_, false) || playhead_.pausedByUndo_)
        playhead_.play();
    playhead_.runOneBeatWhenPaused();
    return told;
}

// Who has only asked for an explanation does not want to act in the past.
bool Actions::endExplanation() {
    return playhead_.explainsUntil_ && playhead_.scrub(playhead_.shown());
}

// A student's turn counts as typing, whatever the student does.
void Actions::noteActionByPointer() {
    playhead_.setTyping(lesson_.exercise() && lesson_.exercise()->begun());
}

// A renewal is in the journal, so that the run can be replayed. But nobody did it: it is no edit,
// and changes the document no more than playing on does.
base::Status Actions::renewLease(cluster::Intervention what) {
    base::Status status = history_.act(std::move(what));
    if (status) playhead_.rebuildFilmAfter(playhead_.movie_);
    return status;
}

base::Status Actions::actForClient(cluster::Intervention what) {
    if (base::Status status = lesson_.permits(what); !status) return status;
    if (renewsLease(what) && !playhead_.hasFuture()) return renewLease(std::move(what));
    const bool onlyPrints = std::holds_alternative<cluster::CommandOutput>(what);
    Reply told;
    base::Status status = perform(std::move(what), playhead_.displayed(), told);
    if (onlyPrints) lookahead_.keepLastCaption();
    if (!told.text.isEmpty()) playhead_.news_ = std::move(told);
    return status;
}

// `told`: what the person has to know of it.
base::Status Actions::perform(cluster::Intervention what, const Displayed& seen, Reply& told) {
    playhead_.cancelRun();
    if (seen.at != history_.now()) history_.seek(seen.at);
    // A refused action does not interrupt a lesson.
    if (playhead_.lesson_ && !playhead_.lesson_->isLeft()) {
        history_.advance(history_.now());
        cluster::BlindObserver nobody;
        if (base::Status status = cluster::World(history_.world())
                                      .apply(what, history_.journal().nextNumber(), nobody);
            !status)
            return status;
        playhead_.movie_ = seen.movie;
        lesson_.leave();
    }
    if (std::holds_alternative<cluster::SendRequest>(what)) moments_.showRequests();
    const std::uint32_t branch = history_.journal().current();
    std::optional<Lookahead::BranchFilm> old;
    const bool forks = history_.journal().forksAt(seen.at) || playhead_.hasWatchedFuture();
    if (forks) old = lookahead_.branchFilm();
    lookahead_.keepWorldBeforeAction(history_.world());
    if (base::Status status = history_.act(std::move(what), forks); !status) {
        playhead_.movie_ = seen.movie;
        return status;
    }
    const history::Journal& journal = history_.journal();
    if (journal.current() != branch)
        told.text = tr("You did this: %1.").arg(views::actText(journal.path().back()->what)) + ' ' +
                    branches_.forked(branch, std::move(old), seen.at);
    playhead_.rebuildFilmAfter(seen.movie);
    edits_.addAct(journal.path().back()->number, journal);
    editor_.touch();
    editor_.setChanged();
    return {};
}

Reply Actions::edit(cluster::EditObjects what, bool isBuiltIn) {
    cluster::Intervention act = what;
    act.isBuiltIn = isBuiltIn;
    if (const base::Status status = lesson_.permits(act); !status) {
        awaitedEdits_.refuse(what, status.error());
        return {};
    }
    playhead_.cancelRun();
    endExplanation();
    noteActionByPointer();
    history_.advance(history_.now()); // An act comes after every event of its moment.
    if (!awaitedEdits_.tryOut(history_, what)) return {};
    Reply told;
    if (const base::Status status = perform(act, playhead_.displayed(), told); !status)
        return Reply::refusal(status.error());
    edits_.attach(editor_.changeCanvas(afterRenaming(editor_.document(), what)));
    awaitedEdits_.await(history_, std::move(what));
    if (std::exchange(playhead_.playsAfterAction_, false) || playhead_.pausedByUndo_)
        playhead_.play();
    playhead_.waitsForEdit_ = !goToAnswer(edits_.done().back().act);
    return told;
}

bool Actions::goToAnswer(std::uint64_t number) {
    const std::optional<sim::Time> answered = answeredSoon(history_.world(), number);
    if (!answered) return false;
    playhead_.pauseAt_.reset();
    playhead_.runTo(*answered);
    return true;
}

std::vector<views::EditAnswer> Actions::takeEditAnswers(bool giveUp) {
    std::vector<views::EditAnswer> answers = awaitedEdits_.takeAnswers(history_, giveUp);
    if (awaitedEdits_.empty()) playhead_.waitsForEdit_ = false;
    return answers;
}

void Actions::hold() {
    playhead_.pause();
    lesson_.leave();
    history_.advance(history_.now()); // An act comes after every event of its moment.
}

Reply Actions::undo() {
    if (edits_.done().empty()) return {};
    const Edit edit = edits_.done().back();
    Reply answer;
    editor_.changeCanvas(edit.before);
    if (edit.act == 0) {
        answer.text = undoneOnCanvas(edit, history_.journal());
    } else {
        const bool played = playhead_.playing_ || playhead_.pausedByUndo_;
        answer = undoAct(edit.act);
        playhead_.pausedByUndo_ = played;
    }
    edits_.undid();
    editor_.setChanged();
    return answer;
}

// Time moves to just before the act. A branch that began with it has nothing of its own then: the
// one that it grew out of is shown again, with its future. But a student stays in the new try.
Reply Actions::undoAct(std::uint64_t number) {
    const history::Journal& journal = history_.journal();
    const std::uint32_t branch = *journal.branchOf(number);
    const sim::Time at = journal.act(number)->at;
    if (branch != journal.current()) branches_.show(branch, at);
    playhead_.pause();
    // The further acts of its edit, and the renewals of Leases that came after it, go with it.
    const auto taken = history_.undo(number);
    MAQUETA_CHECK(taken);
    playhead_.rebuildFilmAfter(playhead_.film().movieAt(history_.now()));
    const history::Branch& own = journal.branches()[branch];
    // Where it was tried instead of an action of that very moment, the parent has done that
    // already.
    const std::vector<const history::Act*> ofParent = journal.path(own.parent);
    const bool replacesAction =
        own.inherited < ofParent.size() && ofParent[own.inherited]->at == at;
    if (branch != 0 && own.undone == own.acts.size() && !lesson_.exercise() && !replacesAction)
        branches_.show(own.parent, at);
    return {.text = tr("Back to %1, before: %2.")
                        .arg(views::clockLabel(taken->at),
                             EditList::nameOf(edits_.done().back(), journal))};
}

Reply Actions::redo() {
    const std::optional<Edit> edit = edits_.nextRedo(history_.journal());
    if (!edit) return {};
    Reply answer;
    const bool played = playhead_.pausedByUndo_;
    editor_.changeCanvas(edit->after);
    if (edit->act == 0) {
        answer.text = tr("Again: %1.").arg(EditList::nameOf(*edit, history_.journal()));
    } else {
        answer = redoAct(edit->act);
        for (const std::uint64_t number : edit->more) redoAct(number);
    }
    edits_.redid(*edit);
    playhead_.pausedByUndo_ = played;
    // Whoever builds wants to see the pods of the last edit start.
    if (played && playhead_.storyRate_ && !edits_.nextRedo(history_.journal())) playhead_.play();
    editor_.setChanged();
    return answer;
}

Reply Actions::redoAct(std::uint64_t number) {
    const history::Journal& journal = history_.journal();
    const sim::Time at = journal.act(number)->at;
    const std::uint32_t branch = *journal.branchOf(number);
    if (branch != journal.current()) branches_.show(branch, at);
    // The film is needed up to the act, as if it had been watched.
    if (at > lookahead_.reached()) lookahead_.runTo(history_, at);
    const double movie = playhead_.film().movieAt(at);
    const auto again = history_.redo();
    MAQUETA_CHECK(again && again->number == number);
    // The renewals that went with it come back with it, and lie ahead.
    while (journal.nextRedo() && renewsLease(journal.nextRedo()->what)) history_.redo();
    if (history_.now() != at) history_.seek(at);
    playhead_.rebuildFilmAfter(movie);
    if (!std::holds_alternative<cluster::EditObjects>(again->what) || !goToAnswer(number))
        playhead_.runOneBeatWhenPaused();
    return {.text =
                tr("Again at %1: %2.")
                    .arg(views::clockLabel(again->at), EditList::nameOf({.act = number}, journal))};
}

Reply Actions::undoTo(std::size_t done) {
    Reply last;
    while (last.ok && edits_.done().size() > done) last = undo();
    while (last.ok && edits_.done().size() < done && edits_.nextRedo(history_.journal()))
        last = redo();
    return last;
}

} // namespace maqueta::app
