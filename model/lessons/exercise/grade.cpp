#include "lessons/exercise/grade.h"

#include "cluster/world.h"
#include "document/replay.h"
#include "lessons/exercise/start.h"
#include "lessons/exercise/student_run.h"
#include "lessons/exercise/tools.h"
#include "machines/containers/sessions.h"
#include "picture/picture.h"

#include <algorithm>

namespace maqueta::lessons {
namespace {

base::Error notChecked(base::Sentence why) {
    return base::refusal(
        {MAQUETA_TEXT("Refusals", "not checked: {why}"), {}, {{"why", std::move(why)}}});
}

// Another model gave its pods other names, and its objects other versions.
base::Result<cluster::Intervention> forThisModel(const cluster::Intervention& act,
                                                 const HandIn& handIn, PodReferences& standIns,
                                                 const cluster::World& world) {
    const cluster::Picture now = cluster::pictureOf(world, {.system = true});
    std::string missing;
    const auto renamed = [&](std::string text) {
        for (const auto& [pod, reference] : handIn.pods) {
            const std::size_t at = pod.empty() ? std::string::npos : text.find(pod);
            if (at == std::string::npos) continue;
            const std::string standIn = standIns.nameOf(reference, now);
            if (standIn.empty()) missing = pod;
            text.replace(at, pod.size(), standIn);
        }
        return text;
    };
    const base::Json json = withTexts(withoutPreconditions(document::toJson(act)), renamed);
    if (missing.empty()) return document::interventionFromJson(json);
    return base::refusal(
        {MAQUETA_TEXT("Refusals", "no pod of this run can stand for {pod}"), {{"pod", missing}}});
}

base::Status runAgain(StudentRun& run, const Exercise& exercise, const document::Document& document,
                      const HandIn& handIn) {
    const sim::Duration length = document.cursor - handIn.turn;
    if (length > longestLesson) return run.runTo(length); // runTo refuses this at once.
    PodReferences standIns;
    for (const history::Act* act : document.journal.path()) {
        if (act->at < handIn.turn || act->at > document.cursor) continue;
        if (base::Status status = run.runTo(act->at - handIn.turn); !status) return status;
        auto what = act->ofOtherModel
                        ? forThisModel(act->what, handIn, standIns, run.referee().world())
                        : act->what;
        if (!what) return notChecked(sentenceOf(what.error()));
        // Later acts know such a command by the number that it had.
        if (auto* exec = std::get_if<cluster::ExecInContainer>(&*what);
            exec && exec->session.empty())
            exec->session = cluster::sessionOfAct(act->number);
        if (const base::Status status = run.act(*what); !status)
            return allowed(*what, exercise.tools) ? notChecked(sentenceOf(status.error())) : status;
    }
    return run.runTo(length);
}

base::Status checkExercise(const Lesson& lesson, const HandIn& handIn) {
    if (handIn.lesson.id != lesson.id)
        return base::refusal({MAQUETA_TEXT("Refusals", "it is of another exercise: {id}"),
                              {{"id", handIn.lesson.id}}});
    if (sameVersion(lesson, handIn.lesson)) return {};
    return base::refusal({MAQUETA_TEXT(
        "Refusals",
        "it is of another version of this exercise: its start, goals or tools differ")});
}

std::vector<Grade::Answer> answersOf(const Lesson& lesson, const Start& start,
                                     const HandIn& handIn) {
    std::vector<Grade::Answer> out;
    for (std::size_t i = 0; i < lesson.beats.size(); ++i) {
        const std::optional<Question>& question = lesson.beats[i].question;
        if (!question) continue;
        out.push_back({start.performance.beats[i].at, std::nullopt});
        const auto given = handIn.answers.find(lesson.beats[i].id);
        if (given == handIn.answers.end() || given->second >= question->answers.size()) continue;
        out.back().given = given->second;
        out.back().right = question->answers[given->second].right;
    }
    return out;
}

} // namespace

std::optional<Lesson> earlierVersionFor(const Lesson& lesson, const Lesson& copy) {
    if (!lesson.exercise || sameVersion(lesson, copy)) return std::nullopt;
    Lesson old = forClass(lesson);
    // A copy from before the exercise named a version of Kubernetes is judged on the one it had.
    if (copy.stage.cluster.settings.version == api::oldestVersion)
        old.stage.cluster.settings.version = api::oldestVersion;
    if (sameVersion(old, copy)) return old;
    for (const Marking& marking : lesson.exercise->earlier) {
        old.exercise->goals = marking.goals;
        old.exercise->rules = marking.rules;
        if (sameVersion(old, copy)) return old;
    }
    return std::nullopt;
}

base::Error noExercise(const Lesson& lesson) {
    return base::refusal({MAQUETA_TEXT("Refusals", "{id} is a lesson to watch, and has no goals"),
                          {{"id", lesson.id}}});
}

Grade ungraded(const Lesson& lesson, base::Error why) {
    Grade out;
    out.error = std::move(why);
    out.goals.resize(lesson.exercise ? lesson.exercise->goals.size() : 0);
    return out;
}

Grade grade(const Lesson& lesson, const Start& start, const document::Document& document,
            Stop stop) {
    if (!lesson.exercise) return ungraded(lesson, noExercise(lesson));
    const auto handIn = handInOf(document);
    if (!handIn) return ungraded(lesson, handIn.error());
    if (const auto old = earlierVersionFor(lesson, handIn->lesson)) {
        // A class's table has the columns of today's version.
        Grade out = grade(*old, start, document, stop);
        out.isOfEarlierVersion = true;
        out.goals.resize(lesson.exercise->goals.size(), {.wasAsked = false});
        std::erase_if(out.breaches, [&](const Breach& breach) {
            return breach.rule >= lesson.exercise->rules.size();
        });
        return out;
    }
    StudentRun run(lesson, *lesson.exercise, start, stop);
    base::Status status = checkExercise(lesson, *handIn);
    if (status) status = runAgain(run, *lesson.exercise, document, *handIn);
    Grade out = status ? run.verdict() : ungraded(lesson, status.error());
    if (stop && *stop) out = ungraded(lesson, cancelled());
    out.name = handIn->name;
    if (out.error) return out;
    out.answers = answersOf(lesson, start, *handIn);
    for (const sim::Time at : handIn->hints)
        out.hints.push_back(std::clamp(out.turn + (at - handIn->turn), out.turn, out.end));
    return out;
}

base::Result<Attempt> attempt(const Lesson& lesson, const Start& start, const Solution& acts,
                              std::string name, base::Translate spanish) {
    if (!lesson.exercise) return noExercise(lesson);
    Attempt out;
    StudentRun run(lesson, *lesson.exercise, start, nullptr);
    base::Status status = run.play(acts.acts, out.refusals);
    if (status) status = run.runTo(acts.length);
    if (!status) return status.error();
    out.handIn = run.document();
    out.handIn.handIn = toJson(HandIn{.name = std::move(name),
                                      .lesson = lesson,
                                      .turn = start.performance.turn,
                                      .pods = run.referee().pods().known()});
    if (const auto readBack = handInOf(out.handIn); !readBack) return readBack.error();
    if (auto replayed = document::replay(out.handIn, start.world.configuration()))
        out.handIn = document::kept(std::move(out.handIn), replayed->history, spanish);
    return out;
}

} // namespace maqueta::lessons
