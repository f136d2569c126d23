#include "picture/autoscaler_load.h"

#include "api/kinds/workloads/autoscaling.h"
#include "api/view/cluster_view.h"
#include "base/quantity.h"
#include "base/strings.h"
#include "cluster/world.h"
#include "picture/pod_table.h"
#include "visits/visits.h"

#include <cmath>

namespace maqueta::cluster {
namespace {

// In millicores for each pod. 0 without a target for CPU.
double aimedCpuOf(const api::Object& autoscaler, const PodPicture& pod) {
    for (const api::MetricSpec& metric :
         api::readHorizontalPodAutoscaler(autoscaler).spec.metrics) {
        if (metric.type != "Resource" || metric.name != "cpu") continue;
        if (const auto percent = metric.target.averageUtilization)
            return double(*percent) * double(pod.cpuMilli) / 100;

        const auto amount = base::Quantity::parse(metric.target.averageValue);
        return amount ? double(amount->milliValue()) : 0;
    }
    return 0;
}

// Over the last seconds that the log has.
double callsForEachVisit(const Picture& picture, const FlowLog& log,
                         const AutoscalerPicture& scaler) {
    constexpr std::size_t mostSeconds = 10;
    std::int64_t visits = 0, calls = 0;
    for (const auto& second :
         std::span(log.seconds).last(std::min(mostSeconds, log.seconds.size())))
        for (const FlowSecond::Flow& flow : second->flows) {
            const FlowStep<std::string_view> step = second->stepOf(flow);
            if (step.end == FlowEnd::AnswerLost) continue;

            const auto [ns, name] = base::cut(step.to, '/');
            const PodPicture* pod = picture.pod(ns, name);
            if (step.from.empty()) visits += flow.visits;
            if (pod && pod->workloadKey() == WorkloadKey{scaler.kind, scaler.ns, scaler.target})
                calls += flow.visits;
        }
    return visits > 0 ? double(calls) / double(visits) : 0;
}

std::int64_t toTwoDigits(double number) {
    const double step = std::max(1.0, std::pow(10, std::floor(std::log10(number)) - 1));
    return std::max<std::int64_t>(1, std::llround(std::round(number / step) * step));
}

} // namespace

std::optional<double> visitsToGrow(const World& world, const Picture& picture,
                                   const AutoscalerPicture& scaler, double tolerance) {
    const api::ClusterView cluster(world.storeRoot());
    const api::Object* object =
        cluster.get(api::Kind::HorizontalPodAutoscaler, scaler.ns, scaler.name);
    const auto pods = podsOfWorkload(picture, scaler.kind, scaler.ns, scaler.target);
    const auto running =
        std::ranges::find_if(pods, [&](std::uint32_t i) { return picture.pods[i].running; });
    if (!object || running == pods.end() || scaler.wanted >= scaler.most) return std::nullopt;

    const PodPicture& pod = picture.pods[*running];
    const auto* stored = cluster.get<api::Pod>(pod.ns, pod.name);
    const network::MachineId machine = picture.machineAt(pod.machine)->id;
    const node::PodRecord* record = world.runtime(machine).find(pod.uid);
    if (!stored || !record) return std::nullopt;

    double idle = 0;
    sim::Duration cost;
    for (const node::ContainerRecord& container : record->containers) {
        if (!container.current.running(world.localTime(machine))) continue;
        idle += container.cpuMilli - container.visitsCpuMilli;
        cost = std::max(cost, costOfVisit(world.runtime(machine), *record, container));
    }

    const double wakes = (1 + tolerance) * aimedCpuOf(*object, pod);
    const std::int64_t limit = ServingPod(*stored, machine).cpuLimit;
    if (wakes <= idle || cost.ns == 0 || (limit > 0 && wakes > double(limit))) return std::nullopt;
    return std::max(scaler.wanted, scaler.replicas) * (wakes - idle) / (cost.seconds() * 1000);
}

std::optional<NextGrowth> nextGrowthOf(const Picture& picture, const VisitorsPicture& group) {
    std::optional<NextGrowth> next;
    for (const AutoscalerPicture& scaler : picture.autoscalers) {
        const double calls =
            scaler.visitsToGrow > 0 ? callsForEachVisit(picture, group.flows, scaler) : 0;
        if (calls == 0) continue;

        const std::int64_t visitors = toTwoDigits(scaler.visitsToGrow / calls);
        if (!next || visitors < next->visitors) next = {scaler.target, visitors};
    }
    return next;
}

} // namespace maqueta::cluster
