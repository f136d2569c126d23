#include "app/playback/charts/lanes.h"

#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::app {
namespace {

using cluster::TransitKind;
using history::Usage;
using views::ChartArea;
using views::ChartCurve;
using views::ChartLane;
using views::chartNumber;
using views::ChartText;
using views::Tone;
using Sample = Measurements::Sample;

double sizeOfArea(const ChartArea& area) {
    double size = 0;
    for (std::size_t i = 0; i < area.upper.size(); ++i)
        size +=
            (area.upper[i].value - area.lower[i].value) * (area.upper[i].to - area.upper[i].from);
    return size;
}

double depthOfArea(const ChartArea& area) {
    double depth = 0;
    for (std::size_t i = 0; i < area.upper.size(); ++i)
        depth = std::max(depth, area.upper[i].value - area.lower[i].value);
    return depth;
}

ChartLane resourceLane(const Measurements& measured, const api::ObjectId& id, const QString& title,
                       Usage::Amount used, Usage::Amount requested) {
    const Usage::Points& points = measured.usage().of(id.kind, id.ns, id.name);
    return {
        title,
        id.name.empty() ? ChartText::tr("whole cluster") : views::toQString(id.name),
        {{ChartText::tr("used"), measured.track(points, used), Tone::Leader},
         {ChartText::tr("requested"), measured.track(points, requested), Tone::Ink, Qt::DashLine}}};
}

// A deleted autoscaler measures nothing, although its track has zeros.
ChartCurve autoscalerCurve(const Measurements& measured, const cluster::AutoscalerPicture& scaler,
                           Usage::Scaling column) {
    Usage::Points points = measured.usage().of("HorizontalPodAutoscaler", scaler.ns, scaler.name);
    for (Usage::Point& point : points)
        if (point.values == Usage::Values{}) point.values.fill(Usage::unknown);
    return measured.track(points, column);
}

// Before its track begins, it had no pods.
ChartCurve readyCurve(const Measurements& measured, const api::ObjectId& owner) {
    Usage::Points points = measured.usage().podsOf(owner.kind, owner.ns, owner.name);
    if (!points.empty()) points.insert(points.begin(), Usage::Point{});
    return measured.track(points, Usage::Ready);
}

// Without answers there is no latency, and the last one must not pass for the present one.
ChartLane latencyLane(const Measurements& measured, ChartLane lane) {
    lane.unit = " ms";
    const ChartCurve& curve = lane.lines.front().curve;
    if (!curve.empty() && curve.back().to < measured.end())
        lane.subtitle = ChartText::tr("none since %1").arg(views::chartTime(curve.back().to));
    return lane;
}

} // namespace

ChartLane visitsLane(const Measurements& measured) {
    const ChartCurve answered = measured.visits(&Sample::answeredVisits);
    const ChartCurve ended = measured.visits(
        [](const Sample& sample) { return sample.answeredVisits + sample.failedVisits; });

    ChartLane lane{ChartText::tr("Visits"),
                   ChartText::tr("each second"),
                   {{ChartText::tr("answered"), answered, Tone::Running},
                    {.name = ChartText::tr("failed"),
                     .curve = measured.visits(&Sample::failedVisits),
                     .drawn = false}},
                   areasBetween(ended, answered)};
    for (ChartArea& area : lane.areas) {
        area.tone = Tone::Failed;
        area.figure = ChartText::tr("%1 failed").arg(qRound64(sizeOfArea(area)));
    }
    return lane;
}

bool isOfVisits(const ChartLane& lane) {
    return lane.title == ChartText::tr("Visits");
}

void setTotalLoss(ChartLane& visits, std::int64_t lost) {
    if (visits.areas.empty()) return;

    for (ChartArea& area : visits.areas) area.figure.clear();
    const QString figure =
        visits.areas.size() > 1 ? ChartText::tr("%1 failed in all") : ChartText::tr("%1 failed");
    std::ranges::max_element(visits.areas, {}, sizeOfArea)->figure = figure.arg(lost);
}

std::int64_t lossInAreas(const ChartLane& visits) {
    double lost = 0;
    for (const ChartArea& area : visits.areas) lost += sizeOfArea(area);
    return qRound64(lost);
}

ChartLane responseTimeLane(const Measurements& measured) {
    return latencyLane(
        measured, {ChartText::tr("Response time"),
                   ChartText::tr("of visits, in ms"),
                   {{ChartText::tr("median"), measured.milliseconds(&Sample::median), Tone::Leader},
                    {"p99", measured.milliseconds(&Sample::p99), Tone::Ink, Qt::DotLine}}});
}

ChartLane podStatesLane(const Measurements& measured) {
    return {
        ChartText::tr("Pods"),
        ChartText::tr("as the API has them"),
        {{ChartText::tr("Ready"), measured.pods(&Sample::ready), Tone::Running},
         {ChartText::tr("waiting"), measured.pods(&Sample::waiting), Tone::Pending, Qt::DotLine},
         {ChartText::tr("starting"), measured.pods(&Sample::starting), Tone::Leader, Qt::DashLine},
         {ChartText::tr("not ready"), measured.pods(&Sample::notReady), Tone::Failed,
          Qt::DashDotLine}}};
}

ChartLane runningPodsLane(const Measurements& measured) {
    const Usage::Points& points = measured.usage().podsOf("Cluster", {}, {});
    const ChartCurve running = measured.track(points, Usage::Running);
    const ChartCurve ready = measured.track(points, Usage::Ready);

    ChartLane lane{ChartText::tr("Pods"),
                   ChartText::tr("that really run"),
                   {{ChartText::tr("running"), running},
                    {ChartText::tr("Ready"), ready, Tone::Pending, Qt::DashLine}},
                   areasBetween(ready, running)};
    for (ChartArea& area : lane.areas)
        area.figure = ChartText::tr("in this gap, Kubernetes counts %1 Ready")
                          .arg(chartNumber(views::highestOf(area.upper)));
    return lane;
}

