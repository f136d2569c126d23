#include "app/playback/charts/chart_maker.h"

#include "app/playback/charts/lane_choice.h"
#include "app/playback/charts/lanes.h"
#include "story/judging/visit_checks.h"
#include "story/words.h"
#include "views/canvas/object_ids.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <algorithm>
#include <cmath>

namespace maqueta::app {
namespace {

using views::ChartData;
using views::ChartScope;
using views::ChartText;

bool isStoryInUnknownPast(const Moment& moment) {
    return moment.story && moment.unknownPast.contains(*moment.story->action);
}

bool liesInUnknownPast(const Moment& moment, ChartScope scope) {
    if (scope == ChartScope::Story && isStoryInUnknownPast(moment)) return true;
    return moment.unknownPast.until > sim::Time{} && moment.series->size() < 2;
}

double endOfMeasurements(const Moment& moment) {
    const double now = std::floor(moment.frame.picture->now.seconds());
    return moment.series->empty() ? now : std::max(now, secondOfSample(moment.series->back().at));
}

// A story that has not reached its goal goes on, and so may that of a compared branch.
double endOfStory(const Moment& moment) {
    constexpr double toMeasureAgain = 30; // Two rounds of an autoscaler.
    const story::Story& story = *moment.story;
    sim::Time last = story.steps.empty() ? story.action->at : story.steps.back()->beat->at;
    for (const auto& time :
         {story.tally.lastPodReady, story.tally.lastPodEnded, story.tally.lastPodDeleted})
        last = std::max(last, time.value_or(last));

    const story::Outcome outcome = moment.conclusion.outcome.value_or(story::Outcome::Open);
    const bool isDrained =
        story.goal == story::Goal::Drain && story.answer && outcome != story::Outcome::Open;
    const bool goesOn = (outcome != story::Outcome::Met && !isDrained) || moment.comparison;
    if (goesOn) last = std::max(last, moment.frame.picture->now);
    return last.seconds() + (story.goal == story::Goal::Load ? toMeasureAgain : 0);
}

// The margins show how things were before and after, and hold samples however sparse those are.
void spanStory(ChartData& chart, const Moment& moment, double end) {
    const story::Story& story = *moment.story;
    const double begin = story.action->at.seconds();
    const double betweenSamples = (chart.to - chart.from) / double(moment.series->size() + 1);
    const double margin = std::max({3.0, (end - begin) / 8, 3 * betweenSamples});
    const double interval = views::roundInterval(margin / 2);

    chart.from = std::max(std::floor(moment.unknownPast.until.seconds()),
                          interval * std::floor((begin - margin) / interval));
    chart.to = std::min(end + margin, std::max(chart.to, begin + margin));
    chart.earliestClick = (story.action->at + sim::microseconds(1)).seconds(); // Survives rounding.

    for (const auto& step : story.steps) {
        const bool decisive = step->milestone == story::Milestone::Dropped ||
                              step->milestone == story::Milestone::Autoscaled;
        chart.marks.push_back({step->beat->at.seconds(), views::sentenceText(step->title),
                               step->beat->seq, decisive});
    }
}

void markActions(ChartData& chart, const Moment& moment) {
    for (const JudgedAction& action : moment.actions)
        if (const cluster::Beat& beat = *action.story->action; beat.at.seconds() >= chart.from)
            chart.marks.push_back({beat.at.seconds(), action.title, beat.seq});

    constexpr std::ptrdiff_t mostMarks = 9;
    if (std::ssize(chart.marks) > mostMarks)
        chart.marks.erase(chart.marks.begin(), chart.marks.end() - mostMarks);
}

ChartData timeAxisOf(const Moment& moment, ChartScope scope) {
    constexpr double startUp = 30; // Its messages would dwarf all later ones.
    ChartData chart;
    chart.from =
        std::floor(std::max(moment.frame.film->begin(), moment.unknownPast.until).seconds());
    chart.to = std::max(chart.from + 1, endOfMeasurements(moment));

    const bool hasStory = moment.story && !moment.story->isSetUp && !isStoryInUnknownPast(moment);
    if (scope == ChartScope::Story) {
        spanStory(chart, moment, endOfStory(moment));
    } else if (scope == ChartScope::ControlPlane && hasStory) {
        spanStory(chart, moment, chart.to);
    } else {
        if (scope == ChartScope::ControlPlane && chart.to >= 2 * startUp)
            chart.from = std::max(chart.from, startUp);
        markActions(chart, moment);
    }

    if (!chart.marks.empty()) chart.to = std::max(chart.to, chart.marks.back().at);

    // The axis grows in jumps, so that the chart stands still while time runs.
    const double jump = views::roundInterval((chart.to - chart.from) / 20);
    chart.to = jump * std::ceil(chart.to / jump);
    return chart;
}

QString titleOfChart(const Moment& moment, const ChartChoice& choice) {
    switch (choice.scope) {
    case ChartScope::Story: return views::sentenceText(story::titleOf(*moment.story));
    case ChartScope::Selection:
        return choice.selected.empty()
                   ? ChartText::tr("Whole cluster")
                   : views::toQString(choice.selected.kind + ' ' + choice.selected.name);
    case ChartScope::Autoscaler: return ChartText::tr("Autoscaler");
    case ChartScope::ControlPlane: return ChartText::tr("Control plane");
    case ChartScope::WholeRun: break;
    }
    return ChartText::tr("Whole run");
}

// Returns what the story's conclusion says, where that is about the same visits as the lane. It
// is not if the lane goes on beyond the picture, or shows losses of other actions.
std::optional<story::LostVisits>
toldLossOf(const views::ChartLane& visits, const story::Story* story, const cluster::Picture& now) {
    if (!story || visits.areas.empty() || story->meanwhile.actedAgain) return {};

    const bool isOfStory = visits.areas.front().upper.front().to > story->action->at.seconds() &&
                           visits.areas.back().upper.back().to <= now.now.seconds() + 1;
    const story::LostVisits lost = story::lostVisitsOf(*story, now);
    return isOfStory && lost.count > 0 ? std::optional(lost) : std::nullopt;
}

void takeLossFromStory(ChartData& chart, const Moment& moment) {
    const auto visits = std::ranges::find_if(chart.lanes, isOfVisits);
    if (visits == chart.lanes.end()) return;

    const story::Story* story = moment.story.get();
    const cluster::Picture& now = *moment.frame.picture;
    if (const auto lost = toldLossOf(*visits, story, now)) setTotalLoss(*visits, lost->count);

    const auto outage = story ? story::lostVisitsOf(*story, now).outage : std::nullopt;
    if (!outage) return;
    const double began = story->action->at.seconds();
    const QString length = views::sentenceText(story::spanOf(*outage));
    chart.outage = {began, began + outage->seconds(),
                    ChartText::tr("visits fail for %1").arg(length), length};
}

views::ChartLane visitsOfBranch(views::ChartLane visits, const QString& branch,
                                const story::Story* story, const cluster::Picture& now) {
    const auto told = toldLossOf(visits, story, now);
    const std::int64_t lost = told ? told->count : lossInAreas(visits);
    setTotalLoss(visits, lost);

    visits.title = branch;
    visits.subtitle = ChartText::tr("failed visits: %1").arg(lost);
    return visits;
}

// Each branch gets a lane of visits, because two red areas in one would hide each other. Any other
// lane gets the other branch's first line. All of its lines would be too many.
void addComparedBranch(ChartData& chart, const Moment& moment,
                       const std::vector<views::ChartLane>& other) {
    constexpr std::size_t mostLanes = 3;
    const Comparison& compared = *moment.comparison;
    std::vector<views::ChartLane> visits, rest;
    for (std::size_t i = 0; i < std::min(chart.lanes.size(), other.size()); ++i) {
        if (isOfVisits(chart.lanes[i])) {
            visits = {visitsOfBranch(chart.lanes[i], moment.branch, moment.story.get(),
                                     *moment.frame.picture),
                      visitsOfBranch(other[i], compared.name, compared.story.get(),
                                     *compared.frame.picture)};
            continue;
        }
        rest.push_back(chart.lanes[i]);
        rest.back().lines.push_back({ChartText::tr("in %1").arg(compared.name),
                                     other[i].lines.front().curve, views::Tone::Partitioned,
                                     Qt::DashDotLine});
    }

    rest.resize(std::min(rest.size(), mostLanes - visits.size()));
    chart.lanes = std::move(rest);
    chart.lanes.insert(chart.lanes.end(), visits.begin(), visits.end());
}

// A lane is about its first line, so that one stays. The others keep their values for the table.
void hideLinesOfZero(std::vector<views::ChartLane>& lanes) {
    for (views::ChartLane& lane : lanes)
        for (std::size_t i = 1; i < lane.lines.size(); ++i)
            if (views::highestOf(lane.lines[i].curve) == 0) lane.lines[i].drawn = false;
}

} // namespace

api::ObjectId chartedObject(const views::Part& part) {
    using Kind = views::Part::Kind;
    if (part.kind == Kind::Machine || part.kind == Kind::Process)
        return {"Node", {}, part.machine.toStdString()};
    if (part.kind == Kind::Pod || part.kind == Kind::Object) return views::idOf(part.object);
    return {};
}

bool isMeasured(const Moment& moment, const api::ObjectId& id) {
    if (id.kind == "Pod" && moment.frame.picture->pod(id.ns, id.name)) return true;
    if (id.kind == "Node" && moment.frame.picture->machine(id.name)) return true;
    return !moment.usage.of(id.kind, id.ns, id.name).empty() ||
           !moment.usage.podsOf(id.kind, id.ns, id.name).empty();
}

ChartData chartOf(const Moment& moment, ChartChoice choice) {
    if (choice.scope == ChartScope::Story && !moment.story) choice.scope = ChartScope::WholeRun;
    if (!isMeasured(moment, choice.selected)) choice.selected = {};

    if (liesInUnknownPast(moment, choice.scope)) {
        ChartData refused;
        refused.title = titleOfChart(moment, choice);
        refused.refusal = ChartText::tr("There is no chart: %1.")
                              .arg(views::errorText(moment.unknownPast.refusal()));
        return refused;
    }

    ChartData chart = timeAxisOf(moment, choice.scope);
    chart.title = titleOfChart(moment, choice);
    const Measurements own(*moment.series, moment.usage, chart.from, chart.to);
    if (!moment.comparison) {
        chart.lanes = chooseLanes(moment, choice, own, own.hasVisits());
        hideLinesOfZero(chart.lanes);
        if (choice.scope == ChartScope::Story) takeLossFromStory(chart, moment);
        return chart;
    }

    const Comparison& compared = *moment.comparison;
    const Measurements other(compared.series, compared.usage, chart.from, chart.to);
    const bool withVisits = own.hasVisits() || other.hasVisits();
    chart.lanes = chooseLanes(moment, choice, own, withVisits);
    hideLinesOfZero(chart.lanes);
    addComparedBranch(chart, moment, chooseLanes(moment, choice, other, withVisits));
    return chart;
}

} // namespace maqueta::app
