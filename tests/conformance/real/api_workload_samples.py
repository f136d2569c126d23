"""Valid pods, and valid objects of the kinds that make or count pods. See api_samples.py."""

from typing import Any

Tree = dict[str, Any]

THEN = "2025-03-04T05:06:07Z"
LABELS = {"app": "shop", "tier": "web"}
SELECTOR = {"matchLabels": {"app": "shop"}}
CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
NODE_TERM = {"matchExpressions": [{"key": "disk", "operator": "In", "values": ["ssd"]}]}
POD_TERM = {"topologyKey": "kubernetes.io/hostname", "labelSelector": SELECTOR}

SMALL_POD: Tree = {"containers": [{"name": "main", "image": "shop:1"}]}
WEB_CONTAINER: Tree = {
    "name": "main",
    "image": "shop:1",
    "args": ["--fast"],
    "ports": [{"name": "http", "containerPort": 80}, {"containerPort": 53, "protocol": "UDP"}],
    "env": [
        {"name": "A", "value": "1"},
        {"name": "B", "valueFrom": {"configMapKeyRef": {"name": "settings", "key": "b"}}},
        {"name": "C", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}},
    ],
    "resources": {"requests": {"cpu": "100m"}, "limits": {"memory": "1Gi"}},
    "readinessProbe": {"httpGet": {"port": "http", "path": "/ready"}},
    "volumeMounts": [{"name": "files", "mountPath": "/files"}],
}
WEB_POD: Tree = {
    "containers": [WEB_CONTAINER, {"name": "logs", "image": "logs"}],
    "volumes": [
        {"name": "files", "configMap": {"name": "files", "items": [{"key": "a", "path": "a"}]}},
        {"name": "scratch", "emptyDir": {}},
    ],
}
PLACED_POD: Tree = SMALL_POD | {
    "nodeSelector": {"disk": "ssd"},
    "schedulingGates": [{"name": "toys.example/wait"}],
    "tolerations": [{"key": "busy", "operator": "Exists", "effect": "NoExecute"}],
    "topologySpreadConstraints": [POD_TERM | {"maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}],
    "affinity": {
        "nodeAffinity": {
            "requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [NODE_TERM]}
        },
        "podAntiAffinity": {
            "preferredDuringSchedulingIgnoredDuringExecution": [
                {"weight": 5, "podAffinityTerm": POD_TERM}
            ]
        },
    },
}
GUARDED_POD: Tree = {
    "nodeName": "w1",
    "activeDeadlineSeconds": 80,
    "securityContext": {"runAsUser": 1000, "seccompProfile": {"type": "RuntimeDefault"}},
    "dnsConfig": {"nameservers": ["10.0.0.7"], "options": [{"name": "ndots", "value": "2"}]},
    "hostAliases": [{"ip": "10.0.0.7", "hostnames": ["db.example"]}],
    "initContainers": [{"name": "proxy", "image": "proxy:2", "restartPolicy": "Always"}],
    "containers": [
        {
            "name": "main",
            "image": "shop:1",
            "envFrom": [{"secretRef": {"name": "keys"}}],
            "securityContext": {"capabilities": {"drop": ["ALL"]}},
            "livenessProbe": {"tcpSocket": {"port": 80}},
            "lifecycle": {"preStop": {"exec": {"command": ["stop"]}}},
        }
    ],
    "volumes": [
        {"name": "data", "persistentVolumeClaim": {"claimName": "data"}},
        {"name": "host", "hostPath": {"path": "/var/log"}},
        {"name": "all", "projected": {"sources": [{"secret": {"name": "keys"}}]}},
    ],
}


def condition(kind: str) -> Tree:
    said = {"reason": "Tested", "message": "It works.", "lastTransitionTime": THEN}
    return {"type": kind, "status": "True"} | said


def sample(api_version: str, kind: str, **fields: Any) -> Tree:
    metadata = {"name": "NAME", "labels": LABELS} | fields.pop("metadata", {})
    return {"apiVersion": api_version, "kind": kind, "metadata": metadata} | fields


def _template(spec: Tree) -> Tree:
    return {"metadata": {"labels": LABELS}, "spec": spec}


def _app(kind: str, pod: Tree, status: Tree, **spec: Any) -> Tree:
    spec |= {"selector": SELECTOR, "template": _template(pod)}
    return sample("apps/v1", kind, spec=spec, status=status)


_POD_STATUS = {
    "phase": "Running",
    "podIP": "10.244.1.5",
    "podIPs": [{"ip": "10.244.1.5"}],
    "conditions": [condition("Ready")],
    "containerStatuses": [
        {
            "name": "main",
            "image": "shop:1",
            "imageID": "shop",
            "ready": True,
            "restartCount": 0,
            "state": {"running": {"startedAt": THEN}},
        }
    ],
}
_COUNTS = {"replicas": 2, "readyReplicas": 1, "availableReplicas": 1, "observedGeneration": 1}
_DAEMONS = {
    "currentNumberScheduled": 2,
    "desiredNumberScheduled": 2,
    "numberMisscheduled": 0,
    "numberReady": 1,
}
_JOB: Tree = {"template": _template(SMALL_POD | {"restartPolicy": "Never"})}
_INDEXED_JOB = _JOB | {
    "completionMode": "Indexed",
    "completions": 4,
    "parallelism": 2,
    "backoffLimitPerIndex": 1,
    "successPolicy": {"rules": [{"succeededIndexes": "0-1"}]},
    "podFailurePolicy": {
        "rules": [{"action": "FailIndex", "onExitCodes": {"operator": "In", "values": [3, 4]}}]
    },
}
_TARGET = {
    "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "shop"},
    "maxReplicas": 5,
}
_METRICS = [
    {
        "type": "Resource",
        "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 50}},
    },
    {
        "type": "Pods",
        "pods": {
            "metric": {"name": "visits"},
            "target": {"type": "AverageValue", "averageValue": "10"},
        },
    },
]
_BEHAVIOR = {"scaleUp": {"policies": [{"type": "Pods", "value": 1, "periodSeconds": 15}]}}
_SCALED = {"currentReplicas": 1, "desiredReplicas": 2}

WORKLOAD_SAMPLES: list[Tree] = [
    sample("v1", "Pod", spec=WEB_POD, status=_POD_STATUS),
    sample("v1", "Pod", spec=PLACED_POD),
    sample("v1", "Pod", spec=GUARDED_POD, status=_POD_STATUS),
    sample("v1", "PodTemplate", template=_template(GUARDED_POD)),
    sample(
        "v1",
        "ReplicationController",
        spec={"replicas": 2, "template": _template(SMALL_POD)},
        status=_COUNTS,
    ),
    _app("ReplicaSet", PLACED_POD, _COUNTS, replicas=2),
    _app("Deployment", WEB_POD, _COUNTS | {"conditions": [condition("Available")]}, replicas=2),
    _app("Deployment", SMALL_POD, _COUNTS, strategy={"rollingUpdate": {"maxSurge": 1}}),
    _app("DaemonSet", SMALL_POD, _DAEMONS, updateStrategy={"rollingUpdate": {"maxSurge": 0}}),
    _app(
        "StatefulSet",
        SMALL_POD,
        _COUNTS,
        serviceName="shop",
        volumeClaimTemplates=[{"metadata": {"name": "data"}, "spec": CLAIM}],
    ),
    sample("apps/v1", "ControllerRevision", revision=1, data={"spec": {"size": 1}}),
    sample("batch/v1", "Job", spec=_JOB | {"suspend": True}),
    sample("batch/v1", "Job", spec=_INDEXED_JOB, status={"active": 2, "startTime": THEN}),
    sample(
        "batch/v1",
        "CronJob",
        spec={"schedule": "*/5 * * * *", "timeZone": "Etc/UTC", "jobTemplate": {"spec": _JOB}},
        status={"lastScheduleTime": THEN},
    ),
    sample(
        "autoscaling/v2",
        "HorizontalPodAutoscaler",
        spec=_TARGET | {"metrics": _METRICS, "behavior": _BEHAVIOR},
        status=_SCALED | {"conditions": [condition("AbleToScale")]},
    ),
    sample(
        "autoscaling/v1",
        "HorizontalPodAutoscaler",
        spec=_TARGET | {"targetCPUUtilizationPercentage": 50},
        status=_SCALED,
    ),
    sample(
        "policy/v1",
        "PodDisruptionBudget",
        spec={"minAvailable": 1, "selector": SELECTOR},
        status={"currentHealthy": 2, "conditions": [condition("DisruptionAllowed")]},
    ),
]
