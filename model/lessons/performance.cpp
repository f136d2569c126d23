#include "lessons/performance.h"

#include "lessons/exercise/start.h"
#include "lessons/lesson_code.h"
#include "machines/options.h"
#include "picture/picture.h"

#include <algorithm>
#include <deque>

namespace maqueta::lessons {
namespace {

using base::Error;
using base::Json;
using base::Status;

constexpr sim::Duration look = sim::milliseconds(100);
constexpr sim::Duration longestBoot = sim::minutes(2);
constexpr sim::Duration longestSetUp = sim::minutes(5);
constexpr sim::Duration longestBeat = sim::minutes(30);

struct Record {
    cluster::RecordSeq seq;
    sim::Time at;
    std::optional<cluster::Beat> beat; // of a beat
};

class Performer final : public cluster::Observer {
public:
    Performer(const Lesson& lesson, cluster::Configuration configuration, Stop stop)
        : lesson_(lesson)
        , stop_(stop)
        , world_(lesson.stage.cluster.topology, std::move(configuration), lesson.stage.cluster.seed)
        , done_(lesson.acts.size()) {}

    base::Result<Start> run() {
        if (Status status = prepare(); !status) return status.error();
        while (out_.beats.size() < lesson_.beats.size() || nextAct() < done_.size())
            if (Status status = goOn(); !status) return status.error();
        out_.fingerprint = world_.fingerprint().text();
        while (restsAt_ && !lesson_.exercise)
            if (Status status = goOn(); !status) return status.error();
        if (Status status = comeToTurn(); !status) return status.error();
        code_.finish(out_, world_);
        return Start{std::move(out_), std::move(world_), std::move(values_)};
    }

    void onBeat(const cluster::Beat& beat) override {
        if (playing_) records_.push_back({beat.seq, beat.at, beat});
    }
    bool wantsTransits() const override { return playing_; }
    void onTransit(const cluster::Transit& transit) override {
        records_.push_back({transit.seq, transit.sent, std::nullopt});
    }

private:
    static base::Sentence beatPlace(std::size_t beat) {
        return {MAQUETA_TEXT("Refusals", "sentence {value}"),
                {{"value", std::to_string(beat + 1)}}};
    }
    static Error wrong(base::Sentence where, base::Sentence what) {
        return base::refusal({MAQUETA_TEXT("Refusals", "{where}: {what}"),
                              {},
                              {{"where", std::move(where)}, {"what", std::move(what)}}});
    }

    Status mayGoOn() const {
        if (stop_ && *stop_) return cancelled();
        if (world_.now() <= sim::Time{} + longestLesson) return {};
        return base::refusal({MAQUETA_TEXT("Refusals", "a lesson may take 6 hours at most")});
    }

    Status runTo(sim::Time to) {
        do {
            world_.runUntil(std::min(to, world_.now() + sim::seconds(1)), *this);
            if (Status status = mayGoOn(); !status) return status;
        } while (world_.now() < to);
        return {};
    }

    template <class F>
    bool runUntil(F&& holds, sim::Duration longest) {
        const sim::Time end = world_.now() + longest;
        while (!holds(cluster::pictureOf(world_))) {
            if (world_.now() >= end || !mayGoOn()) return false;
            world_.runUntil(world_.now() + look, *this);
        }
        return true;
    }

    Status prepare() {
        if (!lesson_.stage.fromPowerOn)
            if (Status status = bringUp(); !status) return status;
        if (Status status = setStage(); !status) return status;
        playing_ = true;
        awaitNextBeat();
        out_.introCode = *code_.ofStep({}, world_);
        const base::Sentence place{MAQUETA_TEXT("Refusals", "the first sentence")};
        Status status = fill(lesson_.introBold, out_.introBold, place);
        return status.ok() ? fill(lesson_.introRest, out_.introRest, place) : status;
    }

