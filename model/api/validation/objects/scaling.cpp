// Validation of autoscalers and of disruption budgets (pkg/apis/{autoscaling,policy}/validation).
#include "api/validation/objects/rules.h"

namespace maqueta::api::validation::objects {
namespace {

// Kubernetes looks at them in this order.
constexpr std::pair<std::string_view, const char*> metricSourceFields[] = {
    {"Object", "object"},
    {"External", "external"},
    {"Pods", "pods"},
    {"Resource", "resource"},
    {"ContainerResource", "containerResource"}};

void checkMetricSource(const Field& source, std::string_view type) {
    source.check("v2." + std::string(type) + "MetricSource");
    const Field target = source["target"], value = target["value"], mean = target["averageValue"];
    const Field share = target["averageUtilization"];
    if (type.ends_with("Resource") && !share && !mean)
        share.required("must set either a target raw value or a target utilization");
    if (type.ends_with("Resource") && share)
        mean.forbid("may not set both a target raw value and a target utilization");
    if (type == "Object" && !value && !mean)
        mean.required("must set either a target value or averageValue");
    if (type == "External" && !value && !mean)
        mean.required("must set either a target value for metric or a per-pod target");
    if (type == "External" && value && mean)
        value.forbidden("may not set both a target value for metric and a per-pod target");
}

void checkMetricSpec(const Field& metric) {
    const Field type = metric["type"];
    type.need("must specify a metric source type");
    metric.check("v2.MetricSpec");
    int sources = 0;
    for (const auto& [name, field] : metricSourceFields)
        if (metric[field] && ++sources == 1) checkMetricSource(metric[field], name);
    for (const auto& [name, field] : metricSourceFields)
        if (type.is(name) && !metric[field])
            metric[field].required("must populate information for the given metric source");
    metric.check("v2.MetricSpec");
    for (const auto& [name, field] : metricSourceFields)
        if (sources > 1 && metric[field] && !type.is(name))
            metric[field].forbidden("must populate the given metric source only");
}

} // namespace

void checkTargetAmount(const Field& target) {
    if (const auto amount = target.amount(); amount && amount->sign() <= 0)
        target.invalidAs("resource.Quantity{}", "must be positive");
}

void autoscaler(const Field& object) {
    const Field spec = object["spec"], least = spec["minReplicas"], most = spec["maxReplicas"];
    if (most.number() < least.number())
        most.invalidNumber("must be greater than or equal to `minReplicas`");
    spec["scaleTargetRef"].check("v2.CrossVersionObjectReference");
    if (const Field version = spec["scaleTargetRef"]["apiVersion"];
        spec.enables(Feature::ScaleTargetGroupChecked)) {
        const auto parts = base::split(version.text(), '/');
        if (parts.size() > 2)
            version.invalid("unexpected GroupVersion string: " + version.text());
        else if ((parts.size() < 2 || parts[0].empty()) &&
                 !spec["scaleTargetRef"]["kind"].is("ReplicationController"))
            version.invalid("apiVersion must specify API group");
    }
    bool outside = false;
    for (const Field& metric : spec["metrics"].items()) {
        checkMetricSpec(metric);
        outside = outside || metric["type"].isOneOf({"Object", "External"});
    }
    if (least.number() == 0 && !outside)
        spec["metrics"].forbidden("must specify at least one Object or External metric to support "
                                  "scaling to zero replicas");
    spec["behavior"].check("v2.HorizontalPodAutoscalerBehavior");
}

void budget(const Field& object) {
    const Field spec = object["spec"];
    if (spec["minAvailable"] && spec["maxUnavailable"])
        spec.invalidAs("policy.PodDisruptionBudgetSpec{}",
                       "minAvailable and maxUnavailable cannot be both set");
    spec.check("PodDisruptionBudgetSpec");
}

} // namespace maqueta::api::validation::objects
