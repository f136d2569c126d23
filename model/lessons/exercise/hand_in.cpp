#include "lessons/exercise/hand_in.h"

#include "lessons/reader.h"

namespace maqueta::lessons {
namespace {

using base::Fields;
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
            for (Goal& goal : *list) goal.text = {}, goal.part.clear();
    }
    return toJson(lesson);
}

// Calls `read` with the name of each member of an object.
void eachMember(Reader& reader, Fields& f, const char* name,
                const std::function<void(Fields&, const std::string&)>& read) {
    const Json* object = f.find(name);
    reader.object(f, name, [&](Fields& members) {
        if (object->is_object())
            for (const auto& item : object->items()) read(members, item.key());
    });
}

} // namespace

Json toJson(const HandIn& handIn) {
    Json hints = Json::array();
    for (const sim::Time at : handIn.hints) hints.push_back({{"atNs", at.ns}});
    return {{"format", handInFormat},
            {"name", handIn.name},
            {"turnNs", handIn.turn.ns},
            {"answers", handIn.answers},
            {"hints", hints},
            {"pods", handIn.pods},
            {"lesson", toJson(forClass(handIn.lesson))}};
}

base::Result<HandIn> handInOf(const document::Document& document) {
    if (document.handIn.is_null())
        return base::refusal({MAQUETA_TEXT(
            "Refusals", "this is a simulation file, but not a submission of an exercise")});
    Fields f(document.handIn, {MAQUETA_TEXT("Refusals", "submission")});
    if (const base::Status status = checkFormatNumber(f, handInFormat); !status)
        return status.error();
    Reader reader;
    HandIn out;
    out.name = f.text("name");
    if (static_cast<std::size_t>(characters(out.name)) > longestName)
        f.fail({MAQUETA_TEXT("Refusals", "a name may have 100 characters at most")});
    f.flag(sealedMember, false);
    out.turn.ns = f.number("turnNs", 0, 0, sim::longestRun.ns);
    eachMember(reader, f, "answers", [&](Fields& answers, const std::string& beat) {
        out.answers[beat] =
            static_cast<std::size_t>(answers.number(beat.c_str(), 0, 0, mostAnswers - 1));
    });
    eachMember(reader, f, "pods", [&](Fields& pods, const std::string& pod) {
        out.pods[pod] = pods.text(pod.c_str());
    });
    reader.each(f, "hints", mostHints, [&](Fields& hint) {
        out.hints.push_back({hint.number("atNs", 0, 0, sim::longestRun.ns)});
    });
    const Json* copy = f.find("lesson");
    auto lesson = lessonFromJson(copy ? *copy : Json(), {});
    if (!lesson)
        f.fail(sentenceOf(lesson.error()));
    else if (!lesson->exercise)
        f.fail(Fields::about(MAQUETA_TEXT("Refusals", "{name} is missing"), "exercise"));
    reader.take(f);
    if (const auto& error = reader.error()) return *error;
    out.lesson = *std::move(lesson);
    return out;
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