    Status bringUp() {
        const auto up = [](const cluster::Picture& p) {
            const auto ready = [](const cluster::MachinePicture& m) {
                return m.ready || !m.spec.isNode();
            };
            return std::all_of(p.machines.begin(), p.machines.end(), ready) &&
                   !p.schedulerHolder.empty() && !p.controllerManagerHolder.empty();
        };
        if (!runUntil(up, longestBoot))
            return base::refusal(
                {MAQUETA_TEXT("Refusals", "the lesson's cluster does not come up")});
        if (lesson_.stage.objects.empty()) return {};
        const Status applied =
            act(cluster::ApplyObjects{lesson_.stage.objects, lesson_.title.in(Language::English)});
        if (!applied || runUntil([&](const auto& p) { return settled(p); }, longestSetUp))
            return applied;
        return base::refusal({MAQUETA_TEXT(
            "Refusals", "the objects of the lesson's starting state do not become ready")});
    }

    // Afterwards the cluster is as the sentences say.
    Status setStage() {
        const sim::Time from = world_.now();
        values_.setStage(cluster::pictureOf(world_));
        for (const ScriptAct& hidden : lesson_.stage.acts) {
            if (Status status = runTo(from + hidden.at.after); !status) return status;
            if (Status status = play(hidden); !status) return status;
        }
        if (lesson_.stage.calm.ns > 0)
            if (Status status = runTo(world_.now() + lesson_.stage.calm); !status) return status;
        out_.stageActs = out_.acts.size();
        out_.begin = world_.now();
        values_.setNow(cluster::pictureOf(world_));
        values_.setStage(cluster::pictureOf(world_));
        for (const auto& [name, machine] : lesson_.stage.expected)
            if (values_.stage(name) != machine)
                return base::refusal(
                    {MAQUETA_TEXT("Refusals",
                                  "the starting state's {name} is {found}, not {expected}"),
                     {{"name", name}, {"found", values_.stage(name)}, {"expected", machine}}});
        return {};
    }

    // Whatever is done from the turn on is the student's, so no act of the script has its moment.
    Status comeToTurn() {
        if (!lesson_.exercise) return {};
        out_.turn = std::max(timeOf(lesson_.exercise->turn).value_or(out_.begin), world_.now());
        if (!out_.acts.empty())
            out_.turn = std::max(out_.turn, out_.acts.back().at + sim::milliseconds(1));
        playing_ = false;
        return runTo(out_.turn);
    }

    bool settled(const cluster::Picture& picture) const {
        return !world_.personBusy() && std::ranges::all_of(picture.workloads, [](const auto& w) {
            return !w.lasts() || w.available == w.wanted;
        }) && std::all_of(picture.pods.begin(), picture.pods.end(), [](const auto& p) {
            return p.look == cluster::PodLook::Ready;
        });
    }

    Status act(cluster::Intervention what) {
        const std::uint64_t number = out_.acts.size() + 1;
        if (playing_) code_.note(what, world_);
        if (Status status = world_.apply(what, number, *this); !status)
            return wrong(cluster::sentenceOf(what), sentenceOf(status.error()));
        what.isBuiltIn = lesson_.isBuiltIn;
        out_.acts.push_back({world_.now(), std::move(what)});
        return {};
    }

    // To the next event, or to the next act when that is due before it.
    Status goOn() {
        if (Status status = mayGoOn(); !status) return status;
        const std::size_t next = nextAct();
        const bool awaits = out_.beats.size() < lesson_.beats.size();
        const bool onlyRests = next == done_.size() && restsAt_;
        const sim::Time limit = awaits || onlyRests ? lastDone() + longestBeat : sim::Time::never();
        const sim::Time stop = next < done_.size() ? std::min(due(next), limit) : limit;
        if (!world_.step(stop, *this)) {
            world_.runUntil(stop, *this);
            if (next == done_.size() || due(next) > limit)
                return wrong(
                    beatPlace(out_.beats.size()),
                    {MAQUETA_TEXT("Refusals", "its moment does not come within 30 minutes")});
            done_[next] = true;
            next_.reset();
            if (Status status = play(lesson_.acts[next]); !status) return status;
        }
        if (out_.introSeq == 0 && !records_.empty()) out_.introSeq = records_.front().seq;
        for (; !records_.empty(); records_.pop_front()) {
            if (Status status = meet(records_.front()); !status) return status;
            if (Status status = restAt(records_.front()); !status) return status;
        }
        return {};
    }

