#include "controllers/autoscaling/horizontal.h"

#include "api/kinds/workloads/apps.h"
#include "controllers/loop/condition_of.h"
#include "controllers/loop/kept.h"
#include "controllers/loop/step.h"

#include <array>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Pod;
using api::Versioned;

constexpr const char* ableToScale = "AbleToScale";
constexpr const char* scalingActive = "ScalingActive";

void setScaleCondition(api::Conditions& conditions, const char* type, bool status,
                       std::string_view reason, std::string_view message, sim::Time now) {
    const auto state = status ? api::ConditionStatus::True : api::ConditionStatus::False;
    api::setCondition(conditions, conditionOf(type, state, reason, message, now));
}

// computeReplicasForMetrics: the largest number wins; where a metric fails, the others may only
// add.
std::optional<std::int64_t> byMetrics(const ScaleLook& look, const HorizontalOptions& options,
                                      ScaleDecision& decision, std::string& name) {
    std::int64_t wanted = 0, failures = 0, count = 0;
    std::string firstError, firstReason;
    for (const api::MetricSpec& metric : look.spec.metrics) {
        ++count;
        const Text& type = metric.type;
        Proposal proposal;
        if (type == "Resource" || type == "ContainerResource")
            proposal = proposeReplicas(metric, look.target, options, look.now);
        else
            proposal.error = "unable to get metrics: no API serves metrics of the type " + type;
        if (proposal.error.empty()) {
            decision.metrics.push_back(std::move(proposal.status));
            if (wanted == 0 || proposal.replicas > wanted) {
                wanted = proposal.replicas;
                name = proposal.name;
            }
            continue;
        }
        decision.metrics.emplace_back();
        const std::string reason = "FailedGet" + type + "Metric";
        decision.events.push_back({"Warning", reason, proposal.error});
        if (failures++ > 0) continue;
        firstError = proposal.error;
        firstReason = reason;
    }
    if (failures >= count || (failures > 0 && wanted < look.target.replicas)) {
        setScaleCondition(decision.conditions, scalingActive, false, firstReason,
                          "the HPA was unable to compute the replica count: " + firstError,
                          look.now);
        decision.events.push_back({"Warning", "FailedComputeMetricsReplicas",
                                   "invalid metrics (" + std::to_string(failures) +
                                       " invalid out of " + std::to_string(count) +
                                       "), first error is: " + firstError});
        return std::nullopt;
    }
    setScaleCondition(decision.conditions, scalingActive, true, "ValidMetricFound",
                      "the HPA was able to successfully calculate a replica count from " + name,
                      look.now);
    return wanted;
}

} // namespace

ScaleDecision decideScale(const ScaleLook& look, const HorizontalOptions& options,
                          ScaleMemory& memory) {
    const std::int64_t current = look.target.replicas;
    const std::int64_t least = look.spec.minReplicas;
    const std::int64_t most = look.spec.maxReplicas;
    ScaleDecision decision;
    decision.replicas = current;
    decision.conditions = look.status.conditions;
    setScaleCondition(decision.conditions, ableToScale, true, "SucceededGetScale",
                      "the HPA controller was able to get the target's current scale", look.now);
    if (memory.recommendations.empty()) memory.recommendations.push_back({current, look.now});
    if (current == 0) {
        setScaleCondition(decision.conditions, scalingActive, false, "ScalingDisabled",
                          "scaling is disabled since the replica count of the target is zero",
                          look.now);
        return decision;
    }
    if (current > most || current < least) {
        decision.rescale = true;
        decision.replicas = current > most ? most : least;
        decision.reason = current > most ? "Current number of replicas above Spec.MaxReplicas"
                                         : "Current number of replicas below Spec.MinReplicas";
        return decision;
    }
    std::string metric;
    const auto wanted = byMetrics(look, options, decision, metric);
    decision.failed = !wanted;
    if (!wanted) return decision;
    if (*wanted != current)
        decision.reason = *wanted > current ? metric + " above target" : "All metrics below target";
    const ScaleLimits limits =
        limitScale(look.spec, {current, *wanted, least, most, look.now}, options, memory);
    setScaleCondition(decision.conditions, ableToScale, true, limits.able.reason,
                      limits.able.message, look.now);
    setScaleCondition(decision.conditions, "ScalingLimited", limits.limited, limits.limit.reason,
                      limits.limit.message, look.now);
    decision.replicas = limits.replicas;
    decision.rescale = limits.replicas != current;
    return decision;
}

