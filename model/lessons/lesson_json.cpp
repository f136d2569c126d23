// Reads and writes a lesson. What it lacks is an error, never an empty caption in front of a class.
#include "lessons/lesson_json.h"

#include "base/bytes/encoding.h"
#include "base/json.h"
#include "cluster/defaults.h"
#include "document/migrations.h"

#include <algorithm>
#include <cmath>

namespace maqueta::lessons {
namespace {

using base::Fields;
using base::Json;

// A plain text is English.
void wordsField(FieldIo& io, const char* name, Words& words) {
    if (const Json* plain = io.given(name); plain && plain->is_string())
        io.field(name, words.en);
    else
        io.object(brief(name), words, languageFields);
    constexpr std::size_t longestText = 4000;
    io.check(std::max(words.en.size(), words.es.size()) <= longestText,
             MAQUETA_TEXT("Refusals", "{name} is longer than 4,000 bytes"), name);
}

void requiredWords(FieldIo& io, const char* name, Words& words) {
    if (!io.reads()) return io.object(name, words, languageFields);
    wordsField(io, name, words);
    io.need(!words.empty(), name);
}

// A recording keeps the very moment of an act, so there may be a fraction.
void millisecondsField(FieldIo& io, document::FieldName key, sim::Duration& length) {
    constexpr std::int64_t millisecond = 1'000'000;
    constexpr std::int64_t most = longestLesson.ns / millisecond;
    std::int64_t whole = length.ns / millisecond;
    const Json* given = io.given(key);
    if (given && given->is_number_float() && *given >= 0 && *given <= most) {
        length.ns = std::llround(given->get<double>() * millisecond);
    } else if (length.ns % millisecond != 0) {
        Json exact = static_cast<double>(length.ns) / millisecond;
        io.field(key, exact);
    } else {
        io.number(key, whole, 0, most);
        length = sim::milliseconds(whole);
    }
}

void knownSubjectField(FieldIo& io, std::optional<cluster::Subject>& subject) {
    const std::string name = subjectField(io, subject);
    io.check(subject || name.empty(),
             MAQUETA_TEXT("Refusals", "there is no view called \"{name}\""), name);
}

void timingFields(FieldIo& io, Timing& timing) {
    io.field(brief("after"), timing.beat);
    millisecondsField(io, "afterMs", timing.after);
}

void scriptActFields(FieldIo& io, ScriptAct& act) {
    io.field(required("do"), act.what);
    timingFields(io, act.at);
}

// Actions timed from one moment instead of from beats. They are put in time order.
void timedActsField(FieldIo& io, document::FieldName key, std::vector<ScriptAct>& acts) {
    io.list(key, acts, scriptActFields, mostActs);
    for (const ScriptAct& act : acts)
        io.check(act.at.beat.empty(),
                 MAQUETA_TEXT("Refusals", "there is no field called \"{name}\""), "after");
    std::ranges::stable_sort(acts, {}, [](const ScriptAct& act) { return act.at.after; });
}

// The stage is read as a hand-written simulation, so what it leaves out is as in a new cluster.
void clusterFields(FieldIo& io, document::Document& setup) {
    if (io.reads()) {
        int workers = 4;
        int controlPlanes = 3;
        io.number("workers", workers, 0, 100);
        io.number("controlPlanes", controlPlanes, 1, 7);
        setup.topology = cluster::makeTopology(controlPlanes, workers);
    } else {
        for (const char* name :
             {cluster::dnsOnWorkersSetting, cluster::officialNamesSetting, cluster::courseSetting})
            setup.settings.values.emplace(name, 0);
    }

    Json json = document::toJson(setup);
    json.erase("model");
    json.erase("journal");
    io.field("seed", json["seed"]);
    for (const char* name : {"kubernetesVersion", "topology", "settings", "assumedImages", "layout",
                             "notes", "groupBy", "nodeColumns", "nodeRows"})
        if (io.has(name, true)) io.field(brief(name), json[name]);
    if (io.reads()) io.take(document::fromJson(std::move(json), {}), setup);
}

void stageFields(FieldIo& io, Stage& stage) {
    clusterFields(io, stage.cluster);
    millisecondsField(io, brief("calmMs"), stage.calm);
    io.field(brief("fromPowerOn"), stage.fromPowerOn);
    timedActsField(io, brief("acts"), stage.acts);
    io.field(brief("objects"), stage.objects);
    io.check(!stage.fromPowerOn || stage.objects.empty(),
             MAQUETA_TEXT("Refusals",
                          "a starting state from power-on applies its objects in an action"));
    io.object(brief("expected"), [&](FieldIo& expected) {
        for (const char* name : {"leader", "scheduler", "controllerManager", "term"})
            if (expected.given(name)) stage.expected.emplace_back(name, "");
        for (auto& [name, value] : stage.expected) expected.field(name.c_str(), value);
    });
}

void answerFields(FieldIo& io, Question::Answer& answer) {
    requiredWords(io, "text", answer.text);
    io.field(brief("part"), answer.part);
    io.field(brief("right"), answer.right);
}

void questionFields(FieldIo& io, Question& question) {
    requiredWords(io, "text", question.text);
    wordsField(io, "why", question.why);
    io.field(brief("hidesPods"), question.hidesPods);
    io.list("answers", question.answers, answerFields, mostAnswers);
    io.check(
        question.answers.size() >= 2 &&
            std::ranges::count_if(question.answers, &Question::Answer::right) == 1,
        MAQUETA_TEXT("Refusals", "a question needs two to four answers, of which one is right"));
}

void scriptBeatFields(FieldIo& io, ScriptBeat& beat) {
    io.field(required("id"), beat.id);
    whenField(io, beat.when);
    io.need(beat.when || io.given("after") || io.given("afterMs"), "when");
    io.number(brief("skip"), beat.skip, 0, INT32_MAX);
    if (io.reads() || !beat.when) timingFields(io, beat.at);
    if (beat.when && io.reads()) beat.at.after = {};
    if (beat.when && (io.reads() || beat.at.after.ns > 0))
        millisecondsField(io, "laterMs", beat.at.after);
    millisecondsField(io, brief("restMs"), beat.restsAfter);
    io.field(brief("eye"), beat.eye);
    io.field(brief("open"), beat.open);
    io.field(brief("closesOthers"), beat.closesOthers);
    io.list(brief("shows"), beat.shows, languageFields, mostHints);
    codeFields(io, beat.code);
    wordsField(io, "rest", beat.rest);
    wordsField(io, "bold", beat.bold);
    io.need(!beat.bold.empty() || !beat.rest.empty(), "bold");
    knownSubjectField(io, beat.subject);
    io.object("question", beat.question, questionFields);
}

// `earlier` is the number of goals that it may need.
void goalFields(FieldIo& io, Goal& goal, std::int64_t earlier) {
    expectField(io, goal);
    wordsField(io, "text", goal.text);
    wordsField(io, "missing", goal.missing);
    io.field(brief("part"), goal.part);
    io.number(brief("needs"), goal.needs, 0, earlier);
}

void ruleFields(FieldIo& io, Goal& rule) {
    goalFields(io, rule, 0);
    io.check(!rule.expectation.lose && rule.expectation.lasting.ns <= 0,
             MAQUETA_TEXT("Refusals",
                          "a rule holds all the time, so it is no trial and has no \"for\""));
}

void toolsField(FieldIo& io, Tools& tools) {
    std::vector<std::string> names;
    for (const auto& [name, tool] : toolNames)
        if (tools.*tool) names.emplace_back(name);
    io.field("tools", names);
    for (const auto& [name, tool] : toolNames) tools.*tool = std::erase(names, name) > 0;
    if (!names.empty())
        io.fail({MAQUETA_TEXT("Refusals", "{name} is \"{given}\", and can be: {known}"),
                 {{"name", "tools"},
                  {"given", names.front()},
                  {"known", "workloads, terminal, machines, faults, diagnoses"}}});
}

void solutionFields(FieldIo& io, Solution& solution) {
    timedActsField(io, "acts", solution.acts);
    millisecondsField(io, "lengthMs", solution.length);
    io.field(brief("says"), solution.says);
    const sim::Duration last =
        solution.acts.empty() ? sim::Duration{} : solution.acts.back().at.after;
    solution.length =
        io.given("lengthMs") ? std::max(solution.length, last) : last + sim::minutes(2);
}

void markingFields(FieldIo& io, std::vector<Goal>& goals, std::vector<Goal>& rules) {
    const auto nextGoalFields = [&](FieldIo& item, Goal& goal) {
        goalFields(item, goal, std::ssize(goals) - 1);
        if (item.reads() && goal.needs > 0 && goals[goal.needs - 1].expectation.lose)
            item.fail({MAQUETA_TEXT("Refusals", "a goal cannot wait for a trial")});
    };
    io.list("goals", goals, nextGoalFields, mostGoals);
    io.check(!goals.empty(), MAQUETA_TEXT("Refusals", "an exercise needs a goal"));
    io.list(brief("rules"), rules, ruleFields, mostRules);
}

void exerciseFields(FieldIo& io, Exercise& exercise) {
    const auto hintFields = [&](FieldIo& item, Hint& hint) {
        item.number(brief("goal"), hint.goal, 0, std::ssize(exercise.goals));
        requiredWords(item, "text", hint.text);
    };
    io.object("turn", exercise.turn, timingFields);
    requiredWords(io, "task", exercise.task);
    markingFields(io, exercise.goals, exercise.rules);
    io.list(brief("hints"), exercise.hints, hintFields, mostHints);
    toolsField(io, exercise.tools);
    io.object("solution", exercise.solution, solutionFields);
    io.list(brief("mistakes"), exercise.mistakes, solutionFields, mostHints);
    io.list(
        brief("earlier"), exercise.earlier,
        [](FieldIo& item, Marking& old) { markingFields(item, old.goals, old.rules); }, mostHints);
}

void variantFields(FieldIo& io, Variant& variant) {
    requiredWords(io, "text", variant.text);
    io.field(required("lesson"), variant.lesson);
}

// Beats have names of their own, and whatever speaks of one speaks of one that is there.
void checkBeatNames(FieldIo& io, const Lesson& lesson) {
    std::set<std::string> known;
    const auto need = [&](const std::string& beat) {
        io.check(
            beat.empty() || known.contains(beat),
            MAQUETA_TEXT("Refusals", "no step called \"{name}\" comes before what waits for it"),
            beat);
    };
    for (const ScriptBeat& beat : lesson.beats) {
        need(beat.at.beat);
        io.check(!beat.id.empty(), MAQUETA_TEXT("Refusals", "{name} is empty"), "id");
        io.check(known.insert(beat.id).second,
                 MAQUETA_TEXT("Refusals", "two steps are called \"{name}\""), beat.id);
    }
    for (const ScriptAct& act : lesson.acts) need(act.at.beat);
    if (lesson.exercise) need(lesson.exercise->turn.beat);
}

void lessonFields(FieldIo& io, Lesson& lesson) {
    io.format(formatVersion);
    io.field(required("id"), lesson.id);
    requiredWords(io, "title", lesson.title);
    wordsField(io, "subtitle", lesson.subtitle);
    wordsField(io, "introBold", lesson.introBold);
    wordsField(io, "introRest", lesson.introRest);
    wordsField(io, "note", lesson.note);
    wordsField(io, "nowYou", lesson.nowYou);
    io.number(brief("minutes"), lesson.minutes, 0, 600);
    std::optional subject = lesson.subject;
    knownSubjectField(io, subject);
    lesson.subject = subject.value_or(lesson.subject);
    io.field(brief("keepsManifest"), lesson.keepsManifest);
    io.field(brief("buildsUp"), lesson.buildsUp);
    io.object("stage", lesson.stage, stageFields);
    io.list(brief("beats"), lesson.beats, scriptBeatFields, mostBeats);
    io.list(brief("acts"), lesson.acts, scriptActFields, mostActs);
    io.list(brief("variants"), lesson.variants, variantFields, mostHints);
    io.object("exercise", lesson.exercise, exerciseFields);
    io.check(!lesson.beats.empty() || lesson.exercise,
             MAQUETA_TEXT("Refusals", "it has neither a sentence nor a goal"));
    checkBeatNames(io, lesson);
}

} // namespace

void languageFields(FieldIo& io, Words& words) {
    io.field(brief("en"), words.en);
    io.field(brief("es"), words.es);
}

void codeFields(FieldIo& io, StepCode& code) {
    io.field(brief("manifest"), code.manifest);
    io.field(brief("marks"), code.marks);
    io.field(brief("command"), code.command);
    io.need(code.marks.empty() || !code.manifest.empty(), "manifest");
}

void momentFields(FieldIo& io, sim::Time& at) {
    io.nanoseconds("atNs", at.ns);
}

std::string subjectField(FieldIo& io, std::optional<cluster::Subject>& subject) {
    std::string name(subject ? cluster::subjectNames[static_cast<std::size_t>(*subject)] : "");
    io.field(brief("subject"), name);
    subject = cluster::subjectNamed(name);
    return name;
}

void whenField(FieldIo& io, std::optional<cluster::BeatPattern>& when) {
    Json json = when ? toJson(*when) : Json();
    io.field(brief("when"), json);
    if (io.given("when")) io.take(patternFromJson(json), when);
}

void expectField(FieldIo& io, Goal& goal) {
    io.field(required("expect"), goal.expect);
    if (io.reads()) io.take(goalOf(goal.expect), goal);
}

void lessonField(FieldIo& io, const char* name, Lesson& lesson) {
    if (!io.reads()) return io.object(name, lesson, lessonFields);
    const Json* json = io.given(name);
    io.take(lessonFromJson(json ? *json : Json(), {}), lesson);
}

base::Result<Goal> goalOf(base::Json expect) {
    Goal goal;
    goal.expect = std::move(expect);
    Fields f(goal.expect, base::verbatim("expect"));
    goal.expectation = expectations::readExpectation(f, document::readIntervention);
    if (goal.expectation.within.ns > 0)
        f.fail({MAQUETA_TEXT(
            "Refusals",
            "a goal has no \"within\", because the student decides when the work ends")});
    f.nothingElse();
    if (const auto& error = f.error()) return *error;
    return goal;
}

base::Result<cluster::BeatPattern> patternFromJson(const Json& json) {
    cluster::BeatPattern out;
    Fields f(json, base::verbatim("when"));
    const std::string kind = f.needText("kind");
    if (const auto known = cluster::beatKindNamed(kind))
        out.kinds = {*known};
    else
        f.fail(Fields::about(MAQUETA_TEXT("Refusals", "there is no step called \"{name}\""), kind));
    if (json.is_object())
        for (const auto& item : json.items()) {
            if (item.key() == "kind") continue;
            const std::string glob = f.text(item.key().c_str());
            const bool negated = glob.starts_with('!');
            out.fields.push_back({item.key(), glob.substr(negated ? 1 : 0), negated});
        }
    if (const auto& error = f.error()) return *error;
    return out;
}

Json toJson(const cluster::BeatPattern& pattern) {
    Json json{{"kind", pattern.kinds.empty() ? "" : cluster::text(pattern.kinds.front())}};
    for (const cluster::BeatPattern::FieldMatch& field : pattern.fields)
        json[field.name] = (field.negated ? "!" : "") + field.glob;
    return json;
}

base::Result<Lesson> lessonFromJson(Json json, const std::string& file) {
    if (json.is_object() && json.value("format", Json()) == "maqueta")
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "this is a simulation file or a submission, not a lesson")},
            file);
    if (!json.contains("stage"))
        return base::refusal({MAQUETA_TEXT("Refusals", "this is not a lesson")}, file);

    document::upgradeLesson(json);
    auto lesson =
        document::readFields<Lesson>(json, {MAQUETA_TEXT("Refusals", "lesson")}, lessonFields);
    if (!lesson) return base::refusal(lesson.error().sentence, file);
    return lesson;
}

Json toJson(const Lesson& lesson) {
    return document::writeFields(lesson, lessonFields);
}

base::Result<Lesson> readLesson(std::string_view text, const std::string& file) {
    std::string converted;
    auto json = base::parseSavedJson(base::asUtf8(text, converted), file);
    if (!json) return json.error();
    return lessonFromJson(*std::move(json), file);
}

base::Result<std::string> checkedFileText(const Lesson& lesson, const std::string& file) {
    std::string text = toJson(lesson).dump(2, ' ', false, Json::error_handler_t::replace) + '\n';
    if (text.size() > largestFile)
        return base::refusal({MAQUETA_TEXT("Refusals", "a lesson may have 16 MiB at most")}, file);
    if (const auto again = readLesson(text, file); !again) return again.error();
    return text;
}

Lesson forClass(Lesson lesson) {
    if (lesson.exercise) {
        lesson.exercise->solution.reset();
        lesson.exercise->mistakes.clear();
        lesson.exercise->earlier.clear();
    }
    return lesson;
}

} // namespace maqueta::lessons
