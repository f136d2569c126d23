// This file reads a lesson's own fields, its stage and its beats.
#include "api/packing/archive.h"
#include "lessons/performance.h"
#include "lessons/reader.h"

#include <algorithm>

namespace maqueta::lessons {
namespace {

using base::Fields;
using base::Json;

std::optional<cluster::Subject> readSubject(Fields& f) {
    const std::string name = f.text("subject");
    const auto subject = cluster::subjectNamed(name);
    if (!subject && !name.empty())
        f.fail(Fields::about(MAQUETA_TEXT("Refusals", "there is no view called \"{name}\""), name));
    return subject;
}

// The stage has a document's own fields for its cluster, so a document's reader checks them.
document::Document readCluster(Fields& f) {
    document::Document usual;
    const auto workers = static_cast<int>(f.number("workers", 4, 0, 100));
    const auto controlPlanes = static_cast<int>(f.number("controlPlanes", 3, 1, 7));
    usual.topology = cluster::makeTopology(controlPlanes, workers);
    Json json = document::toJson(usual);
    for (const char* name : clusterFields)
        if (const Json* value = f.find(name)) json[name] = *value;
    auto cluster = document::fromJson(json, {});
    if (!cluster) f.fail(sentenceOf(cluster.error()));
    return cluster ? *std::move(cluster) : usual;
}

Stage readStage(Reader& reader, Fields& f) {
    Stage out;
    out.cluster = readCluster(f);
    out.calm = Reader::milliseconds(f, "calmMs");
    out.fromPowerOn = f.flag("fromPowerOn", false);
    out.acts = reader.timedActs(f, "acts");
    if (const Json* objects = f.find("objects"); objects && objects->is_array())
        out.objects.assign(objects->begin(), objects->end());
    else if (objects)
        f.fail(Fields::about(MAQUETA_TEXT("Refusals", "{name} is not a list"), "objects"));
    if (out.fromPowerOn && !out.objects.empty())
        f.fail({MAQUETA_TEXT("Refusals",
                             "a starting state from power-on applies its objects in an action")});
    reader.object(f, "expected", [&](Fields& expected) {
        for (const char* name : {"leader", "scheduler", "controllerManager", "term"})
            if (expected.has(name)) out.expected.emplace_back(name, expected.text(name));
    });
    return out;
}

Question readQuestion(Reader& reader, Fields& f) {
    Question out;
    out.text = reader.needWords(f, "text");
    out.why = reader.words(f, "why");
    reader.each(f, "answers", mostAnswers, [&](Fields& a) {
        out.answers.push_back(
            {reader.needWords(a, "text"), a.text("part"), a.flag("right", false)});
    });
    const auto right = std::count_if(out.answers.begin(), out.answers.end(),
                                     [](const Question::Answer& a) { return a.right; });
    if (right != 1 || out.answers.size() < 2)
        f.fail({MAQUETA_TEXT("Refusals",
                             "a question needs two to four answers, of which one is right")});
    return out;
}

ScriptBeat readBeat(Reader& reader, Fields& f) {
    ScriptBeat out;
    out.id = f.needText("id");
    if (const Json* when = f.find("when")) {
        auto pattern = patternFromJson(*when);
        if (pattern)
            out.when = *std::move(pattern);
        else
            f.fail(sentenceOf(pattern.error()));
    } else if (!f.has("after") && !f.has("afterMs")) {
        f.fail(Fields::about(MAQUETA_TEXT("Refusals", "{name} is missing"), "when"));
    }
    out.skip = static_cast<int>(f.number("skip", 0, 0, INT32_MAX));
    out.at = Reader::timing(f);
    out.eye = f.texts("eye");
    out.rest = reader.words(f, "rest");
    out.bold = out.rest.empty() ? reader.needWords(f, "bold") : reader.words(f, "bold");
    out.subject = readSubject(f);
    reader.object(f, "question", [&](Fields& q) { out.question = readQuestion(reader, q); });
    return out;
}

// Beats have names of their own, and whatever speaks of one speaks of one that is there.
void checkBeatNames(const Lesson& lesson, Fields& f) {
    std::set<std::string> known;
    const auto need = [&](const std::string& beat) {
        if (!beat.empty() && !known.contains(beat))
            f.fail(Fields::about(
                MAQUETA_TEXT("Refusals",
                             "no step called \"{name}\" comes before what waits for it"),
                beat));
    };
    for (const ScriptBeat& beat : lesson.beats) {
        need(beat.at.beat);
        if (beat.id.empty())
            f.fail(Fields::about(MAQUETA_TEXT("Refusals", "{name} is empty"), "id"));
        if (!known.insert(beat.id).second)
            f.fail(Fields::about(MAQUETA_TEXT("Refusals", "two steps are called \"{name}\""),
                                 beat.id));
    }
    for (const ScriptAct& act : lesson.acts) need(act.at.beat);
    if (lesson.exercise) need(lesson.exercise->turn.beat);
}

base::Status checkFormat(const Json& json, Fields& f) {
    if (json.is_object() && json.value("format", Json()) == "maqueta")
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "this is a simulation file or a submission, not a lesson")});
    if (!f.has("stage")) return base::refusal({MAQUETA_TEXT("Refusals", "this is not a lesson")});
    return checkFormatNumber(f, formatVersion);
}

base::Result<Lesson> readWhole(const Json& json) {
    Fields f(json, {MAQUETA_TEXT("Refusals", "lesson")});
    if (const base::Status status = checkFormat(json, f); !status) return status.error();
    Reader reader;
    Lesson lesson;
    lesson.id = f.needText("id");
    lesson.title = reader.needWords(f, "title");
    lesson.subtitle = reader.words(f, "subtitle");
    lesson.introBold = reader.words(f, "introBold");
    lesson.introRest = reader.words(f, "introRest");
    lesson.note = reader.words(f, "note");
    lesson.nowYou = reader.words(f, "nowYou");
    lesson.minutes = static_cast<int>(f.number("minutes", 0, 0, 600));
    lesson.subject = readSubject(f).value_or(lesson.subject);
    reader.object(f, "stage", [&](Fields& s) { lesson.stage = readStage(reader, s); });
    reader.each(f, "beats", mostBeats,
                [&](Fields& b) { lesson.beats.push_back(readBeat(reader, b)); });
    lesson.acts = reader.acts(f, "acts");
    reader.each(f, "variants", mostHints, [&](Fields& v) {
        lesson.variants.push_back({reader.needWords(v, "text"), v.needText("lesson")});
    });
    reader.object(f, "exercise", [&](Fields& e) { lesson.exercise = readExercise(reader, e); });
    if (lesson.beats.empty() && !lesson.exercise)
        f.fail({MAQUETA_TEXT("Refusals", "it has neither a sentence nor a goal")});
    checkBeatNames(lesson, f);
    reader.take(f);
    if (const auto& error = reader.error()) return *error;
    return lesson;
}

} // namespace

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

base::Result<Lesson> lessonFromJson(const Json& json, const std::string& file) {
    auto lesson = readWhole(json);
    if (lesson) return lesson;
    base::Error error = lesson.error();
    error.file = file;
    return error;
}

base::Result<Lesson> readLesson(std::string_view text, const std::string& file) {
    const auto json = base::parseSavedJson(text, file);
    if (!json) return json.error();
    return lessonFromJson(*json, file);
}

} // namespace maqueta::lessons
