#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// staging/src/k8s.io/api/apps/v1/types.go
constexpr TypeLine workloadLines[] = {
    {"StatefulSet", "+Object, spec? StatefulSetSpec, status? StatefulSetStatus",
     R"(spec: default={})"},
    {"StatefulSetSpec",
     "replicas? *int32, selector *LabelSelector, template PodTemplateSpec, "
     "volumeClaimTemplates? []PersistentVolumeClaim, serviceName string, "
     "podManagementPolicy? string:PodManagementPolicyType, "
     "updateStrategy? StatefulSetUpdateStrategy, revisionHistoryLimit? *int32, "
     "minReadySeconds? int32, "
     "persistentVolumeClaimRetentionPolicy? *StatefulSetPersistentVolumeClaimRetentionPolicy, "
     "ordinals? *StatefulSetOrdinals",
     R"(template: default={}
        revisionHistoryLimit: default=10
        podManagementPolicy: default=OrderedReady
            {OrderedReady|Parallel} "must be 'OrderedReady' or 'Parallel'"
        updateStrategy: default={} checkSetStrategy
        persistentVolumeClaimRetentionPolicy: default={} nested
        replicas: default=1 0..
        minReadySeconds, ordinals.start: 0..)"},
    {"StatefulSetUpdateStrategy", "type? string:StatefulSetUpdateStrategyType, "
                                  "rollingUpdate? *RollingUpdateStatefulSetStrategy"},
    {"RollingUpdateStatefulSetStrategy", "partition? *int32, maxUnavailable? *IntOrString",
     R"(partition: computedDefault 0..)"},
    {"StatefulSetPersistentVolumeClaimRetentionPolicy",
     "whenDeleted? string:PersistentVolumeClaimRetentionPolicyType, "
     "whenScaled? string:PersistentVolumeClaimRetentionPolicyType",
     R"(whenDeleted, whenScaled: default=Retain {Retain|Delete})"},
    {"StatefulSetOrdinals", "start int32"},
    {"StatefulSetStatus",
     "observedGeneration? int64, replicas int32, readyReplicas? int32, currentReplicas? int32, "
     "updatedReplicas? int32, currentRevision? string, updateRevision? string, "
     "collisionCount#9? *int32, conditions? []StatefulSetCondition@type, availableReplicas int32",
     R"(replicas?, readyReplicas?, currentReplicas?, updatedReplicas?, availableReplicas?,
            observedGeneration?, collisionCount?: 0..)"},
    {"StatefulSetCondition", "type string:StatefulSetConditionType, status string:ConditionStatus, "
                             "lastTransitionTime? Time, reason? string, message? string"},
    {"DaemonSet", "+Object, spec? DaemonSetSpec, status? DaemonSetStatus", R"(spec: default={})"},
    {"DaemonSetSpec",
     "selector *LabelSelector, template PodTemplateSpec, updateStrategy? DaemonSetUpdateStrategy, "
     "minReadySeconds? int32, revisionHistoryLimit#6? *int32",
     R"(template: default={}
        minReadySeconds: 0..
        updateStrategy: default={} checkDaemonStrategy
        updateStrategy.type: default=RollingUpdate
        revisionHistoryLimit: default=10 0..)"},
    {"DaemonSetUpdateStrategy",
     "type? string:DaemonSetUpdateStrategyType, rollingUpdate? *RollingUpdateDaemonSet"},
    {"RollingUpdateDaemonSet", "maxUnavailable? *IntOrString, maxSurge? *IntOrString",
     R"(maxUnavailable, maxSurge: computedDefault checkShare
        maxUnavailable, maxSurge: checkAtMostAll)"},
    {"DaemonSetStatus",
     "currentNumberScheduled int32, numberMisscheduled int32, desiredNumberScheduled int32, "
     "numberReady int32, observedGeneration? int64, updatedNumberScheduled? int32, "
     "numberAvailable? int32, numberUnavailable? int32, collisionCount? *int32, "
     "conditions? []DaemonSetCondition@type",
     R"(currentNumberScheduled?, numberMisscheduled?, desiredNumberScheduled?, numberReady?,
            observedGeneration?, updatedNumberScheduled?, numberAvailable?, numberUnavailable?,
            collisionCount?: 0..)"},
    {"DaemonSetCondition",
     "type string:DaemonSetConditionType, status string:ConditionStatus, lastTransitionTime? Time, "
     "reason? string, message? string"},
    {"ControllerRevision", "+Object, data? *any, revision int64",
     R"(revision: 0..
        data: present "data is mandatory" then checkRevisionData)"},

    // staging/src/k8s.io/api/batch/v1/types.go
    {"Job", "+Object, spec? JobSpec, status? JobStatus",
     R"(spec: default={}
        spec.completionMode: default=NonIndexed
        spec.suspend, spec.manualSelector: default=false
        spec.parallelism, spec.completions, spec.backoffLimit, spec.podReplacementPolicy:
            computedDefault)"},
    {"JobSpec",
     "parallelism? *int32, completions? *int32, activeDeadlineSeconds? *int64, "
     "podFailurePolicy#11? *PodFailurePolicy, successPolicy#16? *SuccessPolicy, backoffLimit#7? "
     "*int32, "
     "backoffLimitPerIndex#12? *int32, maxFailedIndexes? *int32, selector#4? *LabelSelector, "
     "manualSelector? *bool, template PodTemplateSpec, ttlSecondsAfterFinished#8? *int32, "
     "completionMode? *string:CompletionMode, suspend? *bool, "
     "podReplacementPolicy#14? *string:PodReplacementPolicy, managedBy? *string",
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
    {"PodFailurePolicy", "rules []PodFailurePolicyRule"},
    {"PodFailurePolicyRule",
     "action string:PodFailurePolicyAction, onExitCodes? *PodFailurePolicyOnExitCodesRequirement, "
     "onPodConditions? []PodFailurePolicyOnPodConditionsPattern",
     R"(action: required 'valid values: ["Count" "FailIndex" "FailJob" "Ignore"]'
            then {Count|FailIndex|FailJob|Ignore}
        [afterExitCodes]
        onPodConditions: maxItems=20
        onPodConditions[]: nested)"},
    {"PodFailurePolicyOnExitCodesRequirement",
     "containerName? *string, operator string:PodFailurePolicyOnExitCodesOperator, values []int32",
     R"(operator: required 'valid values: ["In" "NotIn"]' then {In|NotIn})"},
    {"PodFailurePolicyOnPodConditionsPattern",
     "type string:PodConditionType, status string:ConditionStatus",
     R"(type: qualifiedName
        status: required 'valid values: ["False" "True" "Unknown"]' then {False|True|Unknown})"},
    {"SuccessPolicy", "rules []SuccessPolicyRule",
     R"(rules: required "at least one rules must be specified when the successPolicy is specified"
            maxItems=20)"},
    {"SuccessPolicyRule", "succeededIndexes? *string, succeededCount? *int32",
     R"(succeededIndexes: maxLength=65536)"},
    {"JobStatus",
     "conditions? []JobCondition@type, startTime? *Time, completionTime? *Time, active? int32, "
     "succeeded? int32, failed? int32, terminating#11? *int32, completedIndexes#7? string, "
     "failedIndexes#10? *string, uncountedTerminatedPods#8? *UncountedTerminatedPods, ready? "
     "*int32",
     R"(active?, succeeded?, failed?, ready?, terminating?: 0..)"},
    {"UncountedTerminatedPods", "succeeded? []string:UID, failed? []string:UID"},
    {"JobCondition",
     "type string:JobConditionType, status string:ConditionStatus, lastProbeTime? Time, "
     "lastTransitionTime? Time, reason? string, message? string"},
    {"JobTemplateSpec", "metadata? ObjectMeta, spec? JobSpec"},
    {"CronJob", "+Object, spec? CronJobSpec, status? CronJobStatus",
     R"(spec, spec.jobTemplate, spec.jobTemplate.spec: default={})"},
    {"CronJobSpec",
     "schedule string, timeZone#8? *string, startingDeadlineSeconds#2? *int64, "
     "concurrencyPolicy? string:ConcurrencyPolicy, suspend? *bool, jobTemplate JobTemplateSpec, "
     "successfulJobsHistoryLimit? *int32, failedJobsHistoryLimit? *int32",
     R"(suspend: default=false
        startingDeadlineSeconds: 0..
        [afterTimeZone]
        concurrencyPolicy: default=Allow required then {Allow|Forbid|Replace}
        [afterTemplate]
        successfulJobsHistoryLimit: default=3 0..
        failedJobsHistoryLimit: default=1 0..)"},
    {"CronJobStatus",
     "active? []ObjectReference, lastScheduleTime#4? *Time, lastSuccessfulTime? *Time"},

    // staging/src/k8s.io/api/policy/v1/types.go
    {"PodDisruptionBudget",
     "+Object, spec? PodDisruptionBudgetSpec, status? PodDisruptionBudgetStatus",
     R"([status]
        status: nested)"},
    {"PodDisruptionBudgetSpec",
     "minAvailable? *IntOrString, selector? *LabelSelector=, maxUnavailable? *IntOrString, "
     "unhealthyPodEvictionPolicy? *string:UnhealthyPodEvictionPolicyType",
     R"(minAvailable?, maxUnavailable?: checkShare checkAtMostAll
        selector?: nested
        unhealthyPodEvictionPolicy?: {AlwaysAllow|IfHealthyBudget})"},
    {"PodDisruptionBudgetStatus",
     "observedGeneration? int64, disruptedPods? map:Time, disruptionsAllowed int32, "
     "currentHealthy int32, desiredHealthy int32, expectedPods int32, "
     "conditions? []Condition@type",
     R"(conditions[]: nested
        disruptionsAllowed, currentHealthy, desiredHealthy, expectedPods: 0..)"},

    // staging/src/k8s.io/api/autoscaling/v2/types.go
    {"HorizontalPodAutoscaler",
     "+Object, spec? v2.HorizontalPodAutoscalerSpec, status? v2.HorizontalPodAutoscalerStatus",
     R"(spec: default={} nested
        [status]
        status.currentReplicas, status.desiredReplicas: 0..)"},
    {"v2.HorizontalPodAutoscalerSpec",
     "scaleTargetRef v2.CrossVersionObjectReference, minReplicas? *int32, maxReplicas int32, "
     "metrics? []v2.MetricSpec, behavior? *v2.HorizontalPodAutoscalerBehavior",
     R"(minReplicas: default=1 1..
        maxReplicas: 1.. "must be greater than 0"
        metrics: computedDefault)"},
    {"v2.CrossVersionObjectReference", "kind string, name string, apiVersion? string",
     R"(kind, name: required then pathSegment)"},
    {"v2.MetricSpec",
     "type string:v2.MetricSourceType, object? *v2.ObjectMetricSource, pods? *v2.PodsMetricSource, "
     "resource? *v2.ResourceMetricSource, containerResource#7? *v2.ContainerResourceMetricSource, "
     "external#5? *v2.ExternalMetricSource",
     R"(type: {ContainerResource|External|Object|Pods|Resource})"},
    {"v2.HorizontalPodAutoscalerBehavior",
     "scaleUp? *v2.HPAScalingRules, scaleDown? *v2.HPAScalingRules",
     R"(scaleUp?, scaleDown?: default={} nested
        scaleUp.stabilizationWindowSeconds: default=0)"},
    {"v2.HPAScalingRules",
     "stabilizationWindowSeconds#3? *int32, selectPolicy#1? *string:v2.ScalingPolicySelect, "
     "policies? []v2.HPAScalingPolicy",
     R"(stabilizationWindowSeconds: 0.. "must be greater than or equal to zero" ..3600
        selectPolicy: default=Max {Disabled|Max|Min}
        policies: computedDefault required "must specify at least one Policy"
        policies[]: nested)"},
    {"v2.HPAScalingPolicy", "type string:v2.HPAScalingPolicyType, value int32, periodSeconds int32",
     R"(type: {Percent|Pods}
        value, periodSeconds: 1.. "must be greater than zero"
        periodSeconds: ..1800)"},
    {"v2.ObjectMetricSource",
     "describedObject v2.CrossVersionObjectReference, target v2.MetricTarget, "
     "metric v2.MetricIdentifier",
     R"(describedObject, metric, target: nested)"},
    {"v2.PodsMetricSource", "metric v2.MetricIdentifier, target v2.MetricTarget",
     R"(metric, target: nested
        target.averageValue: present "must specify a positive target averageValue")"},
    {"v2.ResourceMetricSource", "name string:ResourceName, target v2.MetricTarget",
     R"(name: required "must specify a resource name"
        target: nested)"},
    {"v2.ContainerResourceMetricSource",
     "name string:ResourceName, target v2.MetricTarget, container string",
     R"(name: required "must specify a resource name" then containerResourceName
        container: required "must specify a container" then dns1123Label
        target: nested)"},
    {"v2.ExternalMetricSource", "metric v2.MetricIdentifier, target v2.MetricTarget",
     R"(metric, target: nested)"},
    {"v2.MetricIdentifier", "name string, selector? *LabelSelector",
     R"(name: required "must specify a metric name" then pathSegment)"},
    {"v2.MetricTarget",
     "type string:v2.MetricTargetType, value? *Quantity, averageValue? *Quantity, "
     "averageUtilization? *int32",
     R"(type: required "must specify a metric target type"
            {Utilization|Value|AverageValue} "must be either Utilization, Value, or AverageValue"
        value, averageValue: checkTargetAmount
        averageUtilization?: 1.. "must be greater than 0")"},
    {"v2.HorizontalPodAutoscalerStatus",
     "observedGeneration? *int64, lastScaleTime? *Time, currentReplicas? int32, "
     "desiredReplicas int32, currentMetrics []v2.MetricStatus, "
     "conditions? []v2.HorizontalPodAutoscalerCondition@type"},
    {"v2.HorizontalPodAutoscalerCondition",
     "type string:v2.HorizontalPodAutoscalerConditionType, status string:ConditionStatus, "
     "lastTransitionTime? Time, reason? string, message? string"},
    {"v2.MetricStatus",
     "type string:v2.MetricSourceType, object? *v2.ObjectMetricStatus, pods? *v2.PodsMetricStatus, "
     "resource? *v2.ResourceMetricStatus, containerResource#7? *v2.ContainerResourceMetricStatus, "
     "external#5? *v2.ExternalMetricStatus"},
    {"v2.ObjectMetricStatus", "metric v2.MetricIdentifier, current v2.MetricValueStatus, "
                              "describedObject v2.CrossVersionObjectReference"},
    {"v2.PodsMetricStatus", "metric v2.MetricIdentifier, current v2.MetricValueStatus"},
    {"v2.ResourceMetricStatus", "name string:ResourceName, current v2.MetricValueStatus"},
    {"v2.ContainerResourceMetricStatus",
     "name string:ResourceName, current v2.MetricValueStatus, container string"},
    {"v2.ExternalMetricStatus", "metric v2.MetricIdentifier, current v2.MetricValueStatus"},
    {"v2.MetricValueStatus",
     "value? *Quantity, averageValue? *Quantity, averageUtilization? *int32"},

    // staging/src/k8s.io/api/autoscaling/v1/types.go
    {"autoscaling/HorizontalPodAutoscaler",
     "+Object, spec? autoscaling/HorizontalPodAutoscalerSpec, "
     "status? autoscaling/HorizontalPodAutoscalerStatus"},
    {"autoscaling/HorizontalPodAutoscalerSpec",
     "scaleTargetRef autoscaling/CrossVersionObjectReference, minReplicas? *int32, "
     "maxReplicas int32, targetCPUUtilizationPercentage? *int32"},
    {"autoscaling/CrossVersionObjectReference", "kind string, name string, apiVersion? string"},
    {"autoscaling/HorizontalPodAutoscalerStatus",
     "observedGeneration? *int64, lastScaleTime? *Time, currentReplicas int32, "
     "desiredReplicas int32, currentCPUUtilizationPercentage? *int32"},
};

} // namespace

std::span<const TypeLine> workloadTypes() {
    return workloadLines;
}

} // namespace maqueta::api::schema
