// Kinds that the API keeps as JSON and that a controller acts on (pkg/apis/apps, batch,
// autoscaling and core, validation.go).
#include "api/codec/parts.h"
#include "api/names.h"
#include "api/validation/kept_checks.h"
#include "api/validation/kind_checks.h"
#include "api/validation/rbac.h"
#include "api/validation/workloads/workloads.h"
#include "base/quantity.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace {

using codec::at;
using codec::numberAt;
using codec::textAt;

void checkAutoscaler(Checks& checks, const Json& spec) {
    const Json& least = at(spec, "minReplicas");
    const std::int64_t most = numberAt(spec, "maxReplicas");
    if (least.is_number_integer() && least < 1)
        checks.invalidNumber("spec.minReplicas", least.get<std::int64_t>(),
                             "must be greater than or equal to 1");
    if (most < 1) checks.invalidNumber("spec.maxReplicas", most, "must be greater than 0");
    if (least.is_number_integer() && most < least.get<std::int64_t>())
        checks.invalidNumber("spec.maxReplicas", most,
                             "must be greater than or equal to `minReplicas`");
    const Json& target = at(spec, "scaleTargetRef");
    for (const char* field : {"kind", "name"})
        if (textAt(target, field).empty())
            checks.required(Path("spec.scaleTargetRef").child(field));
    checkMetrics(checks, spec);
}

// Scopes are about pods: what a quota with scopes limits must be, too
// (pkg/apis/core/helper, IsResourceQuotaScopeValidForResource).
bool fitsScope(std::string_view scope, std::string_view resource) {
    if (resource == "pods") return true;
    if (scope == "BestEffort") return false;
    for (const char* prefix : {"requests.", "limits."})
        if (resource.starts_with(prefix)) resource.remove_prefix(std::string_view(prefix).size());
    return resource == names::cpu || resource == names::memory ||
           resource == names::ephemeralStorage;
}

constexpr std::string_view quotaScopes[] = {"BestEffort",    "CrossNamespacePodAffinity",
                                            "NotBestEffort", "NotTerminating",
                                            "PriorityClass", "Terminating"};
bool isScope(std::string_view name) {
    return std::find(std::begin(quotaScopes), std::end(quotaScopes), name) != std::end(quotaScopes);
}

void checkHardLimits(Checks& checks, const Json& hard) {
    if (!hard.is_object()) return;
    for (const auto& [resource, amount] : hard.items()) {
        const Path path = Path("spec.hard").key(resource);
        const auto read = base::Quantity::parse(amount.get<std::string>());
        if (read && read->sign() < 0) checks.invalidText(path, read->text(), notNegativeDetail);
        const bool measured = fitsScope("Terminating", resource) && resource != "pods";
        const bool stored = resource.find("storage") != std::string::npos;
        if (read && !measured && !stored && read->milliValue() % 1000 != 0)
            checks.invalid(path, "resource.Quantity{}", "must be an integer");
    }
}

void checkScopeSelector(Checks& checks, const Json& selector) {
    const Path path("spec.scopeSelector.matchExpressions");
    for (const Json& one : at(selector, "matchExpressions")) {
        const Text name = textAt(one, "scopeName"), op = textAt(one, "operator");
        const Json& values = at(one, "values");
        std::string printed;
        for (const Json& value : values)
            printed += (printed.empty() ? "" : ", ") + goQuoted(value.get<std::string>());
        if (!isScope(name.view()))
            checks.invalidText(path.child("scopeName"), name, "unsupported scope");
        if (op == "In" || op == "NotIn") {
            if (values.empty())
                checks.required(path.child("values"), "must be at least one value when `operator` "
                                                      "is 'In' or 'NotIn' for scope selector");
        } else if (op == "Exists" || op == "DoesNotExist") {
            if (!values.empty())
                checks.invalid(path.child("values"), "[]string{" + printed + "}",
                               "must be no value when `operator` is 'Exist' or 'DoesNotExist' for "
                               "scope selector");
        } else {
            checks.invalidText(path.child("operator"), op, "not a valid selector operator");
        }
    }
}

void checkQuota(Checks& checks, const Json& spec) {
    const Json& scopes = at(spec, "scopes");
    const Json& hard = at(spec, "hard");
    checkHardLimits(checks, hard);
    checkScopeSelector(checks, at(spec, "scopeSelector"));
    if (!scopes.is_array()) return;
    std::string list;
    for (const Json& scope : scopes)
        list += (list.empty() ? "" : ", ") + goQuoted(scope.get<std::string>());
    const std::string printed = "[]core.ResourceQuotaScope{" + list + "}";
    for (const Json& scope : scopes) {
        if (!isScope(scope.get<std::string>()))
            return checks.invalid("spec.scopes", printed, "unsupported scope");
        if (!hard.is_object()) continue;
        for (const auto& each : hard.items())
            if (!fitsScope(scope.get<std::string>(), each.key()))
                return checks.invalid("spec.scopes", printed,
                                      "unsupported scope applied to resource");
    }
}

} // namespace

void check(Checks& checks, const Kept& object, const Json* tree) {
    if (!tree) return;
    const Json& spec = at(codec::valueOf(object.rest), "spec");
    switch (object.kind) {
    case Kind::Role:
    case Kind::ClusterRole: return checkRole({checks, *tree}, object.kind == Kind::Role);
    case Kind::RoleBinding:
    case Kind::ClusterRoleBinding:
        return checkRoleBinding({checks, *tree}, object.kind == Kind::RoleBinding);
    case Kind::ConfigMap: return checkConfigMap(checks, *tree);
    case Kind::Secret: return checkSecret(checks, *tree);
    case Kind::PriorityClass: return checkPriorityClass(checks, *tree);
    case Kind::LimitRange: return checkLimitRange(checks, *tree);
    case Kind::PersistentVolume: return checkVolume(checks, *tree);
    case Kind::PersistentVolumeClaim: return checkVolumeClaim(checks, *tree);
    case Kind::NetworkPolicy: return checkNetworkPolicy(checks, *tree);
    case Kind::Ingress: return checkIngress(checks, *tree);
    // With the addresses that it was given.
    case Kind::Service: return checkService(checks, object.rest ? object.rest->value : *tree);
    default: break;
    }
    switch (object.kind) {
    case Kind::ResourceQuota: return checkQuota(checks, spec);
    case Kind::HorizontalPodAutoscaler: return checkAutoscaler(checks, spec);
    default: return checkWorkload(checks, object);
    }
}

void checkUpdate(Checks& checks, const Kept& before, const Kept& now, const Json* treeBefore,
                 const Json* tree) {
    if (isWorkload(now.kind)) return checkWorkloadUpdate(checks, before, now, treeBefore, tree);
    check(checks, now, tree);
    if (treeBefore && now.rest) checkFixedParts(checks, now.kind, *treeBefore, now.rest->value);
}

} // namespace maqueta::api::validation
