// Kinds that the API keeps as JSON and that a controller acts on (pkg/apis/apps, batch,
// autoscaling and core, validation.go).
#include "api/codec/parts.h"
#include "api/names.h"
#include "api/schedule.h"
#include "api/validation/custom_schema.h"
#include "api/validation/kept_checks.h"
#include "api/validation/kind_checks.h"
#include "base/quantity.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace {

using codec::at;
using codec::numberAt;
using codec::textAt;

constexpr std::size_t longestCronJobName = 52; // its jobs' names are 11 longer

void checkNotNegative(Checks& checks, const Path& path, const Json& spec,
                      std::initializer_list<const char*> fields) {
    for (const char* field : fields)
        if (const Json& value = at(spec, field); value.is_number_integer() && value < 0)
            checks.notNegative(path.child(field), value.get<std::int64_t>());
}

void checkSteadyTemplate(Checks& checks, const Json& spec, std::string_view kind) {
    const Json& podSpec = at(at(spec, "template"), "spec");
    const Path path("spec.template.spec");
    // A real API server does not look into a StatefulSet's pods: their volumes come with their
    // claims (ValidatePodTemplateSpecForStatefulSet).
    if (kind != "StatefulSet") checkPodSpec(checks, path, podSpec);
    if (const Text policy = textAt(podSpec, "restartPolicy"); policy != "Always")
        checks.notSupported(path.child("restartPolicy"), goQuoted(policy), {"Always"});
    if (podSpec.contains("activeDeadlineSeconds"))
        checks.forbidden(path.child("activeDeadlineSeconds"),
                         "activeDeadlineSeconds in " + std::string(kind) + " is not Supported");
}

// Returns nothing when the spec has no selector, or one with an operator that does not exist.
std::optional<LabelSelector> validSelectorOf(const Json& spec) {
    const Json& tree = at(spec, "selector");
    if (!tree.is_object() || !codec::hasKnownOperators(at(tree, "matchExpressions")))
        return std::nullopt;
    return codec::selectorAt(spec, "selector");
}

// A workload whose pods run until they are deleted; `kind` as error texts have it: "statefulset".
void checkSteady(Checks& checks, const Json& spec, std::string_view kind, std::string_view name) {
    const Path path("spec.selector");
    const Json& tree = at(spec, "selector");
    const StringMap labels = codec::stringMapAt(at(at(spec, "template"), "metadata"), "labels");
    if (tree.is_null()) {
        // A DaemonSet without one is told that it does not match.
        if (kind == "daemonset")
            checks.invalid("spec.template.metadata.labels", goMap(labels),
                           "`selector` does not match template `labels`");
        else
            checks.required(path);
    } else {
        checkLabelSelector(checks, path, tree);
        const auto selector = validSelectorOf(spec);
        if (selector && selector->empty())
            checks.invalid(path, goSelector(tree),
                           "empty selector is invalid for " + std::string(kind));
        else if (!selector || !selector->matches(labels))
            checks.invalid("spec.template.metadata.labels", goMap(labels),
                           "`selector` does not match template `labels`");
    }
    checkSteadyTemplate(checks, spec, name);
    checkNotNegative(checks, "spec", spec, {"replicas", "minReadySeconds", "revisionHistoryLimit"});
}

void checkSetStrategy(Checks& checks, const Json& strategy) {
    const Text type = textAt(strategy, "type");
    const Json& rolling = at(strategy, "rollingUpdate");
    const Path path("spec.updateStrategy");
    if (type != "OnDelete" && type != "RollingUpdate")
        checks.invalid(path, "apps.StatefulSetUpdateStrategy{}",
                       "must be 'RollingUpdate' or 'OnDelete'");
    else if (type == "OnDelete" && !rolling.is_null())
        checks.invalid(path.child("rollingUpdate"), "apps.RollingUpdateStatefulSetStrategy{}",
                       "only allowed for updateStrategy 'RollingUpdate'");
    else if (const std::int64_t partition = numberAt(rolling, "partition"); partition < 0)
        checks.notNegative(path.child("rollingUpdate").child("partition"), partition);
}

