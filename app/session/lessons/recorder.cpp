// This file keeps the recorder in step with the session, and opens and tries lessons.
#include "app/course/lesson_file.h"
#include "app/playback/lessons/open_lesson.h"
#include "app/server/handler/leases.h"
#include "app/session/lessons/recorder_state.h"
#include "lessons/exercise/hand_in.h"
#include "lessons/recording/conversion.h"
#include "lessons/recording/translations.h"
#include "views/style/trace_words.h"

#include <QPointer>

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

} // namespace

Recorder::State::State(Recorder& recorder, Session& of)
    : session(of), check([&recorder] { Q_EMIT recorder.checkChanged(); }) {}

Recorder::Recorder(Session& session, QObject* parent)
    : QObject(parent), state_(std::make_unique<State>(*this, session)) {
    QTimer& look = state_->look;
    look.setSingleShot(true);
    look.setInterval(lookAtRunMs);
    look.callOnTimeout(this, &Recorder::readRun);
    connect(&session, &Session::changed, this, [this] {
        if (state_->active && !state_->look.isActive()) state_->look.start();
    });
    connect(&session, &Session::opened, this, &Recorder::sessionOpened);
}

Recorder::~Recorder() = default;

bool Recorder::active() const {
    return state_->active;
}

bool Recorder::trying() const {
    return state_->trying;
}

const lessons::Draft& Recorder::draft() const {
    return state_->draft;
}

const lessons::Outline& Recorder::outline() const {
    return state_->outline;
}

const LessonCheck& Recorder::check() const {
    return state_->check.result();
}

std::function<void(std::function<void()>)> Recorder::wayBack() {
    return [self = QPointer(this), through = &state_->session,
            generation = state_->generation](std::function<void()> work) {
        QMetaObject::invokeMethod(
            through,
            [self, generation, work = std::move(work)] {
                if (self && self->state_->generation == generation) work();
            },
            Qt::QueuedConnection);
    };
}

void Recorder::start(cluster::Subject subject) {
    const auto moment = state_->session.latest();
    if (!moment || state_->active) return;
    lessons::Draft draft;
    draft.subject = subject;
    draft.begin = moment->frame.picture->now;
    state_->session.change(&DocumentEditor::setRecording, lessons::toJson(draft));
    activate(std::move(draft));
    state_->seeksBegin = true;
}

void Recorder::discard() {
    backToRecording();
    state_->session.change(&DocumentEditor::setRecording, nullptr);
    activate(std::nullopt);
}

void Recorder::activate(std::optional<lessons::Draft> draft) {
    State& s = *state_;
    if (!s.active && !draft) return;
    ++s.generation;
    s.following.cancel();
    s.offering.cancel();
    s.opening.cancel();
    s.active = draft.has_value();
    s.trying = false;
    s.draft = std::move(draft).value_or(lessons::Draft());
    s.footage = s.takeOf = nullptr;
    s.take = std::make_shared<lessons::Take>();
    s.early.clear();
    s.seeksBegin = false;
    s.outline = lessons::outlineOf(s.draft, *s.take);
    // No pin is called lost before the run is known.
    for (auto& place : s.outline.places) place.state = lessons::Outline::Place::State::Held;
    if (s.active && s.builtIn.empty()) s.builtIn = builtInLessonIds();
    s.session.thread_.post([desk = s.desk] { desk->footage = nullptr; });
    s.check.ask(std::nullopt, {});
    readRun();
    Q_EMIT activeChanged();
    Q_EMIT changed();
}

