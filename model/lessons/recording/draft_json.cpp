// Writes and reads a draft. It checks the shape alone, because a draft may be unfinished.
#include "lessons/lesson_json.h"
#include "lessons/recording/draft.h"

#include <algorithm>

namespace maqueta::lessons {
namespace {

constexpr std::array<std::string_view, 4> pinKindNames{"sentence", "question", "turn", "end"};
constexpr std::array<std::string_view, 3> actRoleNames{"hidden", "watched", "solution"};

void pinFields(FieldIo& io, Pin& pin) {
    io.field(required("id"), pin.id);
    io.choice(required("kind"), pin.kind, pinKindNames);
    whenField(io, pin.anchor.beat);
    io.number("skip", pin.anchor.skip, 0, INT32_MAX);
    io.nanoseconds("afterNs", pin.anchor.after.ns);
    momentFields(io, pin.anchor.was);
    io.field("object", pin.anchor.object);
    io.object("bold", pin.bold, languageFields);
    io.object("rest", pin.rest, languageFields);
    io.field("eye", pin.eye);
    io.field(brief("open"), pin.open);
    io.field(brief("closesOthers"), pin.closesOthers);
    io.nanoseconds(brief("restNs"), pin.restsAfter.ns);
    io.field(brief("hidesPods"), pin.question.hidesPods);
    codeFields(io, pin.code);
    subjectField(io, pin.subject);
    io.object("question", pin.question.text, languageFields);
    io.object("why", pin.question.why, languageFields);
    io.list("answers", pin.question.answers, [](FieldIo& item, Question::Answer& answer) {
        item.object("text", answer.text, languageFields);
        item.field(brief("part"), answer.part);
        item.field(brief("right"), answer.right);
    });
    std::vector<std::pair<std::string, std::string>> texts(pin.written.begin(), pin.written.end());
    io.list("written", texts, [&](FieldIo& item, auto& text) {
        item.field("shown", text.first);
        item.field("text", text.second);
        pin.written[text.first] = text.second;
    });
}

void draftGoalFields(FieldIo& io, Goal& goal) {
    expectField(io, goal);
    io.object(brief("text"), goal.text, languageFields);
    io.object(brief("missing"), goal.missing, languageFields);
    io.field(brief("part"), goal.part);
    io.number(brief("needs"), goal.needs, 0, INT64_MAX);
}

void openedLessonFields(FieldIo& io, OpenedLesson& opened) {
    lessonField(io, "lesson", opened.lesson);
    io.object("introBold", opened.introBold, languageFields);
    io.object("introRest", opened.introRest, languageFields);
    io.nanoseconds("beginNs", opened.begin.ns);
    io.nanoseconds("turnNs", opened.turn.ns);
    io.list("beats", opened.beats, [](FieldIo& item, Spot& spot) {
        momentFields(item, spot.at);
        item.number("record", spot.seq, 0, INT64_MAX);
    });
    opened.beats.resize(opened.lesson.beats.size());
    io.list("acts", opened.acts, [](FieldIo& item, OpenedLesson::Act& act) {
        momentFields(item, act.at);
        item.choice(required("role"), act.role, actRoleNames);
        item.field("done", act.done);
        item.field("after", act.written.at.beat);
        item.nanoseconds("afterNs", act.written.at.after.ns);
        item.field("do", act.written.what);
    });
}

void draftFields(FieldIo& io, Draft& draft) {
    io.format(draftFormat);
    io.object("title", draft.title, languageFields);
    io.object("subtitle", draft.subtitle, languageFields);
    io.object("introBold", draft.introBold, languageFields);
    io.object("introRest", draft.introRest, languageFields);
    io.object("note", draft.note, languageFields);
    io.object("nowYou", draft.nowYou, languageFields);
    io.object("task", draft.task, languageFields);
    std::optional subject = draft.subject;
    subjectField(io, subject);
    draft.subject = subject.value_or(draft.subject);
    io.number("minutes", draft.minutes, INT32_MIN, INT32_MAX);
    draft.begin = std::max(draft.begin, sim::Time{});
    io.nanoseconds("beginNs", draft.begin.ns);
    io.list("pins", draft.pins, [&](FieldIo& item, Pin& pin) {
        pinFields(item, pin);
        item.check(draft.pin(pin.id) == &pin,
                   MAQUETA_TEXT("Refusals", "two steps are called \"{name}\""), pin.id);
    });
    io.list("goals", draft.goals, draftGoalFields);
    io.list("rules", draft.rules, draftGoalFields);
    io.list("hints", draft.hints, [](FieldIo& item, Hint& hint) {
        item.object("text", hint.text, languageFields);
        item.number(brief("goal"), hint.goal, 0, INT64_MAX);
    });
    io.list("hintTimes", draft.hintTimes, momentFields);
    io.object("tools", draft.tools, [](FieldIo& flags, Tools& tools) {
        if (flags.reads()) tools = {.workloads = false, .terminal = false};
        for (const auto& [name, tool] : toolNames)
            flags.field(std::string(name).c_str(), tools.*tool);
    });
    if (io.has("origin", draft.origin != nullptr))
        io.object("origin", document::detached(draft.origin), openedLessonFields);
    io.list("pairs", draft.pairs, languageFields);
    io.field("id", draft.id);
    if (io.has("handedOut", draft.handedOut != nullptr))
        lessonField(io, "handedOut", document::detached(draft.handedOut));
}

} // namespace

base::Json toJson(const Draft& draft) {
    return document::writeFields(draft, draftFields);
}

base::Result<Draft> draftFromJson(const base::Json& json) {
    return document::readFields<Draft>(json, {MAQUETA_TEXT("Recording", "recording")}, draftFields);
}

} // namespace maqueta::lessons