    // A step whose successor comes first stays at its own moment.
    Status restAt(const Record& record) {
        if (!restsAt_ || record.at < *restsAt_) return {};

        restsAt_.reset();
        out_.beats.back().shownSeq = record.seq;
        values_.setNow(cluster::pictureOf(world_));
        return fillLastBeat();
    }

    Status meet(const Record& record) {
        if (out_.beats.size() == lesson_.beats.size()) return {};

        const ScriptBeat& awaited = lesson_.beats[out_.beats.size()];
        if (matched_ ? record.beat || record.at < matched_->at + awaited.at.after
                     : !comes(record) || passing_-- != 0)
            return {};
        if (matched_ || !awaited.when || awaited.at.after.ns == 0) return found(record);
        matched_ = record;
        return {};
    }

    sim::Time lastDone() const {
        return std::max(out_.beats.empty() ? out_.begin : out_.beats.back().at,
                        out_.acts.empty() ? out_.begin : out_.acts.back().at);
    }

    std::optional<sim::Time> timeOf(const Timing& moment) const {
        if (moment.beat.empty()) return out_.begin + moment.after;
        for (std::size_t i = 0; i < out_.beats.size(); ++i)
            if (lesson_.beats[i].id == moment.beat) return out_.beats[i].at + moment.after;
        return std::nullopt;
    }
    sim::Time due(std::size_t act) const {
        return std::max(timeOf(lesson_.acts[act].at).value_or(world_.now()), world_.now());
    }
    std::size_t nextAct() {
        if (next_) return *next_;
        std::size_t next = done_.size();
        for (std::size_t i = 0; i < done_.size(); ++i)
            if (!done_[i] && timeOf(lesson_.acts[i].at) &&
                (next == done_.size() || due(i) < due(next)))
                next = i;
        return next_.emplace(next);
    }

    Status play(const ScriptAct& script) {
        auto what = values_.fill(script.what, world_);
        return what ? act(*std::move(what)) : what.error();
    }

    // Whether this record is the beat that is awaited.
    bool comes(const Record& record) const {
        if (!out_.beats.empty() && record.seq <= out_.beats.back().seq) return false;
        const ScriptBeat& awaited = lesson_.beats[out_.beats.size()];
        if (!awaited.when) {
            const auto at = timeOf(awaited.at);
            return !record.beat && at && record.at >= *at;
        }
        return record.beat && pattern_ && pattern_->holds({.beat = &*record.beat});
    }
    // The values change only when a beat is found, so the next pattern is filled once.
    void awaitNextBeat() {
        const std::size_t next = out_.beats.size();
        if (next == lesson_.beats.size()) return;
        const ScriptBeat& awaited = lesson_.beats[next];
        passing_ = awaited.skip;
        if (awaited.when) pattern_ = values_.fill(*awaited.when);
    }

    Status found(const Record& record) {
        const ScriptBeat& script = lesson_.beats[out_.beats.size()];
        values_.setNow(cluster::pictureOf(world_));
        const Record cause = std::exchange(matched_, std::nullopt).value_or(record);
        values_.found(script.id, cause.at, cause.beat ? &*cause.beat : nullptr);
        PerformedBeat& beat = out_.beats.emplace_back();
        beat.seq = beat.shownSeq = record.seq;
        beat.at = record.at;
        restsAt_.reset();
        if (script.restsAfter.ns > 0) restsAt_ = record.at + script.restsAfter;

        code_.beginStep(script);
        const Status status = fillLastBeat();
        next_.reset();
        awaitNextBeat();
        return status;
    }

