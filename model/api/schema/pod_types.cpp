#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// staging/src/k8s.io/api/core/v1/types.go
constexpr TypeLine podLines[] = {
    {"PodTemplateSpec", "metadata? ObjectMeta, spec? PodSpec", R"(spec: default={})"},
    {"PodSpec",
     "volumes? []Volume@name!, initContainers#20? []Container@name, containers#2 []Container@name, "
     "ephemeralContainers#34? []EphemeralContainer@name, restartPolicy#3? string:RestartPolicy, "
     "terminationGracePeriodSeconds? *int64, activeDeadlineSeconds? *int64, "
     "dnsPolicy? string:DNSPolicy, nodeSelector? map:string, serviceAccountName? string, "
     "serviceAccount? string, automountServiceAccountToken#21? *bool, nodeName#10? string, "
     "hostNetwork? bool, hostPID? bool, hostIPC? bool, shareProcessNamespace#27? *bool, "
     "securityContext#14? *PodSecurityContext, imagePullSecrets? []LocalObjectReference@name, "
     "hostname? string, subdomain? string, affinity? *Affinity, schedulerName? string, "
     "tolerations#22? []Toleration, hostAliases? []HostAlias@ip, priorityClassName? string, "
     "priority? *int32, dnsConfig? *PodDNSConfig, readinessGates#28? []PodReadinessGate, "
     "runtimeClassName? *string, enableServiceLinks? *bool, "
     "preemptionPolicy? *string:PreemptionPolicy, overhead? map:Quantity, "
     "topologySpreadConstraints? []TopologySpreadConstraint@topologyKey, setHostnameAsFQDN#35? "
     "*bool, "
     "os? *PodOS, hostUsers? *bool, schedulingGates? []PodSchedulingGate@name, "
     "resourceClaims? []PodResourceClaim@name!, resources? *ResourceRequirements",
     R"(terminationGracePeriodSeconds: default=30
        schedulerName: default=default-scheduler
        securityContext: default={}
        serviceAccount: computedDefault
        restartPolicy: default=Always required then {Always|OnFailure|Never}
        dnsPolicy: default=ClusterFirst
            required then {ClusterFirstWithHostNet|ClusterFirst|Default|None}
        nodeSelector?: checkLabelMap
        self: checkPodSecurity
        affinity?: nested
        self: checkDnsConfig
        readinessGates[].conditionType: qualifiedName
        schedulingGates?: checkSchedulingGates
        topologySpreadConstraints?: checkTopologySpread
        self: checkHostProcesses
        serviceAccountName?, nodeName?: dns1123Subdomain
        activeDeadlineSeconds?: 1..2147483647
        hostname?, subdomain?: dns1123Label
        tolerations?: checkTolerations
        hostAliases[]: nested
        priorityClassName?, runtimeClassName?: dns1123Subdomain
        preemptionPolicy?: required then {PreemptLowerPriority|Never}
        overhead?: rounded checkOverhead
        self: checkOperatingSystem
        [linux]
        securityContext.windowsOptions, initContainers[].securityContext.windowsOptions,
            containers[].securityContext.windowsOptions,
            ephemeralContainers[].securityContext.windowsOptions:
            forbidden "windows options cannot be set for a linux pod"
        [windows]
        securityContext.appArmorProfile, securityContext.seLinuxOptions, hostPID, hostIPC,
            securityContext.seccompProfile, securityContext.fsGroup,
            securityContext.fsGroupChangePolicy, securityContext.sysctls, shareProcessNamespace,
            securityContext.runAsUser, securityContext.runAsGroup,
            securityContext.supplementalGroups: forbidden "cannot be set for a windows pod")"},
    {"Container",
     "name string, image? string, command? []string, args? []string, workingDir? string, "
     "ports? []ContainerPort@containerPort, envFrom#19? []EnvFromSource, env#7? []EnvVar@name, "
     "resources? ResourceRequirements, resizePolicy#23? []ContainerResizePolicy, "
     "restartPolicy? *string:ContainerRestartPolicy, volumeMounts#9? []VolumeMount@mountPath, "
     "volumeDevices#21? []VolumeDevice@devicePath, livenessProbe#10? *Probe, readinessProbe? "
     "*Probe, "
     "startupProbe#22? *Probe, lifecycle#12? *Lifecycle, terminationMessagePath? string, "
     "terminationMessagePolicy#20? string:TerminationMessagePolicy, "
     "imagePullPolicy#14? string:PullPolicy, securityContext? *SecurityContext, stdin? bool, "
     "stdinOnce? bool, tty? bool",
     R"(name: required then dns1123Label
        image: required
        terminationMessagePath: default=/dev/termination-log
        terminationMessagePolicy: default=File required then {File|FallbackToLogsOnError}
        ports[], env[]: nested
        envFrom?: checkEnvFrom
        resources.limits, resources.requests: rounded
        [afterVolumes]
        imagePullPolicy: computedDefault required then {Always|IfNotPresent|Never}
        resources?: checkResources
        securityContext?: nested
        [probes]
        livenessProbe?: nested
        livenessProbe?.successThreshold: 1..1 "must be 1"
        readinessProbe?: nested
        readinessProbe?.terminationGracePeriodSeconds?: checkReadinessGrace
        startupProbe?: nested
        startupProbe?.successThreshold: 1..1 "must be 1"
        [init]
        restartPolicy?: {Always}
        [plainInit]
        lifecycle, livenessProbe, readinessProbe, startupProbe:
            forbidden "may not be set for init containers without restartPolicy=Always")"},
    {"EphemeralContainer", "+Container#1, targetContainerName#2? string",
     R"(+Container
        [unsupported]
        ports, resources, resizePolicy, restartPolicy, livenessProbe, readinessProbe, startupProbe,
            lifecycle: forbidden "cannot be set for an Ephemeral Container")"},
    {"ContainerPort",
     "name? string, hostPort? int32, containerPort int32, protocol? string:Protocol, "
     "hostIP? string",
     R"(name?: portName then unique
        containerPort: required then 1..65535
        hostPort?: 1..65535
        protocol: default=TCP required then {SCTP|TCP|UDP})"},
    {"EnvVar", "name string, value? string, valueFrom? *EnvVarSource",
     R"(name: required then envVarName
        self: checkValueFrom)"},
    {"EnvVarSource",
     "fieldRef? *ObjectFieldSelector, resourceFieldRef? *ResourceFieldSelector, "
     "configMapKeyRef? *ConfigMapKeySelector, secretKeyRef? *SecretKeySelector",
     R"(configMapKeyRef?, secretKeyRef?: nested)"},
    {"ObjectFieldSelector", "apiVersion? string, fieldPath string", R"(apiVersion: default=v1)"},
    {"ResourceFieldSelector", "containerName? string, resource string, divisor? Quantity"},
    {"ConfigMapKeySelector", "name#1.1? string, key#2 string, optional? *bool",
     R"(name: dns1123Subdomain
        key: required then configKey)"},
    {"SecretKeySelector", "name#1.1? string, key#2 string, optional? *bool",
     R"(+ConfigMapKeySelector)"},
    {"EnvFromSource",
     "prefix? string, configMapRef? *ConfigMapEnvSource, secretRef? *SecretEnvSource",
     R"(prefix?: envVarName
        configMapRef?.name, secretRef?.name: required then checkEnvSourceName)"},
    {"ConfigMapEnvSource", "name#1.1? string, optional#2? *bool"},
    {"SecretEnvSource", "name#1.1? string, optional#2? *bool"},
    {"ResourceRequirements",
     "limits? map:Quantity, requests? map:Quantity, claims? []ResourceClaim"},
    {"ResourceClaim", "name string, request? string"},
    {"ContainerResizePolicy",
     "resourceName string:ResourceName, restartPolicy string:ResourceResizeRestartPolicy"},
    {"ProbeHandler",
     "exec? *ExecAction, httpGet? *HTTPGetAction, tcpSocket? *TCPSocketAction, grpc? *GRPCAction"},
    {"Probe",
     "+ProbeHandler#1, initialDelaySeconds#2? int32, timeoutSeconds? int32, periodSeconds? int32, "
     "successThreshold? int32, failureThreshold? int32, terminationGracePeriodSeconds? *int64",
     R"(self: checkProbeHandler
        initialDelaySeconds?: 0..
        timeoutSeconds: default=1 0..
        periodSeconds: default=10 0..
        successThreshold: default=1 0..
        failureThreshold: default=3 0..
        terminationGracePeriodSeconds?: 1.. "must be greater than 0")"},
    {"ExecAction", "command? []string"},
    {"HTTPGetAction",
     "path? string, port IntOrString, host? string, scheme? string:URIScheme, "
     "httpHeaders? []HTTPHeader",
     R"(path: default=/ required
        port: checkPort
        scheme: default=HTTP {HTTP|HTTPS})"},
    {"HTTPHeader", "name string, value string"},
    {"TCPSocketAction", "port IntOrString, host? string"},
    {"GRPCAction", "port int32, service *string", R"(service: default=)"},
    {"Lifecycle", "postStart? *LifecycleHandler, preStop? *LifecycleHandler"},
    {"LifecycleHandler", "exec? *ExecAction, httpGet? *HTTPGetAction, tcpSocket? *TCPSocketAction, "
                         "sleep? *SleepAction"},
    {"SleepAction", "seconds int64"},
    {"SecurityContext",
     "capabilities? *Capabilities, privileged? *bool, seLinuxOptions? *SELinuxOptions, "
     "windowsOptions#10? *WindowsSecurityContextOptions, runAsUser#4? *int64, runAsGroup#8? "
     "*int64, "
     "runAsNonRoot#5? *bool, readOnlyRootFilesystem? *bool, allowPrivilegeEscalation? *bool, "
     "procMount#9? *string:ProcMountType, seccompProfile#11? *SeccompProfile, "
     "appArmorProfile? *AppArmorProfile",
     R"(runAsUser?, runAsGroup?: 0..2147483647
        seccompProfile?: nested
        self: checkEscalation
        windowsOptions?, appArmorProfile?: nested
        [windows]
        appArmorProfile, seLinuxOptions, seccompProfile, capabilities, readOnlyRootFilesystem,
            privileged, allowPrivilegeEscalation, procMount, runAsUser, runAsGroup:
            forbidden "cannot be set for a windows pod")"},
    {"PodSecurityContext",
     "seLinuxOptions? *SELinuxOptions, windowsOptions#8? *WindowsSecurityContextOptions, "
     "runAsUser#2? *int64, runAsGroup#6? *int64, runAsNonRoot#3? *bool, supplementalGroups? "
     "[]int64, "
     "supplementalGroupsPolicy#12? *string:SupplementalGroupsPolicy, fsGroup#5? *int64, "
     "sysctls#7? []Sysctl, fsGroupChangePolicy#9? *string:PodFSGroupChangePolicy, "
     "seccompProfile? *SeccompProfile, appArmorProfile? *AppArmorProfile, "
     "seLinuxChangePolicy#13? *string:PodSELinuxChangePolicy",
     R"(fsGroup?, runAsUser?, runAsGroup?, supplementalGroups[]: 0..2147483647
        [afterSysctls]
        fsGroupChangePolicy?: {Always|OnRootMismatch}
        seccompProfile?, windowsOptions?, appArmorProfile?: nested)"},
    {"Capabilities", "add? []string:Capability, drop? []string:Capability"},
    {"SELinuxOptions", "user? string, role? string, type? string, level? string"},
    {"WindowsSecurityContextOptions",
     "gmsaCredentialSpecName? *string, gmsaCredentialSpec? *string, runAsUserName? *string, "
     "hostProcess? *bool",
     R"(gmsaCredentialSpecName?: dns1123Subdomain
        gmsaCredentialSpec?: checkCredentialSpec
            maxLength=65536 "gmsaCredentialSpec size must be under 64 KiB"
        runAsUserName?: checkWindowsUser)"},
    {"SeccompProfile", "type string:SeccompProfileType, localhostProfile? *string",
     R"(type: required "type is required when seccompProfile is set"
            then {Localhost|RuntimeDefault|Unconfined}
        self: checkSeccompProfile
        [localhost]
        localhostProfile: present "must be set when seccomp type is Localhost"
            checkDescendingPath)"},
    {"AppArmorProfile", "type string:AppArmorProfileType, localhostProfile? *string",
     R"(type: required "type is required when appArmorProfile is set"
            then {Localhost|RuntimeDefault|Unconfined}
        self: checkAppArmorProfile)"},
    {"Sysctl", "name string, value string"},
    {"LocalObjectReference", "name? string"},
    {"Affinity",
     "nodeAffinity? *NodeAffinity, podAffinity? *PodAffinity, podAntiAffinity? *PodAntiAffinity",
     R"(nodeAffinity?, podAffinity?, podAntiAffinity?: nested)"},
    {"NodeAffinity",
     "requiredDuringSchedulingIgnoredDuringExecution? *NodeSelector, "
     "preferredDuringSchedulingIgnoredDuringExecution? []PreferredSchedulingTerm",
     R"(requiredDuringSchedulingIgnoredDuringExecution?: nested
        preferredDuringSchedulingIgnoredDuringExecution[]: nested)"},
    {"NodeSelector", "nodeSelectorTerms []NodeSelectorTerm",
     R"(nodeSelectorTerms: required "must have at least one node selector term"
        nodeSelectorTerms[]: nested)"},
    {"NodeSelectorTerm",
     "matchExpressions? []NodeSelectorRequirement, matchFields? []NodeSelectorRequirement",
     R"(matchExpressions[]: checkNodeRequirement nested
        matchFields[]: checkNodeFieldRequirement)"},
    {"NodeSelectorRequirement",
     "key string, operator string:NodeSelectorOperator, values? []string", R"(key: qualifiedName)"},
    {"PreferredSchedulingTerm", "weight int32, preference NodeSelectorTerm",
     R"(weight: 1..100 "must be in the range 1-100"
        preference: nested)"},
    {"PodAffinity",
     "requiredDuringSchedulingIgnoredDuringExecution? []PodAffinityTerm, "
     "preferredDuringSchedulingIgnoredDuringExecution? []WeightedPodAffinityTerm",
     R"(requiredDuringSchedulingIgnoredDuringExecution[]: nested
        preferredDuringSchedulingIgnoredDuringExecution[]: nested)"},
    {"PodAntiAffinity", "+PodAffinity", R"(+PodAffinity)"},
    {"PodAffinityTerm",
     "labelSelector? *LabelSelector, namespaces? []string, topologyKey string, "
     "namespaceSelector? *LabelSelector, matchLabelKeys? []string, mismatchLabelKeys? []string",
     R"(labelSelector?, namespaceSelector?: nested
        self: checkPodTerm
        topologyKey: required "can not be empty" qualifiedName)"},
    {"WeightedPodAffinityTerm", "weight int32, podAffinityTerm PodAffinityTerm",
     R"(weight: 1..100 "must be in the range 1-100"
        podAffinityTerm: nested)"},
    {"Toleration",
     "key? string, operator? string:TolerationOperator, value? string, effect? string:TaintEffect, "
     "tolerationSeconds? *int64",
     R"(effect?: {NoSchedule|PreferNoSchedule|NoExecute})"},
    {"TopologySpreadConstraint",
     "maxSkew int32, topologyKey string, "
     "whenUnsatisfiable string:UnsatisfiableConstraintAction, labelSelector? *LabelSelector, "
     "minDomains? *int32, nodeAffinityPolicy? *string:NodeInclusionPolicy, "
     "nodeTaintsPolicy? *string:NodeInclusionPolicy, matchLabelKeys? []string",
     R"(maxSkew: 1.. "must be greater than zero"
        topologyKey: required "can not be empty"
        whenUnsatisfiable: {DoNotSchedule|ScheduleAnyway}
        [afterDomains]
        nodeAffinityPolicy?, nodeTaintsPolicy?: {Honor|Ignore}
        self: checkSpreadKeys
        labelSelector?: nested)"},
    {"HostAlias", "ip string, hostnames? []string",
     R"(ip: ip
        hostnames[]: dns1123Subdomain)"},
    {"PodDNSConfig", "nameservers? []string, searches? []string, options? []PodDNSConfigOption",
     R"(nameservers?: maxItems=3 "must not have more than 3 nameservers"
        nameservers[]: ip
        searches?: maxItems=32 "must not have more than 32 search paths")"},
    {"PodDNSConfigOption", "name? string, value? *string"},
    {"PodReadinessGate", "conditionType string:PodConditionType"},
    {"PodOS", "name string:OSName"},
    {"PodSchedulingGate", "name string"},
    {"PodResourceClaim",
     "name string, resourceClaimName#3? *string, resourceClaimTemplateName? *string"},
    {"PodStatus",
     "phase? string:PodPhase, conditions? []PodCondition@type, message? string, reason? string, "
     "nominatedNodeName#11? string, hostIP#5? string, hostIPs#16? []HostIP@ip, podIP#6? string, "
     "podIPs#12? []PodIP@ip, startTime#7? *Time, initContainerStatuses#10? []ContainerStatus, "
     "containerStatuses#8? []ContainerStatus, qosClass? string:PodQOSClass, "
     "ephemeralContainerStatuses#13? []ContainerStatus, resize? string:PodResizeStatus, "
     "resourceClaimStatuses? []PodResourceClaimStatus@name!"},
    {"PodResourceClaimStatus", "name string, resourceClaimName? *string"},
    {"HostIP", "ip string"},
    {"PodIP", "ip string"},
    {"PodCondition",
     "type string:PodConditionType, status string:ConditionStatus, lastProbeTime? Time, "
     "lastTransitionTime? Time, reason? string, message? string"},
    {"ContainerStatus",
     "name string, state? ContainerState, lastState? ContainerState, ready bool, "
     "restartCount int32, image string, imageID string, containerID? string, started? *bool, "
     "allocatedResources? map:Quantity, resources? *ResourceRequirements, "
     "volumeMounts? []VolumeMountStatus@mountPath, user? *ContainerUser, "
     "allocatedResourcesStatus? []ResourceStatus@name"},
    {"VolumeMountStatus", "name string, mountPath string, readOnly? bool, "
                          "recursiveReadOnly? *string:RecursiveReadOnlyMode"},
    {"ContainerUser", "linux? *LinuxContainerUser"},
    {"LinuxContainerUser", "uid int64, gid int64, supplementalGroups? []int64"},
    {"ResourceStatus", "name string:ResourceName, resources? []ResourceHealth"},
    {"ResourceHealth", "resourceID string:ResourceID, health? string:ResourceHealthStatus"},
    {"ContainerState", "waiting? *ContainerStateWaiting, running? *ContainerStateRunning, "
                       "terminated? *ContainerStateTerminated"},
    {"ContainerStateWaiting", "reason? string, message? string"},
    {"ContainerStateRunning", "startedAt? Time"},
    {"ContainerStateTerminated",
     "exitCode int32, signal? int32, reason? string, message? string, startedAt? Time, "
     "finishedAt? Time, containerID? string"},
};

