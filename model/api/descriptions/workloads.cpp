// Descriptions of the kinds that create, scale and protect pods.
#include "api/descriptions/descriptions.h"

#include "base/sentence.h"

namespace maqueta::api {
namespace {

// clang-format off
constexpr Description workloadSentencesTable[] = {
    {"DeploymentSpec.replicas StatefulSetSpec.replicas ReplicaSetSpec.replicas "
     "ReplicationControllerSpec.replicas",
     MAQUETA_TEXT("Fields",
      "The controller keeps this many pods, unless an autoscaler sets the number.")},
    {"DeploymentSpec.selector StatefulSetSpec.selector DaemonSetSpec.selector "
     "ReplicaSetSpec.selector ReplicationControllerSpec.selector",
     MAQUETA_TEXT("Fields",
      "The workload owns the pods that match, so its own pods must have these labels.")},
    {"DeploymentSpec.template StatefulSetSpec.template DaemonSetSpec.template "
     "ReplicaSetSpec.template ReplicationControllerSpec.template JobSpec.template",
     "Each pod is made from this template."},
    {"DeploymentSpec.minReadySeconds StatefulSetSpec.minReadySeconds "
     "DaemonSetSpec.minReadySeconds ReplicaSetSpec.minReadySeconds "
     "ReplicationControllerSpec.minReadySeconds",
     MAQUETA_TEXT("Fields",
      "A new pod counts as available once it has been ready for this many seconds.")},
    {"DeploymentSpec.revisionHistoryLimit StatefulSetSpec.revisionHistoryLimit "
     "DaemonSetSpec.revisionHistoryLimit",
     MAQUETA_TEXT("Fields",
      "This many old templates are kept, so that an update can be taken back.")},
    {"DeploymentSpec.strategy StatefulSetSpec.updateStrategy DaemonSetSpec.updateStrategy",
     MAQUETA_TEXT("Fields", "The strategy says how pods follow a change of the template.")},
    {"DeploymentSpec.progressDeadlineSeconds",
     MAQUETA_TEXT("Fields",
      "An update without progress is reported as failed after this many seconds.")},
    {"DeploymentSpec.paused", "While this is true, a change of the template replaces no pod."},
    {"PodTemplateSpec.metadata", "Each pod gets these labels and annotations."},
    {"PodTemplateSpec.spec", "Each pod gets this spec."},
    {"DeploymentStrategy.type",
     "RollingUpdate replaces a few pods at a time. Recreate ends all before it starts any."},
    {"StatefulSetUpdateStrategy.type DaemonSetUpdateStrategy.type",
     "RollingUpdate replaces the pods by itself. OnDelete waits until somebody deletes them."},
    {"DeploymentStrategy.rollingUpdate StatefulSetUpdateStrategy.rollingUpdate "
     "DaemonSetUpdateStrategy.rollingUpdate",
     "This says how far a rolling update may go at a time."},
    {"RollingUpdateDeployment.maxSurge RollingUpdateDaemonSet.maxSurge",
     MAQUETA_TEXT("Fields", "An update may run this number or share of pods more than wanted.")},
    {"RollingUpdateDeployment.maxUnavailable RollingUpdateDaemonSet.maxUnavailable "
     "RollingUpdateStatefulSetStrategy.maxUnavailable",
     MAQUETA_TEXT("Fields",
      "An update may leave this number or share of the wanted pods unavailable.")},
    {"RollingUpdateStatefulSetStrategy.partition",
     MAQUETA_TEXT("Fields", "Pods with a lower number than this partition keep the old template.")},
    {"StatefulSetSpec.serviceName",
     MAQUETA_TEXT("Fields", "Each pod gets a name of its own in the DNS below this Service.")},
    {"StatefulSetSpec.volumeClaimTemplates",
     MAQUETA_TEXT("Fields", "Each pod gets a claim of its own from each template, and keeps it.")},
    {"StatefulSetSpec.podManagementPolicy",
     "With OrderedReady each pod waits until the one before is ready, and with Parallel none "
     "waits."},
    {"StatefulSetSpec.persistentVolumeClaimRetentionPolicy",
     "This says whether the claims go when the set shrinks or is deleted. Usually they stay."},
    {"StatefulSetSpec.ordinals", "This says with which number the names of the pods begin."},
    {"JobSpec.completions",
     MAQUETA_TEXT("Fields", "The Job is done when this many pods have succeeded.")},
    {"JobSpec.parallelism",
     MAQUETA_TEXT("Fields", "The Job runs at most this many pods at the same time.")},
    {"JobSpec.backoffLimit", MAQUETA_TEXT("Fields", "The Job gives up after this many failures.")},
    {"JobSpec.activeDeadlineSeconds",
     MAQUETA_TEXT("Fields", "The Job fails when it has run for this many seconds.")},
    {"JobSpec.ttlSecondsAfterFinished",
     MAQUETA_TEXT("Fields", "The Job and its pods are deleted this many seconds after its end.")},
    {"JobSpec.suspend", "While this is true, the Job ends its pods and starts none."},
    {"JobSpec.completionMode",
     "With Indexed each pod gets a number, and each number must succeed once."},
    {"JobSpec.backoffLimitPerIndex", "Each index is given up after this many failures of its own."},
    {"JobSpec.maxFailedIndexes", "The Job fails when more indexes than this have been given up."},
    {"JobSpec.podFailurePolicy",
     "These rules say which failures of a pod count, and which end the Job at once."},
    {"JobSpec.successPolicy",
     "These rules let an indexed Job succeed before all of its indexes have."},
    {"JobSpec.podReplacementPolicy",
     "This says whether a pod is replaced while it ends, or only once it has failed."},
    {"JobSpec.selector",
     "The Job finds its pods by this selector, which the API usually fills in."},
    {"JobSpec.manualSelector", "When this is true, the Job brings a selector of its own."},
    {"JobSpec.managedBy",
     "This names the controller that runs the Job, if it is not the usual one."},
    {"CronJobSpec.schedule",
     MAQUETA_TEXT("Fields",
      "The five parts say at which minute, hour, day, month and weekday a Job starts.")},
    {"CronJobSpec.timeZone",
     MAQUETA_TEXT("Fields", "The schedule is read in this time zone, such as Europe/Madrid.")},
    {"CronJobSpec.concurrencyPolicy",
     MAQUETA_TEXT("Fields", "This says what happens when the next run is due too early.")},
    {"CronJobSpec.startingDeadlineSeconds",
     "A run is left out when it cannot start within this many seconds of its time."},
    {"CronJobSpec.suspend", "While this is true, no Job is made. Those that run go on."},
    {"CronJobSpec.successfulJobsHistoryLimit",
     MAQUETA_TEXT("Fields", "This many Jobs that succeeded are kept with their pods.")},
    {"CronJobSpec.failedJobsHistoryLimit", "This many Jobs that failed are kept with their pods."},
    {"CronJobSpec.jobTemplate", "Each Job is made from this template."},
    {"JobTemplateSpec.metadata", "Each Job gets these labels and annotations."},
    {"JobTemplateSpec.spec", "Each Job gets this spec."},
    {"HorizontalPodAutoscalerSpec.scaleTargetRef",
     MAQUETA_TEXT("Fields", "The autoscaler sets the replicas of this workload.")},
    {"HorizontalPodAutoscalerSpec.minReplicas",
     MAQUETA_TEXT("Fields", "The autoscaler never asks for fewer pods than this.")},
    {"HorizontalPodAutoscalerSpec.maxReplicas",
     MAQUETA_TEXT("Fields", "The autoscaler never asks for more pods than this.")},
    {"HorizontalPodAutoscalerSpec.metrics",
     "Each metric proposes a number of pods, and the highest number wins."},
    {"HorizontalPodAutoscalerSpec.behavior",
     "This limits how fast the number of pods grows and shrinks."},
    {"HorizontalPodAutoscalerBehavior.scaleUp", "These rules hold when pods are added."},
    {"HorizontalPodAutoscalerBehavior.scaleDown", "These rules hold when pods are taken away."},
    {"HPAScalingRules.stabilizationWindowSeconds",
     "The metrics must ask for the change for this many seconds before it is made."},
    {"HPAScalingRules.policies", "Each policy allows a number or share of pods in each period."},
    {"HPAScalingRules.selectPolicy",
     "Max takes the policy that allows most, Min the one that allows least, and Disabled none."},
    {"MetricSpec.type",
     "This says where the metric comes from, such as Resource for CPU and memory."},
    {"MetricSpec.resource", "The metric is the CPU or the memory that the pods use."},
    {"ResourceMetricSource.name", "The resource is cpu or memory."},
    {"ResourceMetricSource.target", "The autoscaler tries to keep the metric at this target."},
    {"MetricTarget.type", "The target is a Utilization, an AverageValue or a Value."},
    {"MetricTarget.averageUtilization",
     "On average the pods should use this percentage of what they request."},
    {"MetricTarget.averageValue", "On average each pod should use this amount."},
    {"PodDisruptionBudgetSpec.minAvailable",
     MAQUETA_TEXT("Fields",
      "A drain evicts no pod when fewer than this number or share would stay ready.")},
    {"PodDisruptionBudgetSpec.maxUnavailable",
     MAQUETA_TEXT("Fields", "A drain waits while this number or share of the pods is not ready.")},
    {"PodDisruptionBudgetSpec.selector",
     MAQUETA_TEXT("Fields", "The budget counts the pods that have all of these labels.")},
    {"PodDisruptionBudgetSpec.unhealthyPodEvictionPolicy",
     "With AlwaysAllow, a pod that is not ready may be evicted whatever the budget says."},
};
// clang-format on

} // namespace

std::span<const Description> workloadSentences() {
    return workloadSentencesTable;
}

} // namespace maqueta::api
