// Turns a lesson into a draft: runs it, and marks where each sentence appeared.
#include "lessons/exercise/start.h"
#include "lessons/recording/anchors.h"
#include "lessons/recording/conversion.h"
#include "lessons/recording/translations.h"

#include <algorithm>

namespace maqueta::lessons {
namespace {

// Returns the script's acts in the order in which they were done.
std::vector<ScriptAct> scriptInOrder(const Lesson& lesson, const Performance& performance) {
    const auto due = [&](const ScriptAct& act) {
        for (std::size_t i = 0; i < lesson.beats.size(); ++i)
            if (lesson.beats[i].id == act.at.beat) return performance.beats[i].at + act.at.after;
        return performance.begin + act.at.after;
    };
    std::vector<ScriptAct> out = lesson.acts;
    std::stable_sort(out.begin(), out.end(),
                     [&](const ScriptAct& a, const ScriptAct& b) { return due(a) < due(b); });
    return out;
}

OpenedLesson originOf(const Lesson& lesson, const Performance& performance) {
    OpenedLesson out{.lesson = lesson,
                     .introBold = performance.introBold,
                     .introRest = performance.introRest,
                     .begin = performance.begin,
                     .turn = performance.turn,
                     .beats = {},
                     .acts = {}};
    for (const PerformedBeat& beat : performance.beats) out.beats.push_back({beat.at, beat.seq});
    const std::vector<ScriptAct> script = scriptInOrder(lesson, performance);
    for (const PerformedAct& act : performance.acts) {
        const bool hidden = out.acts.size() < performance.stageActs;
        out.acts.push_back(
            {act.at, hidden ? ActRole::Hidden : ActRole::Watched, document::toJson(act.what),
             hidden ? ScriptAct() : script[out.acts.size() - performance.stageActs]});
    }
    return out;
}

// An act that is refused is left out, so that the teacher can open the lesson and mend it.
void playSolution(const Solution& solution, Start& start, OpenedLesson& origin,
                  document::Document& run) {
    cluster::BlindObserver nobody;
    for (const ScriptAct& act : solution.acts) {
        const sim::Time at = origin.turn + act.at.after;
        start.world.runUntil(at, nobody);
        const auto what = start.values.fill(act.what, start.world);
        if (!what || !start.world.apply(*what, run.journal.nextNumber(), nobody)) continue;
        run.journal.add(at, *what);
        origin.acts.push_back({at, ActRole::Solution, document::toJson(*what), act});
    }
}

Pin pinOfBeat(const ScriptBeat& script, const PerformedBeat& beat, const Take& take) {
    Pin pin{.id = script.id,
            .kind = beat.question ? Pin::Kind::Question : Pin::Kind::Sentence,
            .anchor = anchorAt({beat.at, beat.seq}, take),
            .bold = beat.bold,
            .rest = beat.rest,
            .eye = script.eye.empty() ? script.eye : beat.eye,
            .open = beat.open,
            .closesOthers = script.closesOthers,
            .restsAfter = script.restsAfter,
            .code = beat.codeWish,
            .question = beat.question.value_or(Question()),
            .subject = script.subject};
    const auto text = [&](const std::string& shown, const std::string& written) {
        if (shown != written) pin.written.emplace(shown, written);
    };
    const auto words = [&](const Words& shown, const Words& written) {
        text(shown.en, written.en);
        text(shown.es, written.es);
    };
    words(beat.bold, script.bold);
    words(beat.rest, script.rest);
    for (std::size_t i = 0; i < script.eye.size(); ++i) text(beat.eye[i], script.eye[i]);
    for (std::size_t i = 0; i < script.open.size(); ++i) text(beat.open[i], script.open[i]);
    text(beat.codeWish.manifest, script.code.manifest);
    text(beat.codeWish.command, script.code.command);
    if (!script.question) return pin;
    words(pin.question.text, script.question->text);
    words(pin.question.why, script.question->why);
    for (std::size_t i = 0; i < pin.question.answers.size(); ++i) {
        const Question::Answer& shown = pin.question.answers[i];
        words(shown.text, script.question->answers[i].text);
        pin.written.emplace(keyOfAnswerPart(shown.part), script.question->answers[i].part);
    }
    return pin;
}

Draft wordsAsDraft(const Lesson& lesson, const Performance& performance) {
    Draft out;
    out.title = lesson.title;
    out.subtitle = lesson.subtitle;
    out.introBold = performance.introBold;
    out.introRest = performance.introRest;
    out.note = lesson.note;
    out.nowYou = lesson.nowYou;
    out.subject = lesson.subject;
    out.minutes = lesson.minutes;
    out.begin = performance.begin;
    if (const auto& exercise = lesson.exercise) {
        out.task = exercise->task;
        out.goals = exercise->goals;
        out.rules = exercise->rules;
        out.hints = exercise->hints;
        out.tools = exercise->tools;
    }
    return out;
}

} // namespace

base::Result<Recording> draftOf(const Lesson& lesson, Stop stop) {
    auto start = startOf(lesson, stop);
    if (!start) return start.error();
    const Performance& performance = start->performance;
    Recording out{documentOf(lesson, performance), wordsAsDraft(lesson, performance),
                  start->world.now()};
    OpenedLesson origin = originOf(lesson, performance);
    const bool solved = lesson.exercise && lesson.exercise->solution;
    if (solved) {
        playSolution(*lesson.exercise->solution, *start, origin, out.run);
        out.end = origin.turn + lesson.exercise->solution->length;
    }

    std::optional<Follower> follower;
    if (const auto status = Follower::follow(follower, footageOf(out.run), out.end, stop); !status)
        return status.error();
    const Take& take = follower->take();
    Draft& draft = out.draft;
    for (std::size_t i = 0; i < lesson.beats.size(); ++i)
        draft.pins.push_back(pinOfBeat(lesson.beats[i], performance.beats[i], take));
    draft.origin = std::make_shared<const OpenedLesson>(std::move(origin));
    const auto addPin = [&](Pin::Kind kind, sim::Time at) {
        draft.pins.push_back(
            {.id = draft.freePinId(), .kind = kind, .anchor = anchorAt({at}, take)});
    };
    if (lesson.exercise) addPin(Pin::Kind::Turn, performance.turn);
    if (solved) addPin(Pin::Kind::End, out.end);
    followTranslations({}, draft);
    return out;
}

} // namespace maqueta::lessons
