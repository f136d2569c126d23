#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// staging/src/k8s.io/api/core/v1/types.go
constexpr TypeLine storageLines[] = {
    {"PersistentVolume", "+Object, spec? PersistentVolumeSpec, status? PersistentVolumeStatus",
     R"(spec, status: default={}
        spec.persistentVolumeReclaimPolicy: default=Retain
        spec.volumeMode: default=Filesystem
        spec.capacity: rounded
        status.phase: default=Pending)"},
    {"PersistentVolumeSource",
     "gcePersistentDisk? *GCEPersistentDiskVolumeSource, "
     "awsElasticBlockStore? *AWSElasticBlockStoreVolumeSource, hostPath? *HostPathVolumeSource, "
     "glusterfs? *GlusterfsPersistentVolumeSource, nfs? *NFSVolumeSource, "
     "rbd? *RBDPersistentVolumeSource, iscsi? *ISCSIPersistentVolumeSource, "
     "cinder? *CinderPersistentVolumeSource, cephfs? *CephFSPersistentVolumeSource, "
     "fc? *FCVolumeSource, flocker? *FlockerVolumeSource, flexVolume? *FlexPersistentVolumeSource, "
     "azureFile? *AzureFilePersistentVolumeSource, vsphereVolume? *VsphereVirtualDiskVolumeSource, "
     "quobyte? *QuobyteVolumeSource, azureDisk? *AzureDiskVolumeSource, "
     "photonPersistentDisk? *PhotonPersistentDiskVolumeSource, "
     "portworxVolume? *PortworxVolumeSource, scaleIO? *ScaleIOPersistentVolumeSource, "
     "local? *LocalVolumeSource, storageos? *StorageOSPersistentVolumeSource, "
     "csi? *CSIPersistentVolumeSource"},
    {"PersistentVolumeSpec",
     "capacity? map:Quantity, +PersistentVolumeSource#2, "
     "accessModes#3? []string:PersistentVolumeAccessMode, claimRef? *ObjectReference, "
     "persistentVolumeReclaimPolicy? string:PersistentVolumeReclaimPolicy, "
     "storageClassName? string, mountOptions? []string, volumeMode? *string:PersistentVolumeMode, "
     "nodeAffinity? *VolumeNodeAffinity, volumeAttributesClassName? *string",
     R"([inline]
        claimRef, capacity: forbidden "may not be specified in the context of inline volumes"
        csi: present "has to be specified in the context of inline volumes"
        accessModes: required checkAccessModes
        [own]
        accessModes: required checkAccessModes
        capacity: required checkCapacity
        persistentVolumeReclaimPolicy?: {Delete|Recycle|Retain}
        nodeAffinity?.required: present "must specify required node constraints" then nested
        [ownAfterSource]
        storageClassName?: dns1123Subdomain
        volumeMode?: {Block|Filesystem})"},
    {"PersistentVolumeStatus",
     "phase? string:PersistentVolumePhase, message? string, reason? string, "
     "lastPhaseTransitionTime? *Time"},
    {"VolumeNodeAffinity", "required? *NodeSelector"},
    {"SecretReference", "name? string, namespace? string",
     R"(name: required then dns1123Subdomain
        namespace: required then dns1123Label)"},
    {"GCEPersistentDiskVolumeSource",
     "pdName string, fsType? string, partition? int32, readOnly? bool",
     R"(pdName: required
        partition?: 1..255)"},
    {"AWSElasticBlockStoreVolumeSource",
     "volumeID string, fsType? string, partition? int32, readOnly? bool",
     R"(volumeID: required
        partition?: 1..255)"},
    {"GlusterfsVolumeSource", "endpoints string, path string, readOnly? bool",
     R"(endpoints, path: required)"},
    {"GlusterfsPersistentVolumeSource", "+GlusterfsVolumeSource, endpointsNamespace#4? *string",
     R"(+GlusterfsVolumeSource
        endpointsNamespace?: checkGlusterNamespace then dns1123Label)"},
    {"RBDVolumeSource",
     "monitors []string, image string, fsType? string, pool? string, user? string, "
     "keyring? string, secretRef? *LocalObjectReference, readOnly? bool",
     R"(monitors, image: required
        pool: default=rbd
        user: default=admin
        keyring: default=/etc/ceph/keyring)"},
    {"RBDPersistentVolumeSource",
     "monitors []string, image string, fsType? string, pool? string, user? string, "
     "keyring? string, secretRef? *SecretReference, readOnly? bool",
     R"(+RBDVolumeSource)"},
    {"ISCSIVolumeSource",
     "targetPortal string, iqn string, lun int32, iscsiInterface? string, fsType? string, "
     "readOnly? bool, portals? []string, chapAuthDiscovery? bool, chapAuthSession#11? bool, "
     "secretRef#10? *LocalObjectReference, initiatorName#12? *string",
     R"(iscsiInterface: default=default
        targetPortal: required
        iqn: required then checkIscsiName
        lun: 0..255
        self: checkIscsiLogin)"},
    {"ISCSIPersistentVolumeSource",
     "targetPortal string, iqn string, lun int32, iscsiInterface? string, fsType? string, "
     "readOnly? bool, portals? []string, chapAuthDiscovery? bool, chapAuthSession#11? bool, "
     "secretRef#10? *SecretReference, initiatorName#12? *string",
     R"(iscsiInterface: default=default
        targetPortal: required
        iqn: required then checkIscsiName
        lun: 0..255
        secretRef?.name: required
        self: checkIscsiLogin)"},
    {"CinderVolumeSource",
     "volumeID string, fsType? string, readOnly? bool, secretRef? *LocalObjectReference",
     R"(volumeID, secretRef?.name: required)"},
    {"CinderPersistentVolumeSource",
     "volumeID string, fsType? string, readOnly? bool, secretRef? *SecretReference",
     R"(volumeID, secretRef?.name, secretRef?.namespace: required)"},
    {"CephFSVolumeSource",
     "monitors []string, path? string, user? string, secretFile? string, "
     "secretRef? *LocalObjectReference, readOnly? bool",
     R"(monitors: required)"},
    {"CephFSPersistentVolumeSource",
     "monitors []string, path? string, user? string, secretFile? string, "
     "secretRef? *SecretReference, readOnly? bool",
     R"(monitors: required)"},
    {"FCVolumeSource",
     "targetWWNs? []string, lun? *int32, fsType? string, readOnly? bool, wwids? []string",
     R"(self: checkFibreChannel
        [withTargets]
        lun: present "lun is required if targetWWNs is specified" 0..255)"},
    {"FlockerVolumeSource", "datasetName? string, datasetUUID? string", R"(self: checkFlocker)"},
    {"FlexVolumeSource",
     "driver string, fsType? string, secretRef? *LocalObjectReference, readOnly? bool, "
     "options? map:string",
     R"(driver: required
        self: checkFlex)"},
    {"FlexPersistentVolumeSource",
     "driver string, fsType? string, secretRef? *SecretReference, readOnly? bool, "
     "options? map:string",
     R"(+FlexVolumeSource)"},
    {"GitRepoVolumeSource", "repository string, revision? string, directory? string",
     R"(repository: required
        directory: checkDescendingPath)"},
    {"AzureFileVolumeSource", "secretName string, shareName string, readOnly? bool",
     R"(secretName, shareName: required)"},
    {"AzureFilePersistentVolumeSource",
     "secretName string, shareName string, readOnly? bool, secretNamespace *string",
     R"(secretName, shareName, secretNamespace?: required)"},
    {"AzureDiskVolumeSource",
     "diskName string, diskURI string, cachingMode? *string:AzureDataDiskCachingMode, "
     "fsType? *string, readOnly? *bool, kind? *string:AzureDataDiskKind",
     R"(diskName, diskURI: required
        cachingMode: default=ReadWrite {None|ReadOnly|ReadWrite}
        kind: default=Shared {Dedicated|Managed|Shared}
        fsType: default=ext4
        readOnly: default=false
        self: checkAzureDisk)"},
    {"VsphereVirtualDiskVolumeSource",
     "volumePath string, fsType? string, storagePolicyName? string, storagePolicyID? string",
     R"(volumePath: required)"},
    {"QuobyteVolumeSource",
     "registry string, volume string, readOnly? bool, user? string, group? string, tenant? string",
     R"(self: checkQuobyte
        volume: required)"},
    {"PhotonPersistentDiskVolumeSource", "pdID string, fsType? string", R"(pdID: required)"},
    {"PortworxVolumeSource", "volumeID string, fsType? string, readOnly? bool",
     R"(volumeID: required)"},
    {"ScaleIOVolumeSource",
     "gateway string, system string, secretRef *LocalObjectReference, sslEnabled? bool, "
     "protectionDomain? string, storagePool? string, storageMode? string, volumeName? string, "
     "fsType? string, readOnly? bool",
     R"(gateway, system, volumeName: required
        storageMode: default=ThinProvisioned
        fsType: default=xfs)"},
    {"ScaleIOPersistentVolumeSource",
     "gateway string, system string, secretRef *SecretReference, sslEnabled? bool, "
     "protectionDomain? string, storagePool? string, storageMode? string, volumeName? string, "
     "fsType? string, readOnly? bool",
     R"(+ScaleIOVolumeSource)"},
    {"StorageOSVolumeSource",
     "volumeName? string, volumeNamespace? string, fsType? string, readOnly? bool, "
     "secretRef? *LocalObjectReference",
     R"(volumeName: required then dns1123Label
        volumeNamespace?: dns1123Label
        secretRef?.name: required)"},
    {"StorageOSPersistentVolumeSource",
     "volumeName? string, volumeNamespace? string, fsType? string, readOnly? bool, "
     "secretRef? *ObjectReference",
     R"(+StorageOSVolumeSource
        secretRef?.namespace: required)"},
    {"LocalVolumeSource", "path string, fsType? *string", R"(path: required checkNoStepBack)"},
    {"CSIPersistentVolumeSource",
     "driver string, volumeHandle string, readOnly? bool, fsType? string, "
     "volumeAttributes? map:string, controllerPublishSecretRef? *SecretReference, "
     "nodeStageSecretRef? *SecretReference, nodePublishSecretRef? *SecretReference, "
     "controllerExpandSecretRef? *SecretReference, nodeExpandSecretRef? *SecretReference",
     R"(driver: checkCsiDriverName
        volumeHandle: required
        controllerPublishSecretRef?, controllerExpandSecretRef?, nodePublishSecretRef?,
            nodeExpandSecretRef?: nested)"},
    {"PersistentVolumeClaim",
     "+Object, spec? PersistentVolumeClaimSpec, status? PersistentVolumeClaimStatus",
     R"(spec: default={} checkClaimSpec
        status: default={}
        status.phase: default=Pending
        status.capacity, status.allocatedResources: rounded)"},
    {"PersistentVolumeClaimTemplate", "metadata? ObjectMeta, spec PersistentVolumeClaimSpec",
     R"(metadata.annotations: checkAnnotationMap
        metadata.labels: checkLabelMap
        metadata.name, metadata.generateName, metadata.namespace, metadata.selfLink,
            metadata.resourceVersion, metadata.generation, metadata.creationTimestamp,
            metadata.deletionTimestamp, metadata.deletionGracePeriodSeconds,
            metadata.ownerReferences, metadata.finalizers: forbidden "cannot be set"
        metadata: checkNoUid
        spec: default={} checkClaimSpec)"},
    {"PersistentVolumeClaimSpec",
     "accessModes? []string:PersistentVolumeAccessMode, selector#4? *LabelSelector, "
     "resources#2? VolumeResourceRequirements, volumeName? string, storageClassName#5? *string, "
     "volumeMode? *string:PersistentVolumeMode, dataSource? *TypedLocalObjectReference, "
     "dataSourceRef? *TypedObjectReference, volumeAttributesClassName? *string",
     R"(accessModes: required "at least 1 access mode is required"
        selector?: nested
        accessModes: checkAccessModes
        resources.limits, resources.requests: rounded
        [afterSize]
        storageClassName: unlessEmpty dns1123Subdomain
        volumeMode?: default=Filesystem {Block|Filesystem}
        dataSource?, dataSourceRef?: checkDataSource
        dataSourceRef.namespace: unlessEmpty dns1123Label)"},
    {"VolumeResourceRequirements", "limits? map:Quantity, requests? map:Quantity"},
    {"TypedLocalObjectReference", "apiGroup *string, kind string, name string",
     R"(apiGroup?: dns1123Subdomain
        kind: required "kind is required" then pathSegment
        name: required "name is required" then pathSegment)"},
    {"TypedObjectReference", "apiGroup *string, kind string, name string, namespace? *string",
     R"(name, kind: required
        apiGroup: unlessEmpty dns1123Subdomain)"},
    {"PersistentVolumeClaimStatus",
     "phase? string:PersistentVolumeClaimPhase, accessModes? []string:PersistentVolumeAccessMode, "
     "capacity? map:Quantity, conditions? []PersistentVolumeClaimCondition@type, "
     "allocatedResources? map:Quantity, allocatedResourceStatuses#7? "
     "map:string:ClaimResourceStatus, "
     "currentVolumeAttributesClassName? *string, modifyVolumeStatus? *ModifyVolumeStatus"},
    {"PersistentVolumeClaimCondition",
     "type string:PersistentVolumeClaimConditionType, status string:ConditionStatus, "
     "lastProbeTime? Time, lastTransitionTime? Time, reason? string, message? string"},
    {"ModifyVolumeStatus", "targetVolumeAttributesClassName? string, "
                           "status string:PersistentVolumeClaimModifyVolumeStatus"},

    // staging/src/k8s.io/api/storage/v1/types.go
    {"StorageClass",
     "+Object, provisioner string, parameters? map:string, "
     "reclaimPolicy? *string:PersistentVolumeReclaimPolicy, mountOptions? []string, "
     "allowVolumeExpansion? *bool, volumeBindingMode? *string:VolumeBindingMode, "
     "allowedTopologies? []TopologySelectorTerm",
     R"([afterParameters]
        reclaimPolicy: default=Delete unlessEmpty {Delete|Retain}
        volumeBindingMode: default=Immediate {Immediate|WaitForFirstConsumer})"},
    {"TopologySelectorTerm", "matchLabelExpressions? []TopologySelectorLabelRequirement"},
    {"TopologySelectorLabelRequirement", "key string, values []string",
     R"(values: required
        values[]: unique
        key: qualifiedName)"},
    {"VolumeAttachment", "+Object, spec VolumeAttachmentSpec, status? VolumeAttachmentStatus",
     R"(spec.attacher: required
        [new]
        spec.attacher: checkCsiDriverName
        spec.source.persistentVolumeName?: dns1123Subdomain)"},
    {"VolumeAttachmentSpec", "attacher string, source VolumeAttachmentSource, nodeName string"},
    {"VolumeAttachmentSource",
     "persistentVolumeName? *string, inlineVolumeSpec? *PersistentVolumeSpec"},
    {"VolumeAttachmentStatus",
     "attached bool, attachmentMetadata? map:string, attachError? *VolumeError, "
     "detachError? *VolumeError"},
    {"VolumeError", "time? Time, message? string"},
    {"CSIDriver", "+Object, spec CSIDriverSpec", R"(spec: default={} nested)"},
    {"CSIDriverSpec",
     "attachRequired? *bool, podInfoOnMount? *bool, "
     "volumeLifecycleModes? []string:VolumeLifecycleMode, storageCapacity? *bool, "
     "fsGroupPolicy? *string:FSGroupPolicy, tokenRequests? []storage/TokenRequest, "
     "requiresRepublish? *bool, seLinuxMount? *bool",
     R"(attachRequired: default=true
        podInfoOnMount, storageCapacity, requiresRepublish, seLinuxMount: default=false
        fsGroupPolicy: default=ReadWriteOnceWithFSType {File|None|ReadWriteOnceWithFSType}
        volumeLifecycleModes: default=["Persistent"])"},
    {"storage/TokenRequest", "audience string, expirationSeconds? *int64",
     R"(expirationSeconds?: 600.. "may not specify a duration less than 10 minutes"
            ..4294967296 "may not specify a duration larger than 2^32 seconds")"},
    {"CSINode", "+Object, spec CSINodeSpec"},
    {"CSINodeSpec", "drivers []CSINodeDriver@name"},
    {"CSINodeDriver",
     "name string, nodeID string, topologyKeys []string, allocatable? *VolumeNodeResources",
     R"(name: checkCsiDriverName
        nodeID: required maxLength=256 "must be 256 characters or less"
        allocatable.count: 0..)"},
    {"VolumeNodeResources", "count? *int32"},
    {"CSIStorageCapacity",
     "+Object, nodeTopology? *LabelSelector, storageClassName string, capacity? *Quantity, "
     "maximumVolumeSize? *Quantity",
     R"(nodeTopology?: nested
        storageClassName: dns1123Subdomain)"},
};

} // namespace

std::span<const TypeLine> storageTypes() {
    return storageLines;
}

} // namespace maqueta::api::schema
