// The metrics and the behaviour of an autoscaler (pkg/apis/autoscaling/validation).
#include "api/codec/parts.h"
#include "api/validation/kept_checks.h"
#include "base/quantity.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace {

using codec::at;
using codec::numberAt;
using codec::textAt;

constexpr std::pair<std::string_view, const char*> metricSources[] = {
    {"Object", "object"},
    {"Pods", "pods"},
    {"Resource", "resource"},
    {"ContainerResource", "containerResource"},
    {"External", "external"}};

void checkTarget(Checks& checks, const Path& path, const Json& target, bool ofResource) {
    const Text type = textAt(target, "type");
    if (type.empty())
        checks.required(path.child("type"), "must specify a metric target type");
    else if (type != "Utilization" && type != "Value" && type != "AverageValue")
        checks.invalidText(path.child("type"), type,
                           "must be either Utilization, Value, or AverageValue");
    const Json& share = at(target, "averageUtilization");
    const Json& average = at(target, "averageValue");
    for (const char* field : {"value", "averageValue"})
        if (const Json& amount = at(target, field); amount.is_string()) {
            const auto read = base::Quantity::parse(amount.get<std::string>());
            if (read && read->sign() <= 0)
                checks.invalid(path.child(field), "resource.Quantity{}", "must be positive");
        }
    if (share.is_number_integer() && share < 1)
        checks.invalidNumber(path.child("averageUtilization"), share.get<std::int64_t>(),
                             "must be greater than 0");
    if (!ofResource) return;
    if (share.is_null() && average.is_null())
        checks.required(path.child("averageUtilization"),
                        "must set either a target raw value or a target utilization");
    if (!share.is_null() && !average.is_null())
        checks.forbidden(path.child("averageValue"),
                         "may not set both a target raw value and a target utilization");
}

void checkMetric(Checks& checks, const Path& path, const Json& metric) {
    const Text type = textAt(metric, "type");
    if (type.empty())
        return checks.required(path.child("type"), "must specify a metric source type");
    const auto* known = std::find_if(std::begin(metricSources), std::end(metricSources),
                                     [&](const auto& source) { return source.first == type; });
    if (known == std::end(metricSources))
        return checks.notSupported(path.child("type"), goQuoted(type),
                                   {"ContainerResource", "External", "Object", "Pods", "Resource"});
    const Path sourcePath = path.child(known->second);
    const Json& source = at(metric, known->second);
    if (source.is_null())
        return checks.required(sourcePath, "must populate information for the given metric source");
    for (const auto& [name, field] : metricSources)
        if (name != type && !at(metric, field).is_null())
            checks.forbidden(path.child(field), "must populate the given metric source only");
    const bool ofResource = type == "Resource" || type == "ContainerResource";
    if (ofResource && textAt(source, "name").empty())
        checks.required(sourcePath.child("name"), "must specify a resource name");
    checkTarget(checks, sourcePath.child("target"), at(source, "target"), ofResource);
}

void checkScalingRules(Checks& checks, const Path& path, const Json& rules) {
    constexpr std::int64_t longestWindow = 3600, longestPeriod = 1800;
    const Json& window = at(rules, "stabilizationWindowSeconds");
    const Path windowPath = path.child("stabilizationWindowSeconds");
    if (window.is_number_integer() && window < 0)
        checks.invalidNumber(windowPath, window.get<std::int64_t>(),
                             "must be greater than or equal to zero");
    if (window.is_number_integer() && window > longestWindow)
        checks.invalidNumber(windowPath, window.get<std::int64_t>(),
                             "must be less than or equal to " + std::to_string(longestWindow));
    if (const Json& select = at(rules, "selectPolicy"); !select.is_null())
        checkOneOf(checks, path.child("selectPolicy"), select, {"Disabled", "Max", "Min"});
    const Json& policies = at(rules, "policies");
    if (policies.empty())
        checks.required(path.child("policies"), "must specify at least one Policy");
    for (std::size_t i = 0; i < policies.size(); ++i) {
        const Path one = path.child("policies").index(i);
        checkOneOf(checks, one.child("type"), at(policies[i], "type"), {"Percent", "Pods"});
        for (const char* field : {"value", "periodSeconds"})
            if (const std::int64_t number = numberAt(policies[i], field); number <= 0)
                checks.invalidNumber(one.child(field), number, "must be greater than zero");
        if (const std::int64_t period = numberAt(policies[i], "periodSeconds");
            period > longestPeriod)
            checks.invalidNumber(one.child("periodSeconds"), period,
                                 "must be less than or equal to " + std::to_string(longestPeriod));
    }
}

} // namespace

void checkMetrics(Checks& checks, const Json& spec) {
    const Json& metrics = at(spec, "metrics");
    bool outside = false;
    for (std::size_t i = 0; i < metrics.size(); ++i) {
        checkMetric(checks, Path("spec.metrics").index(i), metrics[i]);
        const Text type = textAt(metrics[i], "type");
        outside = outside || type == "Object" || type == "External";
    }
    if (at(spec, "minReplicas") == 0 && !outside)
        checks.forbidden("spec.metrics", "must specify at least one Object or External metric to "
                                         "support scaling to zero replicas");
    for (const char* direction : {"scaleUp", "scaleDown"})
        if (const Json& rules = at(at(spec, "behavior"), direction); !rules.is_null())
            checkScalingRules(checks, Path("spec.behavior").child(direction), rules);
}

} // namespace maqueta::api::validation