void checkStatefulSet(Checks& checks, const Json& spec) {
    const Text policy = textAt(spec, "podManagementPolicy");
    if (policy != "OrderedReady" && policy != "Parallel")
        checks.notSupported("spec.podManagementPolicy", goQuoted(policy),
                            {"OrderedReady", "Parallel"});
    checkSetStrategy(checks, at(spec, "updateStrategy"));
    const Json& retention = at(spec, "persistentVolumeClaimRetentionPolicy");
    for (const char* field : {"whenDeleted", "whenScaled"})
        if (const Json& value = at(retention, field); !value.is_null())
            checkOneOf(checks, Path("spec.persistentVolumeClaimRetentionPolicy").child(field),
                       value, {"Retain", "Delete"});
    if (const std::int64_t start = numberAt(at(spec, "ordinals"), "start"); start < 0)
        checks.notNegative("spec.ordinals.start", start);
    checkSteady(checks, spec, "statefulset", "StatefulSet");
}

// ValidateDaemonSetUpdateStrategy
void checkDaemonStrategy(Checks& checks, const Json& strategy) {
    const Text type = textAt(strategy, "type");
    if (type == "OnDelete") return;
    const Path path("spec.updateStrategy");
    if (type != "RollingUpdate")
        return checks.notSupported(path, "apps.DaemonSetUpdateStrategy{}",
                                   {"RollingUpdate", "OnDelete"});
    const Json& rolling = at(strategy, "rollingUpdate");
    const Path rollingPath = path.child("rollingUpdate");
    const Json &unavailable = at(rolling, "maxUnavailable"), &surge = at(rolling, "maxSurge");
    checkShare(checks, rollingPath.child("maxUnavailable"), unavailable);
    checkShare(checks, rollingPath.child("maxSurge"), surge);
    const std::int64_t down = shareAmount(unavailable), more = shareAmount(surge);
    if (down != 0 && more != 0)
        checks.invalid(rollingPath.child("maxSurge"), goShare(surge),
                       "may not be set when maxUnavailable is non-zero");
    else if (down == 0 && more == 0)
        checks.required(rollingPath.child("maxUnavailable"), "cannot be 0 when maxSurge is 0");
}

void checkReplicationController(Checks& checks, const Json& spec) {
    const StringMap selector = codec::stringMapAt(spec, "selector");
    const StringMap labels = codec::stringMapAt(at(at(spec, "template"), "metadata"), "labels");
    if (selector.empty()) checks.required("spec.selector");
    if (at(spec, "template").is_null()) return checks.required("spec.template");
    LabelSelector wanted;
    wanted.matchLabels = selector;
    if (!wanted.matches(labels))
        checks.invalid("spec.template.metadata.labels", goMap(labels),
                       "`selector` does not match template `labels`");
    checkSteadyTemplate(checks, spec, "ReplicationController");
    checkNotNegative(checks, "spec", spec, {"replicas", "minReadySeconds"});
}

