// Writes and reads a draft. It checks the shape alone, because a draft may be unfinished.
#include "lessons/performance.h"
#include "lessons/reader.h"
#include "lessons/recording/draft.h"
#include "lessons/write.h"

#include <algorithm>

namespace maqueta::lessons {
namespace {

using base::Fields;
using base::Json;

constexpr std::array<std::pair<const char*, Words Draft::*>, 7> draftWords{
    {{"title", &Draft::title},
     {"subtitle", &Draft::subtitle},
     {"introBold", &Draft::introBold},
     {"introRest", &Draft::introRest},
     {"note", &Draft::note},
     {"nowYou", &Draft::nowYou},
     {"task", &Draft::task}}};
constexpr std::array<std::string_view, 4> pinKindNames{"sentence", "question", "turn", "end"};
constexpr std::array<std::string_view, 3> actRoleNames{"hidden", "watched", "solution"};

template <class Names, class Enum>
std::string_view nameIn(const Names& names, Enum value) {
    return names[static_cast<std::size_t>(value)];
}

template <class PartOfLesson>
Json drafted(const PartOfLesson& part) {
    return written(part);
}

Json drafted(sim::Time at) {
    return {{"atNs", at.ns}};
}

Json drafted(const Spot& spot) {
    return {{"atNs", spot.at.ns}, {"record", spot.seq}};
}

Json drafted(const OpenedLesson::Act& act) {
    return {{"atNs", act.at.ns},
            {"role", nameIn(actRoleNames, act.role)},
            {"done", act.done},
            {"do", act.written.what},
            {"after", act.written.at.beat},
            {"afterNs", act.written.at.after.ns}};
}

Json drafted(const Pin& pin);

template <class T>
Json drafted(const std::vector<T>& list) {
    Json json = Json::array();
    for (const T& item : list) json.push_back(drafted(item));
    return json;
}

Json drafted(const Pin& pin) {
    Json json{{"id", pin.id},
              {"kind", nameIn(pinKindNames, pin.kind)},
              {"skip", pin.anchor.skip},
              {"afterNs", pin.anchor.after.ns},
              {"atNs", pin.anchor.was.ns},
              {"object", pin.anchor.object},
              {"bold", drafted(pin.bold)},
              {"rest", drafted(pin.rest)},
              {"eye", pin.eye},
              {"question", drafted(pin.question.text)},
              {"answers", drafted(pin.question.answers)},
              {"why", drafted(pin.question.why)},
              {"written", Json::array()}};
    if (pin.anchor.beat) json["when"] = toJson(*pin.anchor.beat);
    if (pin.subject) json["subject"] = nameIn(cluster::subjectNames, *pin.subject);
    for (const auto& [shown, text] : pin.written)
        json["written"].push_back({{"shown", shown}, {"text", text}});
    return json;
}

class DraftReader {
public:
    base::Result<Draft> read(const Json& json) {
        Fields f(json, {MAQUETA_TEXT("Recording", "recording")});
        if (const base::Status status = checkFormatNumber(f, draftFormat); !status)
            return status.error();
        Draft out;
        for (const auto& [name, member] : draftWords) out.*member = words(f, name);
        out.subject = cluster::subjectNamed(f.text("subject")).value_or(out.subject);
        out.minutes = static_cast<int>(f.number("minutes", 0, INT32_MIN, INT32_MAX));
        out.begin = {nanoseconds(f, "beginNs")};
        each(f, "pins", [&](Fields& p) {
            Pin one = pin(p);
            if (out.pin(one.id))
                p.fail(Fields::about(MAQUETA_TEXT("Refusals", "two steps are called \"{name}\""),
                                     one.id));
            out.pins.push_back(std::move(one));
        });
        each(f, "goals", [&](Fields& g) { out.goals.push_back(goal(g)); });
        each(f, "rules", [&](Fields& g) { out.rules.push_back(goal(g)); });
        each(f, "hints", [&](Fields& h) {
            out.hints.push_back({words(h, "text"), count(h, "goal")});
        });
        each(f, "hintTimes", [&](Fields& t) { out.hintTimes.push_back({nanoseconds(t, "atNs")}); });
        reader_.object(f, "tools", [&](Fields& t) {
            Tools& tools = out.tools.emplace();
            for (const auto& [name, tool] : toolNames)
                tools.*tool = t.flag(std::string(name).c_str(), false);
        });
        reader_.object(f, "origin", [&](Fields& o) {
            out.origin = std::make_shared<const OpenedLesson>(origin(o));
        });
        each(f, "pairs", [&](Fields& w) { out.pairs.push_back({w.text("en"), w.text("es")}); });
        out.id = f.text("id");
        if (const Json* lesson = f.find("handedOut"))
            out.handedOut = std::make_shared<const Lesson>(valueOr(lessonFromJson(*lesson, {}), f));
        reader_.take(f);
        if (const auto& error = reader_.error()) return *error;
        return out;
    }

private:
    void each(Fields& f, const char* name, const std::function<void(Fields&)>& item) {
        reader_.each(f, name, SIZE_MAX, item);
    }
    Words words(Fields& f, const char* name) {
        Words out;
        reader_.object(f, name, [&](Fields& w) { out = {w.text("en"), w.text("es")}; });
        return out;
    }
    static std::int64_t nanoseconds(Fields& f, const char* name) {
        return f.number(name, 0, 0, sim::longestRun.ns);
    }
    static std::size_t count(Fields& f, const char* name) {
        return static_cast<std::size_t>(f.number(name, 0, 0, INT64_MAX));
    }
    static Json tree(Fields& f, const char* name) {
        const Json* value = f.find(name);
        return value ? *value : Json();
    }
    template <class Enum, class Names>
    static Enum choice(Fields& f, const char* name, const Names& names) {
        const std::string given = f.needText(name);
        const auto found = std::ranges::find(names, given);
        if (found != names.end()) return static_cast<Enum>(found - names.begin());
        f.fail(
            Fields::about(MAQUETA_TEXT("Refusals", "there is no field called \"{name}\""), given));
        return {};
    }
    template <class T>
    static T valueOr(base::Result<T> result, Fields& f) {
        if (result) return *std::move(result);
        f.fail(sentenceOf(result.error()));
        return {};
    }

