#include "app/playback/chart_figures.h"

#include "application/graph.h"
#include "views/canvas/object_ids.h"
#include "visits/visitors.h"

namespace maqueta::app {
namespace {

using application::ObjectId;
using history::Usage;

// The last values are said once more at the end of the run, so that every line reaches it.
template <class Row, class Make>
std::vector<Row> rowsOfTrack(const Moment& moment, const ObjectId& id, Make make) {
    std::vector<Row> rows;
    const sim::Time begin = moment.frame.film->begin();
    for (const Usage::Point& point : moment.usage.of(id.kind, id.ns, id.name)) {
        if (point.at <= begin) rows.clear(); // Only the values that hold there are shown.
        rows.push_back(make(std::max(point.at, begin).seconds(), point.values));
    }
    if (rows.empty() || moment.series->empty()) return rows;
    if (const double end = moment.series->back().at.seconds(); end > rows.back().seconds)
        rows.emplace_back(Row(rows.back())).seconds = end;
    return rows;
}

ObjectId workloadOfPod(const cluster::Picture& picture, const ObjectId& id) {
    const cluster::PodPicture* pod = id.kind == "Pod" ? picture.pod(id.ns, id.name) : nullptr;
    return pod ? ObjectId{pod->workloadKind, pod->ns, pod->workload} : id;
}

// An autoscaler stands for its workload. The id is empty for the whole cluster.
ObjectId chartedOf(const Moment& moment, const views::Part& part) {
    using Kind = views::Part::Kind;
    if (part.kind == Kind::Machine || part.kind == Kind::Process)
        return {"Node", {}, part.machine.toStdString()};
    if (part.kind != Kind::Pod && part.kind != Kind::Object) return {};
    ObjectId id = views::idOf(part.object);
    for (const cluster::AutoscalerPicture& scaler : moment.frame.picture->autoscalers)
        if (id == ObjectId{"HorizontalPodAutoscaler", scaler.ns, scaler.name})
            return {scaler.kind, scaler.ns, scaler.target};
    const auto& graph = moment.frame.application;
    const application::Node* node = graph ? graph->find(id) : nullptr;
    const bool hasPods = part.kind == Kind::Pod || (node && node->as<application::Workload>()) ||
                         !moment.usage.of(id.kind, id.ns, id.name).empty();
    return hasPods ? id : ObjectId{};
}

// The whole cluster shows its first autoscaler, and a Service that of its workload.
const cluster::AutoscalerPicture* autoscalerBehind(const cluster::Picture& picture,
                                                   const ObjectId& id) {
    const ObjectId workload = workloadOfPod(picture, id);
    const cluster::ServicePicture* service =
        id.kind == "Service" ? picture.service(id.ns, id.name) : nullptr;
    for (const cluster::AutoscalerPicture& scaler : picture.autoscalers)
        if (id.empty() || workload == ObjectId{scaler.kind, scaler.ns, scaler.target} ||
            (service && service->leadsTo(scaler.ns, scaler.target)))
            return &scaler;
    return nullptr;
}

} // namespace

std::vector<views::ChartSample> chartSamplesOf(const Moment& moment) {
    const std::vector<history::Series::Sample>& samples = *moment.series;
    std::vector<views::ChartSample> out;
    out.reserve(samples.size());
    // A sample counts the visits of these last seconds.
    constexpr double visited = cluster::VisitorGroup::window;
    double before = 0;
    for (const history::Series::Sample& sample : samples) {
        const double seconds = sample.at.seconds();
        const double length = seconds - std::exchange(before, seconds);
        if (sample.at < moment.frame.film->begin()) continue;
        const auto rate = [&](cluster::TransitKind kind) {
            return sample.messages[static_cast<std::size_t>(kind)] / length;
        };
        using cluster::TransitKind;
        out.push_back({.seconds = seconds,
                       .waiting = double(sample.waiting),
                       .starting = double(sample.starting),
                       .ready = double(sample.ready),
                       .notReady = double(sample.notReady),
                       .requestsASecond = rate(TransitKind::Request),
                       .watchEventsASecond = rate(TransitKind::Watch),
                       .replicationASecond = rate(TransitKind::Replication),
                       .votesASecond = rate(TransitKind::Vote),
                       .commitMs = sample.commit.seconds() * 1000,
                       .visitsASecond = double(sample.visits) / visited,
                       .lostASecond = double(sample.lostVisits) / visited,
                       .medianMs = sample.median.seconds() * 1000,
                       .p99Ms = sample.p99.seconds() * 1000});
    }
    return out;
}

views::SelectionFigures selectionFiguresOf(const Moment& moment, const views::Part& selected) {
    const cluster::Picture& picture = *moment.frame.picture;
    views::SelectionFigures out;
    ObjectId id = chartedOf(moment, selected);
    out.insteadOfPod = id.kind == "Pod" && !moment.usage.hasPods();
    if (out.insteadOfPod) id = workloadOfPod(picture, id);
    out.kind = QString::fromStdString(id.kind);
    out.name = QString::fromStdString(id.name);
    out.usage = rowsOfTrack<views::UsageSample>(
        moment, id.empty() ? ObjectId{"Cluster"} : id, [](double seconds, const Usage::Values& of) {
            return views::UsageSample{seconds, of[Usage::CpuRequested], of[Usage::CpuUsed],
                                      of[Usage::MemoryRequested], of[Usage::MemoryUsed]};
        });
    const cluster::AutoscalerPicture* scaler = autoscalerBehind(picture, id);
    if (!scaler) return out;
    out.autoscaler = QString::fromStdString(scaler->name);
    out.scaling = rowsOfTrack<views::ScalingSample>(
        moment, {"HorizontalPodAutoscaler", scaler->ns, scaler->name},
        [](double seconds, const Usage::Values& of) {
            return views::ScalingSample{seconds,          of[Usage::Current], of[Usage::Wanted],
                                        of[Usage::Least], of[Usage::Most],    of[Usage::Use],
                                        of[Usage::Aim]};
        });
    return out;
}

} // namespace maqueta::app