// ValidateJobSpec; `path` is "spec" or that of a CronJob's template.
void checkJob(Checks& checks, const Path& path, const Json& spec) {
    checkNotNegative(checks, path, spec,
                     {"parallelism", "completions", "activeDeadlineSeconds", "backoffLimit",
                      "backoffLimitPerIndex", "maxFailedIndexes", "ttlSecondsAfterFinished"});
    const Text mode = textAt(spec, "completionMode");
    if (mode == "Indexed" && at(spec, "completions").is_null())
        checks.required(path.child("completions"), "when completion mode is Indexed");
    if (!mode.empty())
        checkOneOf(checks, path.child("completionMode"), mode.view(), {"NonIndexed", "Indexed"});
    const Json& perIndex = at(spec, "backoffLimitPerIndex");
    if (perIndex.is_number_integer() && mode != "Indexed")
        checks.invalidNumber(path.child("backoffLimitPerIndex"), perIndex.get<std::int64_t>(),
                             "requires indexed completion mode");
    if (!at(spec, "maxFailedIndexes").is_null() && perIndex.is_null())
        checks.required(path.child("backoffLimitPerIndex"), "when maxFailedIndexes is specified");
    if (const Text manager = textAt(spec, "managedBy");
        !manager.empty() && manager.view().find('/') == std::string_view::npos)
        checks.invalidText(path.child("managedBy"), manager,
                           "must be a domain-prefixed path (such as \"acme.io/foo\")");
    checkFailurePolicy(checks, path, spec);
    const Json& podSpec = at(at(spec, "template"), "spec");
    const Path podPath = path.child("template").child("spec");
    checkPodSpec(checks, podPath, podSpec);
    const Text policy = textAt(podSpec, "restartPolicy");
    if (policy == "Always")
        checks.required(podPath.child("restartPolicy"), R"(valid values: "OnFailure", "Never")");
    else if (policy != "OnFailure" && policy != "Never")
        checks.notSupported(podPath.child("restartPolicy"), goQuoted(policy),
                            {"OnFailure", "Never"});
}

// Unless it says that it has a selector of its own, a Job knows its pods by its uid.
void checkJobSelector(Checks& checks, const Object& job, const Json& spec) {
    const Json& tree = at(spec, "selector");
    const auto selector = validSelectorOf(spec);
    const StringMap expected{{"batch.kubernetes.io/controller-uid", job.meta.uid}};
    if (at(spec, "manualSelector") != true && selector && !selector->matches(expected))
        checks.invalid("spec.selector", goSelector(tree), "`selector` not auto-generated");
}

void checkWholeJob(Checks& checks, const Json& spec) {
    checkJob(checks, "spec", spec);
    const auto selector = validSelectorOf(spec);
    const StringMap labels = codec::stringMapAt(at(at(spec, "template"), "metadata"), "labels");
    if (selector && !selector->matches(labels))
        checks.invalid("spec.template.metadata.labels", goMap(labels),
                       "`selector` does not match template `labels`");
}

bool hasZoneLetters(std::string_view name) {
    return std::all_of(name.begin(), name.end(), [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               c == '.' || c == '-' || c == '_' || c == '+' || c == '/';
    });
}

void checkTimeZone(Checks& checks, const Json& zone) {
    if (!zone.is_string()) return;
    const Path path("spec.timeZone");
    const std::string& name = zone.get_ref<const std::string&>();
    if (name.empty())
        checks.invalidText(path, name, "timeZone must be nil or non-empty string");
    else if (name == "Local")
        checks.invalidText(path, name,
                           "timeZone must be an explicit time zone as defined in "
                           "https://www.iana.org/time-zones");
    else if (!hasZoneLetters(name) || !isTimeZone(name))
        checks.invalidText(path, name, "unknown time zone " + name);
}

void checkCronJob(Checks& checks, const Object& object, const Json& spec) {
    const Text schedule = textAt(spec, "schedule");
    const Path path("spec.schedule");
    if (schedule.empty()) {
        checks.required(path);
    } else {
        const bool zoned = schedule.view().find("TZ") != std::string_view::npos;
        if (const auto read = Schedule::parse(schedule); !read && !zoned)
            checks.invalidText(path, schedule, read.error().message);
        if (zoned)
            checks.invalidText(path, schedule,
                               "cannot use TZ or CRON_TZ in schedule, use timeZone field instead");
    }
    checkNotNegative(
        checks, "spec", spec,
        {"startingDeadlineSeconds", "successfulJobsHistoryLimit", "failedJobsHistoryLimit"});
    checkTimeZone(checks, at(spec, "timeZone"));
    const Text policy = textAt(spec, "concurrencyPolicy");
    if (policy != "Allow" && policy != "Forbid" && policy != "Replace")
        checks.notSupported("spec.concurrencyPolicy", goQuoted(policy),
                            {"Allow", "Forbid", "Replace"});
    checkJob(checks, Path("spec.jobTemplate.spec"), at(at(spec, "jobTemplate"), "spec"));
    if (object.meta.name.size() > longestCronJobName)
        checks.invalidText("metadata.name", object.meta.name, "must be no more than 52 characters");
}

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