    Pin pin(Fields& f) {
        Pin out{.id = f.needText("id"), .kind = choice<Pin::Kind>(f, "kind", pinKindNames)};
        if (const Json* when = f.find("when")) out.anchor.beat = valueOr(patternFromJson(*when), f);
        out.anchor.skip = static_cast<int>(f.number("skip", 0, 0, INT32_MAX));
        out.anchor.after = {nanoseconds(f, "afterNs")};
        out.anchor.was = {nanoseconds(f, "atNs")};
        out.anchor.object = f.text("object");
        out.bold = words(f, "bold");
        out.rest = words(f, "rest");
        out.eye = f.texts("eye");
        out.subject = cluster::subjectNamed(f.text("subject"));
        out.question.text = words(f, "question");
        out.question.why = words(f, "why");
        each(f, "answers", [&](Fields& a) {
            out.question.answers.push_back(
                {words(a, "text"), a.text("part"), a.flag("right", false)});
        });
        each(f, "written", [&](Fields& w) { out.written[w.text("shown")] = w.text("text"); });
        return out;
    }

    Goal goal(Fields& f) {
        Goal out = valueOr(goalOf(tree(f, "expect")), f);
        out.text = words(f, "text");
        out.part = f.text("part");
        out.needs = count(f, "needs");
        return out;
    }

    OpenedLesson origin(Fields& f) {
        OpenedLesson out;
        out.lesson = valueOr(lessonFromJson(tree(f, "lesson"), {}), f);
        out.introBold = words(f, "introBold");
        out.introRest = words(f, "introRest");
        out.begin = {nanoseconds(f, "beginNs")};
        out.turn = {nanoseconds(f, "turnNs")};
        each(f, "beats", [&](Fields& b) {
            out.beats.push_back({{nanoseconds(b, "atNs")}, count(b, "record")});
        });
        out.beats.resize(out.lesson.beats.size());
        each(f, "acts", [&](Fields& a) {
            out.acts.push_back({{nanoseconds(a, "atNs")},
                                choice<ActRole>(a, "role", actRoleNames),
                                tree(a, "done"),
                                {{a.text("after"), {nanoseconds(a, "afterNs")}}, tree(a, "do")}});
        });
        return out;
    }

    Reader reader_;
};

} // namespace

Json toJson(const Draft& draft) {
    Json json{{"format", draftFormat},
              {"subject", nameIn(cluster::subjectNames, draft.subject)},
              {"minutes", draft.minutes},
              {"beginNs", std::max<std::int64_t>(draft.begin.ns, 0)},
              {"pins", drafted(draft.pins)},
              {"goals", drafted(draft.goals)},
              {"rules", drafted(draft.rules)},
              {"hints", drafted(draft.hints)},
              {"hintTimes", drafted(draft.hintTimes)},
              {"pairs", drafted(draft.pairs)},
              {"id", draft.id}};
    if (draft.handedOut) json["handedOut"] = toJson(*draft.handedOut);
    for (const auto& [name, member] : draftWords) json[name] = drafted(draft.*member);
    if (draft.tools)
        for (const auto& [name, tool] : toolNames)
            json["tools"][std::string(name)] = *draft.tools.*tool;
    if (const OpenedLesson* origin = draft.origin.get())
        json["origin"] = {{"lesson", toJson(origin->lesson)},
                          {"introBold", drafted(origin->introBold)},
                          {"introRest", drafted(origin->introRest)},
                          {"beginNs", origin->begin.ns},
                          {"turnNs", origin->turn.ns},
                          {"beats", drafted(origin->beats)},
                          {"acts", drafted(origin->acts)}};
    return json;
}

base::Result<Draft> draftFromJson(const Json& json) {
    return DraftReader().read(json);
}

} // namespace maqueta::lessons
