#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// pkg/apis/core
constexpr RulesOfStruct storageTable[] = {
    {"PersistentVolume",
     R"(spec, status: default={}
        spec.persistentVolumeReclaimPolicy: default=Retain
        spec.volumeMode: default=Filesystem
        spec.capacity: rounded
        status.phase: default=Pending)"},
    {"PersistentVolumeSpec",
     R"(volumeAttributesClassName: gate=VolumeAttributesClass
        [inline]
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
    {"SecretReference",
     R"(name: required then dns1123Subdomain
        namespace: required then dns1123Label)"},
    {"GCEPersistentDiskVolumeSource",
     R"(pdName: required
        partition?: 1..255)"},
    {"AWSElasticBlockStoreVolumeSource",
     R"(volumeID: required
        partition?: 1..255)"},
    {"GlusterfsVolumeSource", R"(endpoints, path: required)"},
    {"GlusterfsPersistentVolumeSource",
     R"(+GlusterfsVolumeSource
        endpointsNamespace?: checkGlusterNamespace then dns1123Label)"},
    {"RBDVolumeSource",
     R"(monitors, image: required
        pool: default=rbd
        user: default=admin
        keyring: default=/etc/ceph/keyring)"},
    {"RBDPersistentVolumeSource", R"(+RBDVolumeSource)"},
    {"ISCSIVolumeSource",
     R"(iscsiInterface: default=default
        targetPortal: required
        iqn: required then checkIscsiName
        lun: 0..255
        self: checkIscsiLogin)"},
    {"ISCSIPersistentVolumeSource",
     R"(iscsiInterface: default=default
        targetPortal: required
        iqn: required then checkIscsiName
        lun: 0..255
        secretRef?.name: required
        self: checkIscsiLogin)"},
    {"CinderVolumeSource", R"(volumeID, secretRef?.name: required)"},
    {"CinderPersistentVolumeSource",
     R"(volumeID, secretRef?.name, secretRef?.namespace: required)"},
    {"CephFSVolumeSource", R"(monitors: required)"},
    {"CephFSPersistentVolumeSource", R"(monitors: required)"},
    {"FCVolumeSource",
     R"(self: checkFibreChannel
        [withTargets]
        lun: present "lun is required if targetWWNs is specified" 0..255)"},
    {"FlockerVolumeSource", R"(self: checkFlocker)"},
    {"FlexVolumeSource",
     R"(driver: required
        self: checkFlex)"},
    {"FlexPersistentVolumeSource", R"(+FlexVolumeSource)"},
    {"GitRepoVolumeSource",
     R"(repository: required
        directory: checkDescendingPath)"},
    {"AzureFileVolumeSource", R"(secretName, shareName: required)"},
    {"AzureFilePersistentVolumeSource", R"(secretName, shareName, secretNamespace?: required)"},
    {"AzureDiskVolumeSource",
     R"(diskName, diskURI: required
        cachingMode: default=ReadWrite {None|ReadOnly|ReadWrite}
        kind: default=Shared {Dedicated|Managed|Shared}
        fsType: default=ext4
        readOnly: default=false
        self: checkAzureDisk)"},
    {"VsphereVirtualDiskVolumeSource", R"(volumePath: required)"},
    {"QuobyteVolumeSource",
     R"(self: checkQuobyte
        volume: required)"},
    {"PhotonPersistentDiskVolumeSource", R"(pdID: required)"},
    {"PortworxVolumeSource", R"(volumeID: required)"},
    {"ScaleIOVolumeSource",
     R"(gateway, system, volumeName: required
        storageMode: default=ThinProvisioned
        fsType: default=xfs)"},
    {"ScaleIOPersistentVolumeSource", R"(+ScaleIOVolumeSource)"},
    {"StorageOSVolumeSource",
     R"(volumeName: required then dns1123Label
        volumeNamespace?: dns1123Label
        secretRef?.name: required)"},
    {"StorageOSPersistentVolumeSource",
     R"(+StorageOSVolumeSource
        secretRef?.namespace: required)"},
    {"LocalVolumeSource", R"(path: required checkNoStepBack)"},
    {"CSIPersistentVolumeSource",
     R"(driver: checkCsiDriverName
        volumeHandle: required
        controllerPublishSecretRef?, controllerExpandSecretRef?, nodePublishSecretRef?,
            nodeExpandSecretRef?: nested)"},
    {"PersistentVolumeClaim",
     R"(spec: default={} checkClaimSpec
        status: default={}
        status.phase: default=Pending
        status.capacity, status.allocatedResources: rounded)"},
    {"PersistentVolumeClaimTemplate",
     R"(metadata.annotations: checkAnnotationMap
        metadata.labels: checkLabelMap
        metadata.name, metadata.generateName, metadata.namespace, metadata.selfLink,
            metadata.resourceVersion, metadata.generation, metadata.creationTimestamp,
            metadata.deletionTimestamp, metadata.deletionGracePeriodSeconds,
            metadata.ownerReferences, metadata.finalizers: forbidden "cannot be set"
        metadata: checkNoUid
        spec: default={} checkClaimSpec)"},
    {"PersistentVolumeClaimSpec",
     R"(accessModes: required "at least 1 access mode is required"
        selector?: nested
        accessModes: checkAccessModes
        resources.limits, resources.requests: rounded
        volumeAttributesClassName: gate=VolumeAttributesClass
        [afterSize]
        storageClassName: unlessEmpty dns1123Subdomain
        volumeMode?: default=Filesystem {Block|Filesystem}
        dataSource?, dataSourceRef?: checkDataSource
        dataSourceRef.namespace: unlessEmpty dns1123Label)"},
    {"TypedLocalObjectReference",
     R"(apiGroup?: dns1123Subdomain
        kind: required "kind is required" then pathSegment
        name: required "name is required" then pathSegment)"},
    {"TypedObjectReference",
     R"(name, kind: required
        apiGroup: unlessEmpty dns1123Subdomain)"},

    // pkg/apis/storage
    {"StorageClass",
     R"([afterParameters]
        reclaimPolicy: default=Delete unlessEmpty {Delete|Retain}
        volumeBindingMode: default=Immediate {Immediate|WaitForFirstConsumer})"},
    {"TopologySelectorLabelRequirement",
     R"(values: required
        values[]: unique
        key: qualifiedName)"},
    {"VolumeAttachment",
     R"(spec.attacher: required
        [new]
        spec.attacher: checkCsiDriverName
        spec.source.persistentVolumeName?: dns1123Subdomain)"},
    {"CSIDriver", R"(spec: default={} nested)"},
    {"CSIDriverSpec",
     R"(attachRequired: default=true
        podInfoOnMount, storageCapacity, requiresRepublish, seLinuxMount: default=false
        fsGroupPolicy: default=ReadWriteOnceWithFSType {File|None|ReadWriteOnceWithFSType}
        volumeLifecycleModes: default=["Persistent"]
        nodeAllocatableUpdatePeriodSeconds: gate=MutableCSINodeAllocatableCount)"},
    {"storage/TokenRequest",
     R"(expirationSeconds?: 600.. "may not specify a duration less than 10 minutes"
            ..4294967296 "may not specify a duration larger than 2^32 seconds")"},
    {"CSINodeDriver",
     R"(name: checkCsiDriverName
        nodeID: required maxLength=256 "must be 256 characters or less"
        allocatable.count: 0..)"},
    {"CSIStorageCapacity",
     R"(nodeTopology?: nested
        storageClassName: dns1123Subdomain)"},
    {"PersistentVolumeClaimStatus",
     R"(currentVolumeAttributesClassName, modifyVolumeStatus: gate=VolumeAttributesClass)"},
    {"VolumeAttributesClass",
     R"(driverName: required then checkCsiDriverName
        parameters: required "must contain at least one key/value pair")"},
    {"ResourceClaim", R"(spec.devices.requests[]: nested)"},
    {"ResourceClaimTemplate", R"(spec.spec.devices.requests[]: nested)"},
    {"DeviceRequest",
     R"(name: required then dns1123Label unique
        exactly?.deviceClassName: required then dns1123Subdomain)"},
    {"ResourceSlice", R"(spec.driver, spec.pool.name: required)"},
};

} // namespace

std::span<const RulesOfStruct> storageRules() {
    return storageTable;
}

} // namespace maqueta::api::schema
