#include "controllers/autoscaling/horizontal.h"

#include "api/import_marks.h"
#include "base/strings.h"
#include "controllers/autoscaling/scale_client.h"
#include "controllers/loop/kept.h"
#include "controllers/loop/step.h"
#include "controllers/workload/claim.h"

#include <algorithm>

#include <cmath>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Pod;
using api::Versioned;

constexpr const char* ableToScale = "AbleToScale";
constexpr const char* scalingActive = "ScalingActive";

void setScaleCondition(api::Conditions& conditions, const char* type, bool status,
                       std::string_view reason, std::string_view message, sim::Time now) {
    const auto state = api::conditionStatus(status);
    api::setCondition(conditions, {type, state, reason, message, now});
}

// Kubernetes says this where no adapter serves custom or external metrics.
std::string unservedError(const api::MetricSpec& metric, const Text& ns) {
    const std::string noCustom = "unable to fetch metrics from custom metrics API: no custom "
                                 "metrics API (custom.metrics.k8s.io) registered";
    if (metric.type == "Pods") return "unable to get metric " + metric.name + ": " + noCustom;
    if (metric.type == "Object")
        return "unable to get metric " + metric.name + ": " + metric.objectKind + " on " + ns +
               " " + metric.objectName + "/" + noCustom;
    return "unable to get external metric " + ns + "/" + metric.name + "/" +
           goTextOf(metric.selector) +
           ": unable to fetch metrics from external metrics API: the server could not find the "
           "requested resource (get " +
           metric.name + ".external.metrics.k8s.io)";
}

// The event FailedComputeMetricsReplicas puts this before the error of a metric.
std::string failurePrefixOf(const api::MetricSpec& metric) {
    const auto failed = [](const std::string& what) { return "failed to get " + what + ": "; };
    const bool average = !metric.target.averageValue.empty();
    if (metric.type == "Resource") return failed(metric.name + " resource metric value");
    if (metric.type == "ContainerResource")
        return failed(metric.container + " container metric value");
    if (metric.type == "Pods") return failed("pods metric value");
    if (metric.type == "Object")
        return failed("object metric value") +
               (average ? failed(metric.name + " object metric") : "");
    return failed(metric.name + " external metric value") +
           failed(average ? metric.name + " external metric" : "external metric " + metric.name);
}

void refuseSelector(const ScaleLook& look, ScaleDecision& decision) {
    const std::string &reason = look.target.selectorReason, &error = look.target.selectorError;
    const bool missing = reason == "SelectorRequired";
    setScaleCondition(decision.conditions, scalingActive, false,
                      missing ? "InvalidSelector" : reason,
                      missing ? "the HPA target's scale is missing a selector" : error, look.now);
    decision.events.push_back({"Warning", reason, error});
    decision.events.push_back({"Warning", "FailedComputeMetricsReplicas", error});
}

Proposal proposalForMetric(const api::MetricSpec& metric, const ScaleLook& look,
                           const HorizontalOptions& options) {
    if (metric.type == "Resource" || metric.type == "ContainerResource")
        return proposeReplicas(metric, look.target, options, look.now);

    Proposal proposal;
    proposal.error = unservedError(metric, look.ns);
    return proposal;
}

struct MetricFailure {
    std::string reason;
    std::string prefix;
    std::string error;
};

// `failures` is empty if the autoscaler has no metrics.
void refuseMetrics(const ScaleLook& look, const std::vector<MetricFailure>& failures,
                   ScaleDecision& decision) {
    const MetricFailure first = failures.empty() ? MetricFailure() : failures.front();
    setScaleCondition(decision.conditions, scalingActive, false, first.reason,
                      "the HPA was unable to compute the replica count: " + first.error, look.now);
    decision.events.push_back({"Warning", "FailedComputeMetricsReplicas",
                               "invalid metrics (" + std::to_string(failures.size()) +
                                   " invalid out of " + std::to_string(look.spec.metrics.size()) +
                                   "), first error is: " + first.prefix + first.error});
}

