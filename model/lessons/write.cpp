// Writes a lesson, leaving out fields that have their default value.
#include "lessons/write.h"

#include "lessons/reader.h"

namespace maqueta::lessons {
namespace {

using base::Json;

void put(Json& into, const char* name, Json value) {
    const bool usual = value.is_string() ? value.get_ref<const std::string&>().empty()
                                         : value.empty() || value == 0 || value == false;
    if (!usual) into[name] = std::move(value);
}

Json written(sim::Duration length) {
    constexpr std::int64_t millisecond = 1'000'000;
    if (length.ns % millisecond == 0) return length.ns / millisecond;
    return static_cast<double>(length.ns) / millisecond;
}

Json written(const Timing& timing) {
    Json json = Json::object();
    put(json, "after", timing.beat);
    json["afterMs"] = written(timing.after);
    return json;
}

Json written(const ScriptAct& act) {
    Json json = written(act.at);
    json["do"] = act.what;
    return json;
}

Json written(const Variant& variant) {
    return {{"text", written(variant.text)}, {"lesson", variant.lesson}};
}

Json written(cluster::Subject subject) {
    return cluster::subjectNames[static_cast<std::size_t>(subject)];
}

Json written(const ScriptBeat& beat);
Json written(const Solution& solution);

template <class T>
Json written(const std::vector<T>& list) {
    Json json = Json::array();
    for (const T& item : list) json.push_back(written(item));
    return json;
}

Json written(const ScriptBeat& beat) {
    Json json{{"id", beat.id}};
    if (beat.when)
        json["when"] = toJson(*beat.when);
    else
        json.update(written(beat.at));
    put(json, "skip", beat.skip);
    if (beat.subject) json["subject"] = written(*beat.subject);
    put(json, "eye", beat.eye);
    put(json, "bold", written(beat.bold));
    put(json, "rest", written(beat.rest));
    if (const auto& question = beat.question) {
        json["question"] = {{"text", written(question->text)},
                            {"answers", written(question->answers)}};
        put(json["question"], "why", written(question->why));
    }
    return json;
}

Json written(const Solution& solution) {
    Json json{{"acts", written(solution.acts)}, {"lengthMs", written(solution.length)}};
    put(json, "says", solution.says);
    return json;
}

Json written(const Stage& stage) {
    Json json = Json::object();
    const Json cluster = document::toJson(stage.cluster);
    for (const char* name : clusterFields) put(json, name, cluster.value(name, Json()));
    json["seed"] = stage.cluster.seed;
    put(json, "fromPowerOn", stage.fromPowerOn);
    put(json, "objects", stage.objects);
    put(json, "acts", written(stage.acts));
    put(json, "calmMs", written(stage.calm));
    for (const auto& [name, machine] : stage.expected) json["expected"][name] = machine;
    return json;
}

Json written(const Exercise& exercise) {
    Json json{{"turn", written(exercise.turn)},
              {"task", written(exercise.task)},
              {"goals", written(exercise.goals)},
              {"tools", Json::array()}};
    for (const auto& [name, tool] : toolNames)
        if (exercise.tools.*tool) json["tools"].push_back(name);
    put(json, "rules", written(exercise.rules));
    put(json, "hints", written(exercise.hints));
    if (exercise.solution) json["solution"] = written(*exercise.solution);
    put(json, "mistakes", written(exercise.mistakes));
    return json;
}

} // namespace

Json written(const Words& words) {
    Json json = Json::object();
    put(json, "en", words.en);
    put(json, "es", words.es);
    return json;
}

Json written(const Question::Answer& answer) {
    Json json{{"text", written(answer.text)}};
    put(json, "part", answer.part);
    put(json, "right", answer.right);
    return json;
}

Json written(const Goal& goal) {
    Json json{{"expect", goal.expect}};
    put(json, "text", written(goal.text));
    put(json, "part", goal.part);
    put(json, "needs", goal.needs);
    return json;
}

Json written(const Hint& hint) {
    Json json{{"text", written(hint.text)}};
    put(json, "goal", hint.goal);
    return json;
}

Json toJson(const cluster::BeatPattern& pattern) {
    Json json{{"kind", pattern.kinds.empty() ? "" : cluster::text(pattern.kinds.front())}};
    for (const cluster::BeatPattern::FieldMatch& field : pattern.fields)
        json[field.name] = (field.negated ? "!" : "") + field.glob;
    return json;
}

Json toJson(const Lesson& lesson) {
    Json json{{"format", formatVersion}, {"id", lesson.id}, {"title", written(lesson.title)}};
    put(json, "subtitle", written(lesson.subtitle));
    put(json, "minutes", lesson.minutes);
    json["subject"] = written(lesson.subject);
    put(json, "introBold", written(lesson.introBold));
    put(json, "introRest", written(lesson.introRest));
    put(json, "note", written(lesson.note));
    put(json, "nowYou", written(lesson.nowYou));
    json["stage"] = written(lesson.stage);
    put(json, "acts", written(lesson.acts));
    put(json, "beats", written(lesson.beats));
    put(json, "variants", written(lesson.variants));
    if (lesson.exercise) json["exercise"] = written(*lesson.exercise);
    return json;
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
    }
    return lesson;
}

} // namespace maqueta::lessons
