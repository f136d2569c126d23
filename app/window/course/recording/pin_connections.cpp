#include "app/window/course/recording/pin_connections.h"

#include "app/session/session.h"
#include "app/window/frame/time_controls.h"
#include "app/window/frame/view_commands.h"
#include "app/window/panels/dock_pages.h"
#include "base/strings.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/object_ids.h"
#include "views/chrome/caption_strip.h"
#include "views/editor/editor_panel.h"
#include "views/editor/yaml/yaml_editor.h"
#include "views/lessons/lesson_words.h"
#include "views/lessons/recording/open_records.h"

#include <QMenu>

#include <algorithm>

namespace maqueta::app {

using lessons::Draft;
using lessons::Pin;
using views::PinSign;

PinConnections::PinConnections(Workspace& workspace, Recorder& recorder, DraftEdits& edits,
                               views::RecordingBar& bar)
    : Feature(workspace)
    , recorder_(recorder)
    , edits_(edits)
    , bar_(bar)
    , picker_(new views::BoardPicker(*workspace.canvas))
    , field_(new views::WordsEdit("captionField", workspace.caption)) {
    using views::PinLane;
    field_->hide();
    // Pins move on the lane when the film grows or gets another pace.
    placesSoon_.setSingleShot(true);
    placesSoon_.setInterval(250);
    placesSoon_.callOnTimeout(this, [this] {
        if (shown_ && RecordingWords::row(recorder_, chosen_).pins != row_.pins) showDraft();
    });
    connectTransport(bar.transport(), workspace);
    connect(bar.lane(), &PinLane::scrubbed, workspace.session, &Session::scrub);
    connect(bar.lane(), &PinLane::dragBegins, this, [this] { bar_.lane()->setStops(stops()); });
    connect(bar.lane(), &PinLane::moved, this, &PinConnections::move);
    connect(bar.lane(), &PinLane::chosen, this, &PinConnections::focus);
    connect(&bar, &views::RecordingBar::cardMade, this, &PinConnections::connectCard);
    connect(&bar, &views::RecordingBar::addWanted, this, &PinConnections::add);
    connect(workspace.session, &Session::changed, this, &PinConnections::showMoment);
    connect(&workspace.dock->editor()->yaml(), &views::YamlEditor::marksWanted, this,
            &PinConnections::markLines);
    connect(picker_, &views::BoardPicker::left, this, &PinConnections::leave);
    connect(picker_, &views::BoardPicker::picked, this, [this](const Part& part, bool also) {
        chosen_ == CardId::goals ? Q_EMIT goalWanted(part) : pointAt(part, also);
    });
    connect(field_, &views::WordsEdit::typed, this, [this] {
        const views::PinCard* card = bar_.card(chosen_);
        if (!card) return;
        views::PinFacts facts = card->facts();
        facts.bold = field_->bold();
        facts.rest = field_->words();
        write(facts, QStringLiteral("sentence"));
    });
    connect(field_, &views::WordsEdit::finished, this, [this] { workspace_.canvas->setFocus(); });
}

void PinConnections::connectCard(views::PinCard* card) {
    using views::PinCard;
    connect(card, &PinCard::chosen, this, [this, card] { choose(card->facts().id); });
    connect(card, &PinCard::edited, this, &PinConnections::write);
    connect(card, &PinCard::left, this, &PinConnections::leave);
    connect(card, &PinCard::removeWanted, this,
            [this, card] { removeCard(QString(card->facts().id)); });
    connect(card, &PinCard::stepWanted, this, [this, card](int step) {
        const QString id = card->facts().id;
        const std::optional<double> from = movieOf(id);
        if (!from) return;
        const std::vector<double> all = stops();
        const auto later = std::ranges::upper_bound(all, *from);
        const auto here = std::ranges::lower_bound(all, *from);
        if (step > 0 && later != all.end()) move(id, *later);
        if (step < 0 && here != all.begin()) move(id, *std::prev(here));
    });
    connect(card, &PinCard::footClicked, this, [this, card](QPoint at) {
        if (const auto hint = CardId::hintOf(card->facts().id)) return askGoalOfHint(*hint, at);
        const std::size_t before = recorder_.draft().hints.size();
        edits_.step(tr("make hints"), [this] { recorder_.makeHints(); });
        if (recorder_.draft().hints.size() > before) return focus(CardId::ofHint(before));
        notify(tr("There is no further hint to make of these actions."));
    });
}

void PinConnections::setShown(bool shown) {
    if (std::exchange(shown_, shown) == shown) return;
    chosen_.clear();
    workspace_.dock->editor()->yaml().offerMarks(shown);
    // The keys exist only meanwhile, because an exercise has H, too.
    qDeleteAll(std::exchange(keys_, {}));
    for (const PinSign sign :
         {PinSign::Sentence, PinSign::Question, PinSign::Turn, PinSign::Goals, PinSign::Hint})
        if (shown) {
            keys_.append(workspace_.window->addAction({}, views::pinSignKey(sign), this,
                                                      [this, sign] { add(sign); }));
            keys_.back()->setAutoRepeat(false);
        }
    showDraft();
    showMoment();
}

void PinConnections::setLanguage(lessons::Language language) {
    language_ = language;
    showDraft();
}

std::optional<double> PinConnections::movieOf(const QString& id) const {
    const auto pin = std::ranges::find(row_.pins, id, &views::LanePin::id);
    return id.isEmpty() || pin == row_.pins.end() ? std::nullopt : std::optional(pin->movie);
}

// A pin may also stand at either end of the run, where there need not be a beat.
std::vector<double> PinConnections::stops() const {
    std::vector<double> movies{0};
    for (const lessons::Spot& stop : recorder_.stops()) movies.push_back(recorder_.movieOf(stop));
    movies.push_back(session().latest()->shown);
    std::ranges::sort(movies);
    return movies;
}

void PinConnections::showDraft() {
    using Mode = views::BoardPicker::Mode;
    row_ = shown_ ? RecordingWords::row(recorder_, chosen_) : RecordingWords::Row{};
    if (std::ranges::count(row_.cards, chosen_, &views::PinFacts::id) == 0) chosen_.clear();
    bar_.setHasTurn(shown_ && recorder_.draft().first(Pin::Kind::Turn));
    bar_.setCards(row_.cards, language_, chosen_);
    bar_.lane()->setPins(row_.pins, chosen_);
    const Pin* pin = chosen_.isEmpty() ? nullptr : recorder_.draft().pin(CardId::pinOf(chosen_));
    const bool points = pin && pin->kind != Pin::Kind::Turn;
    picker_->setMode(chosen_ == CardId::goals ? Mode::Choosing
                     : points                 ? Mode::Pointing
                                              : Mode::Off);
    QVector<Part> lit;
    if (points)
        for (const std::string& part : pin->eye) lit.append(views::partNamed(part));
    if (std::exchange(lit_, lit) != lit) workspace_.canvas->light(lit);
    // The cursor follows a chosen pin that has moved.
    if (const auto movie = movieOf(chosen_); movie && *movie != target_ && chosen_ != CardId::goals)
        goTo(*movie);
    showCaption();
}

void PinConnections::showMoment() {
    const auto moment = session().latest();
    if (!shown_ || !moment) return;
    bar_.setTime(timelineOf(*moment));
    const bool acted = std::exchange(acts_, moment->edits.size()) < moment->edits.size();
    const bool there = !moment->playing && std::abs(moment->frame.movieMs - target_) < 1;
    const bool gone = std::exchange(arrived_, arrived_ || there) && !there;
    if (!chosen_.isEmpty() && (acted || (gone && chosen_ != CardId::goals))) return choose({});
    if (!placesSoon_.isActive()) placesSoon_.start();
    showCaption();
}

// Without a chosen card the strip tells the teacher's sentences as the cursor passes them.
void PinConnections::showCaption() {
    const auto tells = [](const views::PinFacts& card) {
        return card.sign == PinSign::Sentence || card.sign == PinSign::Question ||
               card.sign == PinSign::Begin;
    };
    const auto chosen = std::ranges::find(row_.cards, chosen_, &views::PinFacts::id);
    const bool typing = chosen != row_.cards.end() && tells(*chosen);
    if (!typing && field_->hasFocus()) workspace_.canvas->setFocus();
    workspace_.caption->setField(typing ? field_ : nullptr);
    if (typing) {
        field_->setSentence(chosen->bold, chosen->rest, language_);
        field_->setInvitation(tr("Type the sentence here, or at its marker."));
        const QString bold = tr("Ctrl+B ends the bold half");
        return workspace_.caption->setPrompt(
            {}, chosen->sign == PinSign::Begin ? bold
                                               : bold + '\n' + tr("A click on the diagram points"));
    }
    if (chosen_ == CardId::goals)
        return workspace_.caption->setPrompt({tr("Click what must be true at the end."),
                                              tr("The background stands for the whole cluster.")},
                                             tr("Space lets time run") + '\n' +
                                                 tr("Esc stops choosing"));
    views::Caption told;
    const auto moment = session().latest();
    for (const views::PinFacts& card : std::as_const(row_.cards)) {
        if (!moment || !tells(card) || !card.trouble.isEmpty()) continue;
        const views::Caption its{QString::fromStdString(card.bold.in(language_)),
                                 QString::fromStdString(card.rest.in(language_))};
        const double since = moment->frame.movieMs - movieOf(card.id).value_or(0);
        if (since >= 0 && since < diagram::MovieMap::readingMs(int((its.bold + its.rest).size())))
            told = its;
    }
    workspace_.caption->setPrompt(told);
}

void PinConnections::goTo(double movie) {
    const auto moment = session().latest();
    target_ = movie;
    arrived_ = false;
    session().pause();
    if (moment->playing || moment->frame.movieMs != movie) return session().scrub(movie);
    arrived_ = true;
}

void PinConnections::choose(const QString& id) {
    const bool other = std::exchange(chosen_, id) != id;
    if (!id.isEmpty()) notify({});
    if (const auto movie = movieOf(id)) goTo(*movie);
    const Pin* pin = recorder_.draft().pin(CardId::pinOf(id));
    if (other && pin && pin->subject) workspace_.view->setSubject(*pin->subject);
    showDraft();
}

void PinConnections::focus(const QString& id) {
    choose(id);
    if (views::PinCard* card = bar_.card(id)) card->setFocus();
}

void PinConnections::leave() {
    workspace_.canvas->setFocus();
    choose({});
}

void PinConnections::add(PinSign sign) {
    const auto moment = session().latest();
    const double movie = moment->frame.movieMs;
    if (sign == PinSign::Goals) return chooseGoals();
    if (sign == PinSign::Hint) return addHint(movie);
    const Pin::Kind kind = sign == PinSign::Turn       ? Pin::Kind::Turn
                           : sign == PinSign::Question ? Pin::Kind::Question
                                                       : Pin::Kind::Sentence;
    std::string id;
    edits_.step(kind == Pin::Kind::Turn ? tr("place the exercise start") : tr("add a marker"), [&] {
        id = recorder_.addPin(kind, movie);
        Draft draft = recorder_.draft();
        Pin* pin = draft.pin(id);
        if (!pin) return;
        // The class starts with the subject that the teacher had in front.
        if (draft.pins.size() == 1 && !draft.origin) draft.subject = workspace_.canvas->subject();
        if (kind != Pin::Kind::Turn) {
            pin->subject = workspace_.canvas->subject();
            pin->open = views::openRecordsOf(*workspace_.canvas);
            pin->closesOthers = pin->subject == cluster::Subject::Workloads;
        }
        recorder_.setDraft(std::move(draft));
    });
    if (kind == Pin::Kind::Turn) return leave();
    choose(CardId::ofPin(id));
    if (views::PinCard* card = bar_.card(chosen_)) card->typeOver();
}

// Goals are chosen where the solution is over. The cursor stays if it is there already.
void PinConnections::chooseGoals() {
    const auto moment = session().latest();
    double over = movieOf(CardId::goals).value_or(0);
    for (const views::LanePin& pin : std::as_const(row_.pins))
        if (pin.sign == PinSign::Acts && pin.movie > std::max(over, moment->frame.movieMs))
            over = moment->shown;
    chosen_ = CardId::goals;
    notify({});
    goTo(std::max(over, moment->frame.movieMs));
    workspace_.canvas->setFocus();
    showDraft();
}

// Hints open in the order of their pins. It returns the hint's index.
std::size_t PinConnections::placeHint(Draft& draft, lessons::Hint hint, double movie) const {
    const sim::Time at = session().latest()->frame.film->simulatedAt(movie);
    const auto index = std::ranges::upper_bound(draft.hintTimes, at) - draft.hintTimes.begin();
    draft.hintTimes.insert(draft.hintTimes.begin() + index, at);
    draft.hints.insert(draft.hints.begin() + index, std::move(hint));
    return std::size_t(index);
}

void PinConnections::addHint(double movie) {
    Draft draft = recorder_.draft();
    if (!draft.first(Pin::Kind::Turn))
        return refuse(tr("A hint belongs to an exercise. Press T where the students take over."));
    if (draft.hints.size() >= lessons::mostHints)
        return refuse(tr("An exercise has %1 hints at most.").arg(lessons::mostHints));
    draft.hintTimes = RecordingWords::hintTimes(recorder_);
    const std::size_t index = placeHint(draft, {}, movie);
    chosen_.clear();
    edits_.set(tr("add a marker"), draft);
    choose(CardId::ofHint(index));
    if (views::PinCard* card = bar_.card(chosen_)) card->typeOver();
}

void PinConnections::write(const views::PinFacts& facts, const QString& field) {
    Draft draft = recorder_.draft();
    if (Pin* pin = draft.pin(CardId::pinOf(facts.id))) {
        pin->bold = facts.bold;
        pin->rest = facts.rest;
        pin->question = facts.question;
    } else if (const auto hint = CardId::hintOf(facts.id); hint && *hint < draft.hints.size()) {
        draft.hints[*hint].text = facts.rest;
    } else if (facts.id == CardId::begin) {
        draft.introBold = facts.bold;
        draft.introRest = facts.rest;
    }
    edits_.set(tr("change a marker"), draft, field.isEmpty() ? field : facts.id + field);
}

void PinConnections::move(const QString& id, double movie) {
    QString moved = id;
    chosen_.clear();
    edits_.step(tr("move a marker"), [&] {
        Draft draft = recorder_.draft();
        if (const auto index = CardId::hintOf(id); index && *index < draft.hints.size()) {
            const lessons::Hint hint = draft.hints[*index];
            draft.hintTimes = RecordingWords::hintTimes(recorder_);
            draft.hints.erase(draft.hints.begin() + std::ptrdiff_t(*index));
            draft.hintTimes.erase(draft.hintTimes.begin() + std::ptrdiff_t(*index));
            moved = CardId::ofHint(placeHint(draft, hint, movie));
            recorder_.setDraft(std::move(draft));
        } else if (id == CardId::begin) {
            draft.begin = session().latest()->frame.film->simulatedAt(movie);
            recorder_.setDraft(std::move(draft));
        } else if (id == CardId::goals) {
            recorder_.addPin(Pin::Kind::End, movie);
        } else if (draft.pin(CardId::pinOf(id))) {
            recorder_.movePin(CardId::pinOf(id), movie);
        }
    });
    focus(moved);
    if (moved == CardId::goals) goTo(movie);
}

void PinConnections::removeCard(const QString& id) {
    Draft draft = recorder_.draft();
    if (const auto index = CardId::hintOf(id); index && *index < draft.hints.size()) {
        draft.hintTimes = RecordingWords::hintTimes(recorder_);
        draft.hints.erase(draft.hints.begin() + std::ptrdiff_t(*index));
        draft.hintTimes.erase(draft.hintTimes.begin() + std::ptrdiff_t(*index));
    } else if (id == CardId::goals) {
        while (!draft.goals.empty()) draft.removeGoal(0);
        draft.rules.clear();
        std::erase_if(draft.pins, [](const Pin& pin) { return pin.kind == Pin::Kind::End; });
    } else {
        std::erase_if(draft.pins, [&](const Pin& pin) { return pin.id == CardId::pinOf(id); });
    }
    // A second Delete must not reach what is selected on the board.
    bar_.lane()->setFocus();
    chosen_.clear();
    edits_.set(tr("remove a marker"), draft);
}

// A second click on the same thing takes it back, and a click on free ground leaves the card.
void PinConnections::pointAt(const Part& part, bool also) {
    if (!part) return leave();
    Draft draft = recorder_.draft();
    Pin* pin = draft.pin(CardId::pinOf(chosen_));
    const std::string name = views::nameOfPart(part);
    if (!pin || name.empty()) return;
    if (also || pin->eye == std::vector{name}) {
        if (std::erase(pin->eye, name) == 0) pin->eye.push_back(name);
    } else {
        pin->eye = {name};
    }
    pin->subject = workspace_.canvas->subject();
    edits_.set(tr("point at a thing"), draft);
}

// Without a chosen sentence, the lines get a new one. Marking them again takes them back.
void PinConnections::markLines(const application::ObjectId& object,
                               const std::vector<std::string>& pointers) {
    const Pin* chosen = recorder_.draft().pin(CardId::pinOf(chosen_));
    if (!chosen || chosen->kind == Pin::Kind::Turn) add(PinSign::Sentence);

    Draft draft = recorder_.draft();
    Pin* pin = draft.pin(CardId::pinOf(chosen_));
    if (!pin) return;

    const std::string name = views::nameOfPart(views::partOf(object));
    std::vector<std::string>& marks = pin->code.marks;
    if (std::exchange(pin->code.manifest, name) != name) marks.clear();

    const auto isMarked = [&](const std::string& pointer) { return base::isAmong(pointer, marks); };
    const bool takesBack = !pointers.empty() && std::ranges::all_of(pointers, isMarked);
    std::erase_if(marks, [&](const std::string& mark) { return base::isAmong(mark, pointers); });
    if (!takesBack) marks.insert(marks.end(), pointers.begin(), pointers.end());
    if (takesBack && marks.empty()) pin->code.manifest.clear();
    const std::size_t count = marks.size();
    edits_.set(tr("mark lines"), draft);
    notify(tr("Lines marked in this sentence: %1").arg(count));
}

void PinConnections::askGoalOfHint(std::size_t index, QPoint at) {
    QMenu menu(&bar_);
    for (std::size_t goal = 0; goal <= recorder_.draft().goals.size(); ++goal) {
        QAction* entry = menu.addAction(goal == 0 ? tr("The whole task") : tr("Goal %1").arg(goal));
        entry->setCheckable(true);
        entry->setChecked(recorder_.draft().hints[index].goal == goal);
        connect(entry, &QAction::triggered, this, [this, index, goal] {
            Draft draft = recorder_.draft();
            if (index >= draft.hints.size()) return;
            draft.hints[index].goal = goal;
            edits_.set(tr("change a marker"), draft);
        });
    }
    menu.exec(at - QPoint(0, menu.sizeHint().height()));
}

} // namespace maqueta::app