    Status fillLastBeat() {
        const std::size_t index = out_.beats.size() - 1;
        const ScriptBeat& script = lesson_.beats[index];
        PerformedBeat& beat = out_.beats.back();
        beat.eye = script.eye;
        beat.open = script.open;
        beat.bold = script.bold;
        beat.rest = script.rest;
        beat.shows = script.shows;
        beat.question = script.question;
        beat.codeWish = script.code;

        Status status;
        const auto words = [&](Words& text) {
            if (status.ok()) status = fill(Words(text), text, beatPlace(index));
        };
        const auto part = [&](std::string& text) {
            Words both{text, text};
            words(both);
            text = both.en;
        };
        words(beat.bold);
        words(beat.rest);
        std::ranges::for_each(beat.eye, part);
        std::ranges::for_each(beat.open, part);
        std::ranges::for_each(beat.shows, words);
        part(beat.codeWish.manifest);
        part(beat.codeWish.command);
        if (status.ok()) status = addCode(beat, beatPlace(index));
        if (!beat.question) return status;

        words(beat.question->text);
        words(beat.question->why);
        for (Question::Answer& answer : beat.question->answers) {
            words(answer.text);
            part(answer.part);
        }
        return status;
    }

    // A marked line lights up its object, unless the step points elsewhere. What a step lacks at
    // its own moment may be there when it rests.
    Status addCode(PerformedBeat& beat, const base::Sentence& place) {
        if (beat.eye.empty() && !beat.codeWish.marks.empty()) beat.eye = {beat.codeWish.manifest};

        auto code = code_.ofStep(beat.codeWish, world_);
        if (!code) return restsAt_ ? Status() : wrong(place, sentenceOf(code.error()));
        beat.code = *std::move(code);
        return {};
    }

    Status fill(const Words& from, Words& to, const base::Sentence& place) {
        std::string missing;
        const auto en = values_.fill(from.en, Language::English, missing);
        const auto es = values_.fill(from.es, Language::Spanish, missing);
        if (!en || !es)
            return wrong(place, {MAQUETA_TEXT("Refusals", "{field} has no value"),
                                 {{"field", '{' + missing + '}'}}});
        to = {*en, *es};
        return {};
    }

    const Lesson& lesson_;
    Stop stop_;
    cluster::World world_;
    std::vector<bool> done_;          // of the acts
    std::optional<std::size_t> next_; // It stays until an act is done or a beat is found.
    std::deque<Record> records_;
    Values values_;
    LessonCode code_{lesson_};
    std::optional<cluster::BeatPattern> pattern_; // It recognises the awaited beat.
    int passing_ = 0;                             // So many more of them pass before it.
    std::optional<Record> matched_;               // It has come, and is told a little later.
    std::optional<sim::Time> restsAt_;            // The last beat is shown at this time.
    Performance out_;
    bool playing_ = false;
};

} // namespace

base::Result<Start> startOf(const Lesson& lesson, Stop stop) {
    auto configuration = lesson.stage.cluster.settings.configuration();
    if (!configuration) return configuration.error();
    return Performer(lesson, *std::move(configuration), stop).run();
}

base::Result<Performance> perform(const Lesson& lesson, Stop stop) {
    auto start = startOf(lesson, stop);
    if (!start) return start.error();
    return std::move(start->performance);
}

document::Document documentOf(const Lesson& lesson, const Performance& performance) {
    document::Document document = lesson.stage.cluster;
    for (const PerformedAct& act : performance.acts) document.journal.add(act.at, act.what);
    document.cursor = performance.begin;
    return document;
}

base::Error cancelled() {
    return base::refusal({MAQUETA_TEXT("Refusals", "it was cancelled")});
}

} // namespace maqueta::lessons
