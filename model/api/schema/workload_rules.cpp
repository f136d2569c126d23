#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// pkg/apis/apps
constexpr RulesOfStruct workloadTable[] = {
    {"StatefulSet", R"(spec: default={})"},
    {"StatefulSetSpec",
     R"(template: default={}
        revisionHistoryLimit: default=10
        podManagementPolicy: default=OrderedReady
            {OrderedReady|Parallel} "must be 'OrderedReady' or 'Parallel'"
        updateStrategy: default={} checkSetStrategy
        persistentVolumeClaimRetentionPolicy: default={} nested
        replicas: default=1 0..
        minReadySeconds, ordinals.start: 0..)"},
    {"RollingUpdateStatefulSetStrategy",
     R"(partition: computedDefault 0..
        maxUnavailable: gate=MaxUnavailableStatefulSet)"},
    {"StatefulSetPersistentVolumeClaimRetentionPolicy",
     R"(whenDeleted, whenScaled: default=Retain {Retain|Delete})"},
    {"StatefulSetStatus",
     R"(replicas?, readyReplicas?, currentReplicas?, updatedReplicas?, availableReplicas?,
            observedGeneration?, collisionCount?: 0..)"},
    {"DaemonSet", R"(spec: default={})"},
    {"DaemonSetSpec",
     R"(template: default={}
        minReadySeconds: 0..
        updateStrategy: default={} checkDaemonStrategy
        updateStrategy.type: default=RollingUpdate
        revisionHistoryLimit: default=10 0..)"},
    {"RollingUpdateDaemonSet",
     R"(maxUnavailable, maxSurge: computedDefault checkShare
        maxUnavailable, maxSurge: checkAtMostAll)"},
    {"DaemonSetStatus",
     R"(currentNumberScheduled?, numberMisscheduled?, desiredNumberScheduled?, numberReady?,
            observedGeneration?, updatedNumberScheduled?, numberAvailable?, numberUnavailable?,
            collisionCount?: 0..)"},
    {"ControllerRevision",
     R"(revision: 0..
        data: present "data is mandatory" then checkRevisionData)"},

    // pkg/apis/batch
    {"Job",
     R"(spec: default={}
        spec.completionMode: default=NonIndexed
        spec.suspend, spec.manualSelector: default=false
        spec.parallelism, spec.completions, spec.backoffLimit, spec.podReplacementPolicy:
            computedDefault)"},
    {"JobSpec",
     R"(template: default={}
        parallelism?, completions?, activeDeadlineSeconds?, backoffLimit?, ttlSecondsAfterFinished?,
            backoffLimitPerIndex?, maxFailedIndexes?: 0..
        [afterCounts]
        managedBy?: checkDomainPrefixedPath maxLength=63
        completionMode?: {NonIndexed|Indexed}
        [indexed]
        completions: present "when completion mode is Indexed"
        parallelism: ..100000 "must be less than or equal to 100000 when completion mode is Indexed"
        [manyIndexes]
        maxFailedIndexes: present "must be specified when completions is above 100000"
        parallelism, maxFailedIndexes: ..10000 "must be less than or equal to 10000 when completions
            are above 100000 and used with backoff limit per index")"},
    {"PodFailurePolicyRule",
     R"(action: required 'valid values: ["Count" "FailIndex" "FailJob" "Ignore"]'
            then {Count|FailIndex|FailJob|Ignore}
        [afterExitCodes]
        onPodConditions: maxItems=20
        onPodConditions[]: nested)"},
    {"PodFailurePolicyOnExitCodesRequirement",
     R"(operator: required 'valid values: ["In" "NotIn"]' then {In|NotIn})"},
    {"PodFailurePolicyOnPodConditionsPattern",
     R"(type: qualifiedName
        status: required 'valid values: ["False" "True" "Unknown"]' then {False|True|Unknown})"},
    {"SuccessPolicy",
     R"(rules: required "at least one rules must be specified when the successPolicy is specified"
            maxItems=20)"},
    {"SuccessPolicyRule", R"(succeededIndexes: maxLength=65536)"},
    {"JobStatus", R"(active?, succeeded?, failed?, ready?, terminating?: 0..)"},
    {"CronJob", R"(spec, spec.jobTemplate, spec.jobTemplate.spec: default={})"},
    {"CronJobSpec",
     R"(suspend: default=false
        startingDeadlineSeconds: 0..
        [afterTimeZone]
        concurrencyPolicy: default=Allow required then {Allow|Forbid|Replace}
        [afterTemplate]
        successfulJobsHistoryLimit: default=3 0..
        failedJobsHistoryLimit: default=1 0..)"},

    // pkg/apis/policy
    {"PodDisruptionBudget",
     R"([status]
        status: nested)"},
    {"PodDisruptionBudgetSpec",
     R"(minAvailable?, maxUnavailable?: checkShare checkAtMostAll
        selector?: nested
        unhealthyPodEvictionPolicy?: {AlwaysAllow|IfHealthyBudget})"},
    {"PodDisruptionBudgetStatus",
     R"(conditions[]: nested
        disruptionsAllowed, currentHealthy, desiredHealthy, expectedPods: 0..)"},

    // pkg/apis/autoscaling
    {"HorizontalPodAutoscaler",
     R"(spec: default={} nested
        [status]
        status.currentReplicas, status.desiredReplicas: 0..)"},
    {"v2.HorizontalPodAutoscalerSpec",
     R"(minReplicas: default=1 1..
        maxReplicas: 1.. "must be greater than 0"
        metrics: computedDefault)"},
    {"v2.CrossVersionObjectReference", R"(kind, name: required then pathSegment)"},
    {"v2.MetricSpec", R"(type: {ContainerResource|External|Object|Pods|Resource})"},
    {"v2.HorizontalPodAutoscalerBehavior",
     R"(scaleUp?, scaleDown?: default={} nested
        scaleUp.stabilizationWindowSeconds: default=0)"},
    {"v2.HPAScalingRules",
     R"(stabilizationWindowSeconds: 0.. "must be greater than or equal to zero" ..3600
        selectPolicy: default=Max {Disabled|Max|Min}
        policies: computedDefault required "must specify at least one Policy"
        policies[]: nested
        tolerance?: gate=HPAConfigurableTolerance checkNotNegative)"},
    {"v2.HPAScalingPolicy",
     R"(type: {Percent|Pods}
        value, periodSeconds: 1.. "must be greater than zero"
        periodSeconds: ..1800)"},
    {"v2.ObjectMetricSource", R"(describedObject, metric, target: nested)"},
    {"v2.PodsMetricSource",
     R"(metric, target: nested
        target.averageValue: present "must specify a positive target averageValue")"},
    {"v2.ResourceMetricSource",
     R"(name: required "must specify a resource name"
        target: nested)"},
    {"v2.ContainerResourceMetricSource",
     R"(name: required "must specify a resource name" then containerResourceName
        container: required "must specify a container" then dns1123Label
        target: nested)"},
    {"v2.ExternalMetricSource", R"(metric, target: nested)"},
    {"v2.MetricIdentifier", R"(name: required "must specify a metric name" then pathSegment)"},
    {"v2.MetricTarget",
     R"(type: required "must specify a metric target type"
            {Utilization|Value|AverageValue} "must be either Utilization, Value, or AverageValue"
        value, averageValue: checkTargetAmount
        averageUtilization?: 1.. "must be greater than 0")"},
};

} // namespace

std::span<const RulesOfStruct> workloadRules() {
    return workloadTable;
}

} // namespace maqueta::api::schema