void takeScaled(const ScaleLook& look, ScaleDecision& decision, ScaleMemory& memory) {
    const std::string count = std::to_string(decision.replicas);
    setScaleCondition(decision.conditions, ableToScale, true, "SucceededRescale",
                      "the HPA controller was able to update the target scale to " + count,
                      look.now);
    decision.events.push_back(
        {"Normal", "SuccessfulRescale", "New size: " + count + "; reason: " + decision.reason});
    rememberScale(look.spec, look.target.replicas, decision.replicas, look.now, memory);
}

namespace {

struct Scalable {
    Kind kind = Kind::Other;
    std::string unknown; // why there is no such kind
};

Scalable targetKind(const Text& version, const Text& name) {
    constexpr std::array<Kind, 4> known{Kind::Deployment, Kind::ReplicaSet, Kind::StatefulSet,
                                        Kind::ReplicationController};
    const Kind kind = api::findKind(version, name);
    if (std::find(known.begin(), known.end(), kind) != known.end()) return {kind, {}};
    if (kind != Kind::Other)
        return {Kind::Other, "the server could not find the requested resource"};
    const std::size_t slash = version.view().find('/');
    const std::string group(slash == std::string_view::npos ? std::string_view()
                                                            : version.view().substr(0, slash));
    return {Kind::Other, "no matches for kind \"" + name + "\" in group \"" + group + "\""};
}

class ScaleSync {
public:
    ScaleSync(Sync& sync, const Versioned& object, const api::HorizontalPodAutoscaler& hpa)
        : sync_(sync), object_(object), spec_(hpa.spec), before_(hpa.status) {}

    Outcome run() {
        const api::ObjectReference& ref = spec_.scaleTargetRef;
        const Scalable scalable = targetKind(ref.apiVersion, ref.kind);
        if (!scalable.unknown.empty()) return noScale(scalable.unknown);
        const Answer* answer = sync_.ask([&] {
            RequestDraft request = getRequest(scalable.kind, object_->meta.ns, ref.name);
            request->sub = api::Subresource::Scale;
            return request;
        });
        if (!answer) return Outcome::Waiting;
        if (!answer->ok()) return noScale(answer->failure.message.str());
        const api::Object& found = *answer->object.object;
        const api::Workload workload = api::readWorkload(found);
        target_.replicas = workload.replicas;
        sync_.seen().forEach(Kind::Pod, object_->meta.ns, [&](const Versioned& pod) {
            if (workload.selector.matches(pod->meta.labels)) target_.pods.push_back(&pod.as<Pod>());
        });
        const bool needsMetrics = workload.replicas != 0 &&
                                  workload.replicas <= spec_.maxReplicas &&
                                  workload.replicas >= spec_.minReplicas;
        if (needsMetrics && !measure(workload.selector)) return Outcome::Waiting;

        const HorizontalOptions& options = sync_.step().state().options.horizontal;
        const ScaleMemory* known = sync_.step().state().scales.find(sync_.key());
        ScaleMemory memory = known ? *known : ScaleMemory();
        const ScaleLook look{spec_, before_, target_, sync_.now()};
        ScaleDecision decision = decideScale(look, options, memory);
        if (decision.rescale) {
            const Answer* scaled = sync_.ask([&] {
                return patchRequest(
                    scalable.kind, found.meta.ns, found.meta.name, api::PatchType::Merge,
                    {{"spec", {{"replicas", decision.replicas}}}}, api::Subresource::Scale);
            });
            if (!scaled) return Outcome::Waiting;
            if (!scaled->ok()) return notScaled(decision, scaled->failure.message.str());
            takeScaled(look, decision, memory);
        }
        for (const ScaleDecision::Event& event : decision.events)
            sync_.event(*object_.object, event.type, event.reason, event.message);
        const Outcome outcome = write(decision);
        // Last, for the decision is made anew from it after each answer.
        if (outcome != Outcome::Waiting && sync_.live())
            sync_.step().state().scales.set(sync_.key(), std::move(memory));
        return outcome;
    }

private:
    // false = no answer yet.
    bool measure(const api::LabelSelector& selector) {
        const Answer* answer =
            sync_.ask([&] { return api::podMetricsRequest(object_->meta.ns, selector); });
        if (!answer) return false;
        for (const Versioned& item : answer->items)
            if (auto usage = api::podUsageIn(*item.object))
                target_.measured.push_back(std::move(*usage));
        if (!answer->ok())
            target_.noMetrics =
                "unable to fetch metrics from resource metrics API: " + answer->failure.message;
        return true;
    }