// staging/src/k8s.io/api/core/v1/types.go; sources that PersistentVolumes have, too, are
// in storage_types.cpp.
constexpr TypeLine volumeLines[] = {
    {"Volume",
     "name string, hostPath#2.1? *HostPathVolumeSource, emptyDir#2.2? *EmptyDirVolumeSource, "
     "secret#2.6? *SecretVolumeSource, nfs#2.7? *NFSVolumeSource, "
     "persistentVolumeClaim#2.10? *PersistentVolumeClaimVolumeSource, "
     "downwardAPI#2.16? *DownwardAPIVolumeSource, configMap#2.19? *ConfigMapVolumeSource, "
     "projected#2.26? *ProjectedVolumeSource, csi#2.28? *CSIVolumeSource, ephemeral#2.29? "
     "*EphemeralVolumeSource, "
     "image#2.30? *ImageVolumeSource, gcePersistentDisk#2.3? *GCEPersistentDiskVolumeSource, "
     "awsElasticBlockStore#2.4? *AWSElasticBlockStoreVolumeSource, gitRepo#2.5? "
     "*GitRepoVolumeSource, "
     "iscsi#2.8? *ISCSIVolumeSource, glusterfs#2.9? *GlusterfsVolumeSource, rbd#2.11? "
     "*RBDVolumeSource, "
     "flexVolume#2.12? *FlexVolumeSource, cinder#2.13? *CinderVolumeSource, cephfs#2.14? "
     "*CephFSVolumeSource, "
     "flocker#2.15? *FlockerVolumeSource, fc#2.17? *FCVolumeSource, azureFile#2.18? "
     "*AzureFileVolumeSource, "
     "vsphereVolume#2.20? *VsphereVirtualDiskVolumeSource, quobyte#2.21? *QuobyteVolumeSource, "
     "azureDisk#2.22? *AzureDiskVolumeSource, photonPersistentDisk#2.23? "
     "*PhotonPersistentDiskVolumeSource, "
     "portworxVolume#2.24? *PortworxVolumeSource, scaleIO#2.25? *ScaleIOVolumeSource, "
     "storageos#2.27? *StorageOSVolumeSource",
     R"(name: required then dns1123Label)"},
    {"VolumeMount",
     "name string, readOnly? bool, recursiveReadOnly#7? *string:RecursiveReadOnlyMode, "
     "mountPath#3 string, subPath? string, mountPropagation? *string:MountPropagationMode, "
     "subPathExpr? string",
     R"(mountPropagation?: {Bidirectional|HostToContainer|None}
        recursiveReadOnly?: {Disabled|Enabled|IfPossible}
        [ephemeral]
        subPath, subPathExpr: forbidden "cannot be set for an Ephemeral Container")"},
    {"VolumeDevice", "name string, devicePath string"},
    {"HostPathVolumeSource", "path string, type? *string:HostPathType",
     R"(path: required checkNoStepBack
        self: checkHostPathType
        [withPath]
        type: default=
            {|BlockDevice|CharDevice|Directory|DirectoryOrCreate|File|FileOrCreate|Socket})"},
    {"EmptyDirVolumeSource", "medium? string:StorageMedium, sizeLimit? *Quantity",
     R"(sizeLimit?: checkSizeLimit)"},
    {"SecretVolumeSource",
     "secretName? string, items? []KeyToPath, defaultMode? *int32, optional? *bool",
     R"(secretName: required
        defaultMode: default=420 checkFileMode
        items[]: nested)"},
    {"ConfigMapVolumeSource",
     "name#1.1? string, items#2? []KeyToPath, defaultMode? *int32, optional? *bool",
     R"(name: required
        defaultMode: default=420 checkFileMode
        items[]: nested)"},
    {"KeyToPath", "key string, path string, mode? *int32",
     R"(key: required
        path: checkFilePath
        mode?: checkFileMode)"},
    {"NFSVolumeSource", "server string, path string, readOnly? bool",
     R"(server: required
        path: required checkAbsolutePath)"},
    {"PersistentVolumeClaimVolumeSource", "claimName string, readOnly? bool",
     R"(claimName: required)"},
    {"DownwardAPIVolumeSource", "items? []DownwardAPIVolumeFile, defaultMode? *int32",
     R"(defaultMode: default=420 checkFileMode
        self: checkDownwardFiles)"},
    {"DownwardAPIVolumeFile",
     "path string, fieldRef? *ObjectFieldSelector, resourceFieldRef? *ResourceFieldSelector, "
     "mode? *int32"},
    {"ProjectedVolumeSource", "sources []VolumeProjection, defaultMode? *int32",
     R"(defaultMode: default=420 checkFileMode
        self: checkProjected)"},
    {"VolumeProjection",
     "secret? *SecretProjection, downwardAPI? *DownwardAPIProjection, "
     "configMap? *ConfigMapProjection, serviceAccountToken? *ServiceAccountTokenProjection, "
     "clusterTrustBundle? *ClusterTrustBundleProjection"},
    {"ClusterTrustBundleProjection",
     "name? *string, signerName? *string, labelSelector? *LabelSelector, optional#5? *bool, "
     "path#4 string"},
    {"SecretProjection", "name#1.1? string, items#2? []KeyToPath, optional#4? *bool"},
    {"ConfigMapProjection", "name#1.1? string, items#2? []KeyToPath, optional#4? *bool"},
    {"DownwardAPIProjection", "items? []DownwardAPIVolumeFile"},
    {"ServiceAccountTokenProjection", "audience? string, expirationSeconds? *int64, path string",
     R"(expirationSeconds: default=3600 600.. "may not specify a duration less than 10 minutes"
            ..4294967296 "may not specify a duration larger than 2^32 seconds")"},
    {"CSIVolumeSource",
     "driver string, readOnly? *bool, fsType? *string, volumeAttributes? map:string, "
     "nodePublishSecretRef? *LocalObjectReference",
     R"(driver: checkCsiDriverName
        self: checkInlineCsi)"},
    {"EphemeralVolumeSource", "volumeClaimTemplate? *PersistentVolumeClaimTemplate",
     R"(volumeClaimTemplate: present then nested)"},
    {"ImageVolumeSource", "reference? string, pullPolicy? string:PullPolicy"},
};

} // namespace

std::span<const TypeLine> podTypes() {
    return podLines;
}

std::span<const TypeLine> volumeTypes() {
    return volumeLines;
}

} // namespace maqueta::api::schema
