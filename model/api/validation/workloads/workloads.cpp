#include "api/validation/workloads/workloads.h"

#include "api/codec/parts.h"
#include "api/schedule.h"
#include "api/validation/kept_checks.h"
#include "api/validation/kind_checks.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace {

using codec::at;
using codec::numberAt;
using codec::textAt;

void checkExitCodes(Checks& checks, const Path& path, const Json& codes) {
    const Text op = textAt(codes, "operator");
    checkOneOf(checks, path.child("operator"), at(codes, "operator"), {"In", "NotIn"});
    const Json& values = at(codes, "values");
    const Path valuesPath = path.child("values");
    std::string printed;
    bool ordered = true;
    for (std::size_t i = 0; i < values.size(); ++i) {
        printed += (i > 0 ? ", " : "") + values[i].dump();
        if (op == "In" && values[i] == 0)
            checks.invalidNumber(valuesPath.index(i), 0, "must not be 0 for the In operator");
        if (std::find(values.begin(), values.begin() + static_cast<std::ptrdiff_t>(i), values[i]) !=
            values.begin() + static_cast<std::ptrdiff_t>(i))
            checks.duplicate(valuesPath.index(i), values[i].dump());
        ordered = ordered && (i == 0 || values[i - 1] <= values[i]);
    }
    if (values.empty())
        checks.invalid(valuesPath, "[]int32{}", "at least one value is required");
    else if (!ordered)
        checks.invalid(valuesPath, "[]int32{" + printed + "}", "must be ordered");
}

void checkFailurePolicy(Checks& checks, const Path& path, const Json& spec) {
    const Json& rules = at(at(spec, "podFailurePolicy"), "rules");
    for (std::size_t i = 0; i < rules.size(); ++i) {
        const Path rule = path.child("podFailurePolicy").child("rules").index(i);
        checkOneOf(checks, rule.child("action"), at(rules[i], "action"),
                   {"Count", "FailIndex", "FailJob", "Ignore"});
        const Json &codes = at(rules[i], "onExitCodes"), &states = at(rules[i], "onPodConditions");
        if (!codes.is_null()) checkExitCodes(checks, rule.child("onExitCodes"), codes);
        if (codes.is_null() == states.empty())
            checks.invalid(rule, "batch.PodFailurePolicyRule{}",
                           codes.is_null()
                               ? "specifying one of OnExitCodes and OnPodConditions is required"
                               : "specifying both OnExitCodes and OnPodConditions is not "
                                 "supported");
    }
    if (!rules.empty() && textAt(at(at(spec, "template"), "spec"), "restartPolicy") == "OnFailure")
        checks.invalidText(path.child("template").child("spec").child("restartPolicy"), "OnFailure",
                           "only \"Never\" is supported when podFailurePolicy is specified");
}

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

void checkJobSpec(Checks& checks, const Json& before, const Json& now) {
    const Path path("spec");
    for (const char* field :
         {"selector", "completionMode", "podFailurePolicy", "backoffLimitPerIndex", "managedBy"})
        if (at(before, field) != at(now, field))
            checks.immutable(path.child(field), std::string_view(field) == "selector"
                                                    ? goSelector(at(now, field))
                                                    : at(now, field).dump());
    const bool grows = textAt(now, "completionMode") == "Indexed" &&
                       at(now, "completions") == at(now, "parallelism");
    if (!grows)
        if (at(before, "completions") != at(now, "completions"))
            checks.immutable("spec.completions", "{}");
    // A suspended Job may still be told where to run.
    if (at(before, "suspend") != true && at(before, "template") != at(now, "template"))
        checks.immutable("spec.template", "core.PodTemplateSpec{}");
}

} // namespace

bool isWorkload(Kind kind) {
    return kind == Kind::StatefulSet || kind == Kind::DaemonSet || kind == Kind::Job ||
           kind == Kind::CronJob || kind == Kind::ReplicationController;
}

void checkWorkload(Checks& checks, const Kept& object) {
    const Json& spec = at(codec::valueOf(object.rest), "spec");
    switch (object.kind) {
    case Kind::StatefulSet: return checkStatefulSet(checks, spec);
    case Kind::DaemonSet:
        checkSteady(checks, spec, "daemonset", "DaemonSet");
        return checkDaemonStrategy(checks, at(spec, "updateStrategy"));
    case Kind::ReplicationController: return checkReplicationController(checks, spec);
    case Kind::Job: checkJobSelector(checks, object, spec); return checkWholeJob(checks, spec);
    case Kind::CronJob: return checkCronJob(checks, object, spec);
    default: return;
    }
}

void checkWorkloadUpdate(Checks& checks, const Kept& before, const Kept& now,
                         const Json* treeBefore, const Json* tree) {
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
    if (treeBefore && now.kind == Kind::Job) checkJobSpec(checks, old, spec);
}

} // namespace maqueta::api::validation
