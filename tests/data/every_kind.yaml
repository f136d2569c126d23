# One valid object of every kind, and a custom one. fuzz/wrong_types changes one field at a time.
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Namespace, metadata: {name: sample}}
- apiVersion: v1
  kind: Node
  metadata: {name: sample}
  spec: {taints: [{key: a, effect: NoSchedule}]}
  status: {capacity: {cpu: 2}, conditions: [{type: Ready, status: "True"}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: sample, labels: {app: sample}}
  spec: &pod
    initContainers: [{name: first, image: "busybox:1"}]
    containers: &containers
    - name: main
      image: nginx:1.27
      ports: [{name: http, containerPort: 80}]
      env: [{name: A, valueFrom: {configMapKeyRef: {name: sample, key: a, optional: true}}}]
      resources: {requests: {cpu: 1m, memory: 1Mi}, limits: {cpu: 1}}
      readinessProbe: {httpGet: {port: http}}
      livenessProbe: {tcpSocket: {port: 80}}
      lifecycle: {preStop: {sleep: {seconds: 1}}}
      volumeMounts: [{name: files, mountPath: /files}]
    volumes: &volumes [{name: files, configMap: {name: sample, optional: true}}]
    tolerations: [{key: a, operator: Exists, effect: NoExecute, tolerationSeconds: 5}]
    topologySpreadConstraints:
    - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway}
    affinity:
      nodeAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
        - {weight: 1, preference: {matchExpressions: [{key: a, operator: Exists}]}}
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
        - {weight: 1, podAffinityTerm: {topologyKey: kubernetes.io/hostname}}
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {name: sample}
  spec: &workload
    selector: &selector {matchLabels: {app: sample}}
    template: &template {metadata: {labels: {app: sample}}, spec: *pod}
- {apiVersion: apps/v1, kind: Deployment, metadata: {name: sample}, spec: *workload}
- {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: sample}, spec: *workload}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: sample}
  spec:
    serviceName: sample
    selector: *selector
    template: *template
    volumeClaimTemplates:
    - metadata: {name: data}
      spec: &claim {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
- {apiVersion: v1, kind: ReplicationController, metadata: {name: sample}, spec: {template: *template}}
- {apiVersion: v1, kind: PodTemplate, metadata: {name: sample}, template: *template}
- {apiVersion: apps/v1, kind: ControllerRevision, metadata: {name: sample}, revision: 1, data: {}}
- apiVersion: batch/v1
  kind: Job
  metadata: {name: sample}
  spec: &job
    completionMode: Indexed
    completions: 2
    successPolicy: {rules: [{succeededIndexes: "0"}]}
    podFailurePolicy: {rules: [{action: Ignore, onExitCodes: {operator: In, values: [3]}}]}
    template: {spec: {restartPolicy: Never, containers: *containers, volumes: *volumes}}
- apiVersion: batch/v1
  kind: CronJob
  metadata: {name: sample}
  spec: {schedule: "* * * * *", jobTemplate: {spec: *job}}
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: {name: sample}
  spec:
    scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: sample}
    maxReplicas: 3
    metrics:
    - {type: Resource, resource: {name: cpu, target: {type: AverageValue, averageValue: 1}}}
    behavior: {scaleUp: {policies: [{type: Pods, value: 1, periodSeconds: 15}]}}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {name: sample}
  spec: {minAvailable: 1, selector: *selector}
- {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: sample}, spec: {holderIdentity: a}}
- apiVersion: v1
  kind: Event
  metadata: {name: sample}
  involvedObject: {kind: Pod, namespace: default, name: sample}
- apiVersion: v1
  kind: Service
  metadata: {name: sample}
  spec: {type: LoadBalancer, selector: {app: sample}, ports: [{port: 80, targetPort: http}]}
- apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata: {name: sample, labels: {kubernetes.io/service-name: sample}}
  addressType: IPv4
  endpoints: [{addresses: [10.244.9.9]}]
  ports: [{port: 80}]
- apiVersion: v1
  kind: Endpoints
  metadata: {name: by-hand}
  subsets: [{addresses: [{ip: 10.244.9.9}], ports: [{port: 80}]}]
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: sample}
  spec:
    podSelector: {}
    ingress: [{from: [{ipBlock: {cidr: 10.0.0.0/8}}], ports: [{port: 80}]}]
    egress: [{to: [{podSelector: *selector}]}]
- apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: sample}
  spec:
    rules:
    - host: sample.example
      http:
        paths: [{path: /, pathType: Prefix, backend: {service: {name: sample, port: {number: 80}}}}]
- {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: sample}, spec: {controller: a.example/b}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: sample}, data: {a: b}}
- {apiVersion: v1, kind: Secret, metadata: {name: sample}, stringData: {a: b}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: sample}}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: sample}
  spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, csi: {driver: sample, volumeHandle: a}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: sample}, spec: *claim}
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: sample}, provisioner: sample}
- {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: sample}, spec: {}}
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata: {name: worker-1}
  spec: {drivers: [{name: sample, nodeID: a, allocatable: {count: 3}}]}
