#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// staging/src/k8s.io/api/apps/v1/types.go
constexpr TypeLine workloadLines[] = {
    {"StatefulSet", "+Object, spec? StatefulSetSpec, status? StatefulSetStatus"},
    {"StatefulSetSpec",
     "replicas? *int32, selector *LabelSelector, template PodTemplateSpec, "
     "volumeClaimTemplates? []PersistentVolumeClaim, serviceName string, "
     "podManagementPolicy? string:PodManagementPolicyType, "
     "updateStrategy? StatefulSetUpdateStrategy, revisionHistoryLimit? *int32, "
     "minReadySeconds? int32, "
     "persistentVolumeClaimRetentionPolicy? *StatefulSetPersistentVolumeClaimRetentionPolicy, "
     "ordinals? *StatefulSetOrdinals"},
    {"StatefulSetUpdateStrategy", "type? string:StatefulSetUpdateStrategyType, "
                                  "rollingUpdate? *RollingUpdateStatefulSetStrategy"},
    {"RollingUpdateStatefulSetStrategy", "partition? *int32, maxUnavailable? *IntOrString"},
    {"StatefulSetPersistentVolumeClaimRetentionPolicy",
     "whenDeleted? string:PersistentVolumeClaimRetentionPolicyType, "
     "whenScaled? string:PersistentVolumeClaimRetentionPolicyType"},
    {"StatefulSetOrdinals", "start int32"},
    {"StatefulSetStatus",
     "observedGeneration? int64, replicas int32, readyReplicas? int32, currentReplicas? int32, "
     "updatedReplicas? int32, currentRevision? string, updateRevision? string, "
     "collisionCount#9? *int32, conditions? []StatefulSetCondition@type, availableReplicas int32"},
    {"StatefulSetCondition", "type string:StatefulSetConditionType, status string:ConditionStatus, "
                             "lastTransitionTime? Time, reason? string, message? string"},
    {"DaemonSet", "+Object, spec? DaemonSetSpec, status? DaemonSetStatus"},
    {"DaemonSetSpec",
     "selector *LabelSelector, template PodTemplateSpec, updateStrategy? DaemonSetUpdateStrategy, "
     "minReadySeconds? int32, revisionHistoryLimit#6? *int32"},
    {"DaemonSetUpdateStrategy",
     "type? string:DaemonSetUpdateStrategyType, rollingUpdate? *RollingUpdateDaemonSet"},
    {"RollingUpdateDaemonSet", "maxUnavailable? *IntOrString, maxSurge? *IntOrString"},
    {"DaemonSetStatus",
     "currentNumberScheduled int32, numberMisscheduled int32, desiredNumberScheduled int32, "
     "numberReady int32, observedGeneration? int64, updatedNumberScheduled? int32, "
     "numberAvailable? int32, numberUnavailable? int32, collisionCount? *int32, "
     "conditions? []DaemonSetCondition@type"},
    {"DaemonSetCondition",
     "type string:DaemonSetConditionType, status string:ConditionStatus, lastTransitionTime? Time, "
     "reason? string, message? string"},
    {"ControllerRevision", "+Object, data? *any, revision int64"},

    // staging/src/k8s.io/api/batch/v1/types.go
    {"Job", "+Object, spec? JobSpec, status? JobStatus"},
    {"JobSpec",
     "parallelism? *int32, completions? *int32, activeDeadlineSeconds? *int64, "
     "podFailurePolicy#11? *PodFailurePolicy, successPolicy#16? *SuccessPolicy, backoffLimit#7? "
     "*int32, "
     "backoffLimitPerIndex#12? *int32, maxFailedIndexes? *int32, selector#4? *LabelSelector, "
     "manualSelector? *bool, template PodTemplateSpec, ttlSecondsAfterFinished#8? *int32, "
     "completionMode? *string:CompletionMode, suspend? *bool, "
     "podReplacementPolicy#14? *string:PodReplacementPolicy, managedBy? *string"},
    {"PodFailurePolicy", "rules []PodFailurePolicyRule"},
    {"PodFailurePolicyRule",
     "action string:PodFailurePolicyAction, onExitCodes? *PodFailurePolicyOnExitCodesRequirement, "
     "onPodConditions? []PodFailurePolicyOnPodConditionsPattern"},
    {"PodFailurePolicyOnExitCodesRequirement",
     "containerName? *string, operator string:PodFailurePolicyOnExitCodesOperator, values []int32"},
    {"PodFailurePolicyOnPodConditionsPattern",
     "type string:PodConditionType, status string:ConditionStatus"},
    {"SuccessPolicy", "rules []SuccessPolicyRule"},
    {"SuccessPolicyRule", "succeededIndexes? *string, succeededCount? *int32"},
    {"JobStatus",
     "conditions? []JobCondition@type, startTime? *Time, completionTime? *Time, active? int32, "
     "succeeded? int32, failed? int32, terminating#11? *int32, completedIndexes#7? string, "
     "failedIndexes#10? *string, uncountedTerminatedPods#8? *UncountedTerminatedPods, ready? "
     "*int32"},
    {"UncountedTerminatedPods", "succeeded? []string:UID, failed? []string:UID"},
    {"JobCondition",
     "type string:JobConditionType, status string:ConditionStatus, lastProbeTime? Time, "
     "lastTransitionTime? Time, reason? string, message? string"},
    {"JobTemplateSpec", "metadata? ObjectMeta, spec? JobSpec"},
    {"CronJob", "+Object, spec? CronJobSpec, status? CronJobStatus"},
    {"CronJobSpec",
     "schedule string, timeZone#8? *string, startingDeadlineSeconds#2? *int64, "
     "concurrencyPolicy? string:ConcurrencyPolicy, suspend? *bool, jobTemplate JobTemplateSpec, "
     "successfulJobsHistoryLimit? *int32, failedJobsHistoryLimit? *int32"},
    {"CronJobStatus",
     "active? []ObjectReference, lastScheduleTime#4? *Time, lastSuccessfulTime? *Time"},

    // staging/src/k8s.io/api/policy/v1/types.go
    {"PodDisruptionBudget",
     "+Object, spec? PodDisruptionBudgetSpec, status? PodDisruptionBudgetStatus"},
    {"PodDisruptionBudgetSpec",
     "minAvailable? *IntOrString, selector? *LabelSelector=, maxUnavailable? *IntOrString, "
     "unhealthyPodEvictionPolicy? *string:UnhealthyPodEvictionPolicyType"},
    {"PodDisruptionBudgetStatus",
     "observedGeneration? int64, disruptedPods? map:Time, disruptionsAllowed int32, "
     "currentHealthy int32, desiredHealthy int32, expectedPods int32, "
     "conditions? []Condition@type"},

    // staging/src/k8s.io/api/autoscaling/v2/types.go
    {"HorizontalPodAutoscaler",
     "+Object, spec? v2.HorizontalPodAutoscalerSpec, status? v2.HorizontalPodAutoscalerStatus"},
    {"v2.HorizontalPodAutoscalerSpec",
     "scaleTargetRef v2.CrossVersionObjectReference, minReplicas? *int32, maxReplicas int32, "
     "metrics? []v2.MetricSpec, behavior? *v2.HorizontalPodAutoscalerBehavior"},
    {"v2.CrossVersionObjectReference", "kind string, name string, apiVersion? string"},
    {"v2.MetricSpec",
     "type string:v2.MetricSourceType, object? *v2.ObjectMetricSource, pods? *v2.PodsMetricSource, "
     "resource? *v2.ResourceMetricSource, containerResource#7? *v2.ContainerResourceMetricSource, "
     "external#5? *v2.ExternalMetricSource"},
    {"v2.HorizontalPodAutoscalerBehavior",
     "scaleUp? *v2.HPAScalingRules, scaleDown? *v2.HPAScalingRules"},
    {"v2.HPAScalingRules",
     "stabilizationWindowSeconds#3? *int32, selectPolicy#1? *string:v2.ScalingPolicySelect, "
     "policies? []v2.HPAScalingPolicy"},
    {"v2.HPAScalingPolicy",
     "type string:v2.HPAScalingPolicyType, value int32, periodSeconds int32"},
    {"v2.ObjectMetricSource",
     "describedObject v2.CrossVersionObjectReference, target v2.MetricTarget, "
     "metric v2.MetricIdentifier"},
    {"v2.PodsMetricSource", "metric v2.MetricIdentifier, target v2.MetricTarget"},
    {"v2.ResourceMetricSource", "name string:ResourceName, target v2.MetricTarget"},
    {"v2.ContainerResourceMetricSource",
     "name string:ResourceName, target v2.MetricTarget, container string"},
    {"v2.ExternalMetricSource", "metric v2.MetricIdentifier, target v2.MetricTarget"},
    {"v2.MetricIdentifier", "name string, selector? *LabelSelector"},
    {"v2.MetricTarget",
     "type string:v2.MetricTargetType, value? *Quantity, averageValue? *Quantity, "
     "averageUtilization? *int32"},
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