ChartLane readyPodsLane(const Measurements& measured, const api::ObjectId& workload, int hue,
                        Usage::PodCount target) {
    const Usage::Points& points =
        measured.usage().podsOf(workload.kind, workload.ns, workload.name);
    const ChartCurve ready = readyCurve(measured, workload);
    const ChartCurve wanted = measured.track(points, target);
    const QString name =
        target == Usage::Desired ? ChartText::tr("desired") : ChartText::tr("least allowed");

    ChartLane lane{ChartText::tr("Ready pods"),
                   views::toQString(workload.name),
                   {{.name = ChartText::tr("Ready"), .curve = ready, .hue = hue},
                    {name, wanted, Tone::Pending, Qt::DashLine}},
                   areasBetween(wanted, ready)};
    for (ChartArea& area : lane.areas)
        area.figure = ChartText::tr("%1 too few").arg(chartNumber(depthOfArea(area)));

    const bool keptTheLeast =
        target == Usage::LeastAllowed && wanted.size() == 1 && lane.areas.empty();
    if (keptTheLeast)
        lane.subtitle = ChartText::tr("never below %1").arg(chartNumber(wanted.front().value));
    return lane;
}

ChartLane revisionsLane(const Measurements& measured, const cluster::WorkloadPicture& deployment,
                        int hue) {
    constexpr std::size_t mostRevisions = 3;
    ChartLane lane{views::toQString(deployment.name), ChartText::tr("Ready, by ReplicaSet"), {}};

    for (const cluster::ReplicaSetPicture& set : deployment.replicaSets) {
        const ChartCurve ready = readyCurve(measured, {"ReplicaSet", deployment.ns, set.name});
        const bool hadPods = !ready.empty() && ready.front().value > 0;
        const QString newest =
            hadPods ? ChartText::tr("of revision %1") : ChartText::tr("new (revision %1)");
        if (lane.lines.empty())
            lane.lines.push_back({.name = newest.arg(set.revision), .curve = ready, .hue = hue});
        else if (views::highestOf(ready) > 0 && lane.lines.size() < mostRevisions)
            lane.lines.push_back({ChartText::tr("old (revision %1)").arg(set.revision), ready,
                                  Tone::InkSoft, Qt::DashLine});
    }
    return lane;
}

ChartLane cpuLane(const Measurements& measured, const api::ObjectId& id) {
    return resourceLane(measured, id, ChartText::tr("CPU, millicores"), Usage::CpuUsed,
                        Usage::CpuRequested);
}

ChartLane memoryLane(const Measurements& measured, const api::ObjectId& id) {
    return resourceLane(measured, id, ChartText::tr("Memory, MiB"), Usage::MemoryUsed,
                        Usage::MemoryRequested);
}

ChartLane loadLane(const Measurements& measured, const cluster::AutoscalerPicture& scaler) {
    const ChartCurve use = autoscalerCurve(measured, scaler, Usage::Use);
    const ChartCurve target = autoscalerCurve(measured, scaler, Usage::Aim);

    ChartLane lane{ChartText::tr("Load per pod"),
                   scaler.aim.ends_with('%') ? ChartText::tr("in % of its request")
                                             : ChartText::tr("in % of the target"),
                   {{ChartText::tr("measured"), use},
                    {ChartText::tr("target"), target, Tone::Pending, Qt::DashLine}},
                   areasBetween(use, target),
                   " %"};
    for (ChartArea& area : lane.areas)
        area.figure = chartNumber(views::highestOf(area.upper)) + lane.unit;
    return lane;
}

ChartLane replicasLane(const Measurements& measured, const cluster::AutoscalerPicture& scaler) {
    const auto curve = [&](Usage::Scaling column) {
        return autoscalerCurve(measured, scaler, column);
    };
    return {ChartText::tr("Replicas"),
            scaler.name.empty() ? ChartText::tr("no autoscaler") : views::toQString(scaler.name),
            {{ChartText::tr("current"), curve(Usage::Current), Tone::Running},
             {ChartText::tr("desired"), curve(Usage::Wanted), Tone::Pending, Qt::DashLine},
             {ChartText::tr("at least"), curve(Usage::Least), Tone::InkSoft, Qt::DotLine},
             {ChartText::tr("at most"), curve(Usage::Most), Tone::InkSoft, Qt::DashDotLine}}};
}

ChartLane apiLane(const Measurements& measured) {
    return {ChartText::tr("API servers"),
            ChartText::tr("messages a second"),
            {{ChartText::tr("requests"), measured.messages(TransitKind::Request), Tone::Leader},
             {ChartText::tr("watch events"), measured.messages(TransitKind::Watch), Tone::Ink,
              Qt::DotLine}}};
}

ChartLane etcdLane(const Measurements& measured) {
    return {
        ChartText::tr("etcd's members"),
        ChartText::tr("messages a second"),
        {{ChartText::tr("replication"), measured.messages(TransitKind::Replication), Tone::Leader},
         {ChartText::tr("votes"), measured.messages(TransitKind::Vote), Tone::Ink, Qt::DotLine}}};
}

ChartLane commitLane(const Measurements& measured) {
    return latencyLane(measured, {ChartText::tr("A write in etcd"),
                                  ChartText::tr("latency in ms"),
                                  {{ChartText::tr("to commit"),
                                    measured.milliseconds(&Sample::commit), Tone::Running}}});
}

} // namespace maqueta::app