- {apiVersion: storage.k8s.io/v1, kind: CSIStorageCapacity, metadata: {name: sample}, storageClassName: sample}
- apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  metadata: {name: sample, finalizers: [toys.example/stay]} # no pod needs it
  spec: {attacher: sample, nodeName: worker-1, source: {persistentVolumeName: sample}}
- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: sample}, value: 5}
- {apiVersion: v1, kind: ResourceQuota, metadata: {name: sample}, spec: {hard: {pods: 2000}}}
- apiVersion: v1
  kind: LimitRange
  metadata: {name: sample}
  spec: {limits: [{type: Container, max: {cpu: 2}}]}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: sample}
  rules: &rules [{apiGroups: [""], resources: [pods], verbs: [get]}]
- {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: sample}, rules: *rules}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: sample}
  roleRef: &role {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: sample}
  subjects: &subjects [{kind: User, name: reader}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: sample}
  roleRef: *role
  subjects: *subjects
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: kites.toys.example}
  spec:
    group: toys.example
    scope: Namespaced
    names: {plural: kites, kind: Kite}
    versions:
    - name: v1
      served: true
      storage: true
      additionalPrinterColumns: [{name: Tails, type: integer, jsonPath: .spec.tails}]
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: {type: object, properties: {tails: {type: integer, default: 1}}}
- {apiVersion: toys.example/v1, kind: Kite, metadata: {name: sample}, spec: {tails: 2}}
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingWebhookConfiguration
  metadata: {name: sample}
  webhooks: &webhooks
  - name: a.toys.example
    sideEffects: None
    admissionReviewVersions: [v1]
    clientConfig: {service: {namespace: default, name: sample}}
- apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingWebhookConfiguration
  metadata: {name: sample}
  webhooks: *webhooks
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  metadata: {name: sample}
  spec:
    validations: [{expression: "true"}]
    matchConstraints:
      resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  metadata: {name: sample}
  spec: {policyName: sample, validationActions: [Deny]}
- apiVersion: apiregistration.k8s.io/v1
  kind: APIService
  metadata: {name: v1.sample.example}
  spec: {group: sample.example, version: v1, groupPriorityMinimum: 1, versionPriority: 1}
- {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: sample}, handler: sample}
- apiVersion: certificates.k8s.io/v1
  kind: CertificateSigningRequest
  metadata: {name: sample}
  spec:
    signerName: toys.example/a
    usages: [client auth]
    request: "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHUU1FUUNBUUF3RVRFUE1BMEdBMVVF\
      QXd3R2MyRnRjR3hsTUNvd0JRWURLMlZ3QXlFQXdSaXREWW5rSVlRSQpURXZGSGFsS2xjSHNCamduQXV6\
      Vy9uNlJuRHFYZUp5Z0FEQUZCZ01yWlhBRFFRQ1VqZml4VGxML3IyMTRGU0tDCnJTbUdjS3NnMTg5cTFF\
      OFdPZUhSYk9tK0RaMitjOXdjdHdiQjJkRm50cUxjMzd1RlViSEJkNUwxY0FsMWJwOXUKWTBzSAotLS0t\
      LUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K"
- apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: FlowSchema
  metadata: {name: sample}
  spec: {priorityLevelConfiguration: {name: sample}}
- apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: PriorityLevelConfiguration
  metadata: {name: sample}
  spec: {type: Limited, limited: {limitResponse: {type: Reject}}}
- {apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, metadata: {name: sample}, spec: {cidrs: [10.200.0.0/24]}}
- apiVersion: networking.k8s.io/v1
  kind: IPAddress
  metadata: {name: 10.200.0.9}
  spec: {parentRef: {resource: services, name: sample}}
- apiVersion: storage.k8s.io/v1
  kind: VolumeAttributesClass
  metadata: {name: sample}
  driverName: disks.example
  parameters: {speed: high}
- {apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: sample}}
- {apiVersion: resource.k8s.io/v1, kind: ResourceClaim, metadata: {name: sample}}
- {apiVersion: resource.k8s.io/v1, kind: ResourceClaimTemplate, metadata: {name: sample}}
- apiVersion: resource.k8s.io/v1
  kind: ResourceSlice
  metadata: {name: sample}
  spec: {driver: toys.example, pool: {name: sample, resourceSliceCount: 1}, allNodes: true}
- apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingAdmissionPolicy
  metadata: {name: sample}
  spec:
    matchConstraints:
      resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
    mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[]"}}]
- apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingAdmissionPolicyBinding
  metadata: {name: sample}
  spec: {policyName: sample}
