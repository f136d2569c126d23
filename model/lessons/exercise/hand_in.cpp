#include "lessons/exercise/hand_in.h"

#include "lessons/lesson_json.h"

namespace maqueta::lessons {
namespace {

using base::Json;

constexpr const char* sealedMember = "sealed";

// Keeps what a verdict depends on.
Json essenceOf(const Lesson& whole) {
    Lesson lesson;
    lesson.stage = whole.stage;
    lesson.stage.cluster = {};
    lesson.stage.cluster.topology = whole.stage.cluster.topology;
    lesson.stage.cluster.settings = whole.stage.cluster.settings;
    lesson.stage.cluster.seed = whole.stage.cluster.seed;
    lesson.acts = whole.acts;
    if (whole.exercise) {
        Exercise& exercise = lesson.exercise.emplace();
        exercise.tools = whole.exercise->tools;
        exercise.goals = whole.exercise->goals;
        exercise.rules = whole.exercise->rules;
        for (auto* list : {&exercise.goals, &exercise.rules})
            for (Goal& goal : *list) goal.text = goal.missing = {}, goal.part.clear();
    }
    return toJson(lesson);
}

// An object with a member for each key of the map.
void mapField(FieldIo& io, const char* name, auto& map, const auto& member) {
    if (const Json* object = io.given(name))
        for (const auto& item : object->items()) map.try_emplace(item.key());
    io.object(name, [&](FieldIo& members) {
        for (auto& [key, value] : map) member(members, key.c_str(), value);
    });
}

void handInFields(FieldIo& io, HandIn& handIn) {
    io.format(handInFormat);
    io.field("name", handIn.name);
    io.check(static_cast<std::size_t>(base::characters(handIn.name)) <= longestName,
             MAQUETA_TEXT("Refusals", "a name may have 100 characters at most"));
    bool sealed = false;
    io.field(brief(sealedMember), sealed);
    io.nanoseconds("turnNs", handIn.turn.ns);
    mapField(io, "answers", handIn.answers,
             [](FieldIo& all, const char* beat, std::size_t& answer) {
                 all.number(beat, answer, 0, mostAnswers - 1);
             });
    mapField(io, "pods", handIn.pods,
             [](FieldIo& all, const char* key, std::string& pod) { all.field(key, pod); });
    io.list("hints", handIn.hints, momentFields, mostHints);
    handIn.lesson = forClass(std::move(handIn.lesson));
    lessonField(io, "lesson", handIn.lesson);
    io.need(handIn.lesson.exercise.has_value(), "exercise");
}

} // namespace

Json toJson(const HandIn& handIn) {
    return document::writeFields(handIn, handInFields);
}

base::Result<HandIn> handInOf(const document::Document& document) {
    if (document.handIn.is_null())
        return base::refusal({MAQUETA_TEXT(
            "Refusals", "this is a simulation file, but not a submission of an exercise")});
    return document::readFields<HandIn>(document.handIn, {MAQUETA_TEXT("Refusals", "submission")},
                                        handInFields);
}

void seal(document::Document& handIn) {
    handIn.handIn[sealedMember] = true;
}

bool isSealed(const document::Document& document) {
    const auto member = document.handIn.find(sealedMember);
    return member != document.handIn.end() && *member == true;
}

bool sameVersion(const Lesson& one, const Lesson& other) {
    return essenceOf(one) == essenceOf(other);
}

} // namespace maqueta::lessons
