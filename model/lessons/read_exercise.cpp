// Reads what makes a lesson an exercise.
#include "lessons/performance.h"
#include "lessons/reader.h"

namespace maqueta::lessons {
namespace {

using base::Fields;

// `earlier` is the number of goals that it may need.
Goal readGoal(Reader& reader, Fields& f, std::size_t earlier) {
    const base::Json* expect = f.find("expect");
    if (!expect) f.fail(Fields::about(MAQUETA_TEXT("Refusals", "{name} is missing"), "expect"));
    auto goal = goalOf(expect ? *expect : base::Json());
    if (!goal) f.fail(sentenceOf(goal.error()));
    Goal out = goal ? *std::move(goal) : Goal{};
    out.text = reader.words(f, "text");
    out.part = f.text("part");
    out.needs = static_cast<std::size_t>(f.number("needs", 0, 0, static_cast<int>(earlier)));
    return out;
}

Tools readTools(Fields& f) {
    if (!f.has("tools")) return {};
    Tools out{.workloads = false, .terminal = false};
    for (const std::string& name : f.texts("tools")) {
        const auto tool = std::find_if(toolNames.begin(), toolNames.end(),
                                       [&](const auto& one) { return one.first == name; });
        if (tool != toolNames.end())
            out.*tool->second = true;
        else
            f.fail({MAQUETA_TEXT("Refusals", "{name} is \"{given}\", and can be: {known}"),
                    {{"name", "tools"},
                     {"given", name},
                     {"known", "workloads, terminal, machines, faults, diagnoses"}}});
    }
    return out;
}

Solution readSolution(Reader& reader, Fields& f) {
    Solution out{reader.timedActs(f, "acts"), Reader::milliseconds(f, "lengthMs"), f.text("says")};
    const sim::Duration last = out.acts.empty() ? sim::Duration{} : out.acts.back().at.after;
    out.length = f.has("lengthMs") ? std::max(out.length, last) : last + sim::minutes(2);
    return out;
}

} // namespace

base::Result<Goal> goalOf(base::Json expect) {
    Goal goal;
    goal.expect = std::move(expect);
    Fields f(goal.expect, base::verbatim("expect"));
    goal.expectation = expectations::readExpectation(f);
    if (goal.expectation.within.ns > 0)
        f.fail({MAQUETA_TEXT(
            "Refusals",
            "a goal has no \"within\", because the student decides when the work ends")});
    f.nothingElse();
    if (const auto& error = f.error()) return *error;
    return goal;
}

Exercise readExercise(Reader& reader, Fields& f) {
    Exercise out;
    reader.object(f, "turn", [&](Fields& t) { out.turn = Reader::timing(t); });
    out.task = reader.needWords(f, "task");
    reader.each(f, "goals", mostGoals, [&](Fields& g) {
        Goal goal = readGoal(reader, g, out.goals.size());
        if (goal.needs > 0 && out.goals[goal.needs - 1].expectation.lose)
            g.fail({MAQUETA_TEXT("Refusals", "a goal cannot wait for a trial")});
        out.goals.push_back(std::move(goal));
    });
    if (out.goals.empty()) f.fail({MAQUETA_TEXT("Refusals", "an exercise needs a goal")});
    reader.each(f, "rules", mostRules, [&](Fields& r) {
        out.rules.push_back(readGoal(reader, r, 0));
        const expectations::Expectation& expected = out.rules.back().expectation;
        if (expected.lose || expected.lasting.ns > 0)
            r.fail({MAQUETA_TEXT(
                "Refusals", "a rule holds all the time, so it is no trial and has no \"for\"")});
    });
    reader.each(f, "hints", mostHints, [&](Fields& h) {
        const std::int64_t goal = h.number("goal", 0, 0, std::ssize(out.goals));
        out.hints.push_back({reader.needWords(h, "text"), static_cast<std::size_t>(goal)});
    });
    out.tools = readTools(f);
    reader.object(f, "solution", [&](Fields& s) { out.solution = readSolution(reader, s); });
    reader.each(f, "mistakes", mostHints,
                [&](Fields& m) { out.mistakes.push_back(readSolution(reader, m)); });
    return out;
}

} // namespace maqueta::lessons