// The fields of a StatefulSet that may not change (ValidateStatefulSetUpdate).
bool keepsIdentity(Json before, Json now) {
    for (const char* free :
         {"replicas", "ordinals", "template", "updateStrategy",
          "persistentVolumeClaimRetentionPolicy", "minReadySeconds", "revisionHistoryLimit"}) {
        before.erase(free);
        now.erase(free);
    }
    return before == now;
}

} // namespace

void check(Checks& checks, const Kept& object, const Json* tree) {
    if (!tree) return;
    const Json& spec = at(codec::valueOf(object.rest), "spec");
    switch (object.kind) {
    case Kind::ConfigMap: return checkConfigMap(checks, *tree);
    case Kind::Secret: return checkSecret(checks, *tree);
    case Kind::PriorityClass: return checkPriorityClass(checks, *tree);
    case Kind::LimitRange: return checkLimitRange(checks, *tree);
    case Kind::PersistentVolume: return checkVolume(checks, *tree);
    case Kind::PersistentVolumeClaim: return checkVolumeClaim(checks, *tree);
    case Kind::NetworkPolicy: return checkNetworkPolicy(checks, *tree);
    case Kind::Ingress: return checkIngress(checks, *tree);
    case Kind::CustomResourceDefinition: return checkDefinitionPatterns(checks, spec);
    // With the addresses that it was given.
    case Kind::Service: return checkService(checks, object.rest ? object.rest->value : *tree);
    default: break;
    }
    switch (object.kind) {
    case Kind::ResourceQuota: return checkQuota(checks, spec);
    case Kind::StatefulSet: return checkStatefulSet(checks, spec);
    case Kind::DaemonSet:
        checkSteady(checks, spec, "daemonset", "DaemonSet");
        return checkDaemonStrategy(checks, at(spec, "updateStrategy"));
    case Kind::ReplicationController: return checkReplicationController(checks, spec);
    case Kind::Job: checkJobSelector(checks, object, spec); return checkWholeJob(checks, spec);
    case Kind::CronJob: return checkCronJob(checks, object, spec);
    case Kind::HorizontalPodAutoscaler: return checkAutoscaler(checks, spec);
    default: return;
    }
}

void checkUpdate(Checks& checks, const Kept& before, const Kept& now, const Json* treeBefore,
                 const Json* tree) {
    const Json& old =
        treeBefore ? at(*treeBefore, "spec") : at(codec::valueOf(before.rest), "spec");
    const Json& spec = at(codec::valueOf(now.rest), "spec");
    if (tree && now.kind == Kind::StatefulSet && old.is_object() && !keepsIdentity(old, spec))
        checks.forbidden("spec", "updates to statefulset spec for fields other than 'replicas', "
                                 "'ordinals', 'template', 'updateStrategy', "
                                 "'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are "
                                 "forbidden");
    check(checks, now, tree);
    // The strategies of these check them as new ones and then as updates.
    if (now.kind == Kind::DaemonSet && checks.any()) check(checks, now, tree);
    if (now.kind == Kind::Job && tree && checks.any()) checkWholeJob(checks, spec);
    if (tree && now.kind == Kind::DaemonSet && at(old, "selector") != at(spec, "selector"))
        checks.immutable("spec.selector", goSelector(at(spec, "selector")));
    if (treeBefore && now.rest) checkFixedParts(checks, now.kind, *treeBefore, now.rest->value);
}

} // namespace maqueta::api::validation
