#include "app/playback/goal.h"

#include "cluster/query/beat_pattern.h"
#include "expectations/expectation.h"
#include "views/canvas/words.h"
#include "views/style/trace_words.h"

#include <QCoreApplication>

namespace maqueta::app {

using cluster::BeatKind;
using views::Part;

namespace {

struct GoalInfo {
    const char* text;
    const char* missed;
    std::vector<BeatKind> beats = {};
};

// The rows stand in the order of Goal::Kind.
const GoalInfo& goalInfo(const Goal& goal) {
    static const GoalInfo rows[] = {
        {QT_TRANSLATE_NOOP("Goal", "a pod is Ready"),
         QT_TRANSLATE_NOOP("Goal", "For the next hour, no pod becomes Ready."),
         {BeatKind::PodReady}},
        {QT_TRANSLATE_NOOP("Goal", "a leader is elected"),
         QT_TRANSLATE_NOOP("Goal", "For the next hour, no leader is elected."),
         {BeatKind::LeaderElected}},
        {QT_TRANSLATE_NOOP("Goal", "a node is NotReady"),
         QT_TRANSLATE_NOOP("Goal", "For the next hour, no node becomes NotReady."),
         {BeatKind::NodeNotReady}},
        {QT_TRANSLATE_NOOP("Goal", "a rollout is done"),
         QT_TRANSLATE_NOOP("Goal", "For the next hour, no rollout ends."),
         {BeatKind::RolloutComplete, BeatKind::RolloutFailed}},
        {QT_TRANSLATE_NOOP("Goal", "the clock shows %1"), ""},
        {QT_TRANSLATE_NOOP("Goal", "%1 changes"),
         QT_TRANSLATE_NOOP("Goal", "For the next hour, nothing changes about %1.")},
        {"%1", QT_TRANSLATE_NOOP("Goal", "For the next hour, this does not come true: %1.")},
        {"%1", QT_TRANSLATE_NOOP("Goal", "This is true already: %1.")},
    };
    return rows[static_cast<std::size_t>(goal.kind)];
}

QString inGoalWords(const char* text, const Goal& goal) {
    return QCoreApplication::translate("Goal", text)
        .replace(QLatin1String("%1"),
                 goal.expected ? views::sentenceText(expectations::sentenceOf(*goal.expected))
                 : goal.kind == Goal::Kind::Moment ? views::clockLabel(goal.at)
                                                   : views::partName(goal.part));
}

} // namespace

QString goalText(const Goal& goal) {
    return inGoalWords(goalInfo(goal).text, goal);
}

QString goalMissed(const Goal& goal) {
    return inGoalWords(goalInfo(goal).missed, goal);
}

cluster::PredicateRef predicateOf(const Goal& goal, const cluster::Picture& now) {
    const auto any = std::make_shared<cluster::AnyOf>();
    const auto alternative = [&]() -> cluster::BeatPattern& {
        const auto pattern = std::make_shared<cluster::BeatPattern>();
        any->alternatives.push_back(pattern);
        return *pattern;
    };
    if (!goalInfo(goal).beats.empty()) alternative().kinds = goalInfo(goal).beats;
    if (goal.kind != Goal::Kind::PartChanges) return any;
    const Part& part = goal.part;
    const std::string machine = part.machine.toStdString();
    if (!part.object.name.isEmpty()) alternative().fields = {{"object", part.object.text()}};
    if (part.kind == Part::Kind::Machine) {
        alternative().fields = {{"object", "Node " + machine}};
        if (const auto* m = now.machine(machine); m && m->id.valid()) alternative().machine = m->id;
    }
    if (part.kind == Part::Kind::Process)
        for (const cluster::ProcessPicture& p : now.processes)
            if (p.kind == part.process && now.machines[p.machine].spec.name == machine)
                alternative().process = p.id;
    return any;
}

} // namespace maqueta::app