    Outcome noScale(const std::string& why) {
        sync_.event(*object_.object, "Warning", "FailedGetScale", why);
        api::Conditions conditions = before_.conditions;
        setScaleCondition(conditions, ableToScale, false, "FailedGetScale",
                          "the HPA controller was unable to get the target's current scale: " + why,
                          sync_.now());
        const auto edit = [&](api::ObjectMeta&, base::Json& content) {
            content["status"]["conditions"] = api::codec::treeOf(conditions);
        };
        return writeKept(sync_, object_, api::Subresource::Status, edit).outcome;
    }

    Outcome notScaled(ScaleDecision& decision, const std::string& why) {
        sync_.event(*object_.object, "Warning", "FailedRescale",
                    "New size: " + std::to_string(decision.replicas) +
                        "; reason: " + decision.reason + "; error: " + why);
        setScaleCondition(decision.conditions, ableToScale, false, "FailedUpdateScale",
                          "the HPA controller was unable to update the target scale: " + why,
                          sync_.now());
        decision.failed = true;
        decision.rescale = false;
        return write(decision);
    }

    Outcome write(const ScaleDecision& decision) {
        api::HpaStatus status;
        status.currentReplicas = target_.replicas;
        status.desiredReplicas = decision.failed ? before_.desiredReplicas : decision.replicas;
        if (!decision.metrics.empty()) status.currentMetrics = decision.metrics;
        status.lastScaleTime = decision.rescale ? sync_.now() : before_.lastScaleTime;
        status.conditions = decision.conditions;
        return writeStatus(sync_, object_, api::codec::structToJson(status)).outcome;
    }

    Sync& sync_;
    const Versioned& object_;
    const api::HpaSpec& spec_;
    const api::HpaStatus& before_;
    ScaleTarget target_;
};

} // namespace

void onChangeForAutoscalers(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    if (kind != Kind::HorizontalPodAutoscaler) return;
    const api::Object& object = now ? *now.object : *before.object;
    const Key key{object.meta.ns, object.meta.name};
    if (now)
        step.addAfter(Loop::Autoscaler, key, step.state().options.horizontal.syncPeriod);
    else
        step.state().scales.erase(key);
}

// Looks again after each period, whatever came out.
Outcome reconcileAutoscaler(Sync& sync) {
    const Versioned object =
        sync.seen().find(Kind::HorizontalPodAutoscaler, sync.key().ns, sync.key().name);
    if (!object) return Outcome::Done;
    const Outcome outcome =
        ScaleSync(sync, object, api::readHorizontalPodAutoscaler(*object.object)).run();
    if (outcome == Outcome::Waiting) return outcome;
    if (sync.live())
        sync.step().addAfter(Loop::Autoscaler, sync.key(),
                             sync.step().state().options.horizontal.syncPeriod);
    return Outcome::Done;
}

} // namespace maqueta::controllers
