# This dump is made up. It was "taken" on 2019-03-05 at 14:00, and lacks much of what a cluster has.
# Each object says which trap it holds. tests/dump/import_test.cpp opens it.
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Node
  metadata:
    name: a
    creationTimestamp: "2019-03-01T14:00:00Z"
    labels: {kubernetes.io/hostname: a, topology.kubernetes.io/zone: east}
  status: &node
    capacity: {cpu: "8", memory: 32Gi, pods: "110"}
    allocatable: {cpu: 7900m, memory: 30Gi, pods: "110"}
    conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2019-03-05T14:00:00Z"}]
- apiVersion: v1
  kind: Node
  metadata: {name: b, labels: {kubernetes.io/hostname: b, topology.kubernetes.io/zone: east}}
  status: *node
- apiVersion: v1
  kind: Node
  metadata: {name: c, labels: {kubernetes.io/hostname: c, topology.kubernetes.io/zone: west}}
  status: *node

# The ReplicaSet has an old default that its Deployment lacks, and no hash that the model would
# compute. The account, the class, the Secret and the Namespace are missing.
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
    namespace: shop
    uid: web
    annotations: {deployment.kubernetes.io/revision: "4"}
    ownerReferences: [{apiVersion: helm.example.com/v1, kind: Chart, name: shop, uid: chart}]
  spec:
    replicas: 2
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        serviceAccountName: web
        priorityClassName: paying
        schedulerName: packing-scheduler
        containers: &web
        - name: main
          image: corp.example/web:7
          resources: {requests: {cpu: 500m}}
          env: [{name: KEY, valueFrom: {secretKeyRef: {name: keys, key: main}}}]
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    name: web-5f7
    namespace: shop
    uid: web-5f7
    labels: &webLabels {app: web, pod-template-hash: 5f7}
    annotations: {deployment.kubernetes.io/revision: "4"}
    ownerReferences:
    - {apiVersion: extensions/v1beta1, kind: Deployment, name: web, uid: web, controller: true}
  spec:
    replicas: 2
    selector: {matchLabels: *webLabels}
    template:
      metadata: {labels: *webLabels}
      spec: {serviceAccountName: web, priorityClassName: paying, enableServiceLinks: true,
             containers: *web}
- apiVersion: v1
  kind: Pod
  metadata:
    name: web-5f7-one
    namespace: shop
    creationTimestamp: "2019-03-05T12:00:00Z"
    labels: *webLabels
    ownerReferences: &ofWeb
    - {apiVersion: apps/v1, kind: ReplicaSet, name: web-5f7, uid: web-5f7, controller: true}
  spec: {nodeName: a, serviceAccountName: web, priorityClassName: paying, priority: 700,
         schedulerName: packing-scheduler, containers: *web}
  status: &running
    phase: Running
    startTime: "2019-03-05T12:00:00Z"
    conditions:
    - {type: Initialized, status: "True"}
    - {type: Ready, status: "True", lastTransitionTime: "2019-03-05T12:00:05Z"}
    containerStatuses:
    - {name: main, ready: true, started: true, state: {running: {startedAt: "2019-03-05T12:00:02Z"}}}
- apiVersion: v1
  kind: Pod
  metadata: {name: web-5f7-two, namespace: shop, labels: *webLabels, ownerReferences: *ofWeb}
  spec: {nodeName: b, serviceAccountName: web, priorityClassName: paying, priority: 700,
         schedulerName: packing-scheduler, containers: *web}
  status: *running

# With the use that the model makes up, it would scale to one pod.
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: {name: web, namespace: shop}
  spec:
    scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
    minReplicas: 1
    maxReplicas: 9

# The range is not the model's, and one address is hidden.
- apiVersion: v1
  kind: Service
  metadata: {name: web, namespace: shop}
  spec: {selector: {app: web}, ports: [{port: 80}]}
- apiVersion: v1
  kind: Service
  metadata: {name: dns-default, namespace: openshift-dns}
  spec: {clusterIP: 172.30.0.10, selector: {app: dns}, ports: [{port: 53, protocol: UDP}]}

# The DaemonSet has no ControllerRevision.
- apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: dns, namespace: openshift-dns, uid: dns, generation: 3}
  spec:
    selector: {matchLabels: {app: dns}}
    template:
      metadata: {labels: {app: dns}}
      spec:
        nodeSelector: {topology.kubernetes.io/zone: west}
        containers: &dns
        - {name: main, image: corp.example/dns:1, ports: [{containerPort: 53, protocol: UDP}]}
  status: {observedGeneration: 3, currentNumberScheduled: 1, updatedNumberScheduled: 1}