void Recorder::sessionOpened() {
    State& s = *state_;
    if (s.trying)
        s.session.thread_.post([&session = s.session, desk = s.desk] {
            if (std::exchange(desk->player, nullptr)) session.files_.copy = desk->files.copy;
        });
    const auto moment = s.session.latest();
    if (!moment || !moment->recording) return activate(std::nullopt);
    auto draft = lessons::draftFromJson(*moment->recording);
    if (!draft) {
        activate(std::nullopt);
        return Q_EMIT failed(views::errorText(draft.error()));
    }
    // The timeline must reach every pin and act, wherever the cursor was saved.
    s.session.thread_.post([&session = s.session, last = lastPinOf(*draft)] {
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
    State& s = *state_;
    if (!s.active || s.trying) return;
    s.session.thread_.post([this, &session = s.session, desk = s.desk, back = wayBack()] {
        if (!session.thread_.player() || desk->player) return;
        const history::History& history = session.thread_.player()->history();
        const std::tuple key(session.thread_.player()->editor().changes(),
                             history.journal().current(), history.journal().pathLength());
        if (!desk->footage || std::exchange(desk->footageOf, key) != key) {
            lessons::Footage footage = lessons::footageOf(session.thread_.player()->document());
            footage.isRoutine = renewsLease;
            if (!desk->footage || desk->footage->acts != footage.acts ||
                desk->footage->cluster != footage.cluster)
                desk->footage = std::make_shared<const lessons::Footage>(std::move(footage));
        }
        back([this, footage = desk->footage, shown = history.lastMoment()] {
            follow(footage, shown);
        });
    });
}

void Recorder::follow(std::shared_ptr<const lessons::Footage> footage, sim::Time shown) {
    State& s = *state_;
    const sim::Time wanted = std::max(shown, lastPinOf(s.draft)) + leadOfTake;
    if (footage == s.takeOf && s.take->end >= wanted) return;
    if (footage != s.footage) s.following.cancel();
    s.footage = footage;
    s.following.dropWaiting();
    const auto work = [this, &s, footage = std::move(footage), shown,
                       wanted](Job& job) -> base::Status {
        if (!lessons::Follower::follow(s.shown, *footage, shown, job.cancelled())) return {};
        if (std::exchange(s.followed, footage) != footage) s.ahead = s.shown;
        const sim::Time end = std::max(wanted, s.ahead->take().end);
        if (!lessons::Follower::follow(s.ahead, *footage, end, job.cancelled())) return {};
        job.report([this, footage, take = std::make_shared<const lessons::Take>(s.ahead->take())] {
            takeCame(take, footage);
        });
        return {};
    };
    s.following.start(work, std::bind_front(&Recorder::tellFailure, this));
}

void Recorder::tellFailure(const base::Status& status) {
    if (!status) Q_EMIT failed(views::errorText(status.error()));
}

void Recorder::takeCame(std::shared_ptr<const lessons::Take> take,
                        std::shared_ptr<const lessons::Footage> of) {
    State& s = *state_;
    const bool otherRun = s.takeOf != of;
    s.take = std::move(take);
    s.takeOf = std::move(of);
    if ((s.seeksBegin || !s.early.empty()) && !s.trying) {
        lessons::Draft draft = s.draft;
        if (std::exchange(s.seeksBegin, false))
            draft.begin = lessons::usualBegin(*s.take, draft.begin);
        for (const State::Early& one : std::exchange(s.early, {}))
            if (lessons::Pin* pin = draft.pin(one.id)) put(*pin, one.movie, one.fresh);
        return setDraft(std::move(draft));
    }
    lessons::Outline outline = lessons::outlineOf(s.draft, *s.take);
    if (!otherRun && samePlaces(outline, s.outline)) return;
    s.outline = std::move(outline);
    checkAgain();
    Q_EMIT changed();
}

void Recorder::setDraft(lessons::Draft draft) {
    State& s = *state_;
    if (!s.active || s.trying) return;
    draft.id = s.draft.id;
    draft.handedOut = s.draft.handedOut;
    lessons::followTranslations(s.draft, draft);
    s.draft = std::move(draft);
    s.session.change(&DocumentEditor::setRecording, lessons::toJson(s.draft));
    s.outline = lessons::outlineOf(s.draft, *s.take);
    checkAgain();
    Q_EMIT changed();
}

base::Result<lessons::Lesson> Recorder::lesson() const {
    if (!state_->takeOf)
        return base::refusal({MAQUETA_TEXT("Recording", "The run is still being read.")});
    auto made = lessons::lessonOf(state_->draft, *state_->take, state_->builtIn);
    if (!made || !made->exercise) return made;
    std::vector<lessons::Solution>& mistakes = made->exercise->mistakes;
    for (std::size_t i = mistakes.size(); i-- > 0;)
        if (std::ranges::count(check().badMistakes, i) > 0)
            mistakes.erase(mistakes.begin() + std::ptrdiff_t(i));
    return made;
}

bool Recorder::outdatesHandIns(const lessons::Lesson& lesson) const {
    const lessons::Draft& draft = state_->draft;
    const lessons::Lesson* before = draft.handedOut.get();
    if (!before && draft.origin) before = &draft.origin->lesson;
    return before && before->exercise && before->id == lesson.id &&
           !lessons::sameVersion(*before, lesson);
}

void Recorder::noteSaved(const lessons::Lesson& lesson, bool forClass) {
    lessons::Draft& draft = state_->draft;
    draft.id = lesson.id;
    if (forClass && lesson.exercise)
        draft.handedOut = std::make_shared<const lessons::Lesson>(lessons::forClass(lesson));
    setDraft(draft);
}

void Recorder::checkAgain() {
    using Level = lessons::Finding::Level;
    State& s = *state_;
    if (!s.takeOf) return;
    std::vector<lessons::Finding> remarks = lessons::checkTranslations(s.draft);
    auto made = lessons::lessonOf(s.draft, *s.take, s.builtIn);
    if (!made) {
        remarks.push_back({Level::Failed, lessons::sentenceOf(made.error())});
        // A solution can be tried before the exercise has a title and a task.
        lessons::Draft named = s.draft;
        for (lessons::Words* words : {&named.title, &named.task})
            if (words->empty()) *words = {"…", "…"};
        made = lessons::lessonOf(named, *s.take);
    }
    using Place = lessons::Outline::Place;
    if (std::ranges::count(s.outline.places, Place::State::AfterTurn, &Place::state) > 0)
        remarks.push_back(
            {Level::Note,
             {MAQUETA_TEXT("Recording", "The class does not see the pins after the turn.")}});
    s.check.ask(made ? std::optional(*std::move(made)) : std::nullopt, std::move(remarks));
}

void Recorder::edit(lessons::Lesson lesson) {
    State& s = *state_;
    backToRecording();
    s.opening.cancel();
    const auto work = [lesson = std::move(lesson)](Job& job) {
        auto recording = lessons::draftOf(lesson, job.cancelled());
        if (!recording) return recording;
        if (!isBuiltInLesson(lesson)) recording->draft.id = lesson.id;
        recording->run.recording = lessons::toJson(recording->draft);
        return recording;
    };
    s.opening.start(work, [this](auto recording) {
        if (!recording) return tellFailure(recording.error());
        state_->session.openRun(std::move(recording->run));
    });
}

void Recorder::tryAsStudent() {
    State& s = *state_;
    if (!s.active || s.trying) return;
    const auto made = lesson();
    if (!made) return Q_EMIT failed(views::errorText(made.error()));
    s.trying = true;
    s.session.thread_.post([this, &session = s.session, desk = s.desk,
                            copy = lessons::forClass(*made), back = wayBack()] {
        auto player = lessonPlayer(copy, {[](sim::Duration, sim::Duration) { return true; }});
        if (!player)
            return back([this, why = player.error()] {
                backToRecording();
                Q_EMIT failed(views::errorText(why));
            });
        // The recording's copy must outlast the try, so the session forgets where that is.
        Player& recorded = *session.thread_.player();
        if (recorded.editor().changed()) static_cast<void>(session.files_.writeCopy(recorded));
        desk->files = std::exchange(session.files_, {});
        desk->player = session.take(*std::move(player));
        desk->player->pause();
        session.thread_.publish();
    });
    Q_EMIT activeChanged();
}

void Recorder::backToRecording() {
    State& s = *state_;
    if (!std::exchange(s.trying, false)) return;
    s.session.thread_.post([&session = s.session, desk = s.desk] {
        if (!desk->player) return;
        session.take(std::move(desk->player));
        session.files_ = desk->files;
        session.thread_.player()->moments().languageChanged();
        session.thread_.publish();
    });
    Q_EMIT activeChanged();
}

} // namespace maqueta::app
