#include "app/session/lessons/recorder.h"

#include "app/course/lesson_file.h"
#include "app/playback/lessons/open_lesson.h"
#include "app/server/handler/leases.h"
#include "lessons/exercise/hand_in.h"
#include "lessons/recording/anchors.h"
#include "lessons/recording/conversion.h"
#include "lessons/recording/translations.h"
#include "story/plots.h"
#include "views/canvas/words.h"
#include "views/style/speaking.h"
#include "views/style/trace_words.h"

#include <cmath>

namespace maqueta::app {
namespace {

constexpr int lookAtRunMs = 200;
// The take is so far ahead of the film, so that a pin at the cursor finds it there.
constexpr sim::Duration leadOfTake = sim::seconds(3);

sim::Time lastPinOf(const lessons::Draft& draft) {
    sim::Time out;
    for (const lessons::Pin& pin : draft.pins) out = std::max(out, pin.anchor.was);
    return std::min(out, sim::Time{} + lessons::longestLesson);
}

// A teacher's file may have the id of the built-in lesson that it was made from.
bool isBuiltInLesson(const lessons::Lesson& lesson) {
    if (std::ranges::count(builtInLessonIds(), lesson.id) == 0) return false;
    const auto builtIn = loadLesson(lesson.id);
    return builtIn && lessons::toJson(*builtIn) == lessons::toJson(lesson);
}

bool samePlaces(const lessons::Outline& one, const lessons::Outline& other) {
    return std::ranges::equal(one.places, other.places, [](const auto& a, const auto& b) {
        return a.spot == b.spot && a.state == b.state;
    });
}

using lessons::Pin;

// Milliseconds of playback.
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
    const story::Plot* plot = story::plotFor(*beat);
    if (!plot) return {inBothLanguages([&] { return views::beatSentence(*beat); }), {}};
    const story::Step step = stepOf(*plot, std::make_shared<const cluster::Beat>(*beat), nullptr);
    return {inBothLanguages([&] { return views::captionText(step).bold; }),
            inBothLanguages([&] { return views::captionText(step).rest; })};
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

// What the teacher has not written or chosen comes from the pin's beat. `old` may be null.
void followBeat(Pin& pin, const cluster::Beat* old, const cluster::Beat& beat) {
    const bool hasNoWords = pin.bold.empty() && pin.rest.empty();
    if (hasNoWords || std::pair(pin.bold, pin.rest) == firstSentenceOf(old))
        std::tie(pin.bold, pin.rest) = firstSentenceOf(&beat);

    if (pin.eye.empty() || (old && pin.eye == lessons::eyeOf(*old))) pin.eye = lessons::eyeOf(beat);
}

} // namespace

Recorder::Recorder(Session& session, QObject* parent) : QObject(parent), session_(session) {
    look_.setSingleShot(true);
    look_.setInterval(lookAtRunMs);
    look_.callOnTimeout(this, &Recorder::readRun);
    connect(&session, &Session::changed, this, [this] {
        if (active_ && !look_.isActive()) look_.start();
    });
    connect(&session, &Session::opened, this, &Recorder::sessionOpened);
}

void Recorder::start(cluster::Subject subject) {
    const auto moment = session_.latest();
    if (!moment || active_) return;
    lessons::Draft draft;
    draft.subject = subject;
    draft.begin = moment->frame.picture->now;
    session_.change(&DocumentEditor::setRecording, lessons::toJson(draft));
    activate(std::move(draft));
    seeksBegin_ = true;
}

void Recorder::discard() {
    backToRecording();
    session_.change(&DocumentEditor::setRecording, nullptr);
    activate(std::nullopt);
}

void Recorder::activate(std::optional<lessons::Draft> draft) {
    if (!active_ && !draft) return;
    ++generation_;
    following_.cancel();
    offering_.cancel();
    opening_.cancel();
    active_ = draft.has_value();
    trying_ = false;
    draft_ = std::move(draft).value_or(lessons::Draft());
    footage_ = takeOf_ = nullptr;
    take_ = std::make_shared<lessons::Take>();
    pendingPins_.clear();
    seeksBegin_ = false;
    outline_ = lessons::outlineOf(draft_, *take_);
    // No pin is called lost before the run is known.
    for (auto& place : outline_.places) place.state = lessons::Outline::PlacedPin::State::Held;
    if (active_ && builtIn_.empty()) builtIn_ = builtInLessonIds();
    session_.thread_.post([thread = threadState_] { thread->footage = nullptr; });
    check_.ask(std::nullopt, {});
    readRun();
    Q_EMIT activeChanged();
    Q_EMIT changed();
}

void Recorder::sessionOpened() {
    if (trying_)
        session_.thread_.post([&session = session_, thread = threadState_] {
            if (std::exchange(thread->player, nullptr)) session.files_.copy = thread->files.copy;
        });
    const auto moment = session_.latest();
    if (!moment || !moment->recording) return activate(std::nullopt);
    auto draft = lessons::draftFromJson(*moment->recording);
    if (!draft) {
        activate(std::nullopt);
        return Q_EMIT failed(views::errorText(draft.error()));
    }
    // The timeline must reach every pin and act, wherever the cursor was saved.
    session_.thread_.post([&session = session_, last = lastPinOf(*draft)] {
        Player& player = *session.thread_.player();
        const sim::Time cursor = player.history().now();
        const sim::Time end = std::max(last, player.history().lastMoment());
        if (end <= player.history().end()) return;
        player.seek(end);
        player.seek(cursor);
        session.thread_.publish();
    });
    activate(*std::move(draft));
}

void Recorder::readRun() {
    if (!active_ || trying_) return;
    const auto read = [thread = threadState_](Player& player) {
        const history::History& history = player.history();
        const std::tuple key(player.editor().changes(), history.journal().current(),
                             history.journal().pathLength());
        if (!thread->footage || std::exchange(thread->footageOf, key) != key) {
            lessons::Footage footage = lessons::footageOf(player.document());
            footage.isRoutine = renewsLease;
            if (!thread->footage || thread->footage->acts != footage.acts ||
                thread->footage->cluster != footage.cluster)
                thread->footage = std::make_shared<const lessons::Footage>(std::move(footage));
        }
        return std::pair(thread->footage, history.lastMoment());
    };
    session_.ask(read, this, [this, generation = generation_](const auto& run) {
        if (generation == generation_) follow(run.first, run.second);
    });
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): Qt owns the queued call.
void Recorder::follow(std::shared_ptr<const lessons::Footage> footage, sim::Time shown) {
    const sim::Time wanted = std::max(shown, lastPinOf(draft_)) + leadOfTake;
    if (footage == takeOf_ && take_->end >= wanted) return;
    if (footage != footage_) following_.cancel();
    footage_ = footage;
    following_.dropWaiting();
    const auto work = [this, footage = std::move(footage), shown,
                       wanted](Job& job) -> base::Status {
        if (!lessons::Follower::follow(shown_, *footage, shown, job.cancelled())) return {};
        if (std::exchange(followed_, footage) != footage) ahead_ = shown_;
        const sim::Time end = std::max(wanted, ahead_->take().end);
        if (!lessons::Follower::follow(ahead_, *footage, end, job.cancelled())) return {};
        job.report([this, footage, take = std::make_shared<const lessons::Take>(ahead_->take())] {
            takeCame(take, footage);
        });
        return {};
    };
    following_.start(work, std::bind_front(&Recorder::tellFailure, this));
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

void Recorder::tellFailure(const base::Status& status) {
    if (!status) Q_EMIT failed(views::errorText(status.error()));
}

void Recorder::takeCame(std::shared_ptr<const lessons::Take> take,
                        std::shared_ptr<const lessons::Footage> of) {
    const bool otherRun = takeOf_ != of;
    take_ = std::move(take);
    takeOf_ = std::move(of);
    if ((seeksBegin_ || !pendingPins_.empty()) && !trying_) {
        lessons::Draft draft = draft_;
        if (std::exchange(seeksBegin_, false))
            draft.begin = lessons::usualBegin(*take_, draft.begin);
        for (const PendingPin& one : std::exchange(pendingPins_, {}))
            if (lessons::Pin* pin = draft.pin(one.id)) put(*pin, one.movie, one.fresh);
        return setDraft(std::move(draft));
    }
    lessons::Outline outline = lessons::outlineOf(draft_, *take_);
    if (!otherRun && samePlaces(outline, outline_)) return;
    outline_ = std::move(outline);
    checkAgain();
    Q_EMIT changed();
}

void Recorder::setDraft(lessons::Draft draft) {
    if (!active_ || trying_) return;
    draft.id = draft_.id;
    draft.handedOut = draft_.handedOut;
    lessons::followTranslations(draft_, draft);
    draft_ = std::move(draft);
    session_.change(&DocumentEditor::setRecording, lessons::toJson(draft_));
    outline_ = lessons::outlineOf(draft_, *take_);
    checkAgain();
    Q_EMIT changed();
}

base::Result<lessons::Lesson> Recorder::lesson() const {
    if (!takeOf_) return base::refusal({MAQUETA_TEXT("Recording", "The run is still being read.")});
    auto made = lessons::lessonOf(draft_, *take_, builtIn_);
    if (!made || !made->exercise) return made;
    std::vector<lessons::Solution>& mistakes = made->exercise->mistakes;
    for (std::size_t i = mistakes.size(); i-- > 0;)
        if (std::ranges::count(check().badMistakes, i) > 0)
            mistakes.erase(mistakes.begin() + std::ptrdiff_t(i));
    return made;
}

bool Recorder::outdatesHandIns(const lessons::Lesson& lesson) const {
    const lessons::Draft& draft = draft_;
    const lessons::Lesson* before = draft.handedOut.get();
    if (!before && draft.origin) before = &draft.origin->lesson;
    return before && before->exercise && before->id == lesson.id &&
           !lessons::sameVersion(*before, lesson);
}

void Recorder::noteSaved(const lessons::Lesson& lesson, bool forClass) {
    lessons::Draft& draft = draft_;
    draft.id = lesson.id;
    if (forClass && lesson.exercise)
        draft.handedOut = std::make_shared<const lessons::Lesson>(lessons::forClass(lesson));
    setDraft(draft);
}

void Recorder::checkAgain() {
    using Level = lessons::Finding::Level;
    if (!takeOf_) return;
    std::vector<lessons::Finding> remarks = lessons::checkTranslations(draft_);
    auto made = lessons::lessonOf(draft_, *take_, builtIn_);
    if (!made) {
        remarks.push_back({Level::Failed, lessons::sentenceOf(made.error())});
        // A solution can be tried before the exercise has a title and a task.
        lessons::Draft named = draft_;
        for (lessons::Words* words : {&named.title, &named.task})
            if (words->empty()) *words = {"…", "…"};
        made = lessons::lessonOf(named, *take_);
    }
    using PlacedPin = lessons::Outline::PlacedPin;
    if (std::ranges::count(outline_.places, PlacedPin::State::AfterTurn, &PlacedPin::state) > 0)
        remarks.push_back(
            {Level::Note,
             {MAQUETA_TEXT("Recording",
                           "The class does not see the markers after the exercise starts.")}});
    check_.ask(made ? std::optional(*std::move(made)) : std::nullopt, std::move(remarks));
}

void Recorder::edit(lessons::Lesson lesson) {
    lesson.isBuiltIn = false; // The teacher's own actions will join it.
    backToRecording();
    opening_.cancel();
    const auto work = [lesson = std::move(lesson)](Job& job) {
        auto recording = lessons::draftOf(lesson, job.cancelled());
        if (!recording) return recording;
        if (!isBuiltInLesson(lesson)) recording->draft.id = lesson.id;
        recording->run.recording = lessons::toJson(recording->draft);
        return recording;
    };
    opening_.start(work, [this](auto recording) {
        if (!recording) return tellFailure(recording.error());
        session_.openRun(std::move(recording->run));
    });
}

void Recorder::tryAsStudent() {
    if (!active_ || trying_) return;
    const auto made = lesson();
    if (!made) return Q_EMIT failed(views::errorText(made.error()));
    trying_ = true;
    const auto swap = [&session = session_, thread = threadState_,
                       copy = lessons::forClass(*made)](Player& recorded) -> base::Status {
        auto player = lessonPlayer(copy, {[](sim::Duration, sim::Duration) { return true; }});
        if (!player) return player.error();
        // The recording's copy must outlast the try, so the session forgets where that is.
        if (recorded.editor().changed()) static_cast<void>(session.files_.writeCopy(recorded));
        thread->files = std::exchange(session.files_, {});
        thread->player = session.take(*std::move(player));
        thread->player->pause();
        session.thread_.publish();
        return {};
    };
    session_.ask(swap, this, [this, generation = generation_](const base::Status& status) {
        if (status || generation != generation_) return;
        backToRecording();
        tellFailure(status);
    });
    Q_EMIT activeChanged();
}

void Recorder::backToRecording() {
    if (!std::exchange(trying_, false)) return;
    session_.thread_.post([&session = session_, thread = threadState_] {
        if (!thread->player) return;
        session.take(std::move(thread->player));
        session.files_ = thread->files;
        session.thread_.player()->moments().languageChanged();
        session.thread_.publish();
    });
    Q_EMIT activeChanged();
}

double Recorder::movieOf(const lessons::Spot& spot) const {
    const auto moment = session_.latest();
    if (!moment) return 0;
    const diagram::MovieMap& film = *moment->frame.film;
    // A run that began at a save point numbers its records otherwise than the take.
    if (spot.seq != 0 && !moment->runBegins)
        if (const auto movie = film.movieOf(spot.seq)) return *movie;
    return film.movieAt(spot.at);
}

std::vector<lessons::Spot> Recorder::stops() const {
    const auto moment = session_.latest();
    if (!moment) return {};
    const diagram::MovieMap& film = *moment->frame.film;
    const std::vector<lessons::Spot>& all = take_->stops;
    const auto first = std::ranges::lower_bound(all, film.begin(), {}, &lessons::Spot::at);
    const sim::Time shown = film.simulatedAt(moment->shown) + sim::microseconds(1);
    return {first, std::max(first, std::ranges::upper_bound(all, shown, {}, &lessons::Spot::at))};
}

lessons::Spot Recorder::snap(Pin::Kind kind, double movie) const {
    const auto moment = session_.latest();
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

// In a pause, a new sentence keeps the picture: the step that is told, or else the very moment.
lessons::Spot Recorder::spotInPause(const std::string& id) const {
    const auto moment = session_.latest();
    const sim::Time now = moment->frame.picture->now;
    const bool tellsStep = moment->frame.step && !moment->runBegins;
    const auto beat = tellsStep ? take_->beat(moment->lastTold) : nullptr;
    const lessons::Spot told = beat ? lessons::Spot{beat->at, beat->seq} : lessons::Spot{now};

    const bool isTaken = std::ranges::any_of(outline_.places, [&](const auto& place) {
        if (place.pin == id) return false;
        return place.spot.at > told.at ? place.spot.at <= now : place.spot == told;
    });
    return isTaken && told.at < now ? lessons::Spot{now} : told;
}

// During playback, a new sentence belongs to the caption that the teacher reads, unless that one
// has its pin.
lessons::Spot Recorder::spotOfCaption(const std::string& id, double movie) const {
    const auto moment = session_.latest();
    const lessons::Spot before = snap(Pin::Kind::Turn, movie);
    if (!moment->captions || moment->runBegins) return before;
    for (auto told = moment->captions->rbegin(); told != moment->captions->rend(); ++told) {
        const auto beat = take_->beat(told->first);
        if (!beat) continue;
        const lessons::Spot spot{beat->at, beat->seq};
        const double since = movie - movieOf(spot);
        if (since < -atTheCursor) continue;
        const bool free = std::ranges::none_of(outline_.places, [&](const auto& place) {
            if (place.pin == id) return false;
            return place.spot.at > spot.at ? place.spot.at <= before.at : place.spot == spot;
        });
        return since <= (free ? reachOfCaption : reachOfSentence) ? spot : before;
    }
    return before;
}

void Recorder::put(Pin& pin, double movie, bool fresh) {
    const lessons::Take& take = *take_;
    const auto seen = session_.latest();
    const sim::Time at = seen->frame.film->simulatedAt(movie);
    std::erase_if(pendingPins_, [&](const PendingPin& one) { return one.id == pin.id; });

    // The take may not have heard of the last action yet.
    const bool lacksStep =
        fresh && seen->frame.step && !seen->runBegins && !take.beat(seen->lastTold);
    if (takeOf_ != footage_ || !takeOf_ || take.end < at || lacksStep) {
        pendingPins_.push_back({pin.id, movie, fresh});
        if (fresh) pin.anchor = {.after = at - sim::Time{}, .was = at};
        return readRun();
    }

    const auto old = pin.anchor.after.ns == 0 ? lessons::beatOf(pin.anchor, take) : nullptr;
    const bool told = hasSentence(pin.kind);
    const bool keepsPicture =
        fresh && told && !seen->playing && std::abs(seen->frame.movieMs - movie) < atTheCursor;
    const lessons::Spot spot = keepsPicture    ? spotInPause(pin.id)
                               : fresh && told ? spotOfCaption(pin.id, movie)
                                               : snap(pin.kind, movie);

    const auto beat = take.beat(spot.seq);
    pin.restsAfter = keepsPicture ? seen->frame.picture->now - spot.at : sim::Duration{};
    // In a pause, many lines are typed at one moment, so the moment does not say which is meant.
    if (told && (fresh || !draft_.origin))
        pin.code.command =
            keepsPicture ? take.lastTypedLine(draft_.begin, seen->frame.picture->now) : "";

    if (beat && beat == old) return;

    pin.anchor = lessons::anchorAt(spot, take);
    pin.written.clear();
    if (told && beat) followBeat(pin, old.get(), *beat);
}

std::string Recorder::addPin(Pin::Kind kind, double movie) {
    if (!active_ || trying_) return {};
    lessons::Draft draft = draft_;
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
    lessons::Draft draft = draft_;
    Pin* pin = draft.pin(id);
    if (!pin || trying_) return;
    put(*pin, movie, false);
    setDraft(std::move(draft));
}

lessons::Spot Recorder::turnOrUsual() const {
    if (outline_.turn) return *outline_.turn;
    lessons::Spot watched{outline_.begin};
    for (const lessons::Outline::PlacedPin& place : outline_.places)
        if (place.state == lessons::Outline::PlacedPin::State::Held &&
            hasSentence(draft_.pin(place.pin)->kind))
            watched = place.spot;
    sim::Time next = session_.latest()->frame.picture->now;
    for (const auto& act : take_->acts)
        if (std::pair(act->spot.at, act->spot.seq) > std::pair(watched.at, watched.seq))
            next = std::min(next, act->spot.at);
    const lessons::Spot shortlyBefore{next - sim::seconds(1)};
    return shortlyBefore.at > watched.at ? shortlyBefore : watched;
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): Qt owns the queued call.
void Recorder::askOffers(const views::Part& part) {
    if (!active_ || trying_ || !footage_) return;
    const sim::Time now = session_.latest()->frame.picture->now;
    const auto work = [this, part, footage = footage_, turn = turnOrUsual(),
                       now](Job& job) -> base::Status {
        const lessons::Stop stop = job.cancelled();
        const auto answer = [&](const lessons::Offers& offers) {
            job.report([this, part, offers] { Q_EMIT offered(part, offers); });
        };
        if (!lessons::Follower::follow(atTurn_, *footage, turn.at, stop, turn.seq != 0)) return {};
        if (now >= turn.at && (!atCursor_ || !atCursor_->leadsTo(*footage, now, true)))
            atCursor_ = atTurn_;
        if (!lessons::Follower::follow(atCursor_, *footage, now, stop)) return {};
        answer(
            lessons::offersFor(thingAt(part), atTurn_->world(), atCursor_->world(), stop, answer));
        return {};
    };
    offering_.cancel();
    offering_.start(work, std::bind_front(&Recorder::tellFailure, this));
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

base::Status Recorder::addGoal(const lessons::Offer& offer, const lessons::Holding& holding) {
    if (!active_ || trying_) return lessons::cancelled();
    auto goal = lessons::goalFrom(offer, holding);
    if (!goal) return goal.error();
    goal->text = inBothLanguages(lessons::sentenceOf(offer, holding));
    lessons::Draft draft = draft_;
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
        draft.pin(draft.first(kind)->id)->anchor = lessons::anchorAt(spot, *take_);
    };
    if (!outline_.turn) hold(Pin::Kind::Turn, turnOrUsual());
    const sim::Time now = session_.latest()->frame.picture->now;
    const Pin* end = draft_.first(Pin::Kind::End);
    if (!end || outline_.placeOf(end->id)->spot.at < now) hold(Pin::Kind::End, {now});
    setDraft(std::move(draft));
    return {};
}

void Recorder::makeHints() {
    lessons::Draft draft = draft_;
    for (const base::Sentence& hint : lessons::hintsFrom(outline_, lessons::mostHints)) {
        const lessons::Words text = inBothLanguages(hint);
        if (draft.hints.size() < lessons::mostHints &&
            std::ranges::count(draft.hints, text, &lessons::Hint::text) == 0)
            draft.hints.push_back({text});
    }
    setDraft(std::move(draft));
}

} // namespace maqueta::app