// computeReplicasForMetrics: the largest proposal wins. If a metric fails, the other metrics may
// scale up but not down.
std::optional<std::int64_t> byMetrics(const ScaleLook& look, const HorizontalOptions& options,
                                      ScaleDecision& decision, std::string& name) {
    if (!look.target.selectorReason.empty()) {
        refuseSelector(look, decision);
        return std::nullopt;
    }

    std::int64_t wanted = 0;
    std::vector<MetricFailure> failures;
    for (const api::MetricSpec& metric : look.spec.metrics) {
        Proposal proposal = proposalForMetric(metric, look, options);
        if (!proposal.error.empty()) {
            decision.metrics.emplace_back();
            const std::string reason = "FailedGet" + metric.type + "Metric";
            decision.events.push_back({"Warning", reason, proposal.error});
            failures.push_back({reason, failurePrefixOf(metric), proposal.error});
            continue;
        }

        decision.metrics.push_back(std::move(proposal.status));
        if (wanted == 0 || proposal.replicas > wanted) {
            wanted = proposal.replicas;
            name = proposal.name;
            decision.sum = proposal.sum;
        }
    }

    const bool allFailed = failures.size() == look.spec.metrics.size();
    if (allFailed || (!failures.empty() && wanted < look.target.replicas)) {
        refuseMetrics(look, failures, decision);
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

constexpr std::string_view noSuchResource = "the server could not find the requested resource";

class ScaleSync {
public:
    ScaleSync(Sync& sync, const Versioned& object, const api::HorizontalPodAutoscaler& hpa)
        : sync_(sync), object_(object), spec_(hpa.spec), before_(hpa.status) {}

    Outcome run() {
        const api::ObjectReference& ref = spec_.scaleTargetRef;
        const Text& ns = object_->meta.ns;
        const auto [group, version] = groupAndVersion(ref.apiVersion);
        if (base::contains(version, '/'))
            return noScale("unexpected GroupVersion string: " + ref.apiVersion);
        const std::optional<ScaleKind> kind = findScaleKind(sync_.seen(), group, {}, ref.kind);
        if (!kind)
            return noScale("no matches for kind \"" + ref.kind + "\" in group \"" +
                           std::string(group) + "\"");
        if (!kind->hasScale) return noScale(std::string(noSuchResource));
        const Answer* answer = sync_.ask([&] { return getScaleRequest(*kind, ns, ref.name); });
        if (!answer) return Outcome::Waiting;
        if (!answer->ok()) return noScale(answer->failure.message.str());
        const Scale scale = scaleIn(*kind, *answer);
        target_.replicas = scale.replicas;
        const ScaleMemory* known = sync_.step().state().scales.find(sync_.key());
        ScaleMemory memory = known ? *known : ScaleMemory();
        const bool needsMetrics = scale.replicas != 0 && scale.replicas <= spec_.maxReplicas &&
                                  scale.replicas >= spec_.minReplicas;
        if (needsMetrics && !measure(scale.selector, memory)) return Outcome::Waiting;

        const HorizontalOptions& options = sync_.step().state().options.horizontal;
        const ScaleLook look{spec_, before_, target_, sync_.now(), ns};
        ScaleDecision decision = decideScale(look, options, memory);
        if (decision.rescale) {
            keepSum(decision);
            const Answer* scaled =
                sync_.ask([&] { return setScaleRequest(*kind, ns, ref.name, decision.replicas); });
            if (!scaled) return Outcome::Waiting;
            if (!scaled->ok()) return notScaled(decision, scaled->failure.message.str());
            takeScaled(look, decision, memory);
        }
        for (const ScaleDecision::Event& event : decision.events)
            sync_.event(*object_.object, event.type, event.reason, event.message);
        const Outcome outcome = write(decision);
        // Last, for the decision is made anew from it after each answer.
        if (outcome != Outcome::Waiting && sync_.live()) {
            noteMeasurement(decision, memory);
            sync_.step().state().scales.set(sync_.key(), std::move(memory));
        }
        return outcome;
    }

private:
    // It is kept before the write, so that the write's beat and picture can show it.
    void keepSum(const ScaleDecision& decision) {
        if (!sync_.live()) return;

        ScaleMemories& all = sync_.step().state().scales;
        const ScaleMemory* known = all.find(sync_.key());
        ScaleMemory memory = known ? *known : ScaleMemory();
        memory.scaled = spec_.scaleTargetRef.kind.str() + '/' + spec_.scaleTargetRef.name.str();
        memory.lastSum = decision.sum;
        memory.lastSum.asked = decision.replicas;
        memory.measuredSince = false;
        all.set(sync_.key(), std::move(memory));
    }

    const char* whyItKeepsNumber(const ScaleDecision& decision) const {
        const ScaleSum& sum = decision.sum;
        const std::int64_t needed = std::llround(std::ceil(sum.product));
        const double deviation = std::abs(sum.product / static_cast<double>(sum.pods) - 1);

        if (needed > decision.replicas && decision.replicas == spec_.maxReplicas) return "maximum";
        if (needed == decision.replicas) return "fits";
        if (deviation <= sync_.step().state().options.horizontal.tolerance) return "near";
        if (needed > decision.replicas) return "";
        return decision.replicas == spec_.minReplicas ? "minimum" : "waits";
    }

    void noteMeasurement(const ScaleDecision& decision, ScaleMemory& memory) {
        memory.measuredFrom.reset();
        for (const api::PodUsage& pod : target_.measured)
            memory.measuredFrom =
                std::min(pod.at - pod.window, memory.measuredFrom.value_or(pod.at));

        const bool keepsNumber = !decision.rescale && !decision.failed && decision.sum.pods > 0;
        if (memory.measuredSince || !keepsNumber) return;

        memory.measuredSince = true;
        sync_.note(LoadMeasured{object_->meta.ns, object_->meta.name, decision.replicas,
                                whyItKeepsNumber(decision)});
    }

    bool noSelector(std::string reason, std::string error) {
        target_.selectorReason = std::move(reason);
        target_.selectorError = std::move(error);
        return true;
    }

    // Returns false while a response is pending.
    bool measure(const Text& text, ScaleMemory& memory) {
        const Text& ns = object_->meta.ns;
        if (text.empty()) return noSelector("SelectorRequired", "selector is required");
        const auto selector = api::parseLabelSelector(text);
        if (!selector)
            return noSelector("InvalidSelector",
                              "couldn't convert selector into a corresponding internal selector "
                              "object: " +
                                  selector.error().sentence.text());
        OncePerMap selected(
            [&](const api::StringMap& labels) { return selector->matches(labels); });
        sync_.seen().forEach(Kind::Pod, ns, [&](const Versioned& pod) {
            if (selected(pod->meta.labels)) target_.pods.push_back(&pod.as<Pod>());
        });
        // The others' selectors may change before the next answer, so the verdict is kept.
        if (sync_.live()) {
            memory.selector = *selector;
            memory.rivals = rivals();
            sync_.step().state().scales.set(sync_.key(), memory);
        }
        if (!memory.rivals.empty())
            return noSelector("AmbiguousSelector", "pods by selector " + text +
                                                       " are controlled by multiple HPAs: [" +
                                                       memory.rivals + "]");
        const Answer* answer = sync_.ask([&] { return api::podMetricsRequest(ns, *selector); });
        if (!answer) return false;
        for (const Versioned& item : answer->items)
            if (auto usage = api::podUsageIn(*item.object))
                target_.measured.push_back(std::move(*usage));
        if (!answer->ok())
            target_.noMetrics =
                "unable to fetch metrics from resource metrics API: " + answer->failure.message +
                (answer->notFound() ? " (get pods.metrics.k8s.io)" : "");
        return true;
    }

    // Lists all autoscalers of these pods; the text is empty when this is the only one.
    std::string rivals() {
        const Key& own = sync_.key();
        const auto sharesPods = [&](const ScaleMemory* other) {
            return other && other->selector &&
                   std::any_of(target_.pods.begin(), target_.pods.end(), [&](const Pod* pod) {
                       return other->selector->matches(pod->meta.labels);
                   });
        };
        std::string all;
        int count = 0;
        sync_.seen().forEach(Kind::HorizontalPodAutoscaler, own.ns, [&](const Versioned& each) {
            const Key key{own.ns, each->meta.name};
            if (key == own || sharesPods(sync_.step().state().scales.find(key)))
                all += (count++ == 0 ? "" : " ") + key.ns + "/" + key.name;
        });
        return count > 1 ? all : std::string();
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
    const Key key = keyFor(object);
    if (now)
        step.addAfter(Loop::Autoscaler, key, step.state().options.horizontal.syncPeriod);
    else
        step.state().scales.erase(key);
}

// Looks again after each period, whatever came out.
Outcome reconcileAutoscaler(Sync& sync) {
    const Versioned object = sync.find(Kind::HorizontalPodAutoscaler);
    if (!object || object->meta.annotations.contains(api::heldMark)) return Outcome::Done;
    const Outcome outcome =
        ScaleSync(sync, object, api::readHorizontalPodAutoscaler(*object.object)).run();
    if (outcome == Outcome::Waiting) return outcome;
    sync.requeueAfter(sync.step().state().options.horizontal.syncPeriod);
    return Outcome::Done;
}

} // namespace maqueta::controllers
