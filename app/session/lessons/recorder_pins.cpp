// This file puts pins on the film, and turns offers into goals.
#include "app/session/lessons/recorder_state.h"
#include "lessons/recording/anchors.h"
#include "views/canvas/words.h"
#include "views/style/speaking.h"
#include "views/style/trace_words.h"

#include <cmath>

namespace maqueta::app {
namespace {

using lessons::Pin;

// These are movie times.
constexpr double reachOfSentence = 2000;
constexpr double reachOfTurn = 300;
constexpr double reachOfCaption = 10'000;
constexpr double atTheCursor = 1;

bool hasSentence(Pin::Kind kind) {
    return kind == Pin::Kind::Sentence || kind == Pin::Kind::Question;
}

lessons::Words inBothLanguages(const std::function<QString()>& say) {
    const auto in = [&](const char* language) {
        const views::Speaking speaking(QLatin1String{language});
        return say().toStdString();
    };
    return {in("en"), in("es")};
}

lessons::Words inBothLanguages(const base::Sentence& sentence) {
    return inBothLanguages([&] { return views::sentenceText(sentence); });
}

// Returns the bold half and the rest. Both are empty for a pin between beats.
std::pair<lessons::Words, lessons::Words> firstSentenceOf(const cluster::Beat* beat) {
    if (!beat) return {};
    const diagram::Director::Told told{.rule = diagram::captionRule(*beat), .beat = *beat};
    if (!told.rule) return {inBothLanguages([&] { return views::beatSentence(*beat); }), {}};
    return {inBothLanguages([&] { return views::captionText(told).bold; }),
            inBothLanguages([&] { return views::captionText(told).rest; })};
}

lessons::Thing thingAt(const views::Part& part) {
    using Kind = views::Part::Kind;
    using Sort = lessons::Thing::Sort;
    const views::ObjectReference& object = part.kind == Kind::Edge ? part.to : part.object;
    if (!object.name.isEmpty())
        return {
            Sort::Object,
            (object.group.isEmpty() ? object.kind : object.kind + '.' + object.group).toStdString(),
            object.ns.toStdString(), object.name.toStdString()};
    if (part.kind == Kind::Visitors)
        return {.sort = Sort::Visitors, .name = part.visitors.toStdString()};
    if (part.kind == Kind::Process && part.process == cluster::ProcessKind::Etcd)
        return {.sort = Sort::Etcd};
    if (part.machine.isEmpty()) return {};
    return {.sort = Sort::Machine, .name = part.machine.toStdString()};
}

} // namespace

double Recorder::movieOf(const lessons::Spot& spot) const {
    const auto moment = state_->session.latest();
    if (!moment) return 0;
    const diagram::MovieMap& film = *moment->frame.film;
    // A run that began at a save point numbers its records otherwise than the take.
    if (spot.seq != 0 && !moment->runBegins)
        if (const auto movie = film.movieOf(spot.seq)) return *movie;
    return film.movieAt(spot.at);
}

std::vector<lessons::Spot> Recorder::stops() const {
    const auto moment = state_->session.latest();
    if (!moment) return {};
    const diagram::MovieMap& film = *moment->frame.film;
    const std::vector<lessons::Spot>& all = state_->take->stops;
    const auto first = std::ranges::lower_bound(all, film.begin(), {}, &lessons::Spot::at);
    const sim::Time shown = film.simulatedAt(moment->shown) + sim::microseconds(1);
    return {first, std::max(first, std::ranges::upper_bound(all, shown, {}, &lessons::Spot::at))};
}

lessons::Spot Recorder::snap(Pin::Kind kind, double movie) const {
    const auto moment = state_->session.latest();
    if (!moment) return {};
    const sim::Time at = moment->frame.film->simulatedAt(std::max(movie, 0.0));
    const std::vector<lessons::Spot> all = stops();
    const auto later = std::ranges::partition_point(
        all, [&](const lessons::Spot& stop) { return movieOf(stop) <= movie + atTheCursor; });
    lessons::Spot best{at};
    double reach = hasSentence(kind) ? reachOfSentence : reachOfTurn;
    if (later != all.begin()) {
        const lessons::Spot& before = *std::prev(later);
        const double distance = before.at >= at ? 0 : movie - movieOf(before);
        if (distance <= reach) best = before, reach = distance;
    }
    // A turn that went on to the next beat could take the solution's first act away from it.
    if (hasSentence(kind) && later != all.end() && movieOf(*later) - movie < reach) best = *later;
    return best;
}

// A new sentence belongs to the caption that the teacher reads, unless that one has its pin.
lessons::Spot Recorder::spotOfCaption(const std::string& id, double movie) const {
    const auto moment = state_->session.latest();
    const lessons::Spot before = snap(Pin::Kind::Turn, movie);
    if (!moment->captions || moment->runBegins) return before;
    for (auto told = moment->captions->rbegin(); told != moment->captions->rend(); ++told) {
        const auto beat = state_->take->beat(told->first);
        if (!beat) continue;
        const lessons::Spot spot{beat->at, beat->seq};
        const double since = movie - movieOf(spot);
        if (since < -atTheCursor) continue;
        const bool free = std::ranges::none_of(state_->outline.places, [&](const auto& place) {
            if (place.pin == id) return false;
            return place.spot.at > spot.at ? place.spot.at <= before.at : place.spot == spot;
        });
        return since <= (free ? reachOfCaption : reachOfSentence) ? spot : before;
    }
    return before;
}

void Recorder::put(Pin& pin, double movie, bool fresh) {
    State& s = *state_;
    const lessons::Take& take = *s.take;
    const sim::Time at = s.session.latest()->frame.film->simulatedAt(movie);
    std::erase_if(s.early, [&](const State::Early& one) { return one.id == pin.id; });
    if (s.takeOf != s.footage || !s.takeOf || take.end < at) {
        s.early.push_back({pin.id, movie, fresh});
        if (fresh) pin.anchor = {.after = at - sim::Time{}, .was = at};
        return readRun();
    }
    const auto old = pin.anchor.after.ns == 0 ? lessons::beatOf(pin.anchor, take) : nullptr;
    const bool told = hasSentence(pin.kind);
    const lessons::Spot spot = fresh && told ? spotOfCaption(pin.id, movie) : snap(pin.kind, movie);
    const auto beat = take.beat(spot.seq);
    if (beat && beat == old) return;
    pin.anchor = lessons::anchorAt(spot, take);
    pin.written.clear();
    if (!told || !beat) return;
    if ((pin.bold.empty() && pin.rest.empty()) ||
        std::pair(pin.bold, pin.rest) == firstSentenceOf(old.get()))
        std::tie(pin.bold, pin.rest) = firstSentenceOf(beat.get());
    if (pin.eye.empty() || (old && pin.eye == lessons::eyeOf(*old)))
        pin.eye = lessons::eyeOf(*beat);
}

std::string Recorder::addPin(Pin::Kind kind, double movie) {
    if (!state_->active || state_->trying) return {};
    lessons::Draft draft = state_->draft;
    const Pin* there = hasSentence(kind) ? nullptr : draft.first(kind);
    const std::string id = there ? there->id : draft.freePinId();
    if (!there) draft.pins.push_back({.id = id, .kind = kind});
    Pin& pin = *draft.pin(id);
    if (kind == Pin::Kind::Question) pin.question.answers = {{{}, {}, true}, {}};
    put(pin, movie, true);
    setDraft(std::move(draft));
    return id;
}

void Recorder::movePin(const std::string& id, double movie) {
    lessons::Draft draft = state_->draft;
    Pin* pin = draft.pin(id);
    if (!pin || state_->trying) return;
    put(*pin, movie, false);
    setDraft(std::move(draft));
}

lessons::Spot Recorder::turnOrUsual() const {
    const State& s = *state_;
    if (s.outline.turn) return *s.outline.turn;
    lessons::Spot watched{s.outline.begin};
    for (const lessons::Outline::Place& place : s.outline.places)
        if (place.state == lessons::Outline::Place::State::Held &&
            hasSentence(s.draft.pin(place.pin)->kind))
            watched = place.spot;
    sim::Time next = s.session.latest()->frame.picture->now;
    for (const auto& act : s.take->acts)
        if (std::pair(act->spot.at, act->spot.seq) > std::pair(watched.at, watched.seq))
            next = std::min(next, act->spot.at);
    const lessons::Spot shortlyBefore{next - sim::seconds(1)};
    return shortlyBefore.at > watched.at ? shortlyBefore : watched;
}

void Recorder::askOffers(const views::Part& part) {
    State& s = *state_;
    if (!s.active || s.trying || !s.footage) return;
    const sim::Time now = s.session.latest()->frame.picture->now;
    const auto work = [this, &s, part, footage = s.footage, turn = turnOrUsual(),
                       now](Job& job) -> base::Status {
        const lessons::Stop stop = job.cancelled();
        const auto answer = [&](const lessons::Offers& offers) {
            job.report([this, part, offers] { Q_EMIT offered(part, offers); });
        };
        if (!lessons::Follower::follow(s.atTurn, *footage, turn.at, stop, turn.seq != 0)) return {};
        if (now >= turn.at && (!s.atCursor || !s.atCursor->leadsTo(*footage, now, true)))
            s.atCursor = s.atTurn;
        if (!lessons::Follower::follow(s.atCursor, *footage, now, stop)) return {};
        answer(lessons::offersFor(thingAt(part), s.atTurn->world(), s.atCursor->world(), stop,
                                  answer));
        return {};
    };
    s.offering.cancel();
    s.offering.start(work, std::bind_front(&Recorder::tellFailure, this));
}

base::Status Recorder::addGoal(const lessons::Offer& offer, const lessons::Holding& holding) {
    const State& s = *state_;
    if (!s.active || s.trying) return lessons::cancelled();
    auto goal = lessons::goalFrom(offer, holding);
    if (!goal) return goal.error();
    goal->text = inBothLanguages(lessons::sentenceOf(offer, holding));
    lessons::Draft draft = s.draft;
    std::vector<lessons::Goal>& list = holding.always ? draft.rules : draft.goals;
    if (std::ranges::count(list, goal->expect, &lessons::Goal::expect) > 0)
        return base::refusal({MAQUETA_TEXT("Recording", "The exercise has that already.")});
    if (list.size() >= (holding.always ? lessons::mostRules : lessons::mostGoals))
        return base::refusal(
            {holding.always ? MAQUETA_TEXT("Recording", "An exercise has five rules at most.")
                            : MAQUETA_TEXT("Recording", "An exercise has five goals at most.")});
    list.push_back(*std::move(goal));

    const auto hold = [&](Pin::Kind kind, const lessons::Spot& spot) {
        if (!draft.first(kind)) draft.pins.push_back({.id = draft.freePinId(), .kind = kind});
        draft.pin(draft.first(kind)->id)->anchor = lessons::anchorAt(spot, *s.take);
    };
    if (!s.outline.turn) hold(Pin::Kind::Turn, turnOrUsual());
    const sim::Time now = s.session.latest()->frame.picture->now;
    const Pin* end = s.draft.first(Pin::Kind::End);
    if (!end || s.outline.placeOf(end->id)->spot.at < now) hold(Pin::Kind::End, {now});
    setDraft(std::move(draft));
    return {};
}

void Recorder::makeHints() {
    lessons::Draft draft = state_->draft;
    for (const base::Sentence& hint : lessons::hintsFrom(state_->outline, lessons::mostHints)) {
        const lessons::Words text = inBothLanguages(hint);
        if (draft.hints.size() < lessons::mostHints &&
            std::ranges::count(draft.hints, text, &lessons::Hint::text) == 0)
            draft.hints.push_back({text});
    }
    setDraft(std::move(draft));
}

} // namespace maqueta::app
