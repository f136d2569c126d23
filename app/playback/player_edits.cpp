// The editor changes objects, and people arrange the canvas: its cards, its notes and its groups.
#include "app/playback/player.h"

#include "application/object_id.h"
#include "cluster/acts/edit_summary.h"
#include "document/notes_json.h"
#include "views/style/trace_words.h"

#include <cmath>
#include <utility>

namespace maqueta::app {
namespace {

// A renamed object keeps its place and its notes.
CanvasChange afterRenaming(const document::Document& document, const cluster::EditObjects& act) {
    CanvasChange change{.notes = document.notes};
    for (const auto& [old, name] : cluster::renamedIn(act)) {
        const std::string from = application::ObjectId{old.kind, old.ns, old.name}.text();
        const std::string to = application::ObjectId{old.kind, old.ns, name}.text();
        if (const auto place = document.layout.find(from); place != document.layout.end())
            change.places.insert(change.places.end(), {{to, place->second}, {from, {}}});
        for (diagram::Note& note : *change.notes) {
            if (note.from.thing == from) note.from.thing = to;
            if (note.to.thing == from) note.to.thing = to;
            std::ranges::replace(note.around, from, to);
        }
    }
    return change;
}

} // namespace

Reply Player::edit(cluster::EditObjects what) {
    if (const base::Status status = permits(what); !status) {
        awaitedEdits_.refuse(what, status.error());
        return {};
    }
    cancelRun();
    history_.advance(history_.now()); // An act comes after every event of its moment.
    if (!awaitedEdits_.tryOut(history_, what)) return {};
    Reply told;
    if (const base::Status status = perform(what, displayed(), told); !status)
        return {.ok = false, .text = views::errorText(status.error()).toStdString()};
    edits_.attach(changeCanvas(afterRenaming(document_, what)));
    awaitedEdits_.await(history_, std::move(what));
    if (pausedByUndo_) play();
    waitsForEdit_ = !goToAnswer(edits_.done().back().act);
    return told;
}

bool Player::goToAnswer(std::uint64_t number) {
    const std::optional<sim::Time> answered = answeredSoon(history_.world(), number);
    if (!answered) return false;
    pauseAt_.reset();
    runTo(*answered);
    return true;
}

std::vector<views::EditAnswer> Player::takeEditAnswers(bool giveUp) {
    std::vector<views::EditAnswer> answers = awaitedEdits_.takeAnswers(history_, giveUp);
    if (awaitedEdits_.empty()) waitsForEdit_ = false;
    return answers;
}

void Player::setBuilding(bool building) {
    if (building && pacing_ == diagram::Pacing::Story && (!lesson_ || lesson_->over())) {
        const double rate = rate_;
        setSpeed(diagram::Pacing::Clock, 1);
        storyRate_ = rate;
    } else if (!building && storyRate_) {
        setSpeed(diagram::Pacing::Story, *storyRate_);
    }
}

// --- the canvas

void Player::showCanvas() {
    diagram::LayoutOptions layout;
    for (const auto& [key, at] : document_.layout) layout.positions[key] = {at.first, at.second};
    layout.notes = document_.notes;
    layout.groupBy = document_.groupBy;
    layout.fleet = document_.fleet;
    layout_ = std::make_shared<const diagram::LayoutOptions>(std::move(layout));
}

Edit Player::changeCanvas(const CanvasChange& change) {
    Edit edit;
    for (const CardPlace& card : change.places) {
        CardPlace old{.key = card.key, .at = {}};
        if (const auto at = document_.layout.find(card.key); at != document_.layout.end())
            old.at = at->second;
        // JSON has no way to write what is not a number, so the document would not open.
        if (old.at == card.at || (card.at && !std::isfinite(card.at->first + card.at->second)))
            continue;
        if (card.at)
            document_.layout[card.key] = *card.at;
        else
            document_.layout.erase(card.key);
        edit.before.places.push_back(std::move(old));
        edit.after.places.push_back(card);
    }
    if (change.notes && *change.notes != document_.notes) {
        edit.before.notes = std::exchange(document_.notes, *change.notes);
        edit.after.notes = change.notes;
    }
    if (change.groupBy && *change.groupBy != document_.groupBy) {
        edit.before.groupBy = std::exchange(document_.groupBy, *change.groupBy);
        edit.after.groupBy = change.groupBy;
    }
    if (change.fleet && *change.fleet != document_.fleet) {
        edit.before.fleet = std::exchange(document_.fleet, *change.fleet);
        edit.after.fleet = change.fleet;
    }
    if (!edit.after.empty()) showCanvas();
    return edit;
}

void Player::editCanvas(const CanvasChange& change, std::string what) {
    Edit edit = changeCanvas(change);
    if (edit.after.empty()) return;
    edit.what = std::move(what);
    edits_.add(std::move(edit));
    setChanged();
}

void Player::moveCards(const std::vector<CardPlace>& cards) {
    editCanvas({.places = cards});
}

void Player::keepPlaces(const std::map<std::string, diagram::Point>& places) {
    CanvasChange change;
    for (const auto& [key, at] : places) change.places.push_back({key, std::pair{at.x, at.y}});
    changeCanvas(change);
}

Reply Player::setNotes(std::vector<diagram::Note> notes, std::string what) {
    if (const auto read = document::notesFromJson(document::notesToJson(notes)); !read)
        return {.ok = false, .text = views::errorText(read.error()).toStdString()};
    editCanvas({.notes = std::move(notes)}, std::move(what));
    return {};
}

void Player::setFleetLabels(diagram::FleetLabels labels) {
    editCanvas({.fleet = std::move(labels)});
}

void Player::setGroupBy(std::string label) {
    if (label == document_.groupBy) return;
    CanvasChange change{.groupBy = std::move(label)};
    // The places of the units fit the old frames.
    for (const auto& [key, at] : document_.layout)
        if (isUnitKey(key)) change.places.push_back({key, {}});
    editCanvas(change);
}

} // namespace maqueta::app
