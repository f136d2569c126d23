#include "controllers/autoscaling/horizontal.h"

#include "api/selectors/selector_json.h"
#include "controllers/loop/step.h"
#include "controllers/workload/kept_workload.h"

#include <array>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::member;
using api::numberMember;
using api::Pod;
using api::textMember;
using api::Versioned;
using base::Json;

constexpr const char* ableToScale = "AbleToScale";
constexpr const char* scalingActive = "ScalingActive";

void setScaleCondition(Json& conditions, const char* type, bool status, std::string_view reason,
                       std::string_view message, sim::Time now) {
    if (!conditions.is_array()) conditions = Json::array();
    const char* word = status ? "True" : "False";
    Json* found = nullptr;
    for (Json& each : conditions)
        if (textMember(&each, "type") == type) found = &each;
    if (!found) found = &conditions.emplace_back(Json{{"type", type}});
    if (textMember(found, "status") != word) (*found)["lastTransitionTime"] = sim::rfc3339(now);
    (*found)["status"] = word;
    (*found)["reason"] = reason;
    (*found)["message"] = message;
}

// computeReplicasForMetrics: the largest number wins; where a metric fails, the others may only
// add.
std::optional<std::int64_t> byMetrics(const ScaleLook& look, const HorizontalOptions& options,
                                      ScaleDecision& decision, std::string& name) {
    const Json* metrics = member(&look.spec, "metrics");
    std::int64_t wanted = 0, failures = 0, count = 0;
    std::string firstError, firstReason;
    decision.metrics = Json::array();
    for (const Json& metric : metrics ? *metrics : Json::array()) {
        ++count;
        const Text type = textMember(&metric, "type");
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
        decision.metrics.push_back({{"type", ""}});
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

bool needsMetrics(const Json& spec, std::int64_t replicas) {
    return replicas != 0 && replicas <= numberMember(&spec, "maxReplicas", 1) &&
           replicas >= numberMember(&spec, "minReplicas", 1);
}

ScaleDecision decideScale(const ScaleLook& look, const HorizontalOptions& options,
                          ScaleMemory& memory) {
    const std::int64_t current = look.target.replicas;
    const std::int64_t least = numberMember(&look.spec, "minReplicas", 1);
    const std::int64_t most = numberMember(&look.spec, "maxReplicas", 1);
    ScaleDecision decision;
    decision.replicas = current;
    if (const Json* known = member(&look.status, "conditions")) decision.conditions = *known;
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
    const ScaleLimits limits = limitScale(
        member(&look.spec, "behavior"), {current, *wanted, least, most, look.now}, options, memory);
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
    rememberScale(member(&look.spec, "behavior"), look.target.replicas, decision.replicas, look.now,
                  memory);
}

namespace {

struct Scalable {
    Kind kind = Kind::Other;
    std::string unknown; // why there is no such kind
};

Scalable targetKind(const Json* target) {
    const Text version = textMember(target, "apiVersion");
    const Text name = textMember(target, "kind");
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

std::int64_t replicasOf(const api::Object& object) {
    if (const auto* deployment = api::objectCast<api::Deployment>(&object))
        return deployment->replicas;
    if (const auto* set = api::objectCast<api::ReplicaSet>(&object)) return set->replicas;
    return numberMember(&specOf(object), "replicas", 1);
}

api::LabelSelector selectorOfTarget(const api::Object& object) {
    if (const auto* deployment = api::objectCast<api::Deployment>(&object))
        return deployment->selector;
    if (const auto* set = api::objectCast<api::ReplicaSet>(&object)) return set->selector;
    return selectorOf(object).value_or(api::LabelSelector());
}

class ScaleSync {
public:
    ScaleSync(Sync& sync, const Versioned& object)
        : sync_(sync), object_(object), spec_(specOf(*object.object)) {}

    Outcome run() {
        const Json* ref = member(&spec_, "scaleTargetRef");
        const Scalable scalable = targetKind(ref);
        if (!scalable.unknown.empty()) return noScale(scalable.unknown);
        const Answer* answer = sync_.ask([&] {
            RequestDraft request =
                getRequest(scalable.kind, object_->meta.ns, textMember(ref, "name"));
            request->sub = api::Subresource::Scale;
            return request;
        });
        if (!answer) return Outcome::Waiting;
        if (!answer->ok()) return noScale(answer->failure.message.str());
        const api::Object& found = *answer->object.object;
        const api::LabelSelector selector = selectorOfTarget(found);
        target_.replicas = replicasOf(found);
        sync_.seen().forEach(Kind::Pod, object_->meta.ns, [&](const Versioned& pod) {
            if (selector.matches(pod->meta.labels)) target_.pods.push_back(&pod.as<Pod>());
        });
        if (needsMetrics(spec_, target_.replicas) && !measure(selector)) return Outcome::Waiting;

        const HorizontalOptions& options = sync_.step().state().options.horizontal;
        const ScaleMemory* known = sync_.step().state().scales.find(sync_.key());
        ScaleMemory memory = known ? *known : ScaleMemory();
        const ScaleLook look{spec_, statusOf(*object_.object), target_, sync_.now()};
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
        Json status = statusOf(*object_.object);
        setScaleCondition(status["conditions"], ableToScale, false, "FailedGetScale",
                          "the HPA controller was unable to get the target's current scale: " + why,
                          sync_.now());
        return writeStatus(sync_, object_, std::move(status)).outcome;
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
        const Json& before = statusOf(*object_.object);
        Json status = Json::object();
        putNumber(status, "currentReplicas", target_.replicas);
        status["desiredReplicas"] =
            decision.failed ? numberMember(&before, "desiredReplicas", 0) : decision.replicas;
        if (decision.metrics.is_array() && !decision.metrics.empty())
            status["currentMetrics"] = decision.metrics;
        else
            status["currentMetrics"] = nullptr;
        if (decision.rescale)
            status["lastScaleTime"] = sim::rfc3339(sync_.now());
        else if (const Json* last = member(&before, "lastScaleTime"))
            status["lastScaleTime"] = *last;
        status["conditions"] = decision.conditions;
        return writeStatus(sync_, object_, std::move(status)).outcome;
    }

    Sync& sync_;
    const Versioned& object_;
    const Json& spec_;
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
    const Outcome outcome = ScaleSync(sync, object).run();
    if (outcome == Outcome::Waiting) return outcome;
    if (sync.live())
        sync.step().addAfter(Loop::Autoscaler, sync.key(),
                             sync.step().state().options.horizontal.syncPeriod);
    return Outcome::Done;
}

} // namespace maqueta::controllers