- apiVersion: v1
  kind: Pod
  metadata:
    name: dns-one
    namespace: openshift-dns
    labels: {app: dns, controller-revision-hash: 6b8}
    ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: dns, uid: dns, controller: true}]
  spec: {nodeName: c, containers: *dns}
  status: *running

# The controllers of the next five pods are missing. The DaemonSet runs on one node only, and the
# Deployment is in the middle of a rollout.
- apiVersion: v1
  kind: Pod
  metadata:
    name: agent-one
    namespace: shop
    labels: {app: agent, controller-revision-hash: 77c}
    ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: agent, uid: ag, controller: true}]
  spec: {nodeName: b, containers: &plain [{name: main, image: corp.example/tool:1}]}
  status: *running
- apiVersion: v1
  kind: Pod
  metadata:
    name: cart-old-one
    namespace: shop
    creationTimestamp: "2019-03-05T12:00:00Z"
    labels: {app: cart, version: "1", pod-template-hash: old}
    ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: cart-old, uid: co, controller: true}
  spec: {nodeName: a, containers: *plain}
  status: *running
- apiVersion: v1
  kind: Pod
  metadata:
    name: cart-new-one
    namespace: shop
    labels: {app: cart, version: "2", pod-template-hash: new}
    ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: cart-new, uid: cn, controller: true}
  spec: {nodeName: b, containers: [{name: main, image: corp.example/tool:2}]}
  status: *running
- apiVersion: v1
  kind: Pod
  metadata:
    name: db-0
    namespace: shop
    labels: {app: db, controller-revision-hash: db-9d4, statefulset.kubernetes.io/pod-name: db-0}
    ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: db, controller: true}]
  spec:
    nodeName: a
    hostname: db-0
    subdomain: db
    containers: *plain
    volumes:
    - {name: data, persistentVolumeClaim: {claimName: data-db-0}}
    - {name: shared, persistentVolumeClaim: {claimName: missing}}
  status: *running
- apiVersion: v1
  kind: Pod
  metadata:
    name: migrate-one
    namespace: shop
    labels: {job-name: migrate}
    ownerReferences: [{apiVersion: batch/v1, kind: Job, name: migrate, uid: mig, controller: true}]
  spec: {nodeName: a, restartPolicy: Never, containers: *plain}
  status: {phase: Succeeded}

# The claim has neither its volume nor its class. The volume has no claim.
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: data-db-0
    namespace: shop
    annotations: {volume.kubernetes.io/storage-provisioner: ebs.csi.aws.com}
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}},
         storageClassName: gp3, volumeName: pvc-1}
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: pvc-2, annotations: {pv.kubernetes.io/provisioned-by: ebs.csi.aws.com}}
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 5Gi}
    persistentVolumeReclaimPolicy: Delete
    csi: {driver: ebs.csi.aws.com, volumeHandle: vol-2}
    claimRef: {namespace: archive, name: old, uid: old}
  status: {phase: Bound}

# The owner of this pod has no definition, and a budget counts by that owner.
- apiVersion: queues.example.com/v1
  kind: Broker
  metadata: {name: queue, namespace: shop, uid: broker}
- apiVersion: v1
  kind: Pod
  metadata:
    name: queue-one
    namespace: shop
    labels: {app: queue}
    ownerReferences:
    - {apiVersion: queues.example.com/v1, kind: Broker, name: queue, uid: broker, controller: true}
  spec: {nodeName: c, containers: *plain}
  status: *running
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {name: queue, namespace: shop}
  spec: {maxUnavailable: 1, selector: {matchLabels: {app: queue}}}
  status: {expectedPods: 1, currentHealthy: 1, desiredHealthy: 0, disruptionsAllowed: 1}
- apiVersion: v1
  kind: Pod
  metadata:
    name: installer
    namespace: shop
    ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: revision-3, uid: r3}]
  spec: {nodeName: c, containers: *plain}
  status: *running

# By the model's clock it would have missed a start.
- apiVersion: batch/v1
  kind: CronJob
  metadata: {name: nightly, namespace: shop, creationTimestamp: "2019-03-01T14:00:00Z"}
  spec:
    schedule: "0 20 * * *"
    jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: *plain}}}}
  status: {lastScheduleTime: "2019-03-04T20:00:00Z"}
- apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingWebhookConfiguration
  metadata: {name: injector}
