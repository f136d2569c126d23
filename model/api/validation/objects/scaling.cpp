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

void checkScaledReference(const Field& reference) {
    for (const char* part : {"kind", "name"})
        if (reference[part].need()) reference[part].follows(pathSegmentErrors);
}

void checkMetricTarget(const Field& target) {
    target["type"].need("must specify a metric target type");
    if (!target["type"].isOneOf({"Utilization", "Value", "AverageValue"}))
        target["type"].invalid("must be either Utilization, Value, or AverageValue");
    for (const char* field : {"value", "averageValue"})
        if (const auto amount = target[field].amount(); amount && amount->sign() <= 0)
            target[field].invalidAs("resource.Quantity{}", "must be positive");
    if (const Field share = target["averageUtilization"]; share && share.number() < 1)
        share.invalid("must be greater than 0");
}

void checkResourceMetric(const Field& source, bool ofContainer) {
    const Field name = source["name"], target = source["target"];
    if (name.need("must specify a resource name") && ofContainer)
        name.follows(containerResourceNameErrors);
    if (ofContainer && source["container"].need("must specify a container"))
        source["container"].follows(dns1123LabelErrors);
    checkMetricTarget(target);
    const Field share = target["averageUtilization"], amount = target["averageValue"];
    if (!share && !amount)
        share.required("must set either a target raw value or a target utilization");
    if (share && amount)
        amount.forbidden("may not set both a target raw value and a target utilization");
}

void checkMetricSource(const Field& source, std::string_view type) {
    if (type.ends_with("Resource")) return checkResourceMetric(source, type != "Resource");
    if (type == "Object") checkScaledReference(source["describedObject"]);
    if (const Field name = source["metric"]["name"]; name.need("must specify a metric name"))
        name.follows(pathSegmentErrors);
    const Field target = source["target"], value = target["value"], mean = target["averageValue"];
    checkMetricTarget(target);
    if (type == "Pods" && !mean) mean.required("must specify a positive target averageValue");
    if (type == "Object" && !value && !mean)
        mean.required("must set either a target value or averageValue");
    if (type == "External" && !value && !mean)
        mean.required("must set either a target value for metric or a per-pod target");
    if (type == "External" && value && mean)
        value.forbidden("may not set both a target value for metric and a per-pod target");
}

void checkMetricSpec(const Field& metric) {
    const Field type = metric["type"];
    const Field::Names types = {"ContainerResource", "External", "Object", "Pods", "Resource"};
    type.need("must specify a metric source type");
    type.oneOf(types);
    int sources = 0;
    for (const auto& [name, field] : metricSourceFields)
        if (metric[field] && ++sources == 1) checkMetricSource(metric[field], name);
    for (const auto& [name, field] : metricSourceFields)
        if (type.is(name) && !metric[field])
            metric[field].required("must populate information for the given metric source");
    type.oneOf(types);
    for (const auto& [name, field] : metricSourceFields)
        if (sources > 1 && metric[field] && !type.is(name))
            metric[field].forbidden("must populate the given metric source only");
}

void checkScalingDirection(const Field& rules) {
    if (!rules) return;
    const Field window = rules["stabilizationWindowSeconds"];
    if (window.number() < 0) window.invalid("must be greater than or equal to zero");
    if (window.number() > 3600) window.invalid("must be less than or equal to 3600");
    rules["selectPolicy"].oneOf({"Disabled", "Max", "Min"});
    rules["policies"].need("must specify at least one Policy");
    for (const Field& policy : rules["policies"].items()) {
        policy["type"].oneOf({"Percent", "Pods"});
        for (const char* field : {"value", "periodSeconds"})
            if (policy[field].number() <= 0) policy[field].invalidNumber(notPositiveDetail);
        if (policy["periodSeconds"].number() > 1800)
            policy["periodSeconds"].invalid("must be less than or equal to 1800");
    }
}

} // namespace

void autoscaler(const Field& object) {
    const Field spec = object["spec"], least = spec["minReplicas"], most = spec["maxReplicas"];
    if (least.number() < 1) least.invalidNumber("must be greater than or equal to 1");
    if (most.number() < 1) most.invalidNumber("must be greater than 0");
    if (most.number() < least.number())
        most.invalidNumber("must be greater than or equal to `minReplicas`");
    checkScaledReference(spec["scaleTargetRef"]);
    bool outside = false;
    for (const Field& metric : spec["metrics"].items()) {
        checkMetricSpec(metric);
        outside = outside || metric["type"].isOneOf({"Object", "External"});
    }
    if (least.number() == 0 && !outside)
        spec["metrics"].forbidden("must specify at least one Object or External metric to support "
                                  "scaling to zero replicas");
    checkScalingDirection(spec["behavior"]["scaleUp"]);
    checkScalingDirection(spec["behavior"]["scaleDown"]);
}

void autoscalerStatus(const Field& object, const Field&) {
    object["status"]["currentReplicas"].notNegative();
    object["status"]["desiredReplicas"].notNegative();
}

void budget(const Field& object) {
    const Field spec = object["spec"], policy = spec["unhealthyPodEvictionPolicy"];
    if (spec["minAvailable"] && spec["maxUnavailable"])
        spec.invalidAs("policy.PodDisruptionBudgetSpec{}",
                       "minAvailable and maxUnavailable cannot be both set");
    for (const Field& share : {spec["minAvailable"], spec["maxUnavailable"]}) {
        if (share) checkShare(spec.checks(), share.path(), share.json());
        if (share.json().is_string() && shareAmount(share.json()) > 100)
            share.invalidAs(goShare(share.json()), "must not be greater than 100%");
    }
    checkSelector(spec["selector"]);
    if (policy) policy.oneOf({"AlwaysAllow", "IfHealthyBudget"});
}

void budgetStatus(const Field& object, const Field&) {
    const Field status = object["status"];
    checkConditions(status["conditions"]);
    for (const char* field :
         {"disruptionsAllowed", "currentHealthy", "desiredHealthy", "expectedPods"})
        status[field].notNegative();
}

} // namespace maqueta::api::validation::objects
